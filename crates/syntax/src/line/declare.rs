//! Makes the type, the parser, the text and the help of a command from its one declaration.

use std::fmt::{self, Display};

use crate::quoted;

/// Declares [`Line`](super::Line). Each row has a command's kind, how `help` writes it, and its arguments.
/// Those after `named` are written `name=value`; `as` gives one a name that no field can have.
macro_rules! lines {
    ($(
        $(#[$doc:meta])* $kind:ident $usage:literal => $variant:ident
        $(($only:ident: $only_type:ident $(<$only_inner:ident>)?))?
        $(
            { $($(#[$about:meta])* $field:ident: $type:ident $(<$inner:ident>)?,)* }
            $(named {
                $($(#[$named_about:meta])* $named:ident $(as $name:literal)?: $named_type:ident $(<$named_inner:ident>)?,)+
            })?
        )?,
    )+) => {
        /// One line of the scenario language: a command with its arguments. Parsing its text gives the
        /// same line.
        #[derive(Clone, Debug, PartialEq, goldenscript::Command)]
        pub enum Line {$(
            $(#[$doc])* $variant
            $(($only_type $(<$only_inner>)?))?
            $({
                $($(#[$about])* $field: $type $(<$inner>)?,)*
                $($(
                    $(#[$named_about])* #[arg(key $(= $name)?)]
                    $named: $named_type $(<$named_inner>)?,
                )+)?
            })?,
        )+}

        /// How each command is written.
        pub(crate) const USAGE: &[&str] = &[$($usage),+];

        impl Line {
            pub fn kind(&self) -> LineKind {
                match self {
                    $(Self::$variant { .. } => LineKind::$kind,)+
                }
            }
        }

        impl std::fmt::Display for Line {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                match self {$(
                    Self::$variant $(($only))? $({ $($field,)* $($($named,)+)? })? => {
                        f.write_str(name_in($usage))?;
                        $(argument!(f, "", $only_type, $only);)?
                        $(
                            $(argument!(f, "", $type, $field);)*
                            $($(argument!(f, [$($name,)? stringify!($named)][0], $named_type, $named);)+)?
                        )?
                    }
                )+}
                Ok(())
            }
        }
    };
}

/// Writes each value of an argument: none, one or many, by its type.
macro_rules! argument {
    ($f:ident, $name:expr, Option, $all:ident) => {
        argument!($f, $name, Vec, $all)
    };
    ($f:ident, $name:expr, RuleNumbers, $all:ident) => {
        argument!($f, $name, Vec, $all)
    };
    ($f:ident, $name:expr, Vec, $all:ident) => {
        $all.iter().try_for_each(|value| declare::write_value($f, $name, value))?
    };
    ($f:ident, $name:expr, $other:ident, $value:ident) => {
        declare::write_value($f, $name, $value)?
    };
}

/// The end of the name of a field that takes `r=` or `w=` if its value is a word.
pub(crate) const LEVEL: &str = "_level";

/// Returns the name of a command, with which its usage begins.
pub(crate) fn name_in(usage: &str) -> &str {
    let end = usage.bytes().position(|byte| !byte.is_ascii_lowercase());
    &usage[..end.unwrap_or(usage.len())]
}

/// Writes a value after a space. `name` is empty if its position says what it is.
pub(super) fn write_value(
    f: &mut fmt::Formatter<'_>,
    name: &str,
    value: &dyn Display,
) -> fmt::Result {
    let name = name.strip_suffix(LEVEL).unwrap_or(name);
    write!(f, " {name}{}{}", if name.is_empty() { "" } else { "=" }, quoted(&value.to_string()))
}

#[cfg(test)]
mod tests {
    use crate::{Line, parse, quoted};

    #[test]
    fn arguments_survive_being_quoted() {
        for key in [
            "SEA",
            "",
            "-x",
            "it's",
            "a\\b",
            "Zürich ✈",
            "{\"a\":\"it's\"}",
            "two\nlines",
            "a=b",
            "#1",
        ] {
            let line = format!("get Airports {}", quoted(key));
            let (read, _) = parse(&line).unwrap_or_else(|error| panic!("{line}: {error}"));
            assert!(matches!(read, Line::Get { key: ref got, .. } if got == key), "{line}");
        }
    }

    #[test]
    fn every_line_is_read_back_as_it_was() {
        let lines = include_str!("../../../../tests/compatibility/lines.txt").lines();
        let lines =
            lines.filter(|line| !line.starts_with(['#', '!', '=', '-']) && !line.contains('{'));
        let mut count = 0;
        for (line, client) in lines.filter_map(|line| parse(line).ok()) {
            let text = line.to_string();
            assert_eq!(parse(&text).map(|(read, _)| read), Ok(line), "{text}");
            count += usize::from(client.0 == 0);
        }
        assert!(count > 150, "only {count} lines were read");
    }
}
