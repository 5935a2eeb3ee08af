// French names and descriptions of the settings for sending mail and for printing by mail.
import { mailSignInSettings } from "./mail-sign-in-settings.ts";

export const mailSettings = {
  "mail.server": {
    label: "Serveur de messagerie",
    what: "Vide : le boîtier n'envoie aucun e-mail.",
    mustBe: "le nom ou l'adresse d'un serveur de messagerie",
  },
  "mail.port": {
    label: "Port du serveur de messagerie",
    what: "587 avec STARTTLS, 465 avec TLS, 25 sans chiffrement.",
  },
  "mail.encryption": {
    label: "Chiffrement",
    what: "Sans chiffrement, les mots de passe peuvent être lus sur le réseau.",
  },
  "mail.user": {
    label: "Compte sur ce serveur",
    what: "Vide : aucun n'est demandé.",
    mustBe: "254 caractères au plus",
  },
  "mail.password": {
    label: "Mot de passe de ce compte",
    what: "Celui du compte de messagerie.",
    mustBe: "254 caractères au plus",
  },
  "mail.sender": {
    label: "Adresse d'expéditeur",
    what: "Les réponses arrivent à cette adresse.",
    mustBe: "une adresse e-mail",
  },
  ...mailSignInSettings,
  "mail.anomalies": {
    label: "E-mails sur les problèmes",
    what: "Qui est prévenu si une imprimante ou un boîtier a un problème : adresses ou rôles.",
    mustBe: "une liste d'adresses e-mail et de rôles : administrator, operator, technician",
  },
  "mail.second.server": {
    label: "Deuxième serveur de messagerie",
    what: "Utilisé si le premier est en panne. Vide : aucun.",
    mustBe: "le nom ou l'adresse d'un serveur de messagerie",
  },
  "mail.third.server": {
    label: "Troisième serveur de messagerie",
    what: "Utilisé si les deux autres sont en panne. Vide : aucun.",
    mustBe: "le nom ou l'adresse d'un serveur de messagerie",
  },
  "mail.second.port": {
    label: "Port du deuxième serveur",
    what: "587 avec STARTTLS, 465 avec TLS, 25 sans chiffrement.",
  },
  "mail.second.encryption": {
    label: "Chiffrement avec le deuxième serveur",
    what: "Sans chiffrement, les mots de passe peuvent être lus sur le réseau.",
  },
  "mail.second.user": {
    label: "Compte sur le deuxième serveur",
    what: "Vide : aucun n'est demandé.",
    mustBe: "254 caractères au plus",
  },
  "mail.second.password": {
    label: "Mot de passe sur le deuxième serveur",
    what: "Celui du compte de messagerie.",
    mustBe: "254 caractères au plus",
  },
  "mail.second.sender": {
    label: "Expéditeur par le deuxième serveur",
    what: "Vide : la même que par le premier.",
    mustBe: "une adresse e-mail",
  },
  "mail.third.port": {
    label: "Port du troisième serveur",
    what: "587 avec STARTTLS, 465 avec TLS, 25 sans chiffrement.",
  },
  "mail.third.encryption": {
    label: "Chiffrement avec le troisième serveur",
    what: "Sans chiffrement, les mots de passe peuvent être lus sur le réseau.",
  },
  "mail.third.user": {
    label: "Compte sur le troisième serveur",
    what: "Vide : aucun n'est demandé.",
    mustBe: "254 caractères au plus",
  },
  "mail.third.password": {
    label: "Mot de passe sur le troisième serveur",
    what: "Celui du compte de messagerie.",
    mustBe: "254 caractères au plus",
  },
  "mail.third.sender": {
    label: "Expéditeur par le troisième serveur",
    what: "Vide : la même que par le premier.",
    mustBe: "une adresse e-mail",
  },
  "mailToPrint.address": {
    label: "Adresse des documents envoyés par e-mail",
    what: "Chacun y envoie ce qu'il veut imprimer. Vide : aucune.",
    mustBe: "une adresse e-mail",
  },
  "mailToPrint.visitors": {
    label: "Accepter aussi les e-mails des personnes sans compte",
    what: "Un expéditeur vérifié reçoit un code. Activez aussi l'impression sans compte et l'envoi d'e-mails.",
  },
  "mailToPrint.listen": {
    label: "Les recevoir par SMTP",
    what: "Adresse où le serveur de messagerie remet ces e-mails. Vide : aucune. Un boîtier ordinaire n'y reçoit que les numérisations.",
  },
  "mailToPrint.listenTls": {
    label: "Les recevoir par SMTP sur TLS",
    what: "Pour les copieurs réglés sur SSL, en général sur le port 465. Vide : aucune adresse.",
  },
  "mailToPrint.trustedService": {
    label: "Messagerie qui garantit l'expéditeur",
    what: "microsoft, google ou le nom de votre serveur. Vide : le boîtier vérifie seul.",
    mustBe: "microsoft, google ou le nom d'un serveur de messagerie",
  },
  "mailToPrint.trustedRelays": {
    label: "Adresses de cette messagerie",
    what: "Utile seulement si elle remet les e-mails par SMTP.",
    mustBe: "une liste d'adresses et de réseaux",
  },
  "mailToPrint.server": {
    label: "Ou lire une boîte aux lettres : serveur",
    what: "Serveur IMAP de la boîte où arrivent ces e-mails. Vide : aucun.",
    mustBe: "le nom ou l'adresse d'un serveur de messagerie",
  },
  "mailToPrint.port": {
    label: "Port de cette boîte",
    what: "993 avec TLS, 143 avec STARTTLS ou sans chiffrement.",
  },
  "mailToPrint.encryption": {
    label: "Chiffrement de cette boîte",
    what: "Sans chiffrement, les e-mails peuvent être lus en route.",
  },
  "mailToPrint.user": {
    label: "Compte de cette boîte",
    what: "L'identifiant chez le serveur de messagerie.",
    mustBe: "254 caractères au plus",
  },
  "mailToPrint.password": {
    label: "Mot de passe de cette boîte",
    what: "Celui de ce compte.",
    mustBe: "254 caractères au plus",
  },
};
