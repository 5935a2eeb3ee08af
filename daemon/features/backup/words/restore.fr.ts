// French texts for restoring a backup in the console: its contents, what would be lost, and the result.

import type { Translation } from "#words/shape.ts";
import type { restore as english } from "./restore.en.ts";

export const restore: Translation<typeof english> = {
  "restore.file": "Fichier de sauvegarde",
  "restore.file.hint": "Le fichier est d'abord vérifié. Vous confirmez ensuite.",
  "restore.file.choose": "Choisir un fichier",
  "restore.passphrase": "Phrase secrète ou clé",
  "restore.passphrase.hint": "Celle notée pour cette sauvegarde. Vide si elle n'en a pas.",
  "restore.signed": "Signée par",
  "restore.signed.nobody": "non signée (ancien Quoin)",
  "restore.replaces": "Ce boîtier remplace {name} et reprend son nom, ses réglages et ses appareils.",
  "restore.lost.awaited": "Les autres boîtiers ({names}) seront à réadmettre ou à remplacer.",
  "restore.bring": "Envoyer et vérifier",
  "restore.sending": "{percent} % envoyés",
  "restore.checking": "Vérification de la sauvegarde. On peut continuer d'imprimer.",
  "restore.cut": "L'envoi a été interrompu. Renvoyez le fichier.",
  "restore.failed": "La dernière restauration a échoué",
  "restore.failed.why": "Le boîtier n'a pas pu démarrer avec cette sauvegarde. L'erreur :",
  "doctor.restore-failed": "La restauration a échoué. {problem}",
  "doctor.restore-failed.remedy": "Choisissez une autre sauvegarde.",
  "admin.fix.restore": "Voir la sauvegarde",
  "restore.done": "La sauvegarde est restaurée. Vérifiez les comptes, puis ressaisissez ce qui manque.",

  "restore.holds": "Contenu de la sauvegarde",
  "restore.made": "Faite le",
  "restore.made.unknown": "date inconnue (ancien Quoin)",
  "restore.box": "Boîtier",
  "restore.box.same": "{name}, celui-ci",
  "restore.box.other": "{name}, un autre",
  "restore.users": "Utilisateurs",
  "restore.credit": "Crédit total",
  "restore.rows": "Mouvements",
  "restore.rows.last": "{n}, le dernier du {at}",
  "restore.jobs": "Impressions en attente",
  "restore.size": "Taille",

  "restore.lost": "Ce qui sera perdu",
  "restore.lost.nothing": "Rien : pas d'impression ni de paiement depuis.",
  "restore.lost.rows": {
    one: "{n} mouvement du {since} : {paidIn} encaissés, {charged} débités.",
    other: "{n} mouvements depuis le {since} : {paidIn} encaissés, {charged} débités.",
  },
  "restore.lost.all": {
    one: "Le seul mouvement de ce boîtier. La sauvegarde vient d'un autre.",
    other: "Les {n} mouvements de ce boîtier. La sauvegarde vient d'un autre.",
  },
  "restore.lost.payments": "Les paiements faits depuis la sauvegarde. Ressaisissez-les d'après leurs reçus.",
  "restore.lost.changes": "Les changements faits depuis. Ce que ce boîtier sait retiré ou fermé le reste.",
  "restore.lost.kept": {
    one: "{n} document en attente est conservé.",
    other: "{n} documents en attente sont conservés.",
  },
  "restore.lost.documents": {
    one: "{n} document en attente, à renvoyer par son propriétaire.",
    other: "{n} documents en attente, à renvoyer par leurs propriétaires.",
  },
  "restore.lost.missing": {
    one: "{n} ancienne impression n'a plus de document. Son propriétaire doit la renvoyer.",
    other: "{n} anciennes impressions n'ont plus de document. Leurs propriétaires doivent les renvoyer.",
  },
  "restore.lost.printing": {
    one: "{n} impression en cours ne serait pas payée. Attendez qu'elle soit finie.",
    other: "{n} impressions en cours ne seraient pas payées. Attendez qu'elles soient finies.",
  },
  "restore.lost.passwords":
    "Les comptes et les rôles plus récents, même les vôtres. Chacun garde le dernier mot de passe que ce boîtier connaît.",
  "restore.lost.aside": "Les données actuelles sont gardées dans un dossier à part.",

  "restore.typed": "Tapez {name} pour confirmer",
  "restore.password": "Votre mot de passe",
  "restore.act": "Restaurer cette sauvegarde",
  "restore.away": "Supprimer ce fichier",
  "restore.sign-in":
    "Connectez-vous avec votre dernier mot de passe ou, sur un boîtier neuf, le mot de passe du jour de la sauvegarde.",
  "restore.restarting": "Le boîtier redémarre avec la sauvegarde. Reconnectez-vous ensuite.",
  "restore.command": "On peut aussi restaurer en ligne de commande.",
};
