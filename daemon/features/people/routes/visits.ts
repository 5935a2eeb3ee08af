// Visits of people without an account: they send documents, pay, and print with a code.
import { z } from "zod";
import { sessionView } from "#features/sign-in/routes.ts";
import { defineRoutes, note, usualSafeguards } from "#http/route.ts";
import { listQuery, pageView } from "#http/schemas/lists.ts";
import { moneyOut, printerName, time } from "#http/schemas/shapes.ts";

const priceRange = z
  .object({ least: moneyOut, most: moneyOut })
  .meta(
    note(
      "The lowest and highest price among the printers",
      "Le prix le plus bas et le plus haut parmi les imprimantes",
    ),
  );

const visitorPrice = z.object({
  size: z.enum(["a4", "a3"]),
  mono: priceRange.exactOptional(),
  color: priceRange.exactOptional(),
});
export type VisitorPriceView = z.output<typeof visitorPrice>;

export const visitBill = z
  .object({
    documents: z.int().meta(note("How many documents are billed", "Le nombre de documents facturés")),
    pages: z.int(),
    total: moneyOut,
    due: moneyOut.meta(note("What remains to be paid", "Ce qui reste à payer")),
    leftOut: z
      .int()
      .meta(
        note(
          "How many documents are refused or not yet counted",
          "Le nombre de documents refusés ou pas encore comptés",
        ),
      ),
    printer: z
      .string()
      .exactOptional()
      .meta(note("The printer whose prices apply", "L'imprimante dont les prix s'appliquent")),
    printers: z
      .array(z.string())
      .meta(note("The printers with the same total", "Les imprimantes où le total est le même")),
  })
  .meta(note("What a visitor has to pay", "Ce qu'un visiteur doit payer"));
export type VisitBill = z.output<typeof visitBill>;

const visitDocument = z.object({
  id: z.string(),
  price: moneyOut,
  colorPages: z.int(),
  refused: z
    .string()
    .exactOptional()
    .meta(note("Why it would not print even if paid", "Pourquoi il ne sortirait pas, même payé")),
  inBlack: moneyOut.exactOptional().meta(note("Its price in black", "Son prix en noir")),
  inColor: moneyOut.exactOptional().meta(note("Its price with its colours", "Son prix avec ses couleurs")),
  sheetsOneSided: z.int().exactOptional().meta(note("Its sheets if one-sided", "Ses feuilles en recto")),
  sheetsTwoSided: z
    .int()
    .exactOptional()
    .meta(note("Its sheets if two-sided", "Ses feuilles en recto verso")),
});
export type VisitDocumentView = z.output<typeof visitDocument>;

const visitView = z.object({
  endsAt: time,
  code: z.string(),
  bill: visitBill,
  documents: z.array(visitDocument),
  printed: z.int().meta(note("The pages that have come out", "Les pages déjà sorties")),
  payAt: z.enum(["desk", "machine", "either"]).meta(note("Where to pay on the spot", "Où payer sur place")),
});
export type VisitView = z.output<typeof visitView>;

const visitorView = z.object({
  id: z.string(),
  login: z.string(),
  endsAt: time,
  ended: z.boolean(),
  paidAt: time.exactOptional().meta(note("The time of the last payment", "L'heure du dernier paiement")),
  waiting: z.int().meta(note("Documents not printed yet", "Les documents pas encore imprimés")),
  pages: z.int(),
  spent: moneyOut,
  left: moneyOut.meta(note("Paid and not used", "Payé et non utilisé")),
});
export type VisitorView = z.output<typeof visitorView>;

export const visitRoutes = defineRoutes("session", {
  "GET /api/v1/visitors": {
    summary: {
      en: "Recent visits without an account, and those with money left. `search`: the code of an ended visit",
      fr: "Les visites sans compte récentes, et celles où il reste de l'argent. `search` : le code d'une visite finie",
    },
    subject: "people",
    who: "operator",
    permission: "visits.see",
    query: z.strictObject(listQuery(["endsAt", "left"], "-left")),
    answer: z.object({
      visitors: z.array(visitorView),
      owed: moneyOut.meta(
        note(
          "What is left of the ended visits. A limited role counts those of its sites",
          "Ce qui reste des visites finies. Un rôle limité compte celles de ses sites",
        ),
      ),
      ...pageView,
    }),
  },
  "GET /api/v1/visits": {
    summary: {
      en: "Whether printing without an account is enabled, its prices, and the accepted media types",
      fr: "L'état d'activation de l'impression sans compte, ses prix et les formats acceptés",
    },
    who: "anyone",
    permission: "none",
    answer: z.object({
      open: z.boolean(),
      mailAddress: z
        .string()
        .exactOptional()
        .meta(
          note(
            "Where visitors may mail documents",
            "L'adresse où les visiteurs peuvent envoyer des documents",
          ),
        ),
      zone: z.string().meta(note("The time zone of the opening hours", "Le fuseau des horaires d'ouverture")),
      documentFormats: z.array(z.string()),
      keepHours: z
        .int()
        .meta(note("The hours for which documents are kept", "Les heures de garde des documents")),
      prices: z
        .array(visitorPrice)
        .meta(note("What a one-sided page costs a visitor", "Le prix d'une page en recto pour un visiteur")),
    }),
  },
  "POST /api/v1/visits": {
    summary: {
      en: "Start a visitor session without an account. Sets an HttpOnly cookie",
      fr: "Commencer une visite sans compte. Dépose un cookie HttpOnly",
    },
    who: "anyone",
    permission: "none",
    ...usualSafeguards,
    answer: sessionView,
  },
  "POST /api/v1/visits/link": {
    summary: {
      en: "Open the visit that began with a mail, by the link in the answer. Sets an HttpOnly cookie",
      fr: "Ouvrir la visite commencée par e-mail, avec le lien de la réponse. Dépose un cookie HttpOnly",
    },
    who: "anyone",
    permission: "none",
    ...usualSafeguards,
    body: z.strictObject({
      link: z
        .string()
        .max(200)
        .meta(note("What follows `#visit=` in the link", "Ce qui suit `#visit=` dans le lien")),
    }),
    answer: sessionView,
  },
  "GET /api/v1/me/visit": {
    summary: {
      en: "My visitor session's expiry, its bill, and its code for printing at any terminal",
      fr: "L'expiration de ma visite, son montant et son code pour imprimer à tout terminal",
    },
    subject: "me",
    who: "person",
    permission: "account-or-visit",
    answer: visitView,
  },
  "PATCH /api/v1/me/visit": {
    summary: {
      en: "Choose the printer whose prices my visit's bill uses, also at the cash desk",
      fr: "Choisir l'imprimante dont les prix font le montant de ma visite, aussi à la caisse",
    },
    subject: "me",
    who: "person",
    permission: "account-or-visit",
    ...usualSafeguards,
    body: z.strictObject({ printer: printerName }),
    answer: visitBill,
  },
  "POST /api/v1/me/visit/voucher": {
    summary: {
      en: "Convert my remaining visitor credit into a voucher",
      fr: "Convertir en bon le crédit restant de ma visite",
    },
    subject: "me",
    who: "person",
    permission: "account-or-visit",
    reauthentication: "never",
    approval: "never",
    repeat: "by-key",
    answer: z.object({ code: z.string(), amount: moneyOut }),
  },
});
