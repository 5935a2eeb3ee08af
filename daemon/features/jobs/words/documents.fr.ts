// French texts for the reasons why a document cannot be printed, each with its effect on paper and money and
// a remedy.

import type { Translation } from "#words/shape.ts";
import type { documents as english } from "./documents.en.ts";

export const documents: Translation<typeof english> = {
  "refused.document-lost": "Ce document n'est plus sur ce boîtier. Renvoyez-le.",
  "refused.document-damaged": "Ce document est abîmé. Enregistrez-le de nouveau, puis renvoyez-le.",
  "refused.document-dynamic-form":
    "Ce formulaire ne s'affiche que dans Adobe Reader. Imprimez-le depuis ce logiciel.",
  "refused.document-empty": "Ce document est vide, ou n'a pas les pages choisies.",
  "refused.document-font-missing": "Certaines lettres de ce texte ne s'impriment pas ici. Envoyez-le en PDF.",
  "refused.document-for-browser": "C'est une page web. Ouvrez-la dans votre navigateur, puis imprimez-la.",
  "refused.document-for-mail": "C'est un e-mail. Ouvrez-le dans votre messagerie, puis imprimez-le.",
  "refused.document-for-program": "Ce fichier s'imprime depuis son logiciel. Ouvrez-le, puis imprimez-le.",
  "refused.document-for-program.drawing":
    "C'est un dessin SVG. Ouvrez-le dans votre navigateur, puis imprimez-le.",
  "refused.document-format-not-supported":
    "Cette imprimante ne lit pas ce type de document. Envoyez-le en PDF.",
  "refused.document-format-not-supported.other":
    "Cette imprimante ne lit pas ce type de document. {other} peut l'imprimer.",
  "refused.document-format-not-supported.no-pdf":
    "Cette imprimante n'est pas encore configurée. Choisissez-en une autre, ou prévenez un administrateur.",
  "refused.document-format-not-supported.apple":
    "C'est un fichier Pages, Numbers ou Keynote. Exportez-le en PDF, puis renvoyez-le.",
  "refused.document-format-not-supported.archive":
    "C'est une archive, comme un ZIP. Décompressez-la, puis envoyez chaque document.",
  "refused.document-format-not-supported.ebook":
    "C'est un livre numérique. Imprimez-le depuis votre application de lecture, ou envoyez un PDF.",
  "refused.document-format-not-supported.office":
    "Les fichiers Word et bureautiques ne s'impriment pas ici. Enregistrez-le en PDF, puis envoyez ce PDF.",
  "refused.document-format-not-supported.picture":
    "Ce type d'image ne s'imprime pas ici. Enregistrez-la en JPEG, puis renvoyez-la.",
  "refused.document-format-not-supported.recording":
    "La vidéo et le son ne s'impriment pas. Pour une image, envoyez une capture d'écran.",
  "refused.document-locked":
    "Ce document protégé ne s'ouvre pas ici. Enregistrez-le en PDF, puis renvoyez-le.",
  "refused.document-password-error":
    "Ce document a un mot de passe. Tapez-le sur votre page ou à l'imprimante.",
  "refused.document-portfolio":
    "Ce PDF est un porte-documents. Ouvrez-le dans Adobe Reader, puis envoyez chaque fichier.",
  "refused.document-protected":
    "Ce document est protégé. Imprimez-le depuis son logiciel, ou demandez une copie sans protection.",
  "refused.document-out-of-memory":
    "Le boîtier a manqué de mémoire pour ce document. Envoyez un fichier plus léger.",
  "refused.document-too-large": "Ce document est trop gros. Réduisez-le, ou envoyez-le en plusieurs parties.",
  "refused.document-too-large.file":
    "Ce document est trop gros : {limit} au plus. Envoyez-le en plusieurs parties.",
  "refused.document-too-large.unpacked":
    "Ce document est trop gros une fois décompressé : {unpacked} au plus. Envoyez-le en plusieurs parties.",
  "refused.document-too-large.pages":
    "Ce document est trop long : {maxPages} pages au plus. Envoyez-le en plusieurs parties.",
  "refused.document-too-large.picture":
    "Cette image est trop grande : {megapixels} mégapixels au plus. Baissez sa résolution.",
  "refused.document-too-large.page":
    "Une page est trop grande : {squareMetres} m² au plus. Choisissez un format plus petit.",
  "refused.document-too-large.slow":
    "Ce document est trop gros pour être préparé en {seconds} secondes. Envoyez-le en plusieurs parties.",
  "refused.document-unreadable": "Ce document est illisible. Exportez-en un nouveau PDF, et envoyez-le.",
};
