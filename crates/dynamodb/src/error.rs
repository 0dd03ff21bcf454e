//! Errors as DynamoDB reports them: a type that clients branch on, and a message.

use std::fmt;
use std::sync::Arc;

use super::Output;
use ringscope_engine::data::{IndexName, Item, KeyFault};
use ringscope_engine::protocol::{Answer, Failure};

/// How an error type is sent: namespace, name and HTTP status.
struct Written(&'static str, &'static str, u16);

const DYNAMODB: &str = "com.amazonaws.dynamodb.v20120810";
const STREAMS: &str = "com.amazonaws.dynamodb.streams.v20120810";
const CORAL: &str = "com.amazon.coral.service";

/// Defines the types of errors, each with the way in which it is sent.
macro_rules! error_names {
    ($($(#[$doc:meta])* $variant:ident = ($namespace:expr, $name:literal, $status:literal),)+) => {
        /// The type of an error.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum ErrorName {
            $($(#[$doc])* $variant,)+
        }

        impl ErrorName {
            fn written(self) -> Written {
                match self {
                    $(Self::$variant => Written($namespace, $name, $status),)+
                }
            }
        }
    };
}

error_names! {
    Serialization = (CORAL, "SerializationException", 400),
    UnknownOperation = (CORAL, "UnknownOperationException", 400),
    Validation = ("com.amazon.coral.validate", "ValidationException", 400),
    ResourceNotFound = (DYNAMODB, "ResourceNotFoundException", 400),
    ResourceInUse = (DYNAMODB, "ResourceInUseException", 400),
    ConditionalCheckFailed = (DYNAMODB, "ConditionalCheckFailedException", 400),
    DuplicateItem = (DYNAMODB, "DuplicateItemException", 400),
    LimitExceeded = (DYNAMODB, "LimitExceededException", 400),
    ProvisionedThroughputExceeded = (DYNAMODB, "ProvisionedThroughputExceededException", 400),
    InternalServer = (DYNAMODB, "InternalServerError", 500),
    ServiceUnavailable = (CORAL, "ServiceUnavailableException", 503),
    TableNotFound = (DYNAMODB, "TableNotFoundException", 400),
    TableInUse = (DYNAMODB, "TableInUseException", 400),
    TableAlreadyExists = (DYNAMODB, "TableAlreadyExistsException", 400),
    BackupNotFound = (DYNAMODB, "BackupNotFoundException", 400),
    BackupInUse = (DYNAMODB, "BackupInUseException", 400),
    ContinuousBackupsUnavailable = (DYNAMODB, "ContinuousBackupsUnavailableException", 400),
    RecoveryUnavailable = (DYNAMODB, "PointInTimeRecoveryUnavailableException", 400),
    InvalidRestoreTime = (DYNAMODB, "InvalidRestoreTimeException", 400),
    InvalidExportTime = (DYNAMODB, "InvalidExportTimeException", 400),
    TransactionCanceled = (DYNAMODB, "TransactionCanceledException", 400),
    TransactionConflict = (DYNAMODB, "TransactionConflictException", 400),
    TransactionInProgress = (DYNAMODB, "TransactionInProgressException", 400),
    IdempotentParameterMismatch = (DYNAMODB, "IdempotentParameterMismatchException", 400),
    ExpiredIterator = (STREAMS, "ExpiredIteratorException", 400),
    TrimmedDataAccess = (DYNAMODB, "TrimmedDataAccessException", 400),
    GlobalTableNotFound = (DYNAMODB, "GlobalTableNotFoundException", 400),
    ImportNotFound = (DYNAMODB, "ImportNotFoundException", 400),
    ImportConflict = (DYNAMODB, "ImportConflictException", 400),
    ExportNotFound = (DYNAMODB, "ExportNotFoundException", 400),
    ExportConflict = (DYNAMODB, "ExportConflictException", 400),
    PolicyNotFound = (DYNAMODB, "PolicyNotFoundException", 400),
    AccessDenied = (CORAL, "AccessDeniedException", 400),
    Throttling = ("com.amazon.coral.availability", "ThrottlingException", 400),
    /// No error of DynamoDB: a server sends nothing.
    NoResponse = ("ringscope", "TimeoutError", 504),
    /// No error of DynamoDB: a server closes the connection.
    ConnectionClosed = ("ringscope", "ConnectionClosedError", 502),
}

impl ErrorName {
    /// Returns the name under which an error of this type has its reasons.
    pub fn reasons_member(self) -> &'static str {
        match self {
            Self::ProvisionedThroughputExceeded => "ThrottlingReasons",
            Self::Throttling => "throttlingReasons",
            _ => "CancellationReasons",
        }
    }

    pub fn is_throttling(self) -> bool {
        matches!(self, Self::ProvisionedThroughputExceeded | Self::Throttling)
    }

    /// Returns the HTTP status. SDKs retry errors with 500 and above.
    pub fn status(self) -> u16 {
        self.written().2
    }
}

impl fmt::Display for ErrorName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.written().1)
    }
}

/// The error in which a request ended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ApiError {
    pub name: ErrorName,
    /// May be empty: some of DynamoDB's errors have no message.
    pub message: String,
    /// The stored item that did not meet the condition, if the request wants it returned.
    pub item: Option<Arc<Item>>,
    /// Whether the error lies in the request itself, so that it does not depend on any table.
    pub is_of_request: bool,
    /// The cancellation reason of each part of a transaction, or the reasons for throttling.
    pub reasons: Option<Output>,
}

