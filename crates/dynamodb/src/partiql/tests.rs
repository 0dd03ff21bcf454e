//! Parsing of statements, without a table.

use super::statement::{Statement, Verb};
use ringscope_engine::data::AttributeValue;

fn refused(text: &str) -> String {
    match Statement::parse(text, &[]) {
        Ok(statement) => panic!("{text} was taken: {statement:?}"),
        Err(error) => error.message,
    }
}

/// Statements with syntax errors, and the end of each message, after "can't be processed: ".
const MALFORMED: &[(&str, &str)] = &[
    ("SELECTT * FROM tab", "Expected data manipulation"),
    ("SELECT * WHERE pk = 1", "Expected FROM after SELECT list"),
    ("SELECT * FROM", "Unexpected term"),
    ("SELECT * FROM WHERE pk = 1", "Unexpected keyword"),
    ("SELECT * FROM tab WHERE", "Unexpected term"),
    ("SELECT * FROM tab WHERE (", "Unexpected term"),
    ("SELECT * FROM tab WHERE pk = 1 AND", "Missing right-hand side expression of infix operator"),
    ("SELECT * FROM tab WHERE = 1", "Unexpected operator"),
    ("SELECT * FROM tab WHERE value = 1", "Unexpected keyword"),
    ("SELECT * FROM tab WHERE (a = 1", "Expected RIGHT_PAREN"),
    ("SELECT * FROM tab WHERE a BETWEEN 1", "Expected AND keyword"),
    ("SELECT * FROM tab WHERE a IS FOO", "Expected type name"),
    ("SELECT * FROM tab WHERE pk = 1 foo", "Unexpected token after expression"),
    ("SELECT * FROM tab WHERE pk = 1)", "Unexpected token after expression"),
    ("SELECT * FROM tab ORDER BY pk WHERE pk = 1", "Unexpected token after expression"),
    ("SELECT * FROM tab WHERE m.inner = 1", "Invalid path dot component"),
    ("SELECT * FROM tab WHERE pk = 1 # note", ""),
    ("SELECT * FROM tab WHERE pk = 1 /* note", ""),
    ("SELECT * FROM tab WHERE pk = 1e2147483648", ""),
    ("SELECT * FROM tab WHERE pk = 1.5e-2147483647", ""),
    ("SELECT * FROM tab t WHERE", "Unexpected term"),
    (
        "SELECT * FROM tab; SELECT * FROM tab",
        "Unexpected token after semicolon. (Only one query is allowed.)",
    ),
    ("INSERT INTO tab t VALUE {'pk': 'x'}", "Unexpected token after expression"),
    ("INSERT INTO tab VALUES {'pk': 'x'}", "Expected LEFT_PAREN for row value constructor"),
    ("INSERT INTO tab VALUE {'pk': 'x',}", "Unexpected term"),
    ("INSERT INTO tab VALUE {'pk' 'x'}", "Expected COLON"),
    ("SELECT * FROM tab WHERE a BETWEEN 1 AND", "Expected expression after AND"),
    ("SELECT * FROM tab WHERE a LIKE", "Missing right-hand side expression of infix operator"),
    ("SELECT * FROM tab WHERE a IS DOUBLE", "Expected type name"),
    ("SELECT * FROM tab WHERE a = 2.5.", "Invalid path dot component"),
    ("SELECT * FROM tab WHERE a = `2", ""),
    ("SELECT * FROM tab WHERE l[-2", "Expected RIGHT_BRACKET"),
    ("SELECT * FROM tab WHERE l[from] = 2", "Unexpected term"),
    ("SELECT value FROM tab", "Expected data manipulation"),
    // A syntax error is reported even if an unsupported part stands before it.
    ("SELECT * FROM tab WHERE upper(a) + 1 = (2", "Expected RIGHT_PAREN"),
    ("SELECT * FROM tab WHERE a b", "Unexpected token after expression"),
    ("DELETE tab WHERE pk = 1", "Expected FROM after DELETE"),
    ("DELETE FROM", "Expected identifier for simple path"),
    ("UPDATE tab WHERE pk = 1", "Expected data manipulation"),
    (
        "DELETE FROM tab WHERE pk = 1 RETURNING ALL",
        "Expected ( MODIFIED | ALL ) ( NEW | OLD ) in each returning element.",
    ),
];

