//! Parameters of transactions.

use super::super::shape::Rule::{AtMost, Fewest, FirstAtMost, MinLength, NotNull};
use super::super::shape::Shape::{List, Map, Struct, Text};
use super::super::shape::{Rule, Structure, field};
use super::{
    CONDITION, FREE, GIVEN, KEY, NAMES, PROJECTION, RETURN_CAPACITY, RETURN_METRICS,
    RETURN_ON_FAILURE, TABLE_NAME, VALUE, VALUES_NAMED,
};

const PARTS: &[Rule] = &[NotNull, AtMost(100), Fewest(1)];
const TOKEN: &[Rule] = &[FirstAtMost(36), MinLength(1)];

pub(in super::super) static TRANSACT_WRITE_ITEMS: Structure = Structure {
    name: "TransactWriteItemsInput",
    fields: &[
        field("TransactItems", List(&Struct(&WRITE)), PARTS),
        field("ClientRequestToken", Text, TOKEN),
        RETURN_CAPACITY,
        RETURN_METRICS,
    ],
};

static WRITE: Structure = Structure {
    name: "TransactWriteItem",
    fields: &[
        field("ConditionCheck", Struct(&CHECK), FREE),
        field("Put", Struct(&PUT), FREE),
        field("Delete", Struct(&DELETE), FREE),
        field("Update", Struct(&UPDATE), FREE),
    ],
};

static CHECK: Structure = Structure {
    name: "ConditionCheck",
    fields: &[
        KEY,
        TABLE_NAME,
        field("ConditionExpression", Text, GIVEN),
        NAMES,
        VALUES_NAMED,
        RETURN_ON_FAILURE,
    ],
};

static PUT: Structure = Structure {
    name: "Put",
    fields: &[
        field("Item", Map(&VALUE), GIVEN),
        TABLE_NAME,
        CONDITION,
        NAMES,
        VALUES_NAMED,
        RETURN_ON_FAILURE,
    ],
};

static DELETE: Structure = Structure {
    name: "Delete",
    fields: &[KEY, TABLE_NAME, CONDITION, NAMES, VALUES_NAMED, RETURN_ON_FAILURE],
};

static UPDATE: Structure = Structure {
    name: "Update",
    fields: &[
        KEY,
        field("UpdateExpression", Text, GIVEN),
        TABLE_NAME,
        CONDITION,
        NAMES,
        VALUES_NAMED,
        RETURN_ON_FAILURE,
    ],
};

pub(in super::super) static TRANSACT_GET_ITEMS: Structure = Structure {
    name: "TransactGetItemsInput",
    fields: &[field("TransactItems", List(&Struct(&READ)), PARTS), RETURN_CAPACITY],
};

static READ: Structure =
    Structure { name: "TransactGetItem", fields: &[field("Get", Struct(&GET), GIVEN)] };

static GET: Structure = Structure { name: "Get", fields: &[KEY, TABLE_NAME, PROJECTION, NAMES] };
