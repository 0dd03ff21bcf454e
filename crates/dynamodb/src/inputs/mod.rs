//! The parameters of each operation, as data: fields, types and constraints (DynamoDB API
//! Reference, "Request Parameters"). [`check`](super::check) checks requests against them.

mod backups;
mod features;
mod global;
mod partiql;
mod s3;
mod streams;
mod tables;
mod transactions;
mod vectors;

pub(super) use backups::*;
pub(super) use features::*;
pub(super) use global::*;
pub(super) use partiql::*;
pub(super) use s3::*;
pub(super) use streams::*;
pub(super) use tables::*;
pub(super) use transactions::*;
pub(super) use vectors::*;

use super::shape::Rule::{
    AtMost, Fewest, First, Keys, LongestUnits, MaxLength, MinLength, MinValue, NotNull, OlderOneOf,
    OneOf, Pattern, Present, PresentFor, ShortestUnits, Values,
};
use super::shape::Shape::{Blob, Flag, Integer, List, Map, Struct, Text};
use super::shape::{Field, Rule, Shape, Structure, field};

const FREE: &[Rule] = &[];
const GIVEN: &[Rule] = &[NotNull];
const TABLE: &[Rule] = &[NotNull, Pattern, MinLength(3), MaxLength(255)];
/// The table in a request about items: only the first error in its name is reported. An update
/// reports all of them, as [`TABLE`] does.
const TABLE_OF_ITEMS: &[Rule] = &[NotNull, First(&[MinLength(3), MaxLength(255), Pattern])];
/// The table in a request that creates, changes, describes or deletes it.
const CONTROLLED: &[Rule] = &[Present, ShortestUnits(3), LongestUnits(255), Pattern];
const NAME: &[Rule] = &[Pattern, MinLength(3), MaxLength(255)];
const POSITIVE: &[Rule] = &[MinValue(1)];
const ATTRIBUTES: &[Rule] = &[MinLength(1), MaxLength(255)];
const CAPACITY: &[Rule] = &[OneOf(&["INDEXES", "TOTAL", "NONE"])];
const METRICS: &[Rule] = &[OneOf(&["SIZE", "NONE"])];
const RETURNS: &[Rule] = &[OlderOneOf(
    &["ALL_NEW", "UPDATED_OLD", "ALL_OLD", "NONE", "UPDATED_NEW"],
    Some("ALL_OLD, UPDATED_OLD, ALL_NEW, UPDATED_NEW, NONE"),
)];
const ON_FAILURE: &[Rule] = &[OneOf(&["ALL_OLD", "NONE"])];
const OPERATOR: &[Rule] = &[OlderOneOf(&["OR", "AND"], None)];
const SELECT: &[Rule] =
    &[OneOf(&["SPECIFIC_ATTRIBUTES", "COUNT", "ALL_ATTRIBUTES", "ALL_PROJECTED_ATTRIBUTES"])];
const COMPARED: &[Rule] = &[OneOf(COMPARISONS)];
const COMPARED_SURELY: &[Rule] = &[NotNull, OneOf(COMPARISONS)];
const COMPARISONS: &[&str] = &[
    "IN",
    "NULL",
    "BETWEEN",
    "LT",
    "NOT_CONTAINS",
    "EQ",
    "GT",
    "NOT_NULL",
    "NE",
    "LE",
    "BEGINS_WITH",
    "GE",
    "CONTAINS",
];
const TABLES_OF_READS: &[Rule] = &[PresentFor("BatchGetItem"), Fewest(1), Keys(TABLE_KEY)];
const TABLES_OF_WRITES: &[Rule] =
    &[NotNull, AtMost(25), Keys(TABLE_KEY), Values(&[MaxLength(25), MinLength(1)])];
const TABLE_KEY: &[Rule] = &[MaxLength(255), MinLength(3), Pattern];

static VALUES: Shape = Map(&VALUE);
static VALUE: Shape = Struct(&ATTRIBUTE_VALUE);
static ATTRIBUTE_VALUE: Structure = Structure {
    name: "AttributeValue",
    fields: &[
        field("S", Text, FREE),
        field("N", Text, FREE),
        field("B", Blob, FREE),
        field("SS", List(&Text), FREE),
        field("NS", List(&Text), FREE),
        field("BS", List(&Blob), FREE),
        field("M", Map(&VALUE), FREE),
        field("L", List(&VALUE), FREE),
        field("NULL", Flag, FREE),
        field("BOOL", Flag, FREE),
    ],
};

