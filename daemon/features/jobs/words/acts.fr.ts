// French texts for bulk actions, giving jobs to another user, and conflicts between two people's edits.

import type { Translation } from "#words/shape.ts";
import type { acts as english } from "./acts.en.ts";

export const acts: Translation<typeof english> = {
  "acts.menu": "Autres actions",
  "acts.and-more": { one: "et {n} autre", other: "et {n} autres" },
  "acts.failed": { one: "Échec pour {n} : {list}", other: "Échec pour {n} : {list}" },
  "acts.jobs.release": { one: "Libérer {n} impression", other: "Libérer {n} impressions" },
  "acts.jobs.assign": {
    one: "Donner {n} impression à quelqu'un d'autre",
    other: "Donner {n} impressions à quelqu'un d'autre",
  },
  "acts.jobs.move": {
    one: "Déplacer {n} impression vers une autre file",
    other: "Déplacer {n} impressions vers une autre file",
  },
  "acts.jobs.release.act": { one: "Libérer sur {printer}", other: "Libérer les {n} sur {printer}" },
  "acts.jobs.release.hint": "[[Chacun paie le prix de cette imprimante.]]",
  "acts.jobs.skipped": {
    one: "{n} impression est ignorée : {list}",
    other: "{n} impressions sont ignorées : {list}",
  },
  "acts.jobs.kept": {
    one: "{n} impression est de nouveau en attente.",
    other: "{n} impressions sont de nouveau en attente.",
  },
  "acts.job.delete": "Supprimer {title}",
  "acts.jobs.delete.reason": "Motif",
  "acts.jobs.delete.hint": "Le propriétaire le lira.",
  "acts.job.other-activity": "Changer d'activité",
  "acts.job.other-printer": "Déplacer vers une autre imprimante",
  "acts.job.printer.hint": "Le prix peut changer.",
  "acts.job.move.printer": "Déplacer vers {printer}",
  "acts.job.moved.printer": "{title} peut maintenant sortir sur {printer}.",
  "acts.jobs.deleted": { one: "{n} impression est supprimée.", other: "{n} impressions sont supprimées." },
  "acts.jobs.released": {
    one: "{n} impression est libérée sur {printer}[[, pour {amount}]].",
    other: "{n} impressions sont libérées sur {printer}[[, pour {amount}]].",
  },
  "acts.jobs.assigned": {
    one: "{n} impression est maintenant à {login}.",
    other: "{n} impressions sont maintenant à {login}.",
  },
  "acts.jobs.moved": {
    one: "{n} impression est maintenant dans la file {queue}.",
    other: "{n} impressions sont maintenant dans la file {queue}.",
  },
  "acts.undone": "Annulé par un administrateur",

  "acts.job.other-user": "Donner à un autre utilisateur",
  "acts.job.other-queue": "Déplacer vers une autre file",
  "acts.job.owner": "Le nouveau propriétaire paiera. Son crédit : {amount}.",
  "acts.job.owner.unlimited": "Le nouveau propriétaire paiera. Il imprime sans limite.",
  "acts.job.owner.short": "Son crédit de {amount} ne suffit pas pour l'imprimer.",
  "acts.job.move": "Déplacer vers {queue}",
  "acts.job.queue.hint": "Les imprimantes et les prix de cette file s'appliqueront.",
  "acts.job.from": "Envoyée depuis",
  "acts.job.requested": "Envoyée",
  "acts.job.places": "Peut sortir sur",
  "acts.job.file": "Fichier",
  "acts.job.given": "{title} est maintenant à {login}.",
  "acts.job.moved": "{title} est maintenant dans la file {queue}.",

  "conflict.title": "Quelqu'un d'autre vient de modifier cette fiche",
  "conflict.hint": "Choisissez ce que vous voulez garder.",
  "conflict.field": "Champ",
  "conflict.mine": "Le vôtre",
  "conflict.theirs": "Le sien",
  "conflict.keep": "Enregistrer le mien",
  "conflict.take": "Garder le sien",
};
