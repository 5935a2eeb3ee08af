// French texts for the accessibility statement and the privacy register.

import type { Translation } from "#words/shape.ts";
import type { papers as english } from "./words.en.ts";

export const papers: Translation<typeof english> = {
  "cli.help.privacy.paper":
    "Écrire une page à présenter : la déclaration d'accessibilité ou la fiche du registre",
  "papers.title": "Documents à présenter",
  "papers.hint": "Établis d'après vos réglages. Ouvrez-en un pour le compléter et l'imprimer.",
  "papers.pdf": "PDF",
  "papers.pdf.of": "PDF : {paper}",
  "papers.accessibility": "Déclaration d'accessibilité",
  "papers.privacy-register": "Fiche de registre et modèle d'analyse d'impact",
};
