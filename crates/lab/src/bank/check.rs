//! Checks the accounts: at every look, and at rest.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::{ACCOUNTS, BankRun, INITIAL_BALANCE, Payment, PerAccount, key_in};
use crate::{Invariant, Plan, Violation};
use ringscope_engine::data::Item;
use ringscope_engine::storage::ItemKey;

impl BankRun<'_> {
    /// Checks that a look is consistent, and includes all payments that were known to be done
    /// before.
    pub(super) fn check_look(
        &mut self,
        least: &PerAccount,
        items: &[Option<Arc<Item>>],
    ) -> Result<(), Violation> {
        let items = items.iter().map(Option::as_deref);
        let (balances, counts): (Vec<i64>, Vec<i64>) =
            items.map(|item| (number(item, "has"), number(item, "count"))).unzip();
        let sum: i64 = balances.iter().sum();
        if sum != INITIAL_BALANCE * ACCOUNTS as i64 || counts.iter().sum::<i64>() % 2 != 0 {
            let what = format!(
                "the accounts had {sum} in total: {balances:?}, after {counts:?} transfers"
            );
            return Err(self.fails(Invariant::TransactionIsolated, what));
        }
        if counts.iter().zip(least).any(|(count, least)| count < least) {
            let what = format!("{least:?} transfers had been committed, but a read saw {counts:?}");
            return Err(self.fails(Invariant::TransactionIsolated, what));
        }
        for (seen, count) in self.seen.iter_mut().zip(counts) {
            *seen = count.max(*seen);
        }
        Ok(())
    }

    /// Checks, at rest, that the receipts match the responses, and the accounts match the receipts.
    pub(super) fn check_accounts(&mut self) -> Result<(), Violation> {
        let stored = self.world.stored();
        let items: BTreeMap<ItemKey, Arc<Item>> = stored
            .filter_map(|(_, key, held)| Some((key.clone(), held.newest().item.clone()?)))
            .collect();
        let (mut balances, mut counts) = ([INITIAL_BALANCE; ACCOUNTS], [0; ACCOUNTS]);
        for (number, Payment { from, to, amount, responses }) in self.payments.iter().enumerate() {
            let was_done = items.contains_key(&key_in(self.plan, &format!("receipt {number}")));
            if was_done != responses.is_done && (responses.is_done || responses.unknown == 0) {
                let what = format!(
                    "transfer {number}: the responses say {responses:?}, but its receipt exists: \
                     {was_done}"
                );
                return Err(self.fails(Invariant::TransactionWhole, what));
            }
            if was_done {
                balances[*from] -= amount;
                balances[*to] += amount;
                counts[*from] += 1;
                counts[*to] += 1;
            }
        }
        for account in 0..Plan::KEYS {
            let item = items.get(&self.plan.key(account)).map(|item| &**item);
            let found = (number(item, "has"), number(item, "count"));
            let at = usize::from(account);
            if found != (balances[at], counts[at]) {
                let what = format!(
                    "{} has {} after {} transfers, but its receipts say {} after {}",
                    Plan::name(account),
                    found.0,
                    found.1,
                    balances[at],
                    counts[at]
                );
                return Err(self.fails(Invariant::TransactionWhole, what));
            }
        }
        Ok(())
    }
}

/// Returns a number from an account; 0 if there is no such account.
pub(super) fn number(item: Option<&Item>, name: &str) -> i64 {
    item.and_then(|item| item.get(name)?.to_json().parse().ok()).unwrap_or_default()
}
