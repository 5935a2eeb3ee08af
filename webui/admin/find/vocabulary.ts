// The French and English words by which people search for pages, settings and actions. The search accepts
// both languages at once, because people use the terms of their trade whatever the page's language is.
import type { Key } from "../../../daemon/words/index.ts";
import type { Permission } from "../parts/permissions.tsx";
import { settingGroupUrl, settingUrl } from "../parts/urls.ts";

/** Other names of pages and settings, by address. Earlier names in a line rank higher. */
export const otherNames: Readonly<Record<string, string>> = {
  "/admin": "tableau de bord, à faire, dashboard, inbox",
  "/admin/jobs": "document en attente, libérer, job, release",
  "/admin/jobs/ended": "historique, qui a imprimé, history",
  "/admin/printers": "toner, encre, cartouche, bourrage, panne, papier, ink, cartridge, jam, printer",
  "/admin/queues": "file d'attente, pilote, airprint, queue, driver",
  "/admin/terminals": "lecteur, borne, badgeuse, lecteur de badge, lecteur de carte, card reader, kiosk",
  "/admin/copiers": "photocopie, photocopieuse, photocopieur, photocopy, copier",
  "/admin/scans": "scanner, scan, numériser, fax",
  "/admin/orders": "reliure, tirage, commande, print room, binding",
  "/admin/accounts":
    "élève, étudiant, professeur, enseignant, personne, utilisateur, pupil, student, teacher, user, people",
  "/admin/groups": "classe, groupe, class, group",
  "/admin/departments": "discipline, matière, department",
  "/admin/sources": "annuaire, ldap, active directory, entra, scim, synchroniser, directory, sync",
  "/admin/school-year": "année scolaire, passage de classe, school year",
  "/admin/sign-in": "connexion, sso, ent, saml, cas, openid, authentification, sign in, login",
  "/admin/locks": "bloqué, débloquer, verrouillé, locked, unlock",
  "/admin/who-may-what": "couleur, interdire, autoriser, limite, quota, colour, color, forbid, limit",
  "/admin/quotas": "quota, pages offertes, pages gratuites, plafond, free pages, allowance",
  "/admin/prices": "prix, tarif, coût par page, price, tariff",
  "/admin/rules": "recto verso, règle, duplex, rule",
  "/admin/cash-desk": "caisse, espèces, encaisser, recharger, crédit, till, cash, top up, credit",
  "/admin/budgets": "budget, enveloppe, dotation",
  "/admin/vouchers": "bon, coupon, carte prépayée, voucher",
  "/admin/payments/contracts": "paiement en ligne, carte bancaire, stripe, payfip, online payment, bank card",
  "/admin/refunds": "rembourser, remboursement, réclamation, refund",
  "/admin/refunds/leavers": "rembourser un départ, solde restant, leaver",
  "/admin/refunds/debts": "impayé, dette, debt",
  "/admin/ledger": "comptabilité, écriture, grand livre, ledger, accounting",
  "/admin/vat": "tva, taxe, vat, tax",
  "/admin/audit/changes": "qui a modifié, qui a changé, audit, who changed",
  "/admin/settings": "paramètre, configuration, service, réglage, setting",
  "/admin/establishment": "logo, nom de l'établissement, école, lycée, collège, blason, school name",
  "/admin/mail": "messagerie, mail, e-mail, email, courriel, smtp, office 365, gmail",
  "/admin/backup": "sauvegarde, restaurer, restauration, backup, restore",
  "/admin/network": "réseau, adresse ip, dns, heure, horloge, proxy, vlan, network, clock",
  "/admin/certificate": "certificat, https, tls, ssl, acme, certificate",
  "/admin/boxes": "boîtier, grappe, cluster, box",
  "/admin/system": "mise à jour, version, disque, mémoire, update, upgrade, disk",
  "/admin/privacy": "rgpd, vie privée, effacer, conservation, gdpr, privacy, erase",
  "/admin/log": "journal, erreur, log, error",
  "/admin/api/keys": "jeton, clé, token, key",
  [settingGroupUrl("guests")]: "invité, visiteur, guest, visitor",
  [settingUrl("people.secondFactor")]: "double authentification, deux étapes, 2fa, mfa, two factor",
  [settingUrl("spool.holdHours")]: "expiration, durée de conservation, expiry",
  [settingUrl("language")]: "langue, language",
  [settingUrl("currency")]: "devise, euro, currency",
};

export interface Act {
  readonly name: Extract<Key, `find.act.${string}`>;
  /** The URL of the page on which the user starts this action. */
  readonly at: string;
  readonly permission: Permission;
  readonly words: string;
}

const people =
  "élève, étudiant, professeur, enseignant, personne, utilisateur, compte, pupil, student, teacher, person, user";

/** Combines the verbs for adding with each noun, as in "ajouter élève". */
const adding = (nouns: string): string =>
  "ajouter créer inscrire installer nouveau nouvel nouvelle add create install new"
    .split(" ")
    .flatMap((verb) => nouns.split(", ").map((noun) => `${verb} ${noun}`))
    .join(", ");

export const acts: readonly Act[] = [
  {
    name: "find.act.add-person",
    at: "/admin/accounts?add=1",
    permission: "people.change",
    words: adding(people),
  },
  {
    name: "find.act.import",
    at: "/admin/accounts",
    permission: "people.import",
    words: "importer liste élève, csv, excel, siècle, pronote, import list pupil",
  },
  {
    name: "find.act.card",
    at: "/admin/accounts",
    permission: "people.see",
    words: "badge, carte, badge perdu, carte perdue, card, lost card",
  },
  {
    name: "find.act.password",
    at: "/admin/accounts",
    permission: "people.change",
    words:
      "mot de passe, password, mot de passe oublié, réinitialiser mot de passe, code pin, reset forgot password",
  },
  {
    name: "find.act.add-printer",
    at: "/admin/printers?add=1",
    permission: "printers.change",
    words: adding("imprimante, printer"),
  },
  {
    name: "find.act.add-group",
    at: "/admin/groups?add=1",
    permission: "people.change",
    words: adding("groupe, classe, group, class"),
  },
  {
    name: "find.act.add-terminal",
    at: "/admin/terminals?add=1",
    permission: "printers.change",
    words: adding("terminal, lecteur, borne, reader"),
  },
  {
    name: "find.act.add-vouchers",
    at: "/admin/vouchers?add=1",
    permission: "settings.change",
    words: adding("bon, voucher"),
  },
];
