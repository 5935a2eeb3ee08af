// French texts for debts: as shown to the user, listed for the accountant, and reported when they block an
// erasure.

import type { Translation } from "#words/shape.ts";
import type { debts as english } from "./debts.en.ts";

export const debts: Translation<typeof english> = {
  "admin.page.debts": "Impayés",
  "admin.close.debt": "Reste dû : {amount}. Ce montant figurera dans les impayés.",
  "admin.fix.debts": "Voir les impayés",
  "cli.help.debt": "Sommes dues",
  "cli.help.debt.list": "Lister les impayés",
  "cli.help.debt.paid": "Noter un impayé comme réglé",
  "cli.help.debt.write-off": "Passer un impayé en perte",
  "cli.option.debt-amount": "Seulement cette partie de la dette, comme 2,50",
  "cli.no-debt": "{login} ne doit rien.",
  "cli.user-removed.debt": "Compte {login} fermé. Reste dû : {amount}.",
  "debts.hint": "Notez un règlement, ou passez la somme en perte.",
  "debts.all": "Inclure les utilisateurs actuels",
  "debts.none": "Aucun impayé.",
  "debts.none-former": "Aucun impayé d'invité ni de personne partie.",
  "cli.debts.more": "Ajoutez --all pour voir ce que doivent les utilisateurs actuels.",
  "debts.none.hint": "Les personnes qui doivent de l'argent apparaîtront ici.",
  "debts.total": { one: "{n} personne doit {amount}.", other: "{n} personnes doivent {amount}." },
  "debts.standing": "Situation",
  "debts.standing.guest": "Invité",
  "debts.standing.left": "Personne partie",
  "debts.standing.present": "Utilisateur actuel",
  "debts.reason": "Référence du règlement ou motif",
  "debts.paid.act": "Noter un règlement de {amount}",
  "debts.paid.done": "Règlement de {amount} noté.",
  "debts.written-off.act": "Passer {amount} en perte",
  "debts.written-off.done": "Somme passée en perte : {amount}.",
  "debts.head": "reste dû",
  "credit.at-copier": "{amount} réservés à un copieur",
  "credit.usable.cut-off": "Coupure du réseau : {amount} à dépenser ici.",
  "credit.usable.box-away": "Un autre boîtier est injoignable : {amount} à dépenser pour l'instant.",
  "credit.usable.overdraft": "Avec le découvert autorisé, {amount} à dépenser.",
  "credit.with-usable": "{credit} (utilisable : {amount})",
  "debts.owed": "Reste dû : {amount}, à déduire du prochain paiement.",
  "doctor.debts": {
    one: "{n} invité ou ancien utilisateur doit {amount}.",
    other: "{n} invités ou anciens utilisateurs doivent {amount}.",
  },
  "doctor.debts.remedy": "Sous Impayés, notez les règlements ou passez-les en perte.",
  "entry.written-off": "Dette passée en perte : {reason}",
  "entry.write-off-undone": "Passage en perte annulé",
  "refused.credit-left.debt":
    "{name} doit encore {debt}. Notez d'abord le règlement, ou passez la somme en perte.",
  "refused.credit-left.lent": "Un boîtier injoignable garde {lent} de ce crédit en réserve.",
  "refused.credit-left.payment": "{name} a un paiement en ligne de {total} en cours. Attendez son résultat.",
  "refused.credit-left.reserved":
    "Une impression ou une commande réserve {reserved}. Terminez-la ou annulez-la d'abord.",
  "report.account.write-offs": "dettes passées en perte",
};
