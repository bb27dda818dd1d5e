// The words for the steps of a found run, in English.

export default {
  "step.between": " ",
  "step.deliver": "{kind} from {from} arrives at {to}.",
  "step.drop": "{kind} from {from} to {to} is dropped.",
  "step.duplicate": "{kind} from {from} to {to} is copied.",
  "step.timeout": "The timer “{timer}” of {node} fires.",
  "step.invoke": "Client {client} sends {node} a request: {operation}.",
  "step.command": "{node} gets the command “{command}”.",
  "step.crash": "{node} crashes.",
  "step.restart": "{node} restarts.",
  "step.lose-disk": "{node} loses its disk.",
  "step.other": "{line}.",
  "step.missed": "The rule “{rules}” would apply here, but it is off.",
  "step.enables": "This makes step {step} possible.",
  "step.changes": "Without this, step {step} would go differently.",
  "step.end": "The final state needs this.",
  "step.last": "This is the state that the search looked for.",
  "step.action": "{node} takes the action “{action}”.",
  "step.choose.start": "The run starts anew, with a choice in {node}’s on_start set instead of drawn.",
  "step.choose": "The outcome of {node}’s next choice is set.",
  "step.loop": "From here on the run repeats for ever.",
};
