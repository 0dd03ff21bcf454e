//! Formulas: LaTeX as MathML, which browsers set themselves.

use math_core::{LatexToMathML, MathDisplay};

/// The longest formula in bytes. It bounds the depth of the converter's recursion.
const LONGEST: usize = 1_000;
/// Commands that define commands. One that uses itself would nest without that bound.
const DEFINITIONS: [&str; 5] =
    [r"\def", r"\gdef", r"\newcommand", r"\renewcommand", r"\providecommand"];

/// Returns the markup of a formula. None if it is too long, defines a command, or has a mistake.
pub fn mathml(latex: &str, is_block: bool) -> Option<String> {
    if latex.len() > LONGEST || DEFINITIONS.iter().any(|it| latex.contains(it)) {
        return None;
    }
    let display = if is_block { MathDisplay::Block } else { MathDisplay::Inline };
    let converter = LatexToMathML::new(Default::default(), Vec::new()).ok()?;
    Some(converter.convert_with_local_state(latex, display).ok()?.mathml)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_formula_is_converted_or_refused() {
        assert!(mathml(r"\binom{N-W}{R} / \frac{N}{2}", true).unwrap().contains("<mfrac>"));
        assert!(!mathml(r"\text{<img src=x>}", false).unwrap_or_default().contains("<img"));
        assert!(mathml(r"a \iff b \pmod{N} \implies c \bmod 2 \dots", false).is_some());
        let endless = format!(r"\newcommand{{\a}}{{{}\a{}}}\a", "{".repeat(400), "}".repeat(400));
        assert_eq!(mathml(&endless, false), None);
        assert_eq!(
            [r"\frac{1", r"\unknown", &"{".repeat(9_999)].map(|it| mathml(it, false)),
            [None, None, None]
        );
    }
}
