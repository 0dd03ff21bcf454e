//! The clients that the ring or the stage shows.

use ringscope_engine::base::ClientId;

const MOST_DRAWN: usize = 4;

/// The clients that are drawn, from top to bottom. All clients of workloads count as one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Clients {
    ids: [ClientId; MOST_DRAWN],
    count: usize,
}

impl Default for Clients {
    fn default() -> Self {
        Self { count: 1, ..Self::NONE }
    }
}

impl Clients {
    pub const NONE: Self = Self { ids: [ClientId(0); MOST_DRAWN], count: 0 };

    /// Takes the first different ones of these clients. Without any, there is the default client.
    pub fn of(clients: impl Iterator<Item = ClientId>) -> Self {
        let mut drawn = Self::NONE;
        for client in clients {
            if drawn.count < MOST_DRAWN && drawn.index_of(client).is_none() {
                drawn.ids[drawn.count] = client;
                drawn.count += 1;
            }
        }
        drawn.ids[..drawn.count].sort();
        Self { count: drawn.count.max(1), ..drawn }
    }

    pub fn all(&self) -> &[ClientId] {
        &self.ids[..self.count]
    }

    pub fn index_of(&self, client: ClientId) -> Option<usize> {
        let is_same = |it: &ClientId| *it == client || (is_load(*it) && is_load(client));
        self.all().iter().position(is_same)
    }
}

/// Whether a client belongs to a workload.
pub fn is_load(client: ClientId) -> bool {
    !client.is_service() && client.region().is_none() && client.workload().is_some()
}
