//! Queries, scans and vector searches.
//!
//! A *page* is one response to such a request. A *part* is what one replica contributes to a page.
//!
//! | file | contents |
//! |---|---|
//! | `assemble` | the coordinator: asking for parts, and merging them into a page |
//! | `plan` | which replicas it asks for which token ranges |
//! | `progress` | the items found so far, and the token ranges that come next |
//! | `settle` | consistent pages: no later read may miss what they return |
//! | `part` | the replica: its part of a page |

mod assemble;
mod part;
mod plan;
mod progress;
mod settle;

pub(super) use progress::Paging;
