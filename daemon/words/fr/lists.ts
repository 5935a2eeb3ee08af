// French texts for the controls that all lists and all amount fields share.
import type { lists as english } from "../en/lists.ts";
import type { Translation } from "../shape.ts";

export const lists: Translation<typeof english> = {
  "page.save": "Enregistrer",
  "page.cancel": "Annuler",
  "page.edit": "Modifier",
  "page.edit.named": "Modifier : {name}",
  "page.more-acts": "Autres actions",
  "page.crumbs": "Vous êtes ici",
  "page.segments": "Vues",
  "old-browser.notice":
    "Ce navigateur est trop ancien pour cette page, ou JavaScript est désactivé. La page fonctionne à partir de ces versions : {browsers}.",
  "old-browser.panel": "Ouvrir le terminal simplifié",
  "page.close": "Fermer",
  "page.undo": "Annuler",
  "page.amount.unclear": "« {typed} » : {one} ou {other} ?",
  "page.amount.wrong": "Tapez un montant, par exemple 5,00",
  "page.date.incomplete": "Complétez la date ou l'heure",
  "table.filter": "Filtrer la liste",
  "table.columns": "Choisir les colonnes",
  "table.csv": "Télécharger en CSV",
  "table.all": "Tout choisir",
  "table.selected": { one: "{n} ligne choisie", other: "{n} lignes choisies" },
  "table.shown": "{n} sur {total}",
  "table.capped": "Les {n} premières lignes sur {total}. Cherchez pour voir les autres.",
  "table.none": "Aucun résultat.",
  "table.none.hint": "Modifiez ou effacez le filtre.",
};
