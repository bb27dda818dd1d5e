//! Long histories in the formats of Jepsen and porcupine, generated so that their verdicts are known.

#[allow(dead_code)] // The benchmarks generate more kinds.
#[path = "../benches/history/mod.rs"]
mod history;

use consistency::Object;
use consistency::formats::Format;
use history::Shape;

/// A name, the text, its format and object, and whether it is linearizable.
pub type Sample = (String, String, Format, Object, bool);

/// For each format and seed: a history of a correct store, one with a stale read, and one with an invented
/// value.
pub fn samples() -> Vec<Sample> {
    let mut samples = Vec::new();
    for (seed, clients) in [(1, 1), (2, 5), (3, 10)] {
        let shape = Shape { operations: 120, clients, keys: 4, seed };
        let register = with_timeouts(&history::register(shape));
        for (format, object, correct) in [
            (Format::Edn, Object::Register, &register),
            (Format::Etcd, Object::Register, &register),
            (Format::Kv, Object::Kv, &history::key_value(shape)),
        ] {
            for (name, text, holds) in [
                ("correct", correct.clone(), true),
                ("stale", with_stale_read(correct, object), false),
                ("invented", with_invented_value(correct, object), false),
            ] {
                let text = if format == Format::Etcd { as_log(&text) } else { text };
                samples.push((
                    format!("{format:?}, seed {seed}, {name}"),
                    text,
                    format,
                    object,
                    holds,
                ));
            }
        }
    }
    samples
}

/// The last write never answers, and every fifth read fails. Neither can make a history non-linearizable.
fn with_timeouts(text: &str) -> String {
    let mut lines: Vec<String> = text.lines().map(str::to_owned).collect();
    let write = lines.iter_mut().rfind(|line| line.contains(":ok, :f :write")).unwrap();
    *write = write.replace(":ok", ":info");
    for read in lines.iter_mut().filter(|line| line.contains(":ok, :f :read")).step_by(5) {
        *read = with_value(&read.replace(":ok", ":fail"), ":timed-out");
    }
    lines.join("\n") + "\n"
}

/// After all else, a new client overwrites its own value and then reads it.
fn with_stale_read(text: &str, object: Object) -> String {
    let operations = match object {
        Object::Kv => [
            (":put, :key \"0\"", "\"a\"", "\"a\""),
            (":put, :key \"0\"", "\"b\"", "\"b\""),
            (":get, :key \"0\"", "nil", "\"a\""),
        ],
        _ => [(":write", "7", "7"), (":write", "8", "8"), (":read", "nil", "7")],
    };
    let lines = operations.map(|(function, argument, result)| {
        format!(
            "{{:process 99, :type :invoke, :f {function}, :value {argument}}}\n\
             {{:process 99, :type :ok, :f {function}, :value {result}}}\n"
        )
    });
    text.to_owned() + &lines.concat()
}

/// A read in the middle returns a value that nobody writes.
fn with_invented_value(text: &str, object: Object) -> String {
    let (read, value) =
        if object == Object::Kv { (":ok, :f :get", "\"z\"") } else { (":ok, :f :read", "9") };
    let mut lines: Vec<String> = text.lines().map(str::to_owned).collect();
    let middle = lines.len() / 2;
    let line = lines[middle..].iter_mut().find(|line| line.contains(read)).unwrap();
    *line = with_value(line, value);
    lines.join("\n") + "\n"
}

fn with_value(line: &str, value: &str) -> String {
    format!("{}:value {value}}}", line.split_once(":value ").unwrap().0)
}

/// The events as the log of Jepsen's etcd test has them.
fn as_log(text: &str) -> String {
    let event = |line: &str| {
        let fields = line.trim_end_matches('}').split(", ");
        let values: Vec<&str> = fields.map(|field| field.split_once(' ').unwrap().1).collect();
        format!("INFO  jepsen.util - {}\n", values.join("\t"))
    };
    text.lines().map(event).collect()
}
