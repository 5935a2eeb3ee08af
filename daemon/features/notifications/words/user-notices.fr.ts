// French texts for the box's messages to a user, in the portal and at a terminal.

import type { Translation } from "#words/shape.ts";
import type { messages as english } from "./user-notices.en.ts";

export const messages: Translation<typeof english> = {
  "message.printed": {
    one: "« {title} » est imprimé : {n} page[[, {amount}]].",
    other: "« {title} » est imprimé : {n} pages[[, {amount}]].",
  },
  "message.printed-at": {
    one: "« {title} » est imprimé à {printer} : {n} page[[, {amount}]].",
    other: "« {title} » est imprimé à {printer} : {n} pages[[, {amount}]].",
  },
  "message.uncounted":
    "« {title} » est parti à l'imprimante[[, {amount}]]. Si rien n'est sorti, demandez un remboursement.",
  "message.cost.none": "sans frais pour vous",
  "message.offered": { one: "{n} page offerte.", other: "{n} pages offertes." },
  "message.stopped": {
    one: "« {title} » s'est arrêté après {n} page. Le reste n'est pas compté.",
    other: "« {title} » s'est arrêté après {n} pages. Le reste n'est pas compté.",
  },
  "message.stopped-at": {
    one: "« {title} » s'est arrêté sur {printer} après {n} page. Le reste n'est pas compté.",
    other: "« {title} » s'est arrêté sur {printer} après {n} pages. Le reste n'est pas compté.",
  },
  "message.unconfirmed": "« {title} » s'est arrêté. Vérifiez quelles pages sont sorties.",
  "message.refunded": {
    one: "« {title} » s'est arrêté après {n} page. {refunded} remboursés.",
    other: "« {title} » s'est arrêté après {n} pages. {refunded} remboursés.",
  },
  "message.refunded-at": {
    one: "« {title} » s'est arrêté sur {printer} après {n} page. {refunded} remboursés.",
    other: "« {title} » s'est arrêté sur {printer} après {n} pages. {refunded} remboursés.",
  },
  "message.box-lost": "« {title} » a été perdu dans une panne. Renvoyez-le pour l'imprimer.",
  "message.expired": "« {title} » a expiré. Renvoyez-le pour l'imprimer.",
  "message.expiring": "« {title} » sera supprimé le {at}. Imprimez-le avant.",
  "message.scans": {
    one: "Vous avez {n} numérisation sur votre page. Téléchargez-la avant le {at}.",
    other: "Vous avez {n} numérisations sur votre page. Téléchargez-les avant le {at}.",
  },
  "message.reassigned.to": "L'accueil a attribué « {title} » à {name}.",
  "message.scans.expired": "Au moins une numérisation a expiré sans avoir été téléchargée.",
  "message.reassigned": "L'accueil a attribué « {title} » à une autre personne.",
  "message.deleted.plain": "« {title} » a été supprimé par l'accueil.",
  "message.deleted": "« {title} » a été supprimé par l'accueil : {reason}.",
  "message.budget-low":
    "Il reste {amount} au budget de « {name} ». Demandez une allocation avant qu'il soit épuisé.",
  "message.owes": "Vos pages dépassent votre crédit. Votre prochain paiement règle d'abord cette dette.",
  "message.credit-low": "Votre crédit est descendu à {amount}. Pensez à en ajouter.",
  "message.refused": "« {title} » ne peut pas être imprimé. {sentence}",
  "message.lacks-credit":
    "Crédit insuffisant pour « {title} » : il manque {missing}. Ajoutez du crédit, puis imprimez-le.",
  "message.credited": "« {title} » est prêt. Lancez l'impression ici ou à l'imprimante.",
  "message.named-only": "« {title} » est prêt. Confirmez sur le portail ou à l'imprimante.",
  "message.not-by-card": "Votre carte seule ne peut pas imprimer « {title} ». Imprimez-le depuis votre page.",
  "message.offer": "Imprimer « {title} » à {printer}[[ et économiser {saved}]] ?",
  "message.locked": "« {title} » a un mot de passe. Tapez-le sur votre page ou à l'imprimante.",
  "message.waits": "« {title} » est en attente. {sentence}",
  "message.waits.subject": "Document en attente",
  "message.cheaper": "À {printer}, il aurait coûté[[ {saved} de]] moins.",
  "job.to-confirm": "Confirmez l'impression sur votre page ou à l'imprimante.",
  "refused.rule-suggests": "Une autre imprimante coûte moins cher.",
  "refused.rule-suggests.named": "Imprimer coûte moins cher à {name}.",
  "refused.job-waited-too-long": "Il n'a pas pu sortir à temps. Relancez-le s'il vous le faut encore.",
  "refused.job-waited-too-long.named":
    "{name} n'a pas répondu à temps. Relancez le document s'il vous le faut encore.",
  "end.printer": "Imprimante",
  "end.not-printed": "Rien n'est sorti de l'imprimante : {reasons}.[[ Rien n'a été débité.]]",
  "end.not-printed.at": "Rien n'est sorti à {printer} : {reasons}.[[ Rien n'a été débité.]]",
  "end.next.retry": "Il sera renvoyé automatiquement.",
  "end.next.again": "Relancez-le, ou choisissez une autre imprimante.",
  "end.next.elsewhere": "Choisissez une autre imprimante, ou demandez à l'accueil.",
  "window.notifications.allow": "Autoriser les notifications",
  "window.notifications.denied":
    "Notifications bloquées. Autorisez-les pour ce site dans les réglages du navigateur.",
  "window.notifications.insecure": "Pas de notifications : la connexion n'est pas sécurisée.",
  "window.notifications.unavailable":
    "Ce navigateur n'affiche pas les notifications. Gardez la fenêtre visible.",
  "window.offer": "Le prix à chaque impression",
  "window.offer.what": "Gardez une petite fenêtre ouverte. Elle affiche le prix et vous pose les questions.",
  "window.offer.free": "Suivre chaque impression",
  "window.offer.free.what":
    "Gardez une petite fenêtre ouverte. Elle affiche vos pages et vous pose les questions.",
  "window.open": "Ouvrir la petite fenêtre",
  "window.title": "Impressions",
  "window.idle": "Connectez-vous pour voir vos documents ou répondre.",
  "window.ready": "Prêt",
  "window.printed": "Imprimé à {printer}",
  "window.stopped": "Interrompu à {printer}",
  "window.left": "reste {amount}",
  "window.documents": "Voir mes documents",
  "window.activity": "Quelle activité paie ?",
  "window.no-activity": "Aucune : {payer}",
  "window.choose": "Choisir cette activité",
  "window.confirm": "Imprimer ce document ?",
  "window.cheaper.at": "{printer} :",
  "window.cheaper": "{price} au lieu de {usual}",
  "window.cheaper.plain": "coûte moins cher",
  "window.switch": "Changer d'imprimante",
  "window.keep": "Garder {printer}",
  "window.countdown": "Sans réponse, imprimé à {printer} dans {n} s.",
  "window.countdown.pool": "Sans réponse, imprimé dans {n} s.",
  "told.of": "Message {place} sur {of}",
  "told.confirm": "J'ai lu",
  "told.later": "Plus tard",
};
