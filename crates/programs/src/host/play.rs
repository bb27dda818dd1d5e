//! The course of a run: its steps, and the requests of clients.

use super::network::{Due, Flight};
use super::replay::{Move, Sent};
use super::{Host, State, Stop};
use crate::TextError;
use crate::faults::Fault;
use crate::message::Name;
use crate::steps::{Line, Place, Selector, Step, node_names};
use crate::trace::{Event, Kind};

/// The time that a step waits for a message or an answer, in microseconds.
pub(super) const STEP_PATIENCE: u64 = 30_000_000;

impl Host<'_> {
    /// Plays the steps while clients ask.
    pub(super) fn play(&mut self) -> Result<(), Stop> {
        let begun = self.now();
        if self.settings.rate > 0 && self.settings.clients > 0 {
            self.next_ask = begun;
            self.plan_ask();
        }
        let settings = self.settings;
        for line in &settings.steps {
            let is_wait = |step: &Step| matches!(step, Step::At(_) | Step::Run(_));
            let (waits, acts) =
                line.steps.split_at(line.steps.iter().take_while(|step| is_wait(step)).count());
            waits.iter().try_for_each(|step| self.step(begun, line, step))?;
            let text = Some(line.text.clone());
            self.record(Event { text, ..self.event(Kind::Step) });
            acts.iter().try_for_each(|step| self.step(begun, line, step))?;
        }
        self.pass_until(begun + self.settings.duration_ms * 1000)?;
        self.is_over = true;
        Ok(())
    }

    pub(super) fn pass_until(&mut self, moment: u64) -> Result<(), Stop> {
        while self.now() < moment {
            self.advance(moment)?;
        }
        Ok(())
    }

    /// Schedules the next client request after a random delay, whose mean follows from the configured rate.
    fn plan_ask(&mut self) {
        let mean = 1_000_000_000 / self.settings.rate.max(1);
        let wait = self.clients.requests.draw(2 * mean + 1);
        // Count from when the previous request was due, not from when the host got to it.
        self.next_ask += wait;
        self.network.plan(self.next_ask, Due::Ask);
    }

    /// Schedules the next automatic request, and makes an idle client send one now.
    pub(super) fn ask_next(&mut self) -> Result<(), Stop> {
        if self.is_over {
            return Ok(());
        }
        self.plan_ask();
        self.ask_freely()
    }

    /// Makes a random idle client, if there is one, send a request now.
    pub(super) fn ask_freely(&mut self) -> Result<(), Stop> {
        let is_free = |number: &u16| !self.clients.waits(&format!("c{number}").into());
        let free: Vec<u16> = (1..=self.settings.clients).filter(is_free).collect();
        if free.is_empty() { Ok(()) } else { self.ask_one_of(&free) }
    }

    /// Makes one of these clients, chosen at random, send a request.
    pub(super) fn ask_one_of(&mut self, clients: &[u16]) -> Result<(), Stop> {
        let number = clients[self.clients.requests.draw(clients.len() as u64) as usize];
        self.note(|| Move::Ask(number));
        let client = Name::from(format!("c{number}"));
        self.clients.give_up_all(&client);
        let request = self.clients.requests.next(&client);
        self.ask(&client, self.node_of(number), request, false).map(drop)
    }

    /// The node that a client asks.
    fn node_of(&self, client: u16) -> usize {
        usize::from(client - 1) % self.nodes.len()
    }

    pub(super) fn step(&mut self, begun: u64, line: &Line, step: &Step) -> Result<(), Stop> {
        let wrong = |what: String| Stop::Step(TextError::at(line.number, what));
        match step {
            Step::Run(span) => self.pass_until(self.now() + span * 1000),
            Step::At(moment) => self.pass_until(begun + moment * 1000),
            Step::Note(_) => Ok(()),
            Step::UntilMessage(selector) => {
                let until = self.now() + STEP_PATIENCE;
                while !self.meet(selector) {
                    if self.now() >= until {
                        return Err(wrong(format!(
                            "no such message was sent for 30 s: {}",
                            line.text
                        )));
                    }
                    self.advance(until)?;
                }
                Ok(())
            }
            Step::UntilReply(client) => {
                let client = Name::from(client.as_str());
                // This loop ends, because a waiting client eventually times out.
                while self.clients.waits(&client) {
                    self.advance(self.now() + STEP_PATIENCE)?;
                }
                Ok(())
            }
            Step::Deliver(selector) => self.each(selector, line, |host, number, _| {
                host.network.hasten(number);
                Ok(())
            }),
            Step::Drop(selector) => self.each(selector, line, |host, number, _| {
                host.network.take(number);
                host.lose(number, "dropped");
                Ok(())
            }),
            Step::Duplicate(selector) => self.each(selector, line, |host, number, flight| {
                host.copy(number, flight);
                Ok(())
            }),
            Step::Delay(selector, by) => self.each(selector, line, |host, number, _| {
                host.network.delay(number, by * 1000);
                host.clients.disturb();
                let (msg, by) = (Some(number), Some(*by));
                host.record(Event { msg, by, ..host.event(Kind::Delay) });
                Ok(())
            }),
            Step::Cut(from, to, both) => self.cut(line, from, to, *both, true),
            Step::Heal(from, to, both) => self.cut(line, from, to, *both, false),
            Step::HealAll => {
                self.heal_all();
                Ok(())
            }
            Step::Partition(side) => {
                let inside = self.places(side, line)?;
                let others = (0..self.nodes.len()).filter(|node| !inside.contains(node)).collect();
                self.change_links(&inside, &others, true, true);
                Ok(())
            }
            Step::Crash(nodes) => self.each_node(nodes, line, Host::crash),
            Step::Restart(nodes) => self.start_together(self.places(nodes, line)?),
            Step::Pause(nodes) => self.each_node(nodes, line, Host::pause),
            Step::Resume(nodes) => self.each_node(nodes, line, Host::resume),
            Step::LoseDisk(nodes) => {
                for node in self.places(nodes, line)? {
                    if self.nodes[node].state != State::Down {
                        let name = &self.nodes[node].name;
                        return Err(wrong(format!(
                            "{name} runs; only a crashed node can lose its disk"
                        )));
                    }
                    let folder = &self.nodes[node].folder;
                    std::fs::remove_dir_all(folder)
                        .map_err(|error| wrong(format!("{}: {error}", folder.display())))?;
                    self.tell_of(node, Kind::LoseDisk);
                }
                Ok(())
            }
            Step::Invoke { client, request, to } => {
                let name = Name::from(client.as_str());
                let node = match to {
                    Some(place) => self.place(place, line)?,
                    None => self.node_of(client[1..].parse().unwrap_or(1)),
                };
                self.clients.give_up_all(&name);
                self.ask(&name, node, request.clone(), false).map(drop)
            }
        }
    }

    /// Resolves a node's name in a step to the node's index.
    fn place(&self, place: &Place, line: &Line) -> Result<usize, Stop> {
        let found = match place.starts_with('$') {
            true => self.named.get(place).copied(),
            // Steps number the nodes from n0, whatever their names are.
            false => node_names(self.settings.nodes).iter().position(|name| **name == **place),
        };
        found.ok_or_else(|| {
            let message = format!(
                "nobody is called {place} yet; `until message {place}->* KIND` before it names the sender \
                 of such a message"
            );
            Stop::Step(TextError::at(line.number, message))
        })
    }

    fn places(&self, places: &[Place], line: &Line) -> Result<Vec<usize>, Stop> {
        places.iter().map(|place| self.place(place, line)).collect()
    }

    fn each_node(
        &mut self,
        places: &[Place],
        line: &Line,
        mut act: impl FnMut(&mut Self, usize) -> Result<(), Stop>,
    ) -> Result<(), Stop> {
        self.places(places, line)?.into_iter().try_for_each(|node| act(self, node))
    }

    /// True if an in-flight message matches the selector. The match binds any unbound `$names` to nodes;
    /// different names get different nodes.
    fn meet(&mut self, selector: &Selector) -> bool {
        let fits = |flight: &Flight| -> Option<Vec<(String, usize)>> {
            let mut given: Vec<(String, usize)> = Vec::new();
            for (place, name) in
                [(&selector.from, &flight.by), (&selector.to, &flight.message.dest)]
            {
                let Some(place) = place else { continue };
                let node = self.nodes.iter().position(|node| node.name == *name);
                let is_taken = |node| {
                    self.named.values().any(|named| *named == node)
                        || given.iter().any(|one| one.1 == node)
                };
                match (self.named.get(place), node) {
                    (Some(named), Some(node)) if *named == node => {}
                    (None, Some(node)) if place.starts_with('$') && !is_taken(node) => {
                        given.push((place.clone(), node));
                    }
                    _ if **place == **name => {}
                    _ => return None,
                }
            }
            let is_kind =
                selector.kind.as_ref().is_none_or(|kind| kind == flight.message.body.kind());
            is_kind.then_some(given)
        };
        let Some(given) = self.network.flights().find_map(|(_, flight)| fits(flight)) else {
            return false;
        };
        self.named.extend(given);
        true
    }

    /// Applies an action to in-flight messages: to the oldest match if the selector gives sender, receiver
    /// and kind, otherwise to all matches.
    fn each(
        &mut self,
        selector: &Selector,
        line: &Line,
        mut act: impl FnMut(&mut Self, u64, Flight) -> Result<(), Stop>,
    ) -> Result<(), Stop> {
        let end = |place: &Option<Place>| -> Result<Option<Name>, Stop> {
            let Some(place) = place else { return Ok(None) };
            match place.starts_with(['$', 'n']) {
                true => Ok(Some(self.nodes[self.place(place, line)?].name.clone())),
                false => Ok(Some(place.as_str().into())),
            }
        };
        let (from, to) = (end(&selector.from)?, end(&selector.to)?);
        let fits = |flight: &Flight| {
            from.as_ref().is_none_or(|from| *from == flight.by)
                && to.as_ref().is_none_or(|to| *to == flight.message.dest)
                && selector.kind.as_ref().is_none_or(|kind| kind == flight.message.body.kind())
        };
        let is_single = from.is_some() && to.is_some() && selector.kind.is_some();
        let found = self.network.flights().filter(|(_, flight)| fits(flight));
        let found: Vec<(u64, Flight)> = found
            .map(|(number, flight)| (number, flight.clone()))
            .take(if is_single { 1 } else { usize::MAX })
            .collect();
        if found.is_empty() {
            let message =
                "no such message is on its way; `until message LINK KIND` before it waits for one";
            return Err(Stop::Step(TextError::at(line.number, message)));
        }
        found.into_iter().try_for_each(|(number, flight)| act(self, number, flight))
    }

    fn cut(
        &mut self,
        line: &Line,
        from: &[Place],
        to: &[Place],
        both: bool,
        cut: bool,
    ) -> Result<(), Stop> {
        let (from, to) = (self.places(from, line)?, self.places(to, line)?);
        self.change_links(&from, &to, both, cut);
        Ok(())
    }

    /// Cuts or heals the links from some nodes to others.
    fn change_links(&mut self, from: &Vec<usize>, to: &Vec<usize>, both: bool, cut: bool) {
        let names = |nodes: &Vec<usize>| -> Vec<Name> {
            nodes.iter().map(|node| self.nodes[*node].name.clone()).collect()
        };
        let (from, to) = (names(from), names(to));
        if cut && from.iter().any(|one| to.iter().any(|other| other != one)) {
            self.injected.push(Fault::Partition);
        }
        let mut ways = vec![[from.clone(), to.clone()]];
        if both {
            ways.push([to, from]);
        }
        for sides in ways {
            for one in &sides[0] {
                for other in sides[1].iter().filter(|other| *other != one) {
                    match cut {
                        true => self.network.cut(one, other),
                        false => self.network.heal(one, other),
                    }
                }
            }
            let kind = if cut { Kind::Cut } else { Kind::Heal };
            self.record(Event { sides: Some(sides), ..self.event(kind) });
        }
    }

    /// Sends a copy of a message, which arrives after it.
    pub(super) fn copy(&mut self, number: u64, flight: Flight) {
        let copy = self.network.number();
        let Flight { by, message, .. } = flight.clone();
        self.note(|| Move::Send(Sent { number: copy, by, message }));
        let (msg, of) = (Some(copy), Some(number));
        self.record(Event { msg, of, ..self.event(Kind::Copy) });
        self.network.send(copy, flight.message, flight.by, flight.moment.0 + 1);
    }

    pub(super) fn heal_all(&mut self) {
        self.network.heal_all();
        self.record(self.event(Kind::Heal));
    }

    fn tell_of(&mut self, node: usize, kind: Kind) {
        let name = Some(self.nodes[node].name.clone());
        self.record(Event { node: name, ..self.event(kind) });
    }

    pub(super) fn crash(&mut self, node: usize) -> Result<(), Stop> {
        let it = &mut self.nodes[node];
        if it.state != State::Down {
            it.state = State::Down;
            it.process = None;
            it.has_turn = false;
            it.waiting.clear();
            self.injected.push(Fault::Kill);
            self.clients.disturb();
            self.watch();
            self.tell_of(node, Kind::Crash);
        }
        Ok(())
    }

    fn pause(&mut self, node: usize) -> Result<(), Stop> {
        let it = &mut self.nodes[node];
        if it.state == State::Up {
            it.state = State::Paused;
            it.process.iter().for_each(|process| process.hold(true));
            self.injected.push(Fault::Pause);
            self.clients.disturb();
            self.tell_of(node, Kind::Pause);
        }
        Ok(())
    }

    pub(super) fn resume(&mut self, node: usize) -> Result<(), Stop> {
        let now = self.now();
        let it = &mut self.nodes[node];
        if it.state != State::Paused {
            return Ok(());
        }
        it.state = State::Up;
        it.process.iter().for_each(|process| process.hold(false));
        if it.wake.is_some() {
            self.network.plan(now, Due::Wake(node));
        }
        self.tell_of(node, Kind::Resume);
        self.tell_waiting(node)
    }
}
