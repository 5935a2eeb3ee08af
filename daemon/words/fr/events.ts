// French texts for the IPP events sent to clients that subscribe to a queue.
import type { events as english } from "../en/events.ts";
import type { Translation } from "../shape.ts";

export const events: Translation<typeof english> = {
  "event.job-created": "{title} est reçu.",
  "event.job-completed": "{title} est terminé.",
  "event.job-stopped": "{title} est bloqué à l'imprimante.",
  "event.job-state-changed": "{title} a changé d'état.",
  "event.job-config-changed": "Les options de {title} ont changé.",
  "event.printer-restarted": "{queue} est de nouveau disponible.",
  "event.printer-stopped": "{queue} est arrêtée.",
  "event.printer-state-changed": "{queue} a changé d'état.",
  "event.printer-config-changed": "Les options de {queue} ont changé.",
};
