//! One-line descriptions of actions and nodes, in the syntax of scenarios.

use super::{World, kind_name};
use crate::model::action::{ActionForm, ActionKind, Input, Inputs};
use crate::model::ids::{MessageId, NodeId};
use crate::model::sites::Sites;
use crate::protocol::Descriptor;
use stdx::{Phrase, Say, phrase};

/// The line of an action in a scenario. `message` stands for the message that it is about, if there is one.
pub(crate) fn action_line(
    descriptor: &Descriptor,
    sites: &Sites,
    form: &ActionForm,
    inputs: &Inputs,
    message: impl Say,
) -> Phrase {
    let value = |input: &Input| match input {
        Input::message => message.said(),
        Input::by_ms => inputs.by_ms.said(),
        Input::node => inputs.node.said(),
        Input::timer => {
            let timer = descriptor.timers.get(usize::from(inputs.timer.0));
            timer.map_or("?", |timer| timer.name).into()
        }
        Input::from => sites.names(*inputs.from).join(" ").into(),
        Input::to => sites.names(*inputs.to).join(" ").into(),
        Input::rate_permille => inputs.rate_permille.said(),
        Input::ahead_ms => inputs.ahead_ms.said(),
        Input::rule => {
            let rule = descriptor.rules.get(usize::from(inputs.rule.0));
            rule.map_or("?", |rule| rule.id).into()
        }
        Input::on => if inputs.on { "on" } else { "off" }.into(),
        Input::client => inputs.client.said(),
        Input::asked => inputs.asked.map_or(Phrase::default(), |node| node.said()),
        Input::operation => inputs.operation.said(),
        Input::command => {
            let command = descriptor.commands.get(usize::from(inputs.command));
            command.map_or("?", |command| command.name).into()
        }
        Input::argument => inputs.argument.said(),
        Input::outcome => inputs.outcome.said(),
        Input::site => sites.get(usize::from(inputs.site)).map_or("?", |site| &site.name).into(),
        Input::claim => inputs.claim.said(),
    };
    let (mut template, mut values) = (String::new(), Vec::new());
    for word in form.line.split(' ') {
        let input = form.inputs.iter().find(|input| input.name() == word);
        let said = input.map(value);
        if said.as_ref().is_some_and(Phrase::is_empty) {
            continue;
        }
        if !template.is_empty() {
            template.push(' ');
        }
        if input == Some(&Input::asked) {
            template.push_str("to ");
        }
        match said {
            Some(said) => {
                template.push_str(&format!("{{{}}}", values.len()));
                values.push(said);
            }
            None => template.push_str(word),
        }
    }
    Phrase::filled(template.into(), values)
}

impl World {
    /// An action in one line, in the words of scenarios. Call it before the action is applied.
    pub fn describe(&self, kind: &ActionKind) -> Phrase {
        let (form, mut inputs) = (kind.form(), kind.inputs());
        if form.inputs.contains(&Input::asked) && inputs.asked.is_none() {
            let client = self.client(inputs.client);
            inputs.asked = Some(client.map_or(NodeId(0), |client| client.contact));
        }
        let message = match form.inputs.contains(&Input::message) {
            true => self.message_line(inputs.message),
            false => Phrase::default(),
        };
        action_line(self.descriptor(), self.sites(), form, &inputs, &message)
    }

    fn message_line(&self, id: MessageId) -> Phrase {
        match (self.message(id), self.message_label(id)) {
            (Some(info), Some(label)) => {
                let kind = kind_name(self.descriptor(), info.kind);
                phrase!("{0}->{1} {2} ({3})", info.from, info.to, kind, label.detail())
            }
            _ => "a message that is gone".into(),
        }
    }

    /// Summarises a node in one line: its role, its term, ballot or view, its log, and other key facts.
    pub fn summary(&self, node: NodeId) -> String {
        let view = self.node_view(node);
        let mut line = format!("{node} {}", view.role);
        // A user-defined protocol may have no terms, ballots or views.
        if !self.descriptor().period.is_empty() {
            line.push_str(&format!(" {} {}", self.descriptor().period, view.period));
        }
        for log in &view.logs {
            line.push_str(&format!(" | {}", log.title));
            for cell in &log.cells {
                let mark = if cell.committed { "" } else { "?" };
                line.push_str(&format!(" {}{mark}", cell.period));
            }
        }
        for field in view.durable.iter().skip(1) {
            line.push_str(&format!(" | {} {}", field.name, field.value));
        }
        for field in &view.data {
            line.push_str(&format!(" | {}={}", field.name, field.value));
        }
        line
    }
}
