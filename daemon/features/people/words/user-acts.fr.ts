// French texts for actions on many users at once.

import type { Translation } from "#words/shape.ts";
import type { userActs as english } from "./user-acts.en.ts";

export const userActs: Translation<typeof english> = {
  "acts.users.close": { one: "Fermer {n} compte", other: "Fermer {n} comptes" },
  "acts.users.department": { one: "Département de {n} personne", other: "Département de {n} personnes" },
  "acts.users.add-to-group": "Ajouter à un groupe",
  "acts.users.groups": { one: "Groupes de {n} personne", other: "Groupes de {n} personnes" },
  "acts.users.limit": { one: "Limite de {n} personne", other: "Limite de {n} personnes" },
  "acts.users.top-up": {
    one: "Encaisser pour {n} personne",
    other: "Encaisser pour {n} personnes",
  },
  "acts.users.adjust": {
    one: "Corriger le crédit de {n} personne",
    other: "Corriger le crédit de {n} personnes",
  },
  "acts.users.closed": { one: "{n} compte est fermé.", other: "{n} comptes sont fermés." },
  "acts.users.moved": {
    one: "{n} personne est maintenant en {department}.",
    other: "{n} personnes sont maintenant en {department}.",
  },
  "acts.users.no-department": {
    one: "{n} personne n'a plus de département.",
    other: "{n} personnes n'ont plus de département.",
  },
  "acts.users.department.hint": "Laissez vide pour retirer le département.",
  "acts.users.limited": {
    one: "{n} personne imprime dans la limite de son crédit.",
    other: "{n} personnes impriment dans la limite de leur crédit.",
  },
  "acts.users.unlimited": {
    one: "{n} personne imprime sans limite.",
    other: "{n} personnes impriment sans limite.",
  },
  "acts.users.topped-up": {
    one: "{amount} encaissés pour {n} personne.",
    other: "{amount} encaissés pour chacune des {n} personnes.",
  },
  "acts.users.adjusted": {
    one: "Crédit corrigé de {amount} pour {n} personne.",
    other: "Crédit corrigé de {amount} pour chacune des {n} personnes.",
  },
  "acts.users.suspend": { one: "Suspendre {n} personne", other: "Suspendre {n} personnes" },
  "acts.users.lift-suspension": {
    one: "Lever la suspension de {n} personne",
    other: "Lever la suspension de {n} personnes",
  },
  "acts.users.suspended": { one: "{n} personne est suspendue.", other: "{n} personnes sont suspendues." },
  "acts.users.lifted": {
    one: "{n} personne n'est plus suspendue.",
    other: "{n} personnes ne sont plus suspendues.",
  },
  "acts.preview.suspended": "Le compte est suspendu.",
  "acts.preview.lifted": "La suspension est levée.",
  "suspension.act": "Suspendre",
  "suspension.change": "Modifier la suspension",
  "suspension.lift": "Lever la suspension",
  "suspension.done": "{name} : compte suspendu.",
  "suspension.lifted": "{name} : suspension levée.",
  "suspension.hint":
    "Ni impression, ni copie, ni numérisation. L'argent, les cartes et les documents en attente restent.",
  "suspension.grounds": "Motif de la suspension",
  "suspension.grounds.hint": "Affiché sur sa page, et à l'écran de l'imprimante.",
  "suspension.last-day": "Dernier jour de la suspension",
  "suspension.last-day.hint": "Vide : jusqu'à ce que vous la leviez.",
  "suspension.week": "Une semaine",
  "suspension.since": "Début de la suspension",
  "suspension.until": "Compte suspendu jusqu'au {day} inclus",
  "suspension.open": "Compte suspendu jusqu'à nouvel ordre",
  "field.lastDay": "dernier jour",
  "acts.users.join.choice": "Ajouter",
  "acts.users.leave.choice": "Retirer",
  "acts.users.join": "Ajouter au groupe",
  "acts.users.leave": "Retirer du groupe",
  "acts.users.groups.hint": "Leurs autres groupes sont conservés.",
  "acts.progress": "{done} sur {total}",
  "acts.progress.preview": "Aperçu : {done} sur {total}",
  "detail.amount-or-balance": "envoyez-le sans `amount`",
  "doctor.action-interrupted": "Une action sur plusieurs personnes a été interrompue ({when}).",
  "doctor.action-interrupted.remedy": "Ne la refaites pas. Le boîtier la termine dès qu'il peut enregistrer.",
  "doctor.action-unfinished":
    "Une action interrompue n'a pas atteint toutes les personnes choisies ({when}).",
  "doctor.action-unfinished.remedy":
    "Cherchez qui manque dans l'audit ou les comptes. Refaites-la pour ces personnes seulement.",
  "admin.fix.people": "Voir les personnes",
  "acts.preview.anyway": "Changer quand même",
  "acts.preview.unchanged": {
    one: "Rien ne change pour {n} personne.",
    other: "Rien ne change pour {n} personnes.",
  },
  "acts.preview.failed": { one: "{n} personne est ignorée", other: "{n} personnes sont ignorées" },
  "acts.preview.same": "Rien ne change.",
  "acts.preview.leaves": "Quitte {units}.",
  "acts.preview.joins": "Entre dans {units}.",
  "acts.preview.stays": "Est de toute façon dans {units}, par son département ou un autre groupe.",
  "acts.preview.closed": "Le compte est fermé.",
  "acts.preview.asked": "On lui demandera quelle activité paie.",
  "acts.preview.unasked": "On ne lui demandera pas quelle activité paie.",
  "activity.optional": "Demander à chaque impression",
  "activity.optional.yes": "Le nouveau membre dit si un document est pour cette activité.",
  "activity.optional.no": "Si c'est sa seule activité, toutes ses pages comptent pour elle.",
  "activity.unasked": {
    one: "On ne demande pas à {name} quelle activité paie.",
    other: "On ne demande pas à {n} personnes quelle activité paie.",
  },
  "activity.ask": "Demander laquelle paie",
  "activity.asked": {
    one: "{n} personne choisira l'activité qui paie.",
    other: "{n} personnes choisiront l'activité qui paie.",
  },
  "admin.fix.activities": "Voir les activités",
  "doctor.activity-unasked": {
    one: "On ne demande pas à {n} personne laquelle de ses activités paie.",
    other: "On ne demande pas à {n} personnes laquelle de leurs activités paie.",
  },
  "doctor.activity-unasked.remedy": "Activez la question dans la liste des activités de la console.",
  "cli.activity-unasked":
    "On ne demande pas à {login} quelle activité paie. Pour le faire : quoin user change {login} --asks-activity",
  "cli.option.activity-unasked": "Seulement ceux à qui l'on ne demande pas quelle activité paie",
  "acts.preview.limited": "Imprime dans la limite de son crédit.",
  "acts.preview.unlimited": "Imprime sans limite.",
  "acts.preview.credit": "Crédit : {before} → {after}.",
  "acts.users.takings": "{total} en tout compteront dans les recettes.",
  "acts.users.each": "pour chacun",
  "acts.users.choose": "Choisir {name}",
  "acts.users.typed": {
    one: "C'est définitif. Tapez {n} pour confirmer",
    other: "C'est définitif. Tapez {n} pour confirmer",
  },
  "acts.users.close.hint":
    "Cartes, codes et mots de passe ne marcheront plus. Leurs impressions en attente seront supprimées.",
};