// Fields that several operations have.

const TABLE_NAME: Field = field("TableName", Text, TABLE);
const ITEMS_TABLE: Field = field("TableName", Text, TABLE_OF_ITEMS);
const CONTROLLED_NAME: Field = field("TableName", Text, CONTROLLED);
const KEY: Field = field("Key", Map(&VALUE), GIVEN);
const RETURN_CAPACITY: Field = field("ReturnConsumedCapacity", Text, CAPACITY);
const RETURN_METRICS: Field = field("ReturnItemCollectionMetrics", Text, METRICS);
const RETURN_VALUES: Field = field("ReturnValues", Text, RETURNS);
const RETURN_ON_FAILURE: Field = field("ReturnValuesOnConditionCheckFailure", Text, ON_FAILURE);
const CONDITION: Field = field("ConditionExpression", Text, FREE);
const PROJECTION: Field = field("ProjectionExpression", Text, FREE);
const FILTER: Field = field("FilterExpression", Text, FREE);
const NAMES: Field = field("ExpressionAttributeNames", Map(&Text), FREE);
const VALUES_NAMED: Field = field("ExpressionAttributeValues", Map(&VALUE), FREE);
const CONDITIONAL_OPERATOR: Field = field("ConditionalOperator", Text, OPERATOR);
const EXPECTED: Field = field("Expected", Map(&EXPECTED_SHAPE), FREE);
const ATTRIBUTES_TO_GET: Field = field("AttributesToGet", List(&Text), ATTRIBUTES);
const CONSISTENT_READ: Field = field("ConsistentRead", Flag, FREE);
const START_KEY: Field = field("ExclusiveStartKey", Map(&VALUE), FREE);
const INDEX_NAME: Field = field("IndexName", Text, NAME);

static EXPECTED_SHAPE: Shape = Struct(&EXPECTED_VALUE);
static EXPECTED_VALUE: Structure = Structure {
    name: "ExpectedAttributeValue",
    fields: &[
        field("Value", Struct(&ATTRIBUTE_VALUE), FREE),
        field("Exists", Flag, FREE),
        field("ComparisonOperator", Text, COMPARED),
        field("AttributeValueList", List(&VALUE), FREE),
    ],
};

static COMPARISON: Structure = Structure {
    name: "Condition",
    fields: &[
        field("AttributeValueList", List(&VALUE), FREE),
        field("ComparisonOperator", Text, COMPARED_SURELY),
    ],
};

// Items. Errors are reported in the order of the fields, which is that of DynamoDB's older checks.

pub(super) static PUT_ITEM: Structure = Structure {
    name: "PutItemInput",
    fields: &[
        RETURN_VALUES,
        CONDITIONAL_OPERATOR,
        field("Item", Map(&VALUE), GIVEN),
        RETURN_ON_FAILURE,
        RETURN_CAPACITY,
        RETURN_METRICS,
        ITEMS_TABLE,
        EXPECTED,
        CONDITION,
        NAMES,
        VALUES_NAMED,
    ],
};

pub(super) static GET_ITEM: Structure = Structure {
    name: "GetItemInput",
    fields: &[
        ATTRIBUTES_TO_GET,
        RETURN_CAPACITY,
        ITEMS_TABLE,
        KEY,
        CONSISTENT_READ,
        PROJECTION,
        NAMES,
    ],
};

pub(super) static UPDATE_ITEM: Structure = Structure {
    name: "UpdateItemInput",
    fields: &[
        RETURN_CAPACITY,
        TABLE_NAME,
        RETURN_VALUES,
        CONDITIONAL_OPERATOR,
        RETURN_ON_FAILURE,
        RETURN_METRICS,
        KEY,
        field("AttributeUpdates", Map(&Struct(&ATTRIBUTE_UPDATE)), FREE),
        EXPECTED,
        field("UpdateExpression", Text, FREE),
        CONDITION,
        NAMES,
        VALUES_NAMED,
    ],
};