/// Statements with valid syntax that DynamoDB does not support, and the messages.
const REFUSED: &[(&str, &str)] = &[
    ("SELECT * FROM tab t WHERE pk = 1", "Aliasing is not supported"),
    ("SELECT a AS b FROM tab", "Aliasing is not supported"),
    ("SELECT m.a, a FROM tab", "Duplicate identifiers in select clause: a"),
    ("SELECT COUNT(*) FROM tab", "Unexpected path component at 1:8:5"),
    ("SELECT * FROM tab WHERE pk = 1 LIMIT 2", "Unsupported clause: LIMIT at 1:38:1"),
    ("SELECT * FROM tab.a.b", "A path may contain at most 2 components in the FROM clause"),
    ("SELECT * FROM tab.\"\"", "Path component cannot be an empty string"),
    (
        "SELECT * FROM tab WHERE pk = ?",
        "Number of parameters in request and statement don't match.",
    ),
    (
        "SELECT * FROM tab WHERE a < true",
        "Incorrect operand type for operator or function; operator or function: <, operand type: BOOL",
    ),
    (
        "SELECT * FROM tab WHERE a",
        "WHERE clause must contain an expression that resolves to a boolean",
    ),
    (
        "SELECT * FROM tab WHERE a + 1 = 2",
        "Unsupported operator in Condition Expression. Operator: +",
    ),
    ("SELECT * FROM tab\n  WHERE UPPER(a) = 'A'", "Unrecognized function: upper at 2:9:5"),
    (
        "SELECT * FROM tab WHERE attribute_exists()",
        "Incorrect number of operands for operator or function; operator or function: \
         attribute_exists, number of operands: 0",
    ),
    (
        "SELECT * FROM tab WHERE attribute_exists('a')",
        "Operator or function requires a document path; operator or function: attribute_exists",
    ),
    (
        "SELECT * FROM tab WHERE a IN []",
        "IN operator must have a left hand argument of type Variable Reference and right hand \
         argument of type Seq with at least one member",
    ),
    (
        "INSERT INTO tab VALUE {'pk': 1, 'l': [1, {'x': 1e126}]}",
        "Number overflow. Attempting to store a number with magnitude larger than supported range \
         under root[1].x",
    ),
    (
        "INSERT INTO tab VALUE {'m': {'k': ?}}",
        "Unsupported data type: Parameter under key root.k at 1:35:1",
    ),
    (
        "INSERT INTO tab VALUE {'a': 1, 'a': 2}",
        "Duplicate keys in tuple. Key: a under root at 1:32:3",
    ),
    ("INSERT INTO tab VALUE {'a': b}", "Unsupported data type: b under key root at 1:29:1"),
    ("INSERT INTO tab VALUE {'s': <<>>}", "Empty bags are not supported"),
    (
        "INSERT INTO tab VALUE {'s': <<'x', 'x'>>}",
        "One or more parameter values were invalid: Input collection [x, x] contains duplicates.",
    ),
    (
        "UPDATE tab SET a = size(m) WHERE pk = 1",
        "The function is not allowed in an update expression; function: size",
    ),
    (
        "UPDATE tab SET a = 1 SET a = 2 WHERE pk = 1",
        "Two document paths overlap with each other; must remove or rewrite one of these paths; path \
         one: [a], path two: [a]",
    ),
    (
        "UPDATE tab SET t = set_add(s, <<'x'>>)",
        "The first argument to SET_ADD must equal the assignment value at 1:20:7",
    ),
    (
        "UPDATE tab SET s = set_add(s, 'x')",
        "The second argument to SET_ADD must be a value with type SET at 1:28:1",
    ),
    ("UPDATE tab SET s = set_delete(s)", "SET_DELETE must have exactly two arguments at 1:20:10"),
];

