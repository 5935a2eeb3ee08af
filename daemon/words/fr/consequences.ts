// French texts that say what a change does: whom it harms, and a line for each kind of change.
import type { consequences as english } from "../en/consequences.ts";
import type { Translation } from "../shape.ts";

export const consequences: Translation<typeof english> = {
  "consequences.title": "Ce que cela change",
  "consequences.none": "Rien ne change.",
  "consequences.more": { one: "Voir l'autre", other: "Voir les {n} autres" },
  "consequences.unnamed": { one: "Et {n} autre", other: "Et {n} autres" },
  "consequences.anyway": "{act} quand même",

  "harm.others": { one: "{n} autre", other: "{n} autres" },
  "harm.cannot-print": {
    one: "{n} personne ne pourrait plus imprimer",
    other: "{n} personnes ne pourraient plus imprimer",
  },
  "harm.cannot-print.done": {
    one: "{n} personne ne peut plus imprimer",
    other: "{n} personnes ne peuvent plus imprimer",
  },
  "harm.no-color": {
    one: "{n} personne ne pourrait plus imprimer en couleur",
    other: "{n} personnes ne pourraient plus imprimer en couleur",
  },
  "harm.no-color.done": {
    one: "{n} personne ne peut plus imprimer en couleur",
    other: "{n} personnes ne peuvent plus imprimer en couleur",
  },
  "harm.documents": {
    one: "{n} document en attente ne sortirait plus",
    other: "{n} documents en attente ne sortiraient plus",
  },
  "harm.documents.done": {
    one: "{n} document en attente ne peut plus sortir",
    other: "{n} documents en attente ne peuvent plus sortir",
  },
  "harm.documents.queue": "File : {queue}.",
  "harm.documents.fix": "Voir les documents",
  "harm.credit": {
    one: "Il resterait {amount} sur un compte fermé",
    other: "Il resterait {amount} sur {n} comptes fermés",
  },
  "harm.credit.done": {
    one: "Il reste {amount} sur un compte fermé",
    other: "Il reste {amount} sur {n} comptes fermés",
  },
  "harm.credit.fix": "Voir les crédits à rembourser",
  "harm.budget": "Le budget {budget} ne pourrait plus dépenser ses {amount}",
  "harm.budget.done": "Le budget {budget} ne peut plus dépenser ses {amount}",
  "harm.payer": { one: "{n} personne changerait de payeur", other: "{n} personnes changeraient de payeur" },
  "harm.payer.done": { one: "{n} personne a changé de payeur", other: "{n} personnes ont changé de payeur" },
  "harm.payer.change": "Qui paie : {before} → {after}.",
  "harm.payer.budget": "le budget {title}",
  "harm.payer.credit": "leur propre crédit",
  "harm.payer.establishment": "l'établissement",
  "harm.payer.offered": "les pages offertes",
  "harm.price": {
    one: "{n} personne paierait un autre prix",
    other: "{n} personnes paieraient un autre prix",
  },
  "harm.price.done": { one: "{n} personne paie un autre prix", other: "{n} personnes paient un autre prix" },
  "harm.price.print.black": "Une page A4 en noir : {before} → {after}.",
  "harm.price.print.color": "Une page A4 en couleur : {before} → {after}.",
  "harm.price.copy.black": "Une copie A4 en noir : {before} → {after}.",
  "harm.price.copy.color": "Une copie A4 en couleur : {before} → {after}.",
  "harm.price.fix": "Revoir les tarifs",
  "harm.left-groups": { one: "Groupe quitté : {groups}.", other: "Groupes quittés : {groups}." },

  "change-line.added": { one: "{things} en plus", other: "{things} en plus" },
  "change-line.removed": { one: "{things} en moins", other: "{things} en moins" },
  "change-line.changed": { one: "{things} change : {field}", other: "{things} changent : {field}" },
  "change-line.gains": "avec {names}",
  "change-line.loses": "sans {names}",
  "change-line.user.added": { one: "{n} personne arrive", other: "{n} personnes arrivent" },
  "change-line.user.closed": { one: "{n} compte est fermé", other: "{n} comptes sont fermés" },
  "change-line.user.credit": {
    one: "Le crédit de {n} personne change",
    other: "Le crédit de {n} personnes change",
  },
  "change-line.user.groups": {
    one: "{n} personne change de groupe",
    other: "{n} personnes changent de groupe",
  },
  "change-line.user.department": {
    one: "{n} personne change de département",
    other: "{n} personnes changent de département",
  },
  "change-line.user.site": { one: "{n} personne change de site", other: "{n} personnes changent de site" },
  "change-line.user.activities": {
    one: "{n} personne change d'activité",
    other: "{n} personnes changent d'activité",
  },
  "change-line.user.name": { one: "{n} personne change de nom", other: "{n} personnes changent de nom" },
  "change-line.user.login": {
    one: "{n} personne change d'identifiant",
    other: "{n} personnes changent d'identifiant",
  },
  "change-line.user.cards": { one: "{n} personne change de carte", other: "{n} personnes changent de carte" },

  "change-line.thing.user": { one: "{n} personne", other: "{n} personnes" },
  "change-line.thing.printer": { one: "{n} imprimante", other: "{n} imprimantes" },
  "change-line.personal-queue.removed": {
    one: "{n} adresse personnelle cesse de fonctionner",
    other: "{n} adresses personnelles cessent de fonctionner",
  },
  "change-line.thing.queue": { one: "{n} file", other: "{n} files" },
  "change-line.thing.copier": { one: "{n} copieur", other: "{n} copieurs" },
  "change-line.thing.terminal": { one: "{n} terminal", other: "{n} terminaux" },
  "change-line.thing.price": { one: "{n} tarif", other: "{n} tarifs" },
  "change-line.thing.regular-grant": {
    one: "{n} crédit offert régulier",
    other: "{n} crédits offerts réguliers",
  },
  "change-line.thing.till": { one: "{n} caisse", other: "{n} caisses" },
  "change-line.thing.quota": { one: "{n} quota", other: "{n} quotas" },
  "change-line.thing.budget": { one: "{n} budget", other: "{n} budgets" },
  "change-line.thing.payer": { one: "{n} choix de payeur", other: "{n} choix de payeur" },
  "change-line.thing.right": { one: "{n} jeu de droits", other: "{n} jeux de droits" },
  "change-line.thing.rules": { one: "{n} règle", other: "{n} règles" },
  "change-line.thing.group": { one: "{n} groupe", other: "{n} groupes" },
  "change-line.thing.department": { one: "{n} département", other: "{n} départements" },
  "change-line.thing.activity": { one: "{n} activité", other: "{n} activités" },
  "change-line.thing.site": { one: "{n} site", other: "{n} sites" },
  "change-line.thing.source": { one: "{n} annuaire", other: "{n} annuaires" },
  "change-line.thing.sign-in-service": {
    one: "{n} service de connexion",
    other: "{n} services de connexion",
  },
  "change-line.thing.report-mail": { one: "{n} envoi de rapport", other: "{n} envois de rapport" },
  "change-line.thing.setting": { one: "{n} réglage", other: "{n} réglages" },
};