static ATTRIBUTE_UPDATE: Structure = Structure {
    name: "AttributeValueUpdate",
    fields: &[
        field("Value", Struct(&ATTRIBUTE_VALUE), FREE),
        field("Action", Text, &[OneOf(&["ADD", "PUT", "DELETE"])]),
    ],
};

pub(super) static DELETE_ITEM: Structure = Structure {
    name: "DeleteItemInput",
    fields: &[
        RETURN_VALUES,
        CONDITIONAL_OPERATOR,
        RETURN_ON_FAILURE,
        RETURN_CAPACITY,
        RETURN_METRICS,
        KEY,
        ITEMS_TABLE,
        EXPECTED,
        CONDITION,
        NAMES,
        VALUES_NAMED,
    ],
};

pub(super) static BATCH_GET_ITEM: Structure = Structure {
    name: "BatchGetItemInput",
    fields: &[
        field("RequestItems", Map(&Struct(&KEYS_AND_ATTRIBUTES)), TABLES_OF_READS),
        RETURN_CAPACITY,
    ],
};

static KEYS_AND_ATTRIBUTES: Structure = Structure {
    name: "KeysAndAttributes",
    fields: &[
        field("Keys", List(&VALUES), &[NotNull, Fewest(1), AtMost(100)]),
        ATTRIBUTES_TO_GET,
        CONSISTENT_READ,
        PROJECTION,
        NAMES,
    ],
};

pub(super) static BATCH_WRITE_ITEM: Structure = Structure {
    name: "BatchWriteItemInput",
    fields: &[
        RETURN_CAPACITY,
        RETURN_METRICS,
        field("RequestItems", Map(&List(&Struct(&WRITE_REQUEST))), TABLES_OF_WRITES),
    ],
};

static WRITE_REQUEST: Structure = Structure {
    name: "WriteRequest",
    fields: &[
        field("PutRequest", Struct(&PUT_REQUEST), FREE),
        field("DeleteRequest", Struct(&DELETE_REQUEST), FREE),
    ],
};

static PUT_REQUEST: Structure = Structure {
    name: "PutRequest",
    fields: &[field("Item", Map(&VALUE), GIVEN), field("WorkloadProfileName", Text, FREE)],
};

static DELETE_REQUEST: Structure = Structure { name: "DeleteRequest", fields: &[KEY] };

// Query and Scan.

const ATTRIBUTES_OF_PAGES: Field = field("AttributesToGet", List(&Text), &[Fewest(1), AtMost(255)]);

pub(super) static QUERY: Structure = Structure {
    name: "QueryInput",
    fields: &[
        ITEMS_TABLE,
        INDEX_NAME,
        field("Select", Text, SELECT),
        ATTRIBUTES_OF_PAGES,
        field("Limit", Integer, &[Rule::Positive]),
        CONSISTENT_READ,
        field("KeyConditions", Map(&Struct(&COMPARISON)), FREE),
        field("QueryFilter", Map(&Struct(&COMPARISON)), FREE),
        CONDITIONAL_OPERATOR,
        field("ScanIndexForward", Flag, FREE),
        START_KEY,
        RETURN_CAPACITY,
        PROJECTION,
        FILTER,
        field("KeyConditionExpression", Text, FREE),
        NAMES,
        VALUES_NAMED,
    ],
};

pub(super) static SCAN: Structure = Structure {
    name: "ScanInput",
    fields: &[
        field("Select", Text, SELECT),
        field("TotalSegments", Integer, &[MinValue(1), Rule::MaxValue(1_000_000)]),
        RETURN_CAPACITY,
        ITEMS_TABLE,
        INDEX_NAME,
        ATTRIBUTES_OF_PAGES,
        CONDITIONAL_OPERATOR,
        field("ScanFilter", Map(&Struct(&COMPARISON)), FREE),
        field("Segment", Integer, &[MinValue(0), Rule::MaxValue(999_999)]),
        field("Limit", Integer, POSITIVE),
        START_KEY,
        PROJECTION,
        FILTER,
        NAMES,
        VALUES_NAMED,
        CONSISTENT_READ,
    ],
};
