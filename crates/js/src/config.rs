//! Configurations as objects, with the arguments of a `cluster` command.

use ringscope_engine::base::{Error, Result};
use ringscope_engine::data::Json;
use ringscope_engine::sim::ClusterConfig;
use ringscope_scenario::{cluster_config, parse, quoted};

/// Returns the members of an object of options. `null` has none.
pub(crate) fn members<'a, 'j>(given: Option<&'a Json<'j>>) -> Option<&'a [(Box<str>, Json<'j>)]> {
    match given? {
        Json::Null => Some(&[]),
        Json::Object(members) => Some(members),
        _ => None,
    }
}

/// Returns the cluster that an object describes, with the names of the `cluster` command, and
/// whether it keeps a record.
///
/// # Errors
/// If a member does not exist or has another type. The message names it.
pub fn config(given: Option<&Json<'_>>) -> Result<(ClusterConfig, bool)> {
    let expected = "the configuration must be an object, such as { nodes: 5, network: \"lan\" }";
    let members = members(given).ok_or_else(|| Error::invalid(expected))?;
    let (mut line, mut record) = ("cluster".to_owned(), true);
    for (name, value) in members {
        let value = match value {
            Json::Null => continue,
            Json::Bool(keeps) if **name == *"record" => {
                record = *keeps;
                continue;
            }
            _ if **name == *"record" => return Err(Error::invalid("record must be true or false")),
            Json::Number(digits) => digits,
            Json::String(text) => &**text,
            other => {
                let other = other.described();
                return Err(Error::invalid(format!(
                    "{name} must be a number or a string, not {other}"
                )));
            }
        };
        line += &format!(" {}={}", argument(name)?, quoted(value));
    }
    let (line, _) = parse(&line)?;
    let config = cluster_config(&line).expect("it is a line that begins with cluster");
    Ok((config, record))
}

/// Returns a name that can stand before a `=`.
fn argument(name: &str) -> Result<&str> {
    let is_one = !name.is_empty() && name.chars().all(|c| c.is_ascii_lowercase() || c == '_');
    match is_one {
        true => Ok(name),
        false => Err(Error::invalid(format!(
            "unknown setting {name:?}: settings have the names of the arguments of the cluster \
             command"
        ))),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ringscope_engine::sim::NetworkPreset;

    fn of(text: &str) -> Result<(ClusterConfig, bool)> {
        config(Some(&Json::read(text).expect("it is JSON")))
    }

    #[test]
    fn members_are_the_arguments_of_the_cluster_command() {
        assert_eq!(of("{}"), Ok((ClusterConfig::default(), true)));
        let (config, record) =
            of(r#"{"nodes":7,"network":"wan","timeout":"2s","gossip":null,"record":false}"#)
                .expect("it makes sense");
        assert_eq!((config.nodes, config.network, record), (7, NetworkPreset::Wan, false));
        assert_eq!(config.timeout.0, 2_000_000);
    }

    #[test]
    fn errors_name_the_invalid_member() {
        for (text, word) in [
            ("[]", "must be an object"),
            (r#"{"nodes":"many"}"#, "many"),
            (r#"{"nodes":-1}"#, "-1"),
            (r#"{"nodes":{}}"#, "nodes must be a number or a string, not an object"),
            (r#"{"nods":5}"#, "nods"),
            (r#"{"nodes=3 seed":5}"#, "nodes=3 seed"),
            (r#"{"record":1}"#, "record must be true or false"),
            (r#"{"network":"wan r=1"}"#, "wan r=1"),
        ] {
            let message = of(text).expect_err(text).message;
            assert!(message.contains(word), "{text}: {message}");
        }
    }
}
