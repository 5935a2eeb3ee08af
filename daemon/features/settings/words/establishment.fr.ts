// French texts for the establishment's name and logo.
import type { Translation } from "#words/shape.ts";
import type { establishment as english } from "./establishment.en.ts";

export const establishment: Translation<typeof english> = {
  "admin.page.establishment": "Établissement",
  "establishment.hint":
    "Visibles sur le portail, les terminaux, les fiches, les bons, les e-mails et les rapports.",
  "establishment.name": "Nom de l'établissement",
  "establishment.name.example": "Mairie de Valcreuse",
  "establishment.name.needed": "Saisissez un nom.",
  "audit.field.streetAddress": "Adresse postale",
  "establishment.street": "Adresse montrée aux visiteurs (facultative)",
  "establishment.subtitle": "Deuxième ligne (facultative)",
  "establishment.subtitle.example": "Ville ou service",
  "establishment.logo": "Logo",
  "establishment.logo.hint": "PNG, JPEG ou SVG. Les grandes images sont réduites.",
  "establishment.logo.choose": "Choisir un logo",
  "establishment.logo.replace": "Remplacer le logo",
  "establishment.logo.remove": "Retirer le logo",
  "establishment.logo.unreadable": "Cette image est illisible. Choisissez un PNG, un JPEG ou un SVG.",
  "establishment.logo.too-large": "Ce fichier dépasse {n} Mo. Choisissez-en un plus petit.",
  "establishment.logo.size": "Logo : {width} × {height} pixels",
  "establishment.logo.none": "Pas de logo",
  "establishment.preview": "Aperçu",
  "establishment.saved": "Enregistré.",
  "establishment.unnamed": "L'établissement n'a pas encore de nom.",
  "cli.help.establishment": "Afficher ou décrire l'établissement",
  "cli.option.subtitle": "Une deuxième ligne, par exemple la ville. Vide pour la retirer",
  "cli.option.logo": "Un fichier PNG",
  "cli.option.remove-logo": "Retirer le logo",
  "cli.usage.establishment": "Donnez d'abord le nom de l'établissement",
};
