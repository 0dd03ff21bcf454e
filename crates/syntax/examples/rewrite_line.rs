//! Parses a line as a word processor has changed it, and writes it again.
//!
//! ```sh
//! cargo run -p ringscope-syntax --example rewrite_line
//! ```

use ringscope_engine::base::Result;
use ringscope_syntax::parse;

fn main() -> Result<()> {
    let (line, client) = parse("client2: put Airports SEA ‘{“city”:“Seattle”}’ wait=false w=3")?;
    let text = format!("{client}: {line}");
    println!("{text}");
    assert_eq!(text, r#"client2: put Airports SEA '{"city":"Seattle"}' w=3 wait=false"#);
    assert!(!line.waits());
    Ok(())
}

#[test]
fn runs() -> Result<()> {
    main()
}
