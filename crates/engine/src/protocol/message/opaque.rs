//! The messages of other protocols, which the simulator carries without knowing their type.

use std::any::Any;
use std::fmt::Debug;
use std::panic::RefUnwindSafe;
use std::sync::Arc;

use serde::{Deserialize, Deserializer, Serialize, Serializer, de};

use super::MessageKind;
use crate::storage::{ItemKey, Version};

/// Describes a message to the trace, the ring and the timeline.
pub trait Payload: Any + Debug + Send + Sync + RefUnwindSafe {
    /// Returns its name in the trace, and its purpose: a question, a vote, or background work. A request, a forward
    /// and a reply are never duplicated.
    fn kind(&self) -> MessageKind;

    /// Returns the protocol's own name for it, which the ring shows on it.
    fn label(&self) -> Option<&str> {
        None
    }

    /// Returns the item that it is about. The message is lost if that table is dropped.
    fn key(&self) -> Option<&ItemKey> {
        None
    }

    /// Returns the version of that item that it carries.
    fn value(&self) -> Option<&Version> {
        None
    }

    /// Returns the size of all other items that it carries.
    fn more_bytes(&self) -> u64 {
        0
    }

    /// Returns the operations that it costs a receiver with a capacity. Unless that is 0, it waits in the
    /// receiver's queue, and is lost if that is full.
    fn operations(&self) -> u32 {
        0
    }
}

trait Content: Payload {
    fn encoded(&self) -> Vec<u8>;
}

impl<T: Payload + Serialize> Content for T {
    fn encoded(&self) -> Vec<u8> {
        postcard::to_vec(self).expect("a message can be encoded")
    }
}

/// A message of any type.
#[derive(Clone, Debug)]
pub struct OpaqueMessage(Arc<dyn Content>);

impl OpaqueMessage {
    pub(crate) fn new(message: impl Payload + Serialize) -> Self {
        Self(Arc::new(message))
    }

    pub fn payload(&self) -> &dyn Payload {
        &*self.0
    }

    /// Returns the version that it carries, with its key.
    pub fn version(&self) -> Option<(&ItemKey, &Version)> {
        self.0.key().zip(self.0.value())
    }

    /// Gives a message from a snapshot its type.
    pub(crate) fn decoded<T: Payload + Serialize + de::DeserializeOwned>(self) -> Option<Self> {
        let Encoded(bytes) = self.open()?;
        postcard::from_bytes::<T>(&bytes).ok().map(Self::new)
    }

    /// Returns the message, if it has this type.
    pub fn open<T: Payload + Clone>(self) -> Option<T> {
        let any: Arc<dyn Any + Send + Sync> = self.0;
        any.downcast().ok().map(Arc::unwrap_or_clone)
    }
}

impl PartialEq for OpaqueMessage {
    fn eq(&self, other: &Self) -> bool {
        self.0.encoded() == other.0.encoded()
    }
}

impl Eq for OpaqueMessage {}

impl Serialize for OpaqueMessage {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_bytes(&self.0.encoded())
    }
}

impl<'de> Deserialize<'de> for OpaqueMessage {
    /// The type is unknown here, so `OpaqueMessage::decoded` has to follow.
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Vec::deserialize(deserializer).map(|bytes| Self::new(Encoded(bytes)))
    }
}

/// A message as it comes from a snapshot.
#[derive(Clone, Debug, Serialize)]
struct Encoded(Vec<u8>);

impl Payload for Encoded {
    fn kind(&self) -> MessageKind {
        MessageKind::Forward
    }
}