pub type Result<T> = std::result::Result<T, ApiError>;

impl ApiError {
    pub fn new(name: ErrorName, message: impl Into<String>) -> Self {
        Self { name, message: message.into(), item: None, is_of_request: false, reasons: None }
    }

    pub fn validation(message: impl Into<String>) -> Self {
        Self::new(ErrorName::Validation, message)
    }

    /// Returns a validation error with the opening that most of them have.
    pub fn invalid(message: impl fmt::Display) -> Self {
        Self::validation(format!("One or more parameter values were invalid: {message}"))
    }

    /// Returns a validation error with the opening that those of backups, exports and imports have.
    pub(crate) fn invalid_request(why: impl fmt::Display) -> Self {
        Self::validation(format!("Invalid Request: {why}"))
    }

    pub(crate) fn internal() -> Self {
        Self::new(ErrorName::InternalServer, "Internal server error")
    }

    pub fn serialization(message: impl Into<String>) -> Self {
        Self::new(ErrorName::Serialization, message)
    }

    /// The message for a write to an item that a transaction has locked.
    pub const ON_GOING: &str = "Transaction is ongoing for the item";

    /// Returns a validation error that lies in the request itself. (Only single-item writes and
    /// transactions treat these differently.)
    pub fn request(message: impl Into<String>) -> Self {
        Self::of_request(Self::validation(message))
    }

    /// Marks an error as lying in the request itself.
    pub fn of_request(error: Self) -> Self {
        Self { is_of_request: true, ..error }
    }

    /// Returns the error with the prefix that violated constraints have.
    pub fn with_constraint_prefix(self) -> Self {
        Self { message: format!("1 validation error detected: {}", self.message), ..self }
    }

    /// Converts a failure of the cluster. SDKs retry both InternalServerError, after which a write
    /// may have been applied, and ServiceUnavailable, after which it was not.
    pub fn failed(failure: Failure) -> Self {
        if failure.is_throttling() {
            return Self::new(
                ErrorName::ProvisionedThroughputExceeded,
                "The level of configured provisioned throughput for the table was exceeded. Consider \
                 increasing your provisioning level with the UpdateTable API.",
            );
        }
        match failure {
            Failure::Locked => Self::new(ErrorName::TransactionConflict, Self::ON_GOING),
            Failure::Internal => Self::internal(),
            Failure::NoResponse => Self::new(ErrorName::NoResponse, "The request got no response"),
            Failure::ConnectionClosed => Self::new(
                ErrorName::ConnectionClosed,
                "The connection was closed before the response",
            ),
            _ if failure.leaves_write_unknown() => Self::new(
                ErrorName::InternalServer,
                format!("The request processing has failed: {failure}"),
            ),
            _ => Self::new(
                ErrorName::ServiceUnavailable,
                format!("Service is temporarily unavailable: {failure}"),
            ),
        }
    }

    /// Returns the error as the body of a response.
    pub fn to_output(&self) -> Output {
        let Written(namespace, name, _) = self.name.written();
        let mut members = vec![("__type".into(), Output::text(format!("{namespace}#{name}")))];
        if let Some(reasons) = &self.reasons {
            members.push((self.name.reasons_member().into(), reasons.clone()));
        }
        // DynamoDB capitalises this member in some errors.
        let message = match self.name {
            ErrorName::Serialization | ErrorName::AccessDenied | ErrorName::TransactionCanceled => {
                "Message"
            }
            _ if self.item.is_some() => "Message",
            _ => "message",
        };
        if !self.message.is_empty() {
            members.push((message.into(), Output::text(&self.message)));
        }
        if let Some(item) = &self.item {
            members.push(("Item".into(), Output::Item(Arc::clone(item))));
        }
        Output::Object(members)
    }

    /// Returns the error as JSON text.
    pub fn to_json(&self) -> String {
        self.to_output().to_json()
    }
}

/// Returns the error for a table, or something that belongs to one, that does not exist.
pub(super) fn not_found(what: &str) -> ApiError {
    let message = format!("Requested resource not found: {what}");
    ApiError::new(ErrorName::ResourceNotFound, message)
}

impl fmt::Display for ApiError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.name, self.message)
    }
}

impl std::error::Error for ApiError {}

/// Returns the error for an answer that does not have what the request needs.
pub(crate) fn unexpected(answer: &Answer) -> ApiError {
    match answer {
        Answer::Failed(failure) => ApiError::failed(*failure),
        _ => ApiError::internal(),
    }
}

/// Returns the error for an item with an empty value in this key attribute of an index.
pub(crate) fn empty_index_key(fault: KeyFault, index: &IndexName, name: &str) -> ApiError {
    ApiError::validation(format!(
        "One or more parameter values are not valid. A value specified for a secondary index key is \
         not supported. The AttributeValue for a key attribute cannot contain an empty {} value. \
         IndexName: {index}, IndexKey: {name}",
        empty_kind(fault)
    ))
}

/// Returns the type of an empty key value, as errors name it.
pub(crate) fn empty_kind(fault: KeyFault) -> &'static str {
    if fault == KeyFault::EmptyBinary { "binary" } else { "string" }
}
