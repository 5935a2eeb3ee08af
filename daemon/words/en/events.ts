// English texts for the IPP events sent to clients that subscribe to a queue.

export const events = {
  "event.job-created": "{title} was received.",
  "event.job-completed": "{title} is done.",
  "event.job-stopped": "{title} is stuck at the printer.",
  "event.job-state-changed": "{title} has changed its status.",
  "event.job-config-changed": "The options of {title} have changed.",
  "event.printer-restarted": "{queue} is available again.",
  "event.printer-stopped": "{queue} has stopped.",
  "event.printer-state-changed": "{queue} has changed its status.",
  "event.printer-config-changed": "The options of {queue} have changed.",
} as const;
