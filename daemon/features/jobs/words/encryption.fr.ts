// French texts about printing without encryption.

import type { Translation } from "#words/shape.ts";
import type { encryption as english } from "./encryption.en.ts";

export const encryption: Translation<typeof english> = {
  "plain.title": "Impression non chiffrée",
  "plain.open": "L'IPP non chiffré est accepté. Ces documents sont lisibles sur le réseau.",
  "plain.closed": "L'IPP non chiffré est refusé.",
  "plain.since": "Impressions non chiffrées sur ce boîtier depuis le {since} :",
  "plain.none": "Aucune impression non chiffrée sur ce boîtier depuis le {since}.",
  "plain.user": "Personne",
  "plain.nobody": "inconnue",
  "plain.address": "Ordinateur",
  "plain.protocol": "Protocole",
  "plain.queue": "File",
  "plain.jobs": "Impressions",
  "plain.last": "Dernière",
  "plain.close.hint":
    "Linux passe seul au chiffrement. Ailleurs, il faudra peut-être réinstaller l'imprimante. LPD et le port 9100 ont leurs propres réglages.",
  "setting.why.no-tls":
    "Ce boîtier ne chiffre pas encore l'impression. Réglez d'abord « Pages et API, avec TLS », puis redémarrez.",
  "cli.help.plain-printing": "L'impression sans chiffrement",
  "cli.help.plain-printing.list": "Voir qui imprime encore sans chiffrement",
  "cli.help.plain-printing.close": "Refuser l'IPP non chiffré sur ce boîtier",
  "cli.help.plain-printing.open": "Accepter l'IPP non chiffré sur ce boîtier",
};
