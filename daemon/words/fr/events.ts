// French texts for IPP clients: status messages, and the events sent to subscribers.
import type { events as english } from "../en/events.ts";
import type { Translation } from "../shape.ts";

export const events: Translation<typeof english> = {
  "ipp.job.not-yours": "Ce document appartient à quelqu'un d'autre.",
  "ipp.job.needs-proof":
    "Seul son propriétaire peut modifier ce document. Utilisez votre page, votre mot de passe ou votre adresse personnelle.",
  "ipp.administrators": "Il faut le mot de passe d'un administrateur, par ipps.",
  "ipp.busy": "Le boîtier est occupé ou indisponible. Réessayez.",
  "ipp.failed": "Le boîtier a rencontré une erreur interne.",
  "ipp.job.destroyed": "Ce document a été supprimé après l'impression.",
  "ipp.job.held": "Lancez ce document à l'imprimante ou depuis votre page.",
  "ipp.job.unknown": "Ce document est introuvable ou déjà terminé.",
  "ipp.job.wrong-state": "Impossible dans l'état de ce document : {state}.",
  "ipp.options.fixed": "Certaines de ces options ne se modifient plus après l'envoi.",
  "ipp.options.ignored": "Options indisponibles ici, donc ignorées : {options}.",
  "ipp.options.pin": "Cette imprimante ne peut pas protéger le document par ce code.",
  "ipp.options.refused": "Cette imprimante ne propose pas toutes ces options.",
  "ipp.queue.in-service": "{queue} est en service.",
  "ipp.queue.unknown": "Il n'y a pas d'imprimante à cette adresse.",
  "ipp.supply": "Consommable",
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
