// French texts for the mails that the box sends, and self-registration.

import { minPasswordLength } from "#domain/access/password-length.ts";
import type { Translation } from "#words/shape.ts";
import type { mail as english } from "./mail-setup.en.ts";

export const mail: Translation<typeof english> = {
  "mail.register.subject": "Votre compte d'impression",
  "mail.register.text":
    "Votre code : {code}. Tapez-le sur la page où vous avez demandé le compte {login}.\n\nCe n'est pas vous ? Ignorez cet e-mail.",
  "mail.register.closed":
    "Cette adresse avait le compte d'impression {login}, qui est fermé. Demandez à l'accueil.",
  "mail.register.known":
    "Vous avez déjà un compte d'impression. Votre identifiant : {login}.\n\nMot de passe oublié ? Demandez à l'accueil.",
  "mail.trial.subject": "E-mail d'essai de Quoin",
  "mail.trial.text": "La messagerie fonctionne.",

  "refused.mail-failed": "L'e-mail n'est pas parti.",
  "refused.mail-failed.detail": "L'e-mail n'est pas parti : {detail}.",
  "refused.mail-failed.told": "L'e-mail n'est pas parti : {detail}. Réponse du serveur : {told}",
  "detail.mail-read-elsewhere":
    "seuls les boîtiers principaux relèvent cette boîte, testez-la depuis l'un d'eux",
  "detail.mail-not-set-up": "indiquez d'abord un serveur de messagerie et une adresse d'expéditeur",
  "detail.mail-full": "trop d'e-mails attendent le serveur de messagerie",
  "detail.mail-unreachable": "le serveur de messagerie ne répond pas",
  "detail.mail-certificate": "le certificat du serveur de messagerie n'est pas fiable",
  "detail.mail-no-tls": "le serveur de messagerie ne propose pas ce chiffrement",
  "detail.mail-sign-in": "compte ou mot de passe incorrect",
  "detail.mail-address": "l'adresse a été refusée",
  "detail.mail-rejected": "le serveur de messagerie l'a refusé",
  "refused.registration-closed": "Les comptes se créent à l'accueil.",
  "refused.registration-code": "Code incorrect. Vérifiez l'e-mail et réessayez.",
  "refused.registration-domain": "Cette adresse e-mail n'est pas acceptée.",
  "refused.registration-domain.named": "Utilisez une adresse qui finit par {domains}.",
  "refused.registration-over": "Ce code est trop ancien. Demandez-en un nouveau.",
  "doctor.mail-failed": {
    one: "{n} e-mail n'a pas pu être remis.",
    other: "{n} e-mails n'ont pas pu être remis.",
  },
  "doctor.mail-failed.remedy": "Vérifiez les réglages de messagerie, puis réessayez.",
  "doctor.mail-server": "Le serveur de messagerie {server} est en panne. Un autre envoie les e-mails.",
  "doctor.mail-server.remedy": "Vérifiez les réglages, puis envoyez un e-mail d'essai.",
  "admin.fix.mail": "Voir les e-mails",

  "mail.title": "E-mail",
  "mail.trial.to": "Envoyer un essai à",
  "mail.trial.act": "Envoyer un e-mail d'essai",
  "mail.trial.done": "E-mail envoyé à {to}.",
  "mail.server.failing": "En panne",
  "mail.server.paused": "En pause",
  "mail.queue": { one: "{n} e-mail en attente.", other: "{n} e-mails en attente." },
  "mail.queue.done": "Fin des envois estimée : {at}.",
  "mail.queue.paused": "Prochain essai : {at}.",
  "doctor.mail-queue": "{sentence}",
  "doctor.mail-queue.remedy":
    "Le rythme dépend du serveur de messagerie. Les codes et les alertes passent en premier.",
  "mail.none": "Tous les e-mails sont remis.",
  "mail.retry": "Réessayer maintenant",

  "register.open": "Créer un compte",
  "register.name": "Nom",
  "register.email": "Adresse e-mail",
  "register.login.hint": "Choisissez un nom court, sans espace.",
  "register.domains": "Utilisez une adresse qui finit par {domains}.",
  "register.send": "M'envoyer un code",
  "register.sent": "Un code a été envoyé à {email}.",
  "register.code": "Code reçu par e-mail",
  "register.password": "Nouveau mot de passe",
  "register.password.hint": `${minPasswordLength} caractères au moins`,
  "register.make": "Créer mon compte",
  "register.back": "Retour",

  "mail.message.why": "Vous avez choisi ces e-mails dans votre compte.",
  "mail.incident.over": "Résolu : {sentence}",
  "mail.incident.sender": "Envoyé par le boîtier {box}.",
  "mail.incident.since": "Le problème a commencé au plus tard le {at}.",
  "portal.notice.mail": "Aussi par e-mail",
  "portal.notice.mail.to": "Les e-mails arrivent à {email}.",

  "portal.push.own-device":
    "Pour recevoir les messages sur cet appareil, reconnectez-vous en indiquant qu'il est à vous.",
  "portal.push": "Afficher les messages sur cet appareil",
};
