//! The changes that one UpdateTable can combine, which are few: most must come alone. If a request
//! breaks several rules, only the first in DynamoDB's order is reported.

use super::super::error::{ApiError, Result};
use super::super::input::Input;

/// The changes in a request.
struct Changes<'a>(Input<'a>);

impl Changes<'_> {
    /// Whether the request has this change. An empty one changes nothing.
    fn has(&self, name: &str) -> bool {
        match name {
            "GlobalSecondaryIndexUpdates" | "VectorIndexUpdates" => {
                !self.0.elements(name).is_empty()
            }
            "OnDemandThroughput" | "WarmThroughput" => {
                self.0.inside(name).is_some_and(|inside| !inside.members().is_empty())
            }
            _ => self.0.has(name),
        }
    }

    /// Whether the request has other changes than these.
    fn has_more_than(&self, names: &[&str]) -> bool {
        ALL.iter().any(|name| !names.contains(name) && self.has(name))
    }

    fn has_index_action(&self, action: &str) -> bool {
        let lists = ["GlobalSecondaryIndexUpdates", "VectorIndexUpdates"];
        lists.iter().flat_map(|list| self.0.structures(list)).any(|update| update.has(action))
    }
}

const ALL: [&str; 10] = [
    "ProvisionedThroughput",
    "BillingMode",
    "StreamSpecification",
    "GlobalSecondaryIndexUpdates",
    "VectorIndexUpdates",
    "SSESpecification",
    "DeletionProtectionEnabled",
    "OnDemandThroughput",
    "WarmThroughput",
    "TableClass",
];

const NOTHING: &str = "At least one of ProvisionedThroughput, BillingMode, UpdateStreamEnabled, \
    GlobalSecondaryIndexUpdates, SSESpecification, ReplicaUpdates, MultiAccountReplicaReady, \
    ReplicaTransitRoleArn, MultiRegionConsistency, DeletionProtectionEnabled, OnDemandThroughput, \
    WarmThroughput or TableClass is required";

/// Whether a request changes anything but the regions of its table.
pub(super) fn has_regional_changes(input: Input<'_>) -> bool {
    Changes(input).has_more_than(&[])
}

/// Refuses a request without a change, or with changes that cannot be combined.
pub(super) fn check_together(input: Input<'_>) -> Result<()> {
    let changes = Changes(input);
    if !changes.has_more_than(&[]) {
        return Err(ApiError::validation(NOTHING));
    }
    let refuse = |what: &str| Err(ApiError::invalid(what));
    for (name, what) in [
        ("SSESpecification", "Server-Side Encryption"),
        ("TableClass", "TableClass"),
        ("DeletionProtectionEnabled", "DeletionProtection"),
    ] {
        if changes.has(name) && changes.has_more_than(&[name]) {
            return refuse(&format!(
                "{what} modification must be the only operation in the request"
            ));
        }
    }
    if changes.has("OnDemandThroughput")
        && changes.has_more_than(&["OnDemandThroughput", "BillingMode"])
    {
        return refuse(
            "OnDemandThroughput can only be combined with BillingMode in an UpdateTable request",
        );
    }
    let (creates, deletes) =
        (changes.has_index_action("Create"), changes.has_index_action("Delete"));
    let (streams, pays) =
        (changes.has("StreamSpecification"), changes.has("ProvisionedThroughput"));
    if (creates || deletes) && streams {
        return refuse("You cannot create or delete index while changing stream status");
    }
    if changes.has("WarmThroughput") {
        if creates || deletes {
            let action = if creates { "Create" } else { "Delete" };
            return refuse(&format!(
                "{action} global secondary index cannot be specified when updating WarmThroughput"
            ));
        }
        if changes.has_more_than(&["WarmThroughput", "GlobalSecondaryIndexUpdates"]) {
            return refuse("WarmThroughput must be the only operation in the request");
        }
    }
    match (pays, creates || deletes, streams) {
        (true, true, _) => refuse("You cannot create or delete index while updating table IOPS"),
        (true, _, true) => refuse("You cannot modify stream status while updating table IOPS"),
        _ => Ok(()),
    }
}

/// An element of `GlobalSecondaryIndexUpdates`.
#[derive(Clone, Copy)]
pub(super) enum Action<'a> {
    Update(Input<'a>),
    Create(Input<'a>),
    Delete(Input<'a>),
}

impl<'a> Action<'a> {
    fn of(update: Input<'a>) -> Result<Self> {
        let (change, create) = (update.inside("Update"), update.inside("Create"));
        match (change, create, update.inside("Delete")) {
            (Some(it), None, None) => Ok(Self::Update(it)),
            (None, Some(it), None) => Ok(Self::Create(it)),
            (None, None, Some(it)) => Ok(Self::Delete(it)),
            (None, None, None) => Err(ApiError::invalid(
                "One of GlobalSecondaryIndexUpdate.Update, GlobalSecondaryIndexUpdate.Create, \
                 GlobalSecondaryIndexUpdate.Delete must not be null",
            )),
            _ => Err(ApiError::invalid(
                "Only one global secondary index action is allowed per GlobalSecondaryIndexUpdate \
                 object",
            )),
        }
    }

    /// The name of its index.
    pub fn index(self) -> &'a str {
        let (Self::Update(it) | Self::Create(it) | Self::Delete(it)) = self;
        it.required("IndexName")
    }
}

/// Reads the changes to indexes. Each must be about another index.
pub(super) fn actions(input: Input<'_>) -> Result<Vec<Action<'_>>> {
    let mut actions: Vec<Action<'_>> = Vec::new();
    for update in input.structures("GlobalSecondaryIndexUpdates") {
        let action = Action::of(update)?;
        let name = action.index();
        if actions.iter().any(|other| other.index() == name) {
            return Err(ApiError::invalid(format!(
                "Only one global secondary index update per index is allowed simultaneously. \
                 Index: {name}"
            )));
        }
        if let Action::Update(change) = action {
            check_warmth(input, change, name)?;
        }
        actions.push(action);
    }
    Ok(actions)
}

/// Refuses an empty `WarmThroughput` of an index, or one that is combined with other changes.
fn check_warmth(input: Input<'_>, change: Input<'_>, name: &str) -> Result<()> {
    let Some(warm) = change.inside("WarmThroughput") else { return Ok(()) };
    if warm.members().is_empty() {
        return Err(ApiError::invalid(format!(
            "WarmThroughput must have at least one of ReadUnitsPerSecond or WriteUnitsPerSecond \
             specified for index: {name}"
        )));
    }
    let is_alone = !input.has("BillingMode")
        && !change.has("ProvisionedThroughput")
        && !change.has("OnDemandThroughput");
    match is_alone {
        true => Ok(()),
        false => Err(ApiError::invalid(format!(
            "WarmThroughput must be the only operation in the request for index: {name}"
        ))),
    }
}
