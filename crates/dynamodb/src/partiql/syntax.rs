//! The syntax of statements.
//!
//! ```text
//! SELECT *|path, … FROM table[.index] [WHERE condition] [ORDER BY name [ASC|DESC], …]
//! INSERT INTO table VALUE { 'name': value, … }
//! UPDATE table SET path = value, … REMOVE path … WHERE condition [RETURNING ALL|MODIFIED OLD|NEW *]
//! FROM table WHERE condition SET … REMOVE … [RETURNING …]
//! DELETE FROM table WHERE condition [RETURNING ALL OLD *]
//! EXISTS(SELECT …)                                                       (in a transaction)
//! ```

use super::parser::{Parser, malformed, refuse};
use super::token::Token;
use super::tree::{Node, NodeId};
use super::update::Returning;
use crate::error::Result;

/// A statement that has no syntax error.
pub(super) struct Syntax {
    pub nodes: Vec<Node>,
    pub clauses: Clauses,
}

pub(super) struct Clauses {
    /// The table and the index; in [`Form::Expression`], the expression.
    pub target: NodeId,
    pub has_alias: bool,
    pub condition: Option<NodeId>,
    pub form: Form,
}

pub(super) enum Form {
    Select(Selection),
    Exists(Selection),
    /// The item; `None` if the statement inserts a collection of them.
    Insert(Option<NodeId>),
    Update(Vec<Assignment>, Option<Returning>),
    Delete(Option<Returning>),
    /// An expression alone, which is a statement in PartiQL, but not in DynamoDB.
    Expression,
}

pub(super) struct Selection {
    pub columns: Vec<NodeId>,
    /// Paths, and whether the order is descending.
    pub order: Vec<(NodeId, bool)>,
    pub limit: Option<NodeId>,
}

pub(super) struct Assignment {
    pub path: NodeId,
    /// `None` in a REMOVE.
    pub value: Option<NodeId>,
}

impl Syntax {
    pub fn parse(text: &str) -> Result<Self> {
        let mut parser = Parser::new(text)?;
        let clauses = parser.statement()?;
        parser.end()?;
        Ok(Self { nodes: parser.nodes, clauses })
    }
}

impl Parser {
    fn statement(&mut self) -> Result<Clauses> {
        if self.took_word("SELECT") {
            return self.select(Form::Select);
        }
        if self.took_word("INSERT") {
            return self.insert();
        }
        // An UPDATE that begins with FROM has its condition before the changes.
        let begins_with_from = self.took_word("FROM");
        if begins_with_from || self.took_word("UPDATE") {
            let (target, has_alias) = (self.path()?, self.table_alias()?);
            let early_condition = if begins_with_from { self.where_clause()? } else { None };
            let assignments = self.assignments()?;
            let condition = if begins_with_from { early_condition } else { self.where_clause()? };
            let form = Form::Update(assignments, self.returning()?);
            return Ok(Clauses { target, has_alias, condition, form });
        }
        if self.took_word("DELETE") {
            if !self.took_word("FROM") {
                return malformed("Expected FROM after DELETE");
            }
            let (target, has_alias) = (self.path()?, self.table_alias()?);
            let condition = self.where_clause()?;
            let form = Form::Delete(self.returning()?);
            return Ok(Clauses { target, has_alias, condition, form });
        }
        let has_select = *self.ahead(1) == Token::Symbol("(") && self.ahead(2).is_word("SELECT");
        if has_select && self.took_word("EXISTS") {
            self.take();
            self.take();
            let clauses = self.select(Form::Exists)?;
            return if self.took(")") { Ok(clauses) } else { malformed("Expected RIGHT_PAREN") };
        }
        for verb in ["Create", "Drop"] {
            if self.took_words(&[verb, "TABLE"]) {
                return refuse(format!("Unsupported operation: {verb}Table"));
            }
        }
        let target = self.expression()?;
        Ok(Clauses { target, has_alias: false, condition: None, form: Form::Expression })
    }

