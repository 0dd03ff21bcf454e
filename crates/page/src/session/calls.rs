//! DynamoDB API requests sent from this page. One request may need several requests to nodes, whose
//! answers are combined into one response.

use super::PageSession;
use ringscope_dynamodb::{Call, Output};
use ringscope_engine::base::{ClientId, Error, RequestId, Result};
use ringscope_engine::protocol::Answer;
use ringscope_engine::sim::World;
use ringscope_engine::travel::BranchId;

/// The response to an API request, as a DynamoDB server would send it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Response {
    /// The HTTP status: 200, or that of the error.
    pub status: u16,
    /// DynamoDB's JSON.
    pub body: String,
}

impl Response {
    fn of(finished: &std::result::Result<Output, ringscope_dynamodb::ApiError>) -> Self {
        match finished {
            Ok(output) => Self { status: 200, body: output.to_json() },
            Err(error) => Self { status: error.name.status(), body: error.to_json() },
        }
    }
}

/// API requests without a response, and responses that were not collected yet.
#[derive(Default)]
pub(super) struct Calls {
    pending: Vec<PendingCall>,
    /// Responses not yet collected by [`PageSession::take_responses`], by line number in the command
    /// history.
    responses: Vec<(u64, Response)>,
    /// The response of the current request, if it needed no node.
    pub immediate_response: Option<String>,
}

type Finish = dyn Fn(&[Answer], &World) -> Response;

/// An API request that still waits for answers of the cluster.
struct PendingCall {
    /// Builds the response from all answers. It is a closure, because its code loads later than the
    /// rest of this file.
    finish: Box<Finish>,
    /// Line number in the command history.
    line: u64,
    /// The branch on which the request ids are valid.
    branch: BranchId,
    requests: Vec<(RequestId, Option<Answer>)>,
}

impl PageSession {
    /// Sends an API request. Returns the last request to a node that it needs, or none if the
    /// response is known at once.
    ///
    /// # Errors
    /// DynamoDB's error, in JSON.
    pub(super) fn call(
        &mut self,
        operation: &str,
        input: &str,
        client: ClientId,
    ) -> Result<Option<RequestId>> {
        let refused = |error: ringscope_dynamodb::ApiError| Error::invalid(error.to_json());
        let call = Call::parse_for(client, operation, input, self.world()).map_err(refused)?;
        let commands = call.commands(client);
        // Check all commands before applying any, so that a refused request changes nothing.
        commands.iter().try_for_each(|command| self.world().check(command))?;
        self.history.begin_line();
        let mut requests = Vec::new();
        for command in commands {
            requests.extend(self.apply(command)?.map(|request| (request, None)));
        }
        let last = requests.last().map(|(request, _)| *request);
        if last.is_none() {
            let response = call.finish(&[], self.world());
            self.calls.responses.push((self.transcript.next_number(), Response::of(&response)));
            self.calls.immediate_response = Some(response.map_err(refused)?.to_json());
            return Ok(None);
        }
        let (line, branch) = (self.transcript.next_number(), self.history.branch().id);
        let finish =
            move |answers: &[Answer], world: &World| Response::of(&call.finish(answers, world));
        self.calls.pending.push(PendingCall { finish: Box::new(finish), line, branch, requests });
        Ok(last)
    }

    /// Records the answer of one request. If it was the last one missing, completes the API
    /// response.
    pub(super) fn answer_call(&mut self, request: RequestId, answer: &Answer) {
        let branch = self.history.branch().id;
        let is_waiting = |call: &PendingCall| {
            call.branch == branch && call.requests.iter().any(|(id, _)| *id == request)
        };
        let Some(at) = self.calls.pending.iter().position(is_waiting) else { return };
        let call = &mut self.calls.pending[at];
        for (id, slot) in &mut call.requests {
            if *id == request {
                *slot = Some(answer.clone());
            }
        }
        if call.requests.iter().any(|(_, answer)| answer.is_none()) {
            return;
        }
        let call = self.calls.pending.remove(at);
        let answers: Vec<Answer> =
            call.requests.into_iter().filter_map(|(_, answer)| answer).collect();
        let response = (call.finish)(&answers, self.world());
        let result = if response.status == 200 { Ok } else { Err };
        self.transcript.respond(call.line, result(response.body.clone()));
        self.calls.responses.push((call.line, response));
    }

    /// Returns the responses since the last call, with their line numbers in the command history.
    pub fn take_responses(&mut self) -> Vec<(u64, Response)> {
        std::mem::take(&mut self.calls.responses)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::session::tests::{play_out, session};

    #[test]
    fn an_api_response_is_shown_once_all_its_requests_are_answered() {
        let mut session = session();
        let newest = |session: &PageSession| {
            session.transcript.entries().next().expect("there is one").clone()
        };
        session.act("call CreateTable '{\"TableName\":\"Trips\",\"AttributeDefinitions\":[{\"AttributeName\":\"id\",\"AttributeType\":\"S\"}],\"KeySchema\":[{\"AttributeName\":\"id\",\"KeyType\":\"HASH\"}],\"BillingMode\":\"PAY_PER_REQUEST\"}'").unwrap();
        let created = newest(&session).response.expect("it is known at once");
        assert!(created.contains("\"TableName\":\"Trips\""));
        session
            .act("call PutItem '{\"TableName\":\"Trips\",\"Item\":{\"id\":{\"S\":\"1\"}}}'")
            .unwrap();
        assert_eq!(newest(&session).response, None);
        play_out(&mut session);
        assert_eq!(newest(&session).response.as_deref(), Some("{}"));
        session.act("call BatchGetItem '{\"RequestItems\":{\"Trips\":{\"Keys\":[{\"id\":{\"S\":\"1\"}},{\"id\":{\"S\":\"2\"}}]}}}'").unwrap();
        play_out(&mut session);
        assert!(newest(&session).response.unwrap().contains("\"Trips\":[{\"id\":{\"S\":\"1\"}}]"));
        let responses = session.take_responses();
        assert_eq!(responses.iter().map(|(line, _)| *line).collect::<Vec<_>>(), [1, 2, 3]);
        assert_eq!(responses[1].1, Response { status: 200, body: "{}".to_owned() });

        let before = session.world().state_digest();
        let refused =
            session.act("call GetItem '{\"TableName\":\"Nowhere\",\"Key\":{}}'").unwrap_err();
        assert!(refused.message.contains("ResourceNotFoundException"), "{}", refused.message);
        assert_eq!(session.world().state_digest(), before);
    }
}