/// Expressions that stand alone, or where they cannot, and the beginnings of the messages.
const MISPLACED: &[(&str, &str)] = &[
    ("city", "Unsupported operation: Id"),
    ("city.code", "Unsupported operation: Path"),
    ("'SEA'", "Unsupported operation: Lit"),
    ("{'a': 2}", "Unsupported operation: Struct"),
    ("city IS CHARACTER VARYING(3)", "Unsupported operation: IsType"),
    ("city IS DOUBLE PRECISION", "Unsupported operation: IsType"),
    ("city IS TIME WITH TIME ZONE;", "Unsupported operation: IsType"),
    ("city IS NOT INT8", "EXISTS can only be used in"),
    ("city < 2", "EXISTS can only be used in"),
    ("SELECT 27 FROM tab", "Unexpected path component at 1:8:2"),
    ("SELECT * FROM my-tab", "Unexpected from source"),
    ("SELECT * FROM tab.\"\" AT i", "Aliasing is not supported"),
    ("SELECT * FROM tab.n", "Table name should be within the length [3, 255]"),
    ("SELECT * FROM tab WHERE a LIMIT 20", "Unsupported clause: LIMIT at 1:33:2"),
    ("INSERT INTO \"\" VALUE {}", "Table name should be within the length [3, 255]"),
    ("INSERT INTO tab row", "Unsupported operation: Inserting multiple items"),
    ("UPDATE tab SET a = b IS LIST", "IS operator is not supported in update expressions"),
    ("UPDATE tab SET a = b * 2", "Unsupported operator in Update Expression. Operator: *"),
    ("UPDATE tab SET a = -b", "Incorrect number of operands for operator or function"),
    ("UPDATE tab SET a = -b, c = 1e200", "Number overflow"),
    ("UPDATE tab SET a = 1e-200 WHERE b = 1e200", "Number overflow"),
];

/// Conditions that DynamoDB does not support, and the beginnings of the messages. Each begins in
/// column 25 of its statement.
const CONDITIONS: &[(&str, &str)] = &[
    ("a = 2 OR b", "The arguments to AND/OR must be Expressions"),
    ("(a) AND b = 1e200", "The arguments to AND/OR must be Expressions"),
    ("NOT (a)", "The argument to NOT must be a Type or Expression"),
    ("a NOT LIKE 'S%'", "Unsupported operator in Condition Expression. Operator: like"),
    ("a = -b", "Unsupported operator in Condition Expression. Operator: -"),
    ("? IS LIST", "The left hand side argument to IS must be a Variable Reference"),
    (
        "(abc) IS BIGINT",
        "Unsupported data type for IS operator: Integer8Type. Supported data types are [MISSING, \
         NULL, BOOLEAN, BLOB, STRING, NUMERIC, STRUCT, TUPLE, LIST] at 1:26:3",
    ),
    ("a = `2.5`", "Ion Literals are not supported: DECIMAL under key root at 1:29:5"),
    ("a = [2, -(0.00)]", "Negative zero decimal is not supported under key root[1] at 1:35:4"),
    ("l[- 2] = 2", "List index is not within the allowable range; index: [-2] at 1:29:1"),
    ("l[2.5] = 2", "Unexpected path component at 1:27:3"),
    ("m[ab.c] = 1e200", "Unexpected path component at 1:27:2"),
    ("m[''] = 2", "Path component cannot be an empty string"),
];

#[test]
fn expressions_are_refused_for_what_they_are() {
    let select = |condition| format!("SELECT * FROM tab WHERE {condition}");
    let conditions = CONDITIONS.iter().map(|(condition, why)| (select(condition), why));
    for (text, why) in MISPLACED.iter().map(|(text, why)| (text.to_string(), why)).chain(conditions)
    {
        let message = refused(&text);
        assert!(message.starts_with(why), "{text}: {message}");
    }
}