    fn select(&mut self, form: fn(Selection) -> Form) -> Result<Clauses> {
        if self.took_word("VALUE") {
            self.expression()?;
            return malformed("Unexpected keyword");
        }
        let (mut columns, mut has_alias) = (Vec::new(), false);
        let mut has_more = !self.took("*");
        while has_more {
            columns.push(self.expression()?);
            has_alias |= self.alias()?;
            has_more = self.took(",");
        }
        if !self.took_word("FROM") {
            return malformed("Expected FROM after SELECT list");
        }
        let target = self.expression()?;
        has_alias |= self.table_alias()?;
        let condition = self.where_clause()?;
        let order = self.order()?;
        let limit = self.took_word("LIMIT").then(|| self.expression()).transpose()?;
        let form = form(Selection { columns, order, limit });
        Ok(Clauses { target, has_alias, condition, form })
    }

    fn order(&mut self) -> Result<Vec<(NodeId, bool)>> {
        let mut order = Vec::new();
        let mut has_more = self.took_word("ORDER");
        if has_more && !self.took_word("BY") {
            return malformed("Expected BY");
        }
        while has_more {
            let path = self.expression()?;
            order.push((path, !self.took_word("ASC") && self.took_word("DESC")));
            has_more = self.took(",");
        }
        Ok(order)
    }

    /// Reads an alias. Returns whether there is one.
    fn alias(&mut self) -> Result<bool> {
        Ok(self.name_after("AS")? || self.name().is_some())
    }

    /// Reads the aliases of a table, of an item's position in it, and of its identity.
    fn table_alias(&mut self) -> Result<bool> {
        Ok([self.alias()?, self.name_after("AT")?, self.name_after("BY")?].contains(&true))
    }

    /// Reads this word and an alias, if the word comes next.
    fn name_after(&mut self, word: &str) -> Result<bool> {
        let is_next = self.took_word(word);
        match is_next && self.name().is_none() {
            true => malformed(&format!("Expected identifier for {word}-alias")),
            false => Ok(is_next),
        }
    }

    fn where_clause(&mut self) -> Result<Option<NodeId>> {
        self.took_word("WHERE").then(|| self.expression()).transpose()
    }

    fn insert(&mut self) -> Result<Clauses> {
        if !self.took_word("INTO") {
            return malformed("Expected INTO after INSERT");
        }
        let target = self.path()?;
        let is_one = self.took_word("VALUE");
        let inserted = self.expression()?;
        if self.is_word("RETURNING") {
            return refuse("RETURNING is not supported in INSERT");
        }
        let form = Form::Insert(is_one.then_some(inserted));
        Ok(Clauses { target, has_alias: false, condition: None, form })
    }

    /// Reads the clauses SET and REMOVE.
    fn assignments(&mut self) -> Result<Vec<Assignment>> {
        let mut assignments = Vec::new();
        loop {
            if self.took_word("SET") {
                assignments.push(self.assignment()?);
                while self.took(",") {
                    assignments.push(self.assignment()?);
                }
            } else if self.took_word("REMOVE") {
                assignments.push(Assignment { path: self.path()?, value: None });
            } else if assignments.is_empty() {
                return malformed("Expected data manipulation");
            } else {
                return Ok(assignments);
            }
        }
    }

    fn assignment(&mut self) -> Result<Assignment> {
        let path = self.path()?;
        if !self.took("=") {
            return malformed("Expected = in SET");
        }
        Ok(Assignment { path, value: Some(self.expression()?) })
    }

    fn returning(&mut self) -> Result<Option<Returning>> {
        if !self.took_word("RETURNING") {
            return Ok(None);
        }
        let modified = self.took_word("MODIFIED");
        let is_some = modified || self.took_word("ALL");
        let new = self.took_word("NEW");
        if !is_some || !(new || self.took_word("OLD")) {
            return malformed(
                "Expected ( MODIFIED | ALL ) ( NEW | OLD ) in each returning element.",
            );
        }
        match self.took("*") {
            true => Ok(Some(Returning { modified, new })),
            false => {
                refuse("Expected '*' after ( MODIFIED | ALL ) ( NEW | OLD ) in RETURNING clause")
            }
        }
    }
}
