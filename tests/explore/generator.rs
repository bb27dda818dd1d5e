//! Small random protocols in source code. Each message kind sends only later kinds, so every search ends.

use stdx::stable_hash::scramble;

const KINDS: [&str; 3] = ["A", "B", "C"];

pub struct Dice(pub u64);

impl Dice {
    pub fn below(&mut self, bound: usize) -> usize {
        self.0 = scramble(self.0.wrapping_add(0x9E37_79B9_7F4A_7C15));
        (self.0 % bound as u64) as usize
    }

    pub fn pick<'a>(&mut self, all: &[&'a str]) -> &'a str {
        all[self.below(all.len())]
    }

    pub fn one_in(&mut self, odds: usize) -> bool {
        self.below(odds) == 0
    }

    /// A statement that may send the kinds from `first_kind` on.
    fn statement(&mut self, first_kind: usize) -> String {
        if first_kind < KINDS.len() && self.one_in(2) {
            let to = self.pick(&["(me + 1) % node_count()", "0 if me else 1"]);
            return format!("send({to}, {}())", self.pick(&KINDS[first_kind..]));
        }
        let changes = [
            "my.x = min(my.x + 1, 3)",
            "my.d = min(my.d + 1, 3)",
            "my.x = my.d",
            "my.x = 0",
            "my.x = 2",
        ];
        self.pick(&changes).to_owned()
    }

    fn body(&mut self, first_kind: usize) -> String {
        let guards = ["True", "True", "my.x == 0", "my.x > 0", "my.d > 0", "my.d == 0", "me == 1"];
        let mut body = format!("    if {}:\n", self.pick(&guards));
        for _ in 0..=self.below(2) {
            body += &format!("        {}\n", self.statement(first_kind));
        }
        body
    }

    /// Source code with an invariant and a liveness property.
    pub fn protocol(&mut self) -> String {
        let mut text = "disk(d = 0)\nmemory(x = 0)\ndef on_start():\n    if me == 0:\n".to_owned();
        for _ in 0..=self.below(3) {
            text += &format!("        send(1, {}())\n", self.pick(&KINDS));
        }
        let has_timer = self.one_in(2);
        if has_timer {
            text += &format!("        set_timer(\"t\", {})\n", self.pick(&["15", "20, 40", "100"]));
            text += &format!("def timeout_t():\n{}", self.body(0));
        }
        if self.one_in(3) {
            text += &format!("def command_go(node):\n{}", self.body(1));
        }
        for (place, kind) in KINDS.iter().enumerate() {
            text += &format!("def on_{kind}(sender):\n{}", self.body(place + 1));
        }
        if self.one_in(3) {
            // The disk's counter never falls.
            let obsolete = self.pick(&["my.d > 0", "my.d > 1"]);
            text += &format!("def obsolete_{}():\n    return {obsolete}\n", self.pick(&KINDS));
        }
        let invariant =
            self.pick(&["a.x < 3", "a.d < 2", "a.d < 3", "a.x + a.d < 3", "a.x < 2 or a.d == 0"]);
        let goal = self.pick(&["a.x > 0", "a.d > 0", "a.x + a.d > 0", "a.x == 2"]);
        text + &format!(
            "def always_small(nodes):\n    return all({invariant} for a in nodes)\n\
             def eventually_done(nodes):\n    return any({goal} for a in nodes)\n"
        )
    }

    /// Source code of a register at n1, which may be wrong under some faults.
    pub fn register(&mut self) -> String {
        let place = self.pick(&["disk", "disk", "memory"]);
        let is_new = self.pick(&[
            "True",
            "client not in my.seen",
            "client[0] == 0 or client not in my.seen",
        ]);
        let answers = self.pick(&["True", "True", "True", "client[0] == 0", "is_new"]);
        format!(
            "promises = \"linearizable\"\n{place}(v = None, seen = set())\n\
             def client_append(client, key, value):\n    if me == 0:\n        is_new = {is_new}\n        \
             if is_new:\n            my.v = (my.v or \"\") + value\n        my.seen.add(client)\n        \
             if {answers}:\n            reply(client, True)\n\
             def client_get(client, key):\n    if me == 0:\n        reply(client, my.v)\n\
             def always_short(nodes):\n    return all(len(a.v or \"\") < 2 for a in nodes)\n"
        )
    }
}
