// French texts about printing without encryption.

import type { Translation } from "#words/shape.ts";
import type { encryption as english } from "./encryption.en.ts";

export const encryption: Translation<typeof english> = {
  "plain.title": "Impression non chiffrée",
  "plain.hint":
    "Les appareils doivent chiffrer leurs impressions. Autorisez celui qui ne le peut pas : ses documents seront lisibles sur le réseau.",
  "plain.refused": "Ne peut pas imprimer : il n'a pas chiffré le {at}",
  "plain.named": "Ne peut pas imprimer : il ne chiffre pas",
  "plain.allowed": "Peut imprimer en clair depuis le {at}",
  "plain.allow": "Autoriser",
  "plain.remove": "Retirer",
  "plain.ignore": "Ignorer",
  "plain.since": "Impressions non chiffrées sur ce boîtier depuis le {since} :",
  "plain.none": "Aucune impression non chiffrée sur ce boîtier depuis le {since}.",
  "plain.user": "Personne",
  "plain.nobody": "inconnue",
  "plain.address": "Ordinateur",
  "plain.protocol": "Protocole",
  "plain.queue": "File",
  "plain.jobs": "Impressions",
  "plain.last": "Dernière",
  "doctor.plain-device": "L'appareil {address} ne peut pas imprimer, car il ne chiffre pas.",
  "doctor.plain-device.remedy":
    "Réinstallez-y l'imprimante avec son adresse ipps://, ou autorisez cet appareil à imprimer en clair.",
  "admin.fix.plain-device": "Voir l'appareil",
  "detail.ip-address": "écrivez une seule adresse IP, comme 192.168.1.20",
  "detail.no-plain-pages":
    "ouvrez d'abord « Pages et API, sans chiffrement » au réseau, dans les réglages de ce boîtier",
  "cli.plain.allowed": "{address} peut imprimer en clair.",
  "cli.plain.removed": "{address} doit chiffrer ses impressions.",
  "cli.help.plain-printing": "L'impression sans chiffrement",
  "cli.help.plain-printing.allow": "Autoriser un appareil à imprimer en clair",
  "cli.help.plain-printing.remove": "Exiger de nouveau le chiffrement d'un appareil",
  "cli.help.plain-printing.list": "Voir qui imprime encore sans chiffrement",
};
