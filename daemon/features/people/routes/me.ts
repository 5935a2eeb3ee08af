// API routes for a user's own account: profile, credentials, signed-in browsers and available printers.
import { z } from "zod";
import { caveats } from "#domain/limits/print-terms.ts";
import { measures } from "#domain/limits/quota-usage.ts";
import { ownFields } from "#domain/people/person-fields.ts";
import { credentialKinds } from "#domain/people/user.ts";
import { creditParts } from "#features/credit/routes.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import {
  digits,
  done,
  moneyOut,
  newPassword,
  optionalFlag,
  purseStanding,
  time,
} from "#http/schemas/shapes.ts";
import { allLanguages } from "#words/index.ts";
import { fieldInputs, fieldViews, release, titlesHidden } from "./person-fields.ts";

const browserView = z
  .object({
    id: z.string(),
    createdAt: time,
    seenAt: time,
    address: z.string(),
    agent: z.string().describe("The browser's User-Agent."),
    current: z.boolean(),
  })
  .meta({ id: "Browser" });

export const meView = z
  .object({
    login: z.string(),
    name: z.string(),
    department: z.string().exactOptional(),
    ...fieldViews(ownFields),
    limited: z.boolean(),
    suspension: z
      .string()
      .exactOptional()
      .describe("While the user is suspended, a sentence that says why, and until when."),
    untrusted: z
      .array(z.enum(credentialKinds))
      .exactOptional()
      .describe(
        "The credentials that somebody with fewer rights has set. They suspend some of the user's powers.",
      ),
    release,
    titlesHidden,
    moreTime: z.boolean(),
    language: z.string().exactOptional(),
    cards: z.int(),
    code: z.boolean(),
    pin: z.boolean(),
    password: z.boolean().describe("Whether the user has a password on the box, which they can change."),
    vouchers: z.boolean().describe("Whether the site has ever made vouchers."),
    documentBytes: z.int().describe("Size of the largest document that the user may send."),
    documentFormats: z.array(z.string()).describe("Formats that this box can print, as media types."),
    balance: moneyOut,
    reserved: moneyOut,
    spendable: moneyOut,
    ...creditParts,
    payer: purseStanding
      .exactOptional()
      .describe("The budget or the establishment, if one of them pays for the user instead of their credit."),
    isFree: optionalFlag.describe("Set if a page costs nothing, at any printer."),
    caveats: z
      .array(z.enum(caveats))
      .describe("Why some jobs may be decided differently: opening hours, or print rules."),
    offered: z
      .object({
        left: z.partialRecord(z.enum(measures), z.int()),
        beyond: z.enum(["refuse", "credit"]),
      })
      .exactOptional()
      .describe(
        "What is left of the quotas that offer pages, and what happens beyond them. Absent without such a quota, and while `payer` can pay.",
      ),
  })
  .meta({ id: "Me" });
export type MeView = z.output<typeof meView>;

export const myPrinterView = z
  .object({
    name: z.string(),
    title: z.string().exactOptional().describe("The printer's display title, if it has one."),
    makeModel: z.string().exactOptional(),
    color: z.boolean().exactOptional(),
    duplex: z.boolean().exactOptional(),
    state: z.string(),
    reasons: z.array(z.string()),
    mono: moneyOut.exactOptional(),
    colorPrice: moneyOut.exactOptional(),
    sheet: moneyOut.exactOptional().describe("Price per sheet of paper, added to the price per side."),
    queues: z.array(z.string()),
  })
  .meta({ id: "MyPrinter" });
export type MyPrinterView = z.output<typeof myPrinterView>;

export const myRoutes = defineRoutes("me", {
  "GET /api/v1/me": {
    summary: { en: "My account", fr: "Mon compte" },
    who: "person",
    permission: "account-or-visit",
    answer: meView,
  },
  "PATCH /api/v1/me": {
    summary: { en: "Change my profile and preferences", fr: "Modifier mon profil et mes préférences" },
    who: "person",
    ...usualSafeguards,
    body: z.strictObject({
      release: release.exactOptional(),
      titlesHidden: titlesHidden.exactOptional(),
      moreTime: z.boolean().exactOptional(),
      language: z.enum(allLanguages).exactOptional(),
      ...fieldInputs(ownFields),
    }),
    answer: meView,
  },
  "PUT /api/v1/me/password": {
    summary: {
      en: "Change my password; every other browser is signed out",
      fr: "Changer mon mot de passe ; tout autre navigateur est déconnecté",
    },
    who: "person",
    reauthentication: "in-request",
    approval: "never",
    repeat: "runs-again",
    admitsSlip: true,
    body: z
      .strictObject({
        before: z.string().min(1).max(256).exactOptional().describe("The current password."),
        password: newPassword,
      })
      .describe("`before` may be left out by a browser that has signed in with a slip or a link."),
    answer: done,
  },
  "POST /api/v1/me/code": {
    summary: {
      en: "Generate a new sign-in code to use instead of a card. It replaces the old one and is returned only here",
      fr: "Générer un nouveau code à taper à la place d'une carte. Il remplace l'ancien et n'est renvoyé qu'ici",
    },
    who: "person",
    ...usualSafeguards,
    reauthentication: "always",
    answer: z.object({ code: z.string() }),
  },
  "POST /api/v1/me/confirmation": {
    summary: {
      en: "Confirm that my cards and personal addresses are mine",
      fr: "Confirmer que mes cartes et adresses personnelles sont les miennes",
    },
    who: "person",
    ...usualSafeguards,
    reauthentication: "always",
    answer: meView,
  },
  "PUT /api/v1/me/pin": {
    summary: {
      en: "Set the PIN that is asked for after my card or code",
      fr: "Choisir le PIN demandé après ma carte ou mon code",
    },
    who: "person",
    ...usualSafeguards,
    reauthentication: "always",
    body: z.strictObject({ pin: digits }),
    answer: meView,
  },
  "GET /api/v1/me/browsers": {
    summary: { en: "My browser sessions", fr: "Mes sessions de navigateur" },
    who: "person",
    answer: z.object({ browsers: z.array(browserView) }),
  },
  "DELETE /api/v1/me/browsers/{browser}": {
    summary: { en: "End one of my browser sessions", fr: "Fermer une de mes sessions de navigateur" },
    who: "person",
    ...usualSafeguards,
    params: z.object({ browser: z.string().min(8).max(128) }),
    answer: done,
  },
  "GET /api/v1/me/printers": {
    summary: {
      en: "The printers available to me",
      fr: "Les imprimantes à ma disposition",
    },
    who: "person",
    answer: z.object({
      printers: z.array(myPrinterView),
      queues: z.array(z.object({ name: z.string(), uri: z.string(), default: z.boolean() })),
    }),
  },
});