#[test]
fn parentheses_signs_and_brackets_change_no_meaning() {
    let parsed = |value: &str, condition: &str| {
        let text = format!("UPDATE tab SET a = {value} WHERE {condition}");
        Statement::parse(&text, &[]).expect(&text)
    };
    for (value, plain) in
        [("-(-(+3))", "3"), ("-0", "0"), ("(3, (4))", "[3, 4]"), ("(b) + 3", "b + 3")]
    {
        assert_eq!(parsed(value, "b = 3"), parsed(plain, "b = 3"));
    }
    for (condition, plain) in [
        ("(m).k = (3)", "m.k = 3"),
        ("(m[k])['j'] = 3", "m.k.j = 3"),
        ("@b IN (3)", "b IN [3]"),
        ("b NOT BETWEEN 3 AND 4 AND c = 3", "NOT (b BETWEEN 3 AND 4) AND c = 3"),
        ("b = 3 = false", "NOT b = 3"),
    ] {
        assert_eq!(parsed("3", condition), parsed("3", plain));
    }
}

#[test]
fn invalid_statements_have_dynamodbs_messages() {
    for (text, why) in MALFORMED {
        let expected = format!("Statement wasn't well formed, can't be processed: {why}");
        assert_eq!(refused(text), expected, "{text}");
    }
    for (text, why) in REFUSED {
        assert_eq!(refused(text), *why, "{text}");
    }
}

#[test]
fn all_forms_of_values_are_parsed() {
    let text = "INSERT INTO tab VALUE -- an item\n {'s': 'it''s', 'n': .5e1, 'minus': -7, /* and */ \
        'l': [true, null, {}], 'ss': <<'b', 'a'>>, 'ns': <<1, 2.50>>, 'p': ?};";
    let statement = Statement::parse(text, &[AttributeValue::B([1].into())]).expect("a statement");
    let Verb::Insert(item) = statement.verb else { panic!("no INSERT: {statement:?}") };
    assert_eq!(
        item.to_dynamodb_json(),
        r#"{"l":{"L":[{"BOOL":true},{"NULL":true},{"M":{}}]},"minus":{"N":"-7"},"n":{"N":"5"},"ns":{"NS":["1","2.5"]},"p":{"B":"AQ=="},"s":{"S":"it's"},"ss":{"SS":["a","b"]}}"#
    );
}

#[test]
fn deep_nesting_does_not_overflow_the_stack() {
    let opened = ["(", "NOT ", "[", "<<", "{'a':", "size(", "m[", "a = (", "a BETWEEN "];
    for open in opened {
        let many = open.repeat(8_000 / open.len());
        for begin in
            ["SELECT * FROM tab WHERE ", "UPDATE tab SET a = ", "INSERT INTO tab VALUE {'a': "]
        {
            let text = format!("{begin}{many}");
            assert!(Statement::parse(&text, &[]).is_err(), "{begin}{open}…");
        }
    }
    let negated = format!("SELECT * FROM tab WHERE {}a = 1", "NOT ".repeat(2_000));
    assert!(refused(&negated).contains("too many operators"));
    let deep = format!("SELECT * FROM tab WHERE {}a = 1{}", "(".repeat(4_000), ")".repeat(4_000));
    let flat = Statement::parse("SELECT * FROM tab WHERE a = 1", &[]).expect("a statement");
    assert_eq!(Statement::parse(&deep, &[]), Ok(flat));
}

#[cfg(not(target_arch = "wasm32"))]
mod properties {
    use proptest::prelude::*;

    use super::*;
    use ringscope_engine::expression::{Condition, PlaceholderWriter, Placeholders};

    /// Generates conditions in the syntax that expressions and statements share; `?` stands for a
    /// string.
    fn conditions() -> impl Strategy<Value = String> {
        let leaves = prop::sample::select(vec![
            "a = ?",
            "b.c <> ?",
            "? <= l[2]",
            "a BETWEEN ? AND b",
            "b IN (?, ?, ?)",
            "size(a) > b",
            "begins_with(a, ?)",
            "contains(l, ?)",
            "attribute_exists(b.c)",
            "attribute_not_exists(a)",
        ]);
        leaves.prop_map(str::to_owned).prop_recursive(5, 24, 2, |inner| {
            // Conditions are put into parentheses or not, so that precedence is tested as well.
            let grouped = (inner, any::<bool>()).prop_map(|(text, grouped)| {
                let joined =
                    text.contains(" AND ") || text.contains(" OR ") || text.contains("NOT ");
                let is_one = text.starts_with('(') && text.ends_with(')');
                if grouped && joined && !is_one { format!("({text})") } else { text }
            });
            let word = prop::sample::select(vec![" AND ", " OR "]);
            prop_oneof![
                (grouped.clone(), word, grouped.clone()).prop_map(|(a, word, b)| a + word + &b),
                grouped.prop_map(|text| format!("NOT {text}")),
            ]
        })
    }

