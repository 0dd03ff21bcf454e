//! The position at which a SELECT continues: the content of a `NextToken`.
//!
//! ```text
//!  digest of the statement and its parameters · number of completed reads · key of the item after
//!  which the next read continues, if it has begun
//! ```

use crate::error::{ApiError, Result};
use crate::scalars::{base64, binary};
use ringscope_engine::base::{Digest, DigestChain};
use ringscope_engine::data::{AttributeValue, Item};

pub(super) struct Next {
    /// How many of the statement's reads are complete.
    pub reads: usize,
    /// The `ExclusiveStartKey` of the next read.
    pub after: Option<Item>,
}

/// Returns a digest that identifies a statement with its parameters.
pub(super) fn digest(statement: &str, parameters: &[AttributeValue]) -> Digest {
    let mut chain = DigestChain::default();
    chain.push(statement.as_bytes());
    parameters.iter().for_each(|value| chain.push(value.to_dynamodb_json().as_bytes()));
    chain.value()
}

impl Next {
    /// Returns the token for a statement's next page.
    pub fn token(&self, statement: Digest) -> String {
        let after = self.after.as_ref().map_or(String::new(), Item::to_dynamodb_json);
        base64(format!("{statement} {} {after}", self.reads).as_bytes())
    }

    /// Parses a token, which must belong to this statement.
    pub fn of(token: &str, statement: Digest) -> Result<Self> {
        let invalid = || ApiError::validation("Invalid NextToken");
        let bytes = binary(token).ok_or_else(invalid)?;
        let text = std::str::from_utf8(&bytes).map_err(|_| invalid())?;
        let mut parts = text.splitn(3, ' ');
        let (Some(digest), Some(reads), Some(after)) = (parts.next(), parts.next(), parts.next())
        else {
            return Err(invalid());
        };
        if digest != statement.to_string() {
            return Err(ApiError::validation("NextToken does not match request"));
        }
        let after = (!after.is_empty()).then(|| Item::from_dynamodb_json(after));
        Ok(Self {
            reads: reads.parse().map_err(|_| invalid())?,
            after: after.transpose().map_err(|_| invalid())?,
        })
    }
}
