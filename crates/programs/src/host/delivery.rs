//! The delivery of a message from its sender to a program, a service or a client.

use super::clients::Wrong;
use super::network::{FLIGHTS_MAX, HELD};
use super::replay::{Move, Sent};
use super::{Clock, Host, State, Stop, is_client, milliseconds, operator};
use crate::message::{Message, Name, shortened};
use crate::sentence::{Sentence, sentence};
use crate::settings::Settings;
use crate::trace::{Event, Kind};

/// Behaviour that breaks no rule, but is often a mistake. Each kind is reported once per node.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Oddity {
    OtherName,
    UselessAnswer,
    NoAnswer,
    LateAnswer,
    BeyondMaelstrom,
}

impl Host<'_> {
    /// Sends a message that `by` wrote.
    pub(super) fn say(&mut self, by: Name, message: Message) -> Result<(), Stop> {
        let Message { src, dest, body } = &message;
        self.messages += 1;
        let number = self.network.number();
        // Messages to and from clients get no latency, because it would hide anomalies.
        let is_near = is_client(&by) || is_client(dest);
        self.between += u64::from(!is_near);
        let Settings { seed, latency, loss_permille, .. } = *self.settings;
        let fate = self.network.fate(seed, latency, loss_permille, &by, &message);
        let is_lost = fate.is_lost && !is_near && !self.is_over;
        let is_held = self.is_holding && !is_near;
        let delay = if is_near { 0 } else { fate.delay };
        let said = Event {
            node: Some(by.clone()),
            src: Some(src.clone()),
            to: Some(dest.clone()),
            msg: Some(number),
            due: (!is_lost && !is_held).then(|| milliseconds(self.time() + delay)),
            body: Some(body.clone()),
            ..self.event(Kind::Say)
        };
        self.note(|| Move::Send(Sent { number, by: by.clone(), message: message.clone() }));
        self.record(said);
        if is_lost {
            self.lost_by_chance += 1;
            self.lose(number, "chance");
            return Ok(());
        }
        let at = if is_held { HELD } else { self.now() + delay };
        self.network.send(number, message, by, at);
        match self.network.count() > FLIGHTS_MAX {
            true => Err(self.limit(sentence!(
                "flights-limit",
                "more than {most} messages are on their way",
                most = FLIGHTS_MAX
            ))),
            false => Ok(()),
        }
    }

    pub(super) fn lose(&mut self, number: u64, why: &str) {
        self.lost += 1;
        self.clients.disturb();
        let event = self.event(Kind::Lost);
        self.record(Event { msg: Some(number), why: Some(why.to_owned()), ..event });
    }

    /// Delivers a message.
    pub(super) fn arrive(&mut self, number: u64) -> Result<(), Stop> {
        let Some(flight) = self.network.take(number) else { return Ok(()) };
        let (message, by) = (flight.message, flight.by);
        let node = self.nodes.iter().position(|node| node.name == message.dest);
        let is_down = node.is_some_and(|node| self.nodes[node].state == State::Down);
        if self.network.is_cut(&by, &message.dest) {
            self.lost_by_cut += 1;
            self.lose(number, "cut");
            return Ok(());
        }
        if is_down {
            self.lose(number, "down");
            return Ok(());
        }
        self.record(Event { msg: Some(number), ..self.event(Kind::Arrive) });
        match node {
            Some(node) => self.hand_over(node, number, message),
            None if is_client(&message.dest) => self.answer(&by, &message),
            None => {
                let body = self.services.answer(&message.dest, &message.src, &message.body);
                let answer = Message { src: message.dest.clone(), dest: message.src, body };
                self.say(message.dest, answer)
            }
        }
    }

    /// Passes a message to a node, or queues it until the node is ready. An initialising node receives
    /// messages from other nodes and from services, but client requests are queued.
    fn hand_over(&mut self, node: usize, number: u64, message: Message) -> Result<(), Stop> {
        let is_operator = || message.src == operator(node);
        let it = &mut self.nodes[node];
        match it.state {
            State::Starting if is_operator() => {
                it.state = State::Initialising;
                self.tell(node, Some(number), &message)?;
                self.tell_waiting(node)
            }
            State::Initialising if is_operator() || !is_client(&message.src) => {
                self.tell(node, Some(number), &message)
            }
            State::Up => self.tell(node, Some(number), &message),
            _ => {
                it.waiting.push((number, message));
                self.clients.disturb();
                Ok(())
            }
        }
    }

    /// Hands a client its answer.
    fn answer(&mut self, by: &Name, message: &Message) -> Result<(), Stop> {
        let now = self.time();
        let node = self.nodes.iter().position(|node| node.name == *by);
        match (self.clients.answer(message, now), node) {
            (Ok(Some(operation)), node) => {
                let told = Event {
                    node: Some(message.dest.clone()),
                    of: Some(operation as u64),
                    body: Some(message.body.clone()),
                    ..self.event(Kind::Return)
                };
                self.record(told);
                if let Some(node) = node {
                    self.look_as_maelstrom(node, operation)?;
                }
            }
            (Err(Wrong::Broken(what)), Some(node)) => return Err(self.fault(node, what)),
            (Err(Wrong::Useless(what)), Some(node)) => {
                self.remark(node, Oddity::UselessAnswer, &what)
            }
            (Err(Wrong::Late(what)), Some(node)) => self.remark(node, Oddity::LateAnswer, &what),
            _ => {}
        }
        Ok(())
    }

    /// Checks an answer by Maelstrom's stricter rules.
    fn look_as_maelstrom(&mut self, node: usize, operation: usize) -> Result<(), Stop> {
        let asked = &self.clients.operations[operation];
        if asked.kind() == "init" {
            self.nodes[node].has_clock_offer = false;
        }
        let refused: Option<Sentence> = match asked.answer() {
            Some(answer) => self.settings.workload.surplus(asked.kind(), answer),
            None => (asked.kind() == "topology").then(|| {
                sentence!("topology-refused", "{node} refused `topology`; expected `topology_ok`")
            }),
        };
        self.refuse_as_maelstrom(node, refused)
    }

    /// Reports a message that only Maelstrom rejects: as an error if Maelstrom's rules apply, else as a
    /// warning.
    pub(super) fn refuse_as_maelstrom(
        &mut self,
        node: usize,
        refused: Option<Sentence>,
    ) -> Result<(), Stop> {
        match refused {
            Some(what) if self.settings.is_maelstrom => return Err(self.fault(node, what)),
            Some(what) => {
                let what = what.with("node", &"").text();
                self.remark(node, Oddity::BeyondMaelstrom, what.trim_start());
            }
            None => {}
        }
        Ok(())
    }

    /// Times out an operation, so that its client stops waiting for the reply.
    pub(super) fn give_up(&mut self, operation: usize) {
        if !self.clients.give_up(operation) {
            return;
        }
        let asked = self.clients.operations[operation].clone();
        let (node, of) = (Some(asked.client.clone()), Some(operation as u64));
        let why = Some("no answer".to_owned());
        self.record(Event { node, of, why, ..self.event(Kind::Return) });
        let node = self.nodes.iter().position(|it| it.name == asked.node && it.state == State::Up);
        let Some(node) = node else { return };
        // A program on the host's clock must have flushed its output to end its turn, so it gets no hint
        // about flushing.
        let open = self.nodes[node].process.as_ref().and_then(|process| process.open_line());
        let hint = match (open, &self.clock) {
            (Some(line), _) => {
                format!("; its last line has no newline at its end: {}", shortened(&line))
            }
            (_, Clock::Host(_)) => String::new(),
            _ => "; if it should have, check that it flushes its output after each line".to_owned(),
        };
        let what = format!("did not answer `{}` of {} in time{hint}", asked.kind(), asked.client);
        self.remark(node, Oddity::NoAnswer, &what);
    }

    /// Records a warning about a node, with the node's last log lines, unless it already got one of this
    /// kind.
    pub(super) fn remark(&mut self, node: usize, oddity: Oddity, what: &str) {
        let it = &mut self.nodes[node];
        if it.oddities.contains(&oddity) {
            return;
        }
        it.oddities.push(oddity);
        let text =
            it.log.iter().fold(format!("{} {what}", it.name), |text, line| text + "\n" + line);
        let node = Some(it.name.clone());
        self.record(Event { node, text: Some(text), ..self.event(Kind::Remark) });
    }

    /// Writes a message to a node's program. On the host's simulated clock, also waits until the program has
    /// handled it.
    pub(super) fn tell(
        &mut self,
        node: usize,
        id: Option<u64>,
        message: &Message,
    ) -> Result<(), Stop> {
        let time = match self.clock {
            Clock::Host(now) => Some(milliseconds(now)),
            _ => None,
        };
        let it = &mut self.nodes[node];
        it.has_turn = true;
        let Some(process) = &mut it.process else { return Ok(()) };
        if !process.tell(&message.numbered_line(id, time)) {
            let what =
                sentence!("deaf", "{node} does not read its standard input: 16 MB wait for it");
            return Err(self.fault(node, what));
        }
        if time.is_some() { self.take_turn(node) } else { Ok(()) }
    }

    /// Passes on the messages that were queued while a node could not receive them.
    pub(super) fn tell_waiting(&mut self, node: usize) -> Result<(), Stop> {
        let waiting = std::mem::take(&mut self.nodes[node].waiting);
        waiting.into_iter().try_for_each(|(number, message)| self.hand_over(node, number, message))
    }
}