    /// Returns the same condition as an expression, with a value for each `?`.
    fn as_expression(text: &str) -> (String, Vec<AttributeValue>) {
        let mut parts = text.split('?');
        let mut expression = parts.next().unwrap_or_default().to_owned();
        let mut values = Vec::new();
        for part in parts {
            expression.push_str(&format!(":v{}{part}", values.len()));
            values.push(AttributeValue::from(values.len().to_string().as_str()));
        }
        (expression, values)
    }

    /// Generates random tokens, some of which form valid statements.
    fn soup() -> impl Strategy<Value = String> {
        let words = "SELECT * FROM tab WHERE pk = ? AND OR NOT ( ) [ ] { } << >> , . : ; IN BETWEEN IS \
            MISSING NULL 'a' 1 -1 1e5 \"b\" UPDATE SET REMOVE DELETE INSERT INTO VALUE RETURNING ALL \
            OLD ORDER BY DESC size( begins_with( set_add( list_append( if_not_exists( + - EXISTS(";
        let words: Vec<&str> = words.split_whitespace().collect();
        let begin = prop::sample::select(vec![
            "",
            "SELECT * FROM tab WHERE",
            "UPDATE tab SET a =",
            "INSERT INTO tab VALUE {",
        ]);
        (begin, prop::collection::vec(prop::sample::select(words), 0..30))
            .prop_map(|(begin, words)| format!("{begin} {}", words.join(" ")))
    }

    proptest! {
        #[test]
        fn a_condition_means_the_same_as_its_expression(text in conditions()) {
            let (expression, values) = as_expression(&text);
            let named = values.iter().enumerate();
            let named = named.map(|(at, value)| (format!(":v{at}").into(), value.clone())).collect();
            let named = (!values.is_empty()).then_some(named);
            let mut placeholders = Placeholders::new(None, named).expect("they are valid");
            let expected = Condition::parse(&expression, &mut placeholders).expect(&expression);
            let statement = Statement::parse(&format!("SELECT * FROM tab WHERE {text}"), &values);
            prop_assert_eq!(statement.map(|it| it.condition), Ok(Some(expected)));
        }

        /// A condition that is formatted and parsed again stays the same.
        #[test]
        fn a_condition_can_be_formatted_and_parsed_again(text in conditions()) {
            let (_, values) = as_expression(&text);
            let read = |text: &str, values: &[AttributeValue]| {
                let statement = Statement::parse(&format!("SELECT * FROM tab WHERE {text}"), values);
                statement.map(|statement| statement.condition)
            };
            if let Ok(Some(condition)) = read(&text, &values) {
                let mut named = PlaceholderWriter::default();
                let mut shown = named.condition(&condition);
                // In reverse order, so that `#n10` is replaced before `#n1`.
                for (key, name) in named.names().collect::<Vec<_>>().into_iter().rev() {
                    shown = shown.replace(&key, &format!("\"{name}\""));
                }
                for (key, value) in named.values().collect::<Vec<_>>().into_iter().rev() {
                    let AttributeValue::S(text) = value else { panic!("only strings are in it") };
                    shown = shown.replace(&key, &format!("'{text}'"));
                }
                prop_assert_eq!(read(&shown, &[]), Ok(Some(condition)), "{}", shown);
            }
        }

        #[test]
        fn no_statement_panics(text in prop_oneof![soup(), ".{0,60}"]) {
            let _ = Statement::parse(&text, &["x".into(), 1.into()]);
        }
    }
}
