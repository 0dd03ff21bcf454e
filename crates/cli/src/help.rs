//! The list of commands in `ringscope help`, grouped by reader.

use clap::Command;

const GROUPS: [(&str, &[&str]); 5] = [
    ("Commands", &["play", "serve", "shake"]),
    ("For application developers", &["tell", "import", "health"]),
    (
        "For students",
        &["exercise", "attack", "run", "find", "compare", "staleness", "check", "campaign"],
    ),
    ("For lecturers", &["lesson", "assign", "grade"]),
    ("About the program", &["version", "completions", "man", "help"]),
];

/// clap itself lists commands under a single heading.
pub fn grouped(program: Command) -> Command {
    let mut built = program.clone();
    built.build();
    let (header, literal) = (built.get_styles().get_header(), built.get_styles().get_literal());
    let mut text = "{about-with-newline}\n{usage-heading} {usage}\n\n".to_owned();
    for (heading, names) in GROUPS {
        text += &format!("{header}{heading}:{header:#}\n");
        for command in names.iter().filter_map(|it| built.find_subcommand(it)) {
            let (name, about) = (command.get_name(), command.get_about().unwrap_or_default());
            text += &format!("  {literal}{name:13}{literal:#}{about}\n");
        }
        text.push('\n');
    }
    program.help_template(format!("{text}{header}Options:{header:#}\n{{options}}"))
}

#[cfg(test)]
mod tests {
    use clap::CommandFactory;

    #[test]
    fn each_command_is_in_one_group() {
        for command in crate::Arguments::command().get_subcommands() {
            let groups = super::GROUPS.iter().filter(|it| it.1.contains(&command.get_name()));
            assert_eq!(groups.count(), 1, "{command}");
        }
    }
}
