//! The library's messages, in its own encoding, with labels for people.

use guest::{Context, Descriptor, NodeId, Tone, decode};
use protobuf::Message as _;
use raft::prelude::Message;
use raft::prelude::MessageType::*;

use crate::service::ReadContext;

pub fn with_kinds(descriptor: Descriptor) -> Descriptor {
    descriptor
        .message("MsgRequestVote", Tone::Vote, &["term", "index", "log_term"])
        .response("MsgRequestVoteResponse", Tone::Vote, &["term", "reject"])
        .message("MsgRequestPreVote", Tone::Vote, &["term", "index", "log_term"])
        .response("MsgRequestPreVoteResponse", Tone::Vote, &["term", "reject"])
        .message("MsgAppend", Tone::Append, &["term", "index", "log_term", "entries", "commit"])
        .response("MsgAppendResponse", Tone::Append, &["term", "index", "reject"])
        .message("MsgHeartbeat", Tone::Append, &["term", "context", "commit"])
        .response("MsgHeartbeatResponse", Tone::Append, &["term", "context"])
        .message("MsgReadIndex", Tone::Client, &["context"])
        .response("MsgReadIndexResp", Tone::Client, &["term", "context", "index"])
        .message("MsgTimeoutNow", Tone::Control, &["term"])
}

pub fn send(context: &mut Context, messages: Vec<Message>) {
    for message in &messages {
        let bytes = message.write_to_bytes().expect("any message can be encoded");
        let (kind, label) = kind_and_label(message);
        let sent = context.send(message.to as NodeId - 1, kind, bytes);
        add_fields(sent.epoch(message.term).label(label), message);
    }
}

fn kind_and_label(message: &Message) -> (&'static str, &'static str) {
    let answer = |yes, no| if message.reject { no } else { yes };
    let beat = |plain, for_read| if message.context.is_empty() { plain } else { for_read };
    match message.msg_type {
        MsgRequestVote => ("MsgRequestVote", "vote T{0}?"),
        MsgRequestVoteResponse => ("MsgRequestVoteResponse", answer("vote yes", "vote no")),
        MsgRequestPreVote => ("MsgRequestPreVote", "pre-vote T{0}?"),
        MsgRequestPreVoteResponse => {
            ("MsgRequestPreVoteResponse", answer("pre-vote yes", "pre-vote no"))
        }
        MsgAppend => (
            "MsgAppend",
            ["commit {4}", "append {5}", "append {5}–{6}"][message.entries.len().min(2)],
        ),
        MsgAppendResponse => ("MsgAppendResponse", answer("ok up to {1}", "reject {1}")),
        MsgHeartbeat => ("MsgHeartbeat", beat("heartbeat", "confirm {1}?")),
        MsgHeartbeatResponse => ("MsgHeartbeatResponse", beat("ok", "ok {1}")),
        MsgReadIndex => ("MsgReadIndex", "read {0}"),
        MsgReadIndexResp => ("MsgReadIndexResp", "read index {2}"),
        MsgTimeoutNow => ("MsgTimeoutNow", "campaign now"),
        other => unreachable!("{other:?} needs snapshots, or proposals at a follower"),
    }
}

fn add_fields(sent: &mut guest::Message, message: &Message) {
    let Message { term, index, log_term, commit, ref entries, ref context, .. } = *message;
    let (reject, count) = (if message.reject { "true" } else { "false" }, entries.len() as u64);
    match message.msg_type {
        MsgRequestVote | MsgRequestPreVote => sent.number(term).number(index).number(log_term),
        MsgRequestVoteResponse | MsgRequestPreVoteResponse => sent.number(term).text(reject),
        // The last two are for the label.
        MsgAppend => [term, index, log_term, count, commit, index + 1, index + count]
            .into_iter()
            .fold(sent, guest::Message::number),
        MsgAppendResponse => sent.number(term).number(index).text(reject),
        MsgHeartbeat => sent.number(term).text(read_name(context)).number(commit),
        MsgHeartbeatResponse => sent.number(term).text(read_name(context)),
        MsgReadIndex => sent.text(read_name(&entries[0].data)),
        MsgReadIndexResp => sent.number(term).text(read_name(&entries[0].data)).number(index),
        _ => sent.number(term),
    };
}

/// `n3.1` for the first read at n3; empty for no read.
pub fn read_name(context: &[u8]) -> String {
    if context.is_empty() {
        return String::new();
    }
    let (node, count, _): ReadContext = decode(context);
    format!("n{}.{count}", node + 1)
}
