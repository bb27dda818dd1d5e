// The words of the comparison, in English.

export default {
  "bar.partition": "Partition…",
  "compare.title": "Compare",
  "compare.copy": "Copy link",
  "compare.inAddressBar": "The link is in the address bar: copy it there.",
  "compare.first":
    "Two protocols side by side, on one clock: their clients send the same requests, the same nodes crash and the same links are cut at the same millisecond. Each side shows the cost of agreement, the answers and their latency.",
  "compare.watch":
    "The same clients send the same requests, the same faults happen at the same time: watch which side answers, and what an answer costs.",
  "compare.readyList": "Comparisons that are ready",
  "compare.left": "Left",
  "compare.right": "Right",
  "compare.protocol": "protocol",
  "compare.alone": "Open alone",
  "compare.stage": "{name}: nodes, clients and the messages between them. The list after the figures names every node.",
  "compare.nodes": "Nodes of {name}",
  "compare.note": "Note at step {index}: {text}",
  "compare.nothingYet": "Nothing has happened yet.",
  "compare.broken": "Violated: {what}",
  "compare.violated.left": "The first run violates an invariant. Both stand still.",
  "compare.violated.right": "The second run violates an invariant. Both stand still.",
  "compare.holds": "On this side every invariant holds.",
  "compare.end": "Nothing is left to happen on either side.",
  "compare.problemHint": "Choose another protocol here, or a ready comparison above.",
  "compare.withoutSteps": "Compare the cluster without its steps",
  "compare.addWorkload": "Let clients send requests",
  "compare.settingsUsual": "default settings",
  "compare.settingsDiffer": "{count|setting|settings} changed",
  "compare.rule": "Rule “{rule}”",
  "compare.ruleOff": "without the rule “{rule}”",
  "compare.itself": "One protocol on both sides, with the same steps. Watch what the other rules or settings change.",
  "compare.same": "Both sides are the same run. Change a rule or a setting on one side, beside the protocol's name.",
  "compare.sameOnly":
    "Both sides are the same run: this protocol has no rule or setting to change. Choose another protocol on one side, or one of these comparisons.",
  "compare.rulesOff": "{count|rule|rules} off",

  "compare.figure.messages": "messages per operation",
  "compare.figure.messagesHint": "All messages sent, those of clients included, divided by the operations answered.",
  "compare.figure.trips": "round trips per operation",
  "compare.figure.tripsHint": "Half the length of the message chain from a call to its answer, on average.",
  "compare.figure.latency": "mean latency",
  "compare.figure.latencyHint": "From call to answer, the mean over all operations answered.",
  "compare.figure.answered": "answered",
  "compare.figure.answeredHint": "Operations that got an answer, of all that were called.",
  "compare.figure.stale": "stale reads",
  "compare.figure.staleHint": "Reads that missed a write which had been acknowledged before they were called.",
  "compare.figure.behind": "writes behind at most",
  "compare.figure.behindHint": "How many acknowledged writes the most stale read had missed.",
  "compare.unit.ms": "ms",
  "compare.of": "of {count}",
  "compare.figuresSentence":
    "{name}: {answered} of {called} operations answered, {messages} messages and {trips} round trips per operation, {latency} ms on average; {stale} of {reads} reads stale.",

  "compare.start": "Both to the start (Home)",
  "compare.crash": "Crash…",
  "compare.crashTitle": "Crash or restart on both sides",
  "compare.faultHint": "Happens on both sides, at the current time",
  "compare.partitionTitle": "Partition both sides",
  "compare.partitionFirst": "The first nodes",
  "compare.partitionOne": "One node",
  "compare.loss": "{percent} % lost",
  "compare.lossHint": "How many messages the network loses, from the start on, on both sides",
  "compare.faults": "Faults on both sides",
  "compare.laterGone":
    "Later faults that were recorded no longer happen: {count}. A ready comparison or its link brings them back.",
  "compare.noFaults": "No faults so far: crash a node or cut the network, and it happens on both sides.",

  "compare.common": "nodes {nodes} · clients {clients} · seed {seed} · {network} · {workload}",
  "compare.noWorkload": "no workload",
  "compare.field.nodes": "nodes",
  "compare.field.clients": "clients",
  "compare.field.seed": "seed",
  "compare.field.network": "network",
  "compare.field.workload": "workload",
  "compare.field.pace": "think time (ms)",

  "compare.cap": "What a partition costs",
  "compare.capIntro":
    "Each node has a client that reaches only its node's side. Move the slider: how many get an answer, and how many answers are current?",
  "compare.capSlider": "Nodes cut off",
  "compare.capCount": "{cut} of {nodes}",
  "compare.available": "answered",
  "compare.availableOf": "{part} of {whole} requests",
  "compare.consistent": "consistent",
  "compare.consistentOf": "{part} of {whole} reads",
  "compare.noReads": "no read was answered",
  "compare.seen.whole": "With the whole network, ",
  "compare.seen.cut": "With {cut} of {nodes} nodes cut off, ",
  "compare.seen.and": "; ",
  "compare.seen.end": ".",
  "compare.seen.allFresh": "{name} answers everyone, and every read is current",
  "compare.seen.allStale": "{name} answers everyone, but {stale} of {reads} reads miss a write",
  "compare.seen.someFresh": "{name} leaves {unanswered} of {asked} without an answer, and every read is current",
  "compare.seen.someStale":
    "{name} leaves {unanswered} of {asked} without an answer, and {stale} of {reads} reads miss a write",
  "compare.seen.nothing": "{name} answers nobody, so that nobody reads anything old",

  "compare.cannotOpen": "This comparison cannot be opened",
  "compare.openDefault": "Open the first ready comparison",
  "compare.panicWhat": "This is a bug in the playground, not in the protocols.",
  "compare.random":
    "this run takes its steps at random and no time passes in it, so it has no clock to share with another",
  "compare.noPartner": "there is no other protocol to compare with",
  "compare.noReady": "there is no ready comparison “{id}”",
  "compare.withoutLink":
    "the address names a protocol for the right side, but the link to the left run is missing after “#”",
  "compare.tooLate": "the address asks for {at} ms, but its run ends at {end} ms",
  "compare.notANumber": "“{name}={text}” in the address is not a whole number",

  "compare.ready.consensus": "Log or register",
  "compare.ready.consensus.watch":
    "Watch the partition at 1,500 ms: Raft answers through one leader, who is on the larger side; ABD has no leader, but a client waits while the node that has its request is cut off.",
  "compare.ready.leaders": "Two kinds of leader",
  "compare.ready.leaders.watch":
    "Watch the crash of n4 at 1,500 ms: it leads on both sides, and clients wait until there is another leader.",
  "compare.ready.reads": "Reads through the log or a lease",
  "compare.ready.reads.watch":
    "Watch the latency: on the right the leader answers reads alone while its lease lasts, on the left each read goes through the log.",
  "compare.ready.loss": "When messages are lost",
  "compare.ready.loss.watch":
    "Watch the crash of n3 at 1,500 ms while one message in ten is lost: on the left it leads and all wait for another leader, on the right it is only one replica of five.",
  "compare.ready.quorums": "Consensus or Dynamo's quorums",
  "compare.ready.quorums.watch":
    "Watch the stale reads while the network is cut: consensus refuses, Dynamo's quorums answer.",
  "compare.ready.gossip": "Majorities or gossip",
  "compare.ready.gossip.watch":
    "Watch the stale reads while the network is cut: gossip always answers from what its node knows, a majority register waits.",
  "compare.ready.library": "Our Raft or raft-rs",
  "compare.ready.library.watch":
    "Our model beside the unchanged library. n1 and n2 are cut off at 1500 ms: only raft-rs raises their terms, since its pre-vote is off by default.",
  "compare.ready.views": "Viewstamped or Raft",
  "compare.ready.views.watch":
    "Watch the leader n1 crash at 1500 ms: on the left the next in turn leads a new view, on the right an election begins a new term.",
  "compare.ready.commit": "Two phases or Paxos Commit",
  "compare.ready.commit.watch":
    "Watch the crash of n1 at 500 ms: with two phases everybody waits for the coordinator, Paxos Commit goes on without it.",
};
