// The workloads, in English.

export default {
  "workload.none": "nothing",
  "workload.none.text": "Clients send requests only when you, or the scenario, tell them to.",
  "workload.noClients": "There is no client to send requests.",
  "workload.byHand": "Nothing happens by itself in this scenario: switch to “by time” below the stage.",
  "workload.register": "a register",
  "workload.database": "a key-value store",
  "workload.bank": "a bank",
  "workload.file": "a file with a lock",
  "workload.queue": "a message queue",
  "workload.log": "an append-only log",
  "workload.proposals": "proposals",
};
