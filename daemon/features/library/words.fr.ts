// French texts for the library system: its commands, its test and its refusals.

import type { Translation } from "#words/shape.ts";
import type { library as english } from "./words.en.ts";

export const library: Translation<typeof english> = {
  "refused.library-away":
    "Impossible de vérifier les cartes de bibliothèque. Réessayez plus tard, ou voyez l'accueil.",
  "refused.patron-taken": "Un autre compte porte ici le numéro de cette carte. Voyez l'accueil.",
  "refused.patron-without-pin": "Aucun PIN ne protège cette carte. Demandez-en un à l'accueil.",
  "doctor.library-away": "La dernière demande au système de bibliothèque a échoué.",
  "cli.help.library": "Le système de bibliothèque qui vérifie les cartes, par SIP2",
  "cli.help.library.set": "Règle son adresse, le compte et les blocages",
  "cli.help.library.show": "Affiche ses réglages",
  "cli.help.library.test": "Teste la connexion, le compte et la carte d'un lecteur",
  "cli.help.library.remove": "Arrête la connexion par carte de bibliothèque",
  "cli.option.library-url": "sip2s://hôte:port, ou sip2://hôte:port sans TLS",
  "cli.option.library-institution": "code de la bibliothèque dans ce système",
  "cli.option.library-user": "compte SIP2 du boîtier",
  "cli.option.library-location": "code d'emplacement de ce compte, s'il en faut un",
  "cli.option.library-certificate": "fichier PEM contenant un certificat client et sa clé",
  "cli.option.library-card": "numéro d'une carte à essayer ; son PIN est demandé",
  "cli.library.read": "{label} : {text}",
  "cli.option.library-blocks": "ce qui empêche d'imprimer : lost,expired,barred,overdue,owing ou none",
  "cli.option.library-grace": "durée de validité d'un PIN pendant une panne, par exemple 2j",
  "cli.library.set": "Enregistré. Essayez avec : quoin library test --card <numéro>",
  "cli.library.removed": "La connexion par carte de bibliothèque est arrêtée. Comptes et crédits restent.",
  "service.test.library": "Le système accepte le boîtier. Aucune carte de lecteur n'a été essayée.",
  "patrons.barcode": "Numéro de carte",
  "patrons.barcode.hint": "Facultatif : une vraie carte, pour essayer la connexion.",
  "patrons.test": "Lancer le test",
  "patrons.pin": "PIN de la carte",
  "patrons.card.unchecked":
    "Cette carte se connecte avec n'importe quel PIN, car le système n'en vérifie aucun. Qui connaît son numéro peut dépenser son crédit et imprimer ses documents.",
  "patrons.card.right": "La carte d'essai est acceptée, et un PIN faux est refusé.",
  "patrons.card.blocked": "Un blocage empêche la carte d'essai d'imprimer.",
  "patrons.card.wrong": "Le numéro ou le PIN de la carte d'essai est faux. Saisissez-les à nouveau.",
  "patrons.card.unknown":
    "Le système refuse la carte d'essai. Vérifiez son numéro, son PIN et le code de l'institution.",
  "patrons.card.any-pin":
    "Tout PIN ouvre la carte d'essai : le boîtier la refuse. Faites activer le contrôle des PIN.",
  "patrons.unsent": "Aucune donnée",
  "patrons.no-expiry": "Non transmise. « Refuser les cartes expirées » est sans effet sur cette carte.",
  "patrons.no-blocks": "Aucun",
  "patrons.no-accents": "Inconnu : aucun accent sur cette carte",
  "patrons.used": "Envoyées",
  "patrons.unused": "Omises",
  "patrons.block.Lost": "carte perdue",
  "patrons.block.Expired": "carte expirée",
  "patrons.block.Barred": "prêt interdit",
  "patrons.block.Overdue": "trop de retards",
  "patrons.block.Owing": "dette trop élevée",
  "patrons.card-alone": "{how}, mais le numéro de la carte peut suffire à se connecter",
  "patrons.encrypted": "chiffré",
  "patrons.unencrypted": "non chiffré",
  "patrons.problem.account":
    "Le système refuse le compte SIP2. Vérifiez son nom, son mot de passe et le code d'emplacement.",
  "patrons.problem.certificate":
    "Le système refuse la connexion chiffrée. Demandez un certificat client valide à qui le gère.",
  "patrons.problem.offline": "Le système se dit hors ligne. Prévenez qui le gère.",
  "patrons.problem.garbled":
    "La réponse est abîmée, ou n'est pas du SIP2. Vérifiez le port, et s'il utilise TLS.",
  "patrons.problem.other-patron": "Le système a répondu pour une autre carte. Prévenez qui le gère.",
  "patrons.problem.pin-unchecked":
    "Le système ne vérifie pas les PIN : personne ne peut se connecter. Faites activer ce contrôle. Dans FOLIO, c'est patronPasswordVerificationRequired. Ou activez « Se connecter avec le seul numéro de carte ».",
  "patrons.problem.cut-off": "Ce boîtier passe par les autres, et n'en joint aucun. Vérifiez son réseau.",
};
