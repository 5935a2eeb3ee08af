// French texts for the recordings of devices.

import type { Translation } from "#words/shape.ts";
import type { recordings as english } from "./words.en.ts";

export const recordings: Translation<typeof english> = {
  "recording.title": "Capturer ses réponses",
  "recording.hint":
    "Ce fichier permet à l'assistance de reproduire l'appareil et ses dernières impressions ratées, sans documents, titres, numéros de série, adresses ni noms. Il n'est envoyé nulle part : lisez-le, puis transmettez-le si vous le souhaitez.",
  "recording.asking": "L'appareil est interrogé. Cela peut prendre une minute.",
  "recording.download": "Télécharger le fichier",
  "recording.kept":
    "Le modèle, les capacités, l'état, les consommables et les compteurs sont gardés. Numéros de série, adresses, noms, lieux, documents, titres, carnets d'adresses, codes et mots de passe sont écartés.",
  "recording.failed-prints":
    "« failedPrints » contient ce que le boîtier et l'imprimante se sont dit lors des dernières impressions ratées, avec leurs options et leurs tailles. Transmettez le fichier à l'assistance si une impression a échoué sans bonne raison.",
  "recording.silent": "L'appareil n'a pas répondu. Vérifiez qu'il est allumé, puis réessayez.",
  "recording.partly-silent":
    "Pas de réponse par {names}. Vérifiez les réglages de l'appareil, puis réessayez.",
  "recording.not-asked": "Cet appareil n'a pas d'adresse où le boîtier puisse l'interroger.",
  "recording.legend":
    "« unanswered » liste ce qui n'a pas répondu ou n'est pas configuré. « leftOut » compte les valeurs retirées ou masquées. « hidden » remplace un mot inconnu.",
  "cli.help.record": "Capturer les réponses d'un appareil pour l'assistance",
  "cli.help.record.printer": "Écrire les réponses d'une imprimante dans un fichier",
  "cli.help.record.copier": "Écrire les réponses d'un copieur dans un fichier",
  "cli.help.record.scanner": "Écrire les réponses d'un scanner dans un fichier",
  "cli.recording.saved":
    "Écrit dans {file}, et envoyé nulle part. Ses premières lignes disent ce qui n'a pas répondu.",
};
