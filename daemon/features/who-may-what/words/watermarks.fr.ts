// French texts for watermarks.

import type { Translation } from "#words/shape.ts";
import type { watermarks as english } from "./watermarks.en.ts";

export const watermarks: Translation<typeof english> = {
  "rule.do.watermark": "Ajouter un filigrane",
  "rule.becomes.watermark": "Votre nom figure sur chaque page.",
  "rule.watermark.message": "Texte en plus (facultatif)",
  "rule.watermark.diagonal": "Aussi en travers de la page, où il ne se découpe pas",
  "admin.job.watermark": "Filigrane",
  "admin.find.watermark": "Impression au filigrane {number}",
  "refused.watermark-format":
    "Ce document doit porter un filigrane, et son format ne le permet pas. Envoyez-le en PDF.",
  "refused.watermark-raw-queue":
    "Ce document doit porter un filigrane, et sa file ne peut pas l'ajouter. Utilisez une autre file.",
  "refused.watermark-options":
    "Ce document doit porter un filigrane, impossible ici avec ces réglages. Changez de réglages ou d'imprimante.",
  "refused.watermark-unavailable":
    "Ce boîtier ne peut pas ajouter le filigrane exigé. Imprimez ailleurs, ou prévenez un administrateur.",
  "fault.watermark-failed":
    "Le filigrane n'a pas pu être ajouté, et rien n'est sorti. Prévenez un administrateur.",
  "reason.watermark-failed": "le filigrane n'a pas pu être ajouté : prévenez un administrateur",
};
