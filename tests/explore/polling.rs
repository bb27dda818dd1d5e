//! Designs that poll `now()`: states that differ by a shift of all times are one state.

use std::collections::BTreeSet;

use stdx::stable_hash::hash_of;

use crate::common::tier::sample;
use crate::explore::designs::{search, verdicts};

const DETECTOR: &str =
    "cluster(nodes=2, may_crash=[0], restarts=False, messages_outrun_timers=True, timers='in-order')
budget(timers=2, crashes=1)\nmemory(heard=$, suspects=False)\ndef on_start(): set_timer('tick', 100)
def timeout_tick():\n  if me == 0: send(1, Beat())
  elif my.heard is not None: my.suspects = now() - my.heard > 300\n  set_timer('tick', 100)
def on_Beat(sender): my.heard = now()
def eventually_always_right(everyone): return everyone[0].up != everyone[1].suspects";

#[test]
fn a_detector_gets_a_verdict() {
    verdicts(DETECTOR, &[("None", "violated"), ("0", "holds")]);
    let impatient = DETECTOR.replace('$', "0").replace("> 300", "> $");
    verdicts(&impatient, &[("99", "violated"), ("100", "holds")]);
}

#[test]
fn a_timer_that_is_always_set_anew_need_not_fire() {
    let source = "cluster(nodes=1, timers='in-order')\nbudget(timers=1)\nmemory(at=0, late=False)
def on_start(): set_timer('t', 100)\ndef timeout_t(): my.late = True
def action_renew():\n  if $:\n    my.at = now()\n    on_start()
def eventually_late(nodes): return nodes[0].late";
    // Renewing for ever before a fixed moment would need time to stand still.
    verdicts(source, &[("now() - my.at < 50", "violated"), ("now() < 500", "holds")]);
}

#[test]
fn the_verdict_advises_the_assumption_that_decides_a_lease() {
    let source = "cluster(nodes=2, messages_outrun_timers=$)\nbudget(timers=1)\ndisk(until=None)
def on_start():\n  if me: set_timer('renew', 2000)
def timeout_renew():\n  send(0, Acquire(now()))\n  on_start()
def on_Acquire(sender, at): my.until = at + 15000
def eventually_held(everyone): return everyone[0].until is not None";
    let open = search(&source.replace('$', "False"), "states 300").conclusion;
    assert!(open.summary().as_str().contains("cluster(messages_outrun_timers=True)"), "{open}");
    assert!(search(&source.replace('$', "True"), "states 300").conclusion.holds());
}

/// An action that is possible while the age of a stored time is within a range. It stores the present time,
/// and sets the property.
struct Poll {
    reads: usize,
    ages: [u8; 2],
    writes: usize,
    result: bool,
    is_fair: bool,
}

/// No guard tells greater ages apart.
const OLD: u8 = 4;
/// The ages of two stored times, and the property.
type State = ([u8; 2], bool);

impl Poll {
    fn generated(seed: u64, index: u64) -> Self {
        let draw = |salt: u64, bound: u64| hash_of(&(seed, index, salt)) % bound;
        let least = draw(0, 4) as u8;
        Poll {
            reads: draw(1, 2) as usize,
            ages: [
                least,
                if draw(2, 2) == 0 { OLD } else { (least + draw(3, 2) as u8).min(OLD - 1) },
            ],
            writes: draw(4, 2) as usize,
            result: index == 0 || draw(5, 2) == 0,
            is_fair: index == 0 || draw(6, 2) == 0,
        }
    }

    fn source(&self, name: usize) -> String {
        let ([least, most], age) = (self.ages, format!("now() - my.t{}", self.reads));
        let bound = if most == OLD { String::new() } else { format!(" and {age} < {}", most + 1) };
        format!(
            "fairness(a{name}='{}')\ndef action_a{name}():\n  if {age} >= {least}{bound}:
    my.t{}, my.ok = now(), {}\n",
            if self.is_fair { "weak" } else { "none" },
            self.writes,
            if self.result { "True" } else { "False" }
        )
    }

    fn after(&self, state: State) -> Option<State> {
        let mut ages = state.0;
        ages[self.writes] = 0;
        let is_possible = (self.ages[0]..=self.ages[1]).contains(&state.0[self.reads]);
        Some((ages, self.result)).filter(|next| is_possible && *next != state)
    }
}

/// Looks for a fair cycle without the property among the states of each millisecond.
fn is_violated(polls: &[Poll]) -> bool {
    let later = |(ages, ok): State| (ages.map(|age| OLD.min(age + 1)), ok);
    let reachable = |start: State, is_allowed: &dyn Fn(State) -> bool| {
        let (mut waiting, mut seen) = (vec![start], BTreeSet::new());
        while let Some(state) = waiting.pop() {
            let successors = polls.iter().filter_map(|it| it.after(state)).chain([later(state)]);
            waiting.extend(successors.filter(|next| is_allowed(*next) && seen.insert(*next)));
        }
        seen
    };
    reachable(([0, 0], false), &|_| true).into_iter().filter(|it| !it.1).any(|state| {
        let ahead = |from| reachable(from, &|it| !it.1);
        let component: Vec<_> =
            ahead(state).into_iter().filter(|it| ahead(*it).contains(&state)).collect();
        let is_served = |poll: &Poll| {
            component.iter().any(|it| poll.after(*it).is_none_or(|next| component.contains(&next)))
        };
        component.iter().any(|it| component.contains(&later(*it)))
            && polls.iter().filter(|it| it.is_fair).all(is_served)
    })
}

#[test]
fn relative_time_agrees_with_trying_every_millisecond() {
    let mut verdicts = BTreeSet::new();
    for seed in sample(0..220) {
        let polls = [0, 1].map(|index| Poll::generated(seed, index));
        let source = format!(
            "cluster(nodes=1)\nbudget()\nmemory(t0=0, t1=0, ok=False)\n{}{}\
             def eventually_ok(nodes): return nodes[0].ok",
            polls[0].source(0),
            polls[1].source(1)
        );
        let expected = if is_violated(&polls) { "violated" } else { "holds" };
        assert_eq!(search(&source, "").verdict(), expected, "{source}");
        verdicts.insert(expected);
    }
    assert_eq!(verdicts.len(), 2);
}
