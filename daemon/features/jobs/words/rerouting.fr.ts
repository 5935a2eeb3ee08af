// French texts for sending a stopped printer's jobs to another printer.
import type { Translation } from "#words/shape.ts";
import type { rerouting as english } from "./rerouting.en.ts";

export const rerouting: Translation<typeof english> = {
  "reroute.title": "Envoyer à une autre imprimante",
  "reroute.to": "Imprimer à",
  "reroute.send": { one: "Envoyer {n} document à {printer}", other: "Envoyer {n} documents à {printer}" },
  "reroute.sent": { one: "{n} document envoyé à {printer}", other: "{n} documents envoyés à {printer}" },
  "reroute.not-sent": {
    one: "{n} document ne peut pas être envoyé",
    other: "{n} documents ne peuvent pas être envoyés",
  },
  "reroute.hint":
    "[[{total} au plus. Personne ne paie plus que prévu. ]]Seules les pages manquantes sortent.",
  "reroute.more": {
    one: "{n} autre document est en attente.",
    other: "{n} autres documents sont en attente.",
  },
  "reroute.nothing": "Aucun document en attente sur cette imprimante.",
  "reroute.kept.gone": "N'est plus en attente sur cette imprimante.",
  "reroute.kept.confidential": "Confidentiel ou protégé par un code. Son propriétaire doit l'imprimer.",
  "reroute.kept.not-asked": "Son propriétaire doit lancer l'impression.",
  "reroute.kept.print-room": "Fait partie d'une commande de reprographie.",
  "reroute.kept.may-print-twice":
    "Des pages pourraient sortir en double. Son propriétaire doit vérifier ses feuilles.",
  "reroute.kept.still-printing": "Impression en cours, impossible à retirer pour l'instant.",
  "reroute.kept.dearer": "Plus cher sur cette imprimante. Son propriétaire doit accepter le prix.",
  "reroute.kept.different": "La couleur, les options ou le payeur changeraient sur cette imprimante.",
  "reroute.kept.needs-answer": "Une règle exige d'abord une confirmation ou un accord.",
  "reroute.kept.no-queue": "Aucune file ne permet de l'envoyer à cette imprimante.",
  "refused.printer-not-stopped": "Cette imprimante fonctionne. Ses documents y seront imprimés.",
  "refused.printer-not-available": "Cette imprimante n'est pas disponible. Choisissez-en une autre.",
  "cli.help.job.reroute": "envoyer les impressions d'une imprimante arrêtée à une autre imprimante",
};
