// French texts for finishing a stopped print at another printer.
import type { Translation } from "#words/shape.ts";
import type { rests as english } from "./rests.en.ts";

export const rests: Translation<typeof english> = {
  "rest.short": "suite",
  "rest.of": "Suite d'une impression arrêtée à {printer}.",
  "rest.from": "Elle reprend à la page {page}.",
  "rest.from.copy": "Elle reprend à la page {page} de l'exemplaire {copy}.",
  "rest.again": "Ce document ne peut pas être coupé. Les exemplaires inachevés recommencent.",
  "rest.unsure": "Vérifiez vos feuilles, puis indiquez la première page manquante.",
  "rest.may-come-out":
    "Des pages peuvent encore sortir à {printer}.[[ Si elles sont débitées, demandez un remboursement.]]",
  "rest.waits": "Vous pouvez imprimer la suite sur une autre imprimante.",
  "rest.kept": "La suite a été gardée pour une autre imprimante.",
  "rest.late": "Ces pages sont sorties après l'arrêt de l'impression.",
  "rest.late.refund": "[[Si vous les avez en double, demandez un remboursement.]]",
  "rest.run-on": "Feuilles sorties pendant l'arrêt du copieur.",
  "rest.beyond-budget": "Au-delà de ce que le budget pouvait alors payer.",
  "rest.part": "Suite d'une impression arrêtée.",
  "rest.finish": "Terminer ailleurs",
  "rest.finish.at": "Passer à {printer}[[ · {price}]]",
  "rest.page": "Première page manquante",
  "rest.copy": "Premier exemplaire inachevé",
  "rest.choose": "Choisir la page",
  "rest.confirm": "Reprendre à cette page",
  "rest.story": { one: "en {n} partie", other: "en {n} parties" },
  "keys.stopped.finish": "3 terminer ailleurs",
  "pad.stopped.finish": "3 finir ailleurs",
  "pad.rest.copy": "Exempl. ? {digits}",
  "refused.printer-not-compatible.again":
    "Reprise impossible ici. Choisissez la page {page} pour recommencer.",
  "refused.printer-not-compatible.again-copy":
    "Reprise impossible ici. Choisissez la page {page} de l'exemplaire {copy} pour recommencer.",
  "refused.printer-not-compatible.again-other":
    "Reprise impossible ici. Utilisez {other}, ou choisissez la page {page} pour recommencer.",
  "refused.rest-page-needed": "Indiquez la première page manquante de ce document.",
  "refused.rest-begins-again": "Ce document ne peut pas reprendre à une page choisie.",
  "refused.rest-not-found": "Cette impression n'a pas de suite à imprimer.",
  "refused.rest-not-ready":
    "L'imprimante n'a pas encore confirmé l'arrêt. La suite sera bientôt dans la liste.",
  "field.resume-page": "page",
  "field.resume-copy": "exemplaire",
  "cli.help.job.continue": "imprimer la suite d'une impression arrêtée sur une autre imprimante",
  "cli.option.rest-page": "la première page manquante",
  "cli.option.rest-copy": "le premier exemplaire inachevé",
  "cli.option.rest-anyway": "imprimer même si des pages peuvent encore sortir de la première imprimante",
  "cli.rest.waiting":
    "L'impression y attend. Pour terminer ailleurs : quoin job continue {number} --printer …",
  "cli.rest.repeat": "Pour l'imprimer, relancez la commande avec : {options}",
};
