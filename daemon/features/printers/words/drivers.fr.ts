// French texts for vendor drivers: queues that pass their files through, what a conversion loses, and
// overruns.

import type { Translation } from "#words/shape.ts";
import type { drivers as english } from "./drivers.en.ts";

export const drivers: Translation<typeof english> = {
  "driver.option.user-code": "le code utilisateur",
  "driver.option.tray": "le bac",
  "driver.option.paper-type": "le type de papier",
  "driver.option.output-bin": "le bac de sortie",
  "driver.option.finishing": "la finition",
  "driver.option.locked-print": "l'impression sécurisée",
  "message.converted": "Le document a été converti, et imprimé sans {options}.",
  "screen.leaves-out.driver-user-code": "{printer} l'imprimera sans le code utilisateur du pilote.",
  "screen.leaves-out.driver-tray": "{printer} n'utilisera pas le bac choisi dans le pilote.",
  "screen.leaves-out.driver-paper-type": "{printer} n'utilisera pas le type de papier choisi dans le pilote.",
  "screen.leaves-out.driver-output-bin": "{printer} n'utilisera pas le bac de sortie choisi dans le pilote.",
  "screen.leaves-out.driver-finishing": "{printer} l'imprimera sans les agrafes, trous ou plis du pilote.",
  "screen.leaves-out.driver-locked-print":
    "{printer} l'imprimera tout de suite, sans demander le PIN du pilote.",
  "screen.leaves-out.driver-storing": "{printer} ne le gardera pas pour une réimpression.",
  "pad.leaves-out.driver-user-code": "sans son code",
  "pad.leaves-out.driver-tray": "bac habituel",
  "pad.leaves-out.driver-paper-type": "papier habituel",
  "pad.leaves-out.driver-output-bin": "sortie habituelle",
  "pad.leaves-out.driver-finishing": "sans finition",
  "pad.leaves-out.driver-locked-print": "sans son PIN",
  "pad.leaves-out.driver-storing": "non conservé",
  "printer.color.question": "Cette imprimante imprime-t-elle en couleur ?",
  "printer.color.hint":
    "Elle ne le dit pas. Sans réponse, les fichiers impossibles à passer en gris, comme le PCL, paient leur couleur.",
  "printer.color.unknown": "Inconnu : documents passés en gris",
  "refused.document-unchangeable":
    "Ce document ne s'imprime que tel qu'il a été envoyé, sur l'imprimante prévue. Renvoyez-le avec d'autres réglages.",
  "refused.locked-print-lost":
    "Cette impression sécurisée sortirait sans son PIN. Lancez-la vous-même devant l'imprimante.",
  "reason.quoin-more-than-reserved": "elle a imprimé plus de pages que le document n'en comptait",
  "detail.raw-or-driver": "une file est brute ou liée à un pilote, pas les deux",
  "detail.not-in-queue": "{name} n'est pas une imprimante de cette file",
  "doctor.overrun":
    "{printer} a compté {counted} pages pour un fichier de {login} qui en avait {reserved}. Ses fichiers sont désormais convertis.",
  "doctor.overrun.remedy": "Si l'imprimante a mal compté : quoin queue forgive {job}",
  "doctor.overrun-unowned":
    "{printer} a compté {counted} pages pour un fichier qui en avait {reserved}. Son expéditeur est inconnu.",
  "doctor.overrun-unowned.remedy": "Vérifiez qui imprime sur sa file, puis : quoin queue forgive {job}",
  "admin.fix.overrun": "Voir les files",
  "admin.overruns": "Plus de pages que prévu",
  "admin.overruns.clear": "Classer",
  "admin.overruns.hint":
    "Une fois le cas classé, les fichiers de cette personne passent de nouveau sans conversion.",
  "admin.queue.files": "Fichiers écrits par un pilote",
  "admin.queue.files.converted": "Les convertir",
  "admin.queue.files.converted.hint":
    "L'imprimante reçoit exactement les pages comptées. Le code utilisateur et le bac du pilote sont perdus.",
  "admin.queue.files.driver": "Transmettre ceux d'un pilote",
  "admin.queue.files.driver.hint":
    "Ses imprimantes reçoivent l'original, avec code utilisateur, bac, agrafes et impression sécurisée.",
  "admin.queue.files.driver.risk":
    "Un fichier truqué peut montrer une page au boîtier et en imprimer 500. Il peut dérégler l'imprimante. Le boîtier ne l'arrête que si l'imprimante annonce ses pages.",
  "admin.queue.files.raw": "Garder toutes les commandes",
  "admin.queue.files.raw.hint":
    "Pour les étiqueteuses et les caisses. Ce que le boîtier ne sait pas compter vaut une page.",
  "admin.queue.files.raw.risk": "Qui peut imprimer ici peut tout envoyer à l'imprimante, au prix d'une page.",
  "admin.queue.driver.name": "Pilote",
  "admin.queue.driver.language": "Son langage",
  "admin.queue.driver.printers": "Imprimantes pour lesquelles il est fait",
  "admin.queue.driver.printers.hint": "Les autres imprimantes de la file reçoivent une conversion.",
  "cli.option.queue-driver":
    "Transmettre sans conversion les fichiers de ce pilote. Un fichier truqué peut imprimer plus qu'il ne paie. Vide : convertir",
  "cli.option.queue-language": "Le langage qu'écrit le pilote",
  "cli.option.queue-raw":
    "Garder toutes les commandes, pour étiqueteuses et caisses. Ce qui ne se compte pas vaut une page",
  "cli.help.queue.overruns": "Lister les originaux dont une imprimante a compté plus de pages que le boîtier",
  "cli.help.queue.forgive":
    "Classer un dépassement : les fichiers de cette personne passent de nouveau sans conversion",
  "cli.no-overruns": "Aucune imprimante n'a compté plus que le boîtier.",
  "cli.overrun-cleared": "Classé.",
  "cli.head.overrun.job": "Impression",
  "cli.head.overrun.counted": "Selon l'imprimante",
  "cli.head.overrun.reserved": "Selon le boîtier",
};
