// API routes for a user's own jobs: held jobs with their options, printers and prices, and uploads.
import { z } from "zod";
import { layouts } from "#domain/jobs/document.ts";
import { holdPeriods } from "#domain/jobs/hold-until.ts";
import { finishings } from "#domain/jobs/options/finishings.ts";
import type { ChosenPaper } from "#domain/jobs/paper/paper-size.ts";
import { wayNames } from "#domain/jobs/release-step.ts";
import { optionChoice, optionValues } from "#features/printers/routes.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { optionalPageView, pageQuery } from "#http/schemas/lists.ts";
import { offerView } from "#http/schemas/offered-pages.ts";
import { priceLine } from "#http/schemas/price-line.ts";
import {
  done,
  jobRef,
  jobSecret,
  moneyOut,
  printerName,
  purse,
  purseStanding,
  queryBoolean,
  queueName,
  stoppedView,
  text,
  time,
  undoSeconds,
} from "#http/schemas/shapes.ts";
import { jobField, jobFieldValues } from "./job-fields.ts";
import { jobPlace, jobView, shownEffect } from "./jobs.ts";

const layout = z.enum(layouts);
const finishing = z.enum(finishings);
const papers = ["a5", "a4", "a3", "letter", "legal", "ledger"] as const satisfies readonly ChosenPaper[];

export const myJobView = jobView
  .extend({
    places: z.array(jobPlace),
    /** The print room order that this job belongs to. */
    order: z.string().exactOptional(),
    color: z.enum(["auto", "monochrome", "color"]),
    sides: z.enum(["one-sided", "two-sided-long-edge", "two-sided-short-edge"]),
    /** Pages per side, or booklet. */
    layout,
    finishing,
    /** Finishings to choose from: those that a printer of the job's queue offers, and the current one. */
    finishings: z.array(finishing),
    /**
     * Trays, paper types and other print options to choose from. Lists the values that any printer of the
     * job's queue offers, and the values that the job already has.
     */
    options: z.array(optionChoice),
    /** The paper size. `own` prints each page on paper of that page's size. */
    paper: z.enum(["own", ...papers, "other"]),
    /** Paper sizes to choose from: those that a printer of the job's queue has, and the current one. */
    papers: z.array(z.enum(["own", ...papers, "other"])),
    /** Questions that the owner must answer before the job is printed. */
    asked: z
      .object({
        activities: z.array(z.string()).exactOptional(),
        agree: z.string().exactOptional(),
        fields: z.literal(true).exactOptional(),
      })
      .exactOptional(),
    /** Why a job that was expected to print waits for its owner. */
    question: z
      .object({
        /** A refusal's code. Absent if nothing is left but to release the job. */
        code: z.string().exactOptional(),
        sentence: z.string(),
        /** The one of `places` to print at. */
        printer: z.string(),
        /** For a suggestion: the time until the job prints there without an answer. */
        msLeft: z.int().exactOptional(),
        /** Set if the box would choose among several printers instead. */
        isPool: z.literal(true).exactOptional(),
      })
      .exactOptional(),
    activity: z.string().exactOptional(),
    /** Who can pay for a waiting job. Absent if the owner has only their credit, and that pays. */
    purses: z.array(purseStanding).exactOptional(),
    /**
     * True if the user may choose more purses than are listed. A search with `GET /api/v1/me/purses` finds
     * them.
     */
    hasMorePurses: z.literal(true).exactOptional(),
    /** Custom fields that can be filled in for the job. */
    extras: z.array(jobField).exactOptional(),
    /** True if a preview of the first page is available. */
    picture: z.literal(true).exactOptional(),
    /** Every page has a picture, not only the first. */
    pagePictures: z.literal(true).exactOptional(),
    /** True if the job has colour pages with its current settings. */
    colored: z.boolean(),
    /** The page ranges, such as `1-3, 5`; empty for all pages. */
    pages: z.string(),
    /** Number of pages of the document, whatever range is printed. */
    documentPages: z.int().exactOptional(),
    /** True if the owner deleted the job and can still undo that. */
    deleting: z.literal(true).exactOptional(),
    /** Its owner may say that it is not theirs, by deleting it with `notMine`. */
    mayDisown: z.literal(true).exactOptional(),
    /**
     * True if the same document was sent just before, so this job waits for the user to confirm the
     * duplicate.
     */
    sentTwice: z.literal(true).exactOptional(),
    /** For a scheduled job, the period in which it will print automatically. */
    later: z.enum(holdPeriods).exactOptional(),
    /** True if only the owner may release the job, even if they have delegates. */
    confidential: z.literal(true).exactOptional(),
    /** What the owner must enter before the job prints: the document's password or the job's PIN. */
    lock: z.enum(["document", "pin"]).exactOptional(),
  })
  .meta({ id: "MyJob" });
export type MyJobView = z.output<typeof myJobView>;

/** `payer` is the purse that paid, with what it has left now. */
const lastPrintView = jobView.extend({ payer: purseStanding.exactOptional() });
export type LastPrintView = z.output<typeof lastPrintView>;

const wayView = z.object({
  way: z.enum(wayNames),
  /** What a button says. For `add-credit`, where credit can be added. */
  label: z.string(),
  price: moneyOut,
  /** The body of the request that changes the job in this way. */
  change: z
    .object({ color: z.literal("monochrome"), copies: z.int(), pages: z.string(), purse })
    .partial()
    .exactOptional(),
});
export type WayView = z.output<typeof wayView>;

const params = z.object({ job: jobRef });

/** Maximum number of jobs in one quote, more than anybody selects at once. */
const maxQuotedJobs = 100;

export const myJobRoutes = defineRoutes("me", {
  "GET /api/v1/me/jobs": {
    summary: {
      en: "My held and printing jobs, newest first, with the printers available for each",
      fr: "Mes impressions en attente ou en cours, les plus récentes d'abord, avec les imprimantes possibles",
    },
    who: "person",
    permission: "account-or-visit",
    query: z.object({
      ...pageQuery,
      /** Also asks for the latest job that has printed. */
      lastPrint: queryBoolean.exactOptional(),
    }),
    answer: z.object({
      jobs: z.array(myJobView),
      lastPrint: lastPrintView.exactOptional(),
      ...optionalPageView,
    }),
  },
  "GET /api/v1/me/unclaimed": {
    summary: {
      en: "Unclaimed jobs sent from this device, with their time and length but no title",
      fr: "Les impressions non réclamées envoyées de cet appareil, avec leur heure et leur longueur, sans titre",
    },
    who: "person",
    permission: "account",
    answer: z.object({
      /** Each can be claimed `until` ten minutes after it came. */
      jobs: z.array(
        z.object({ id: z.string(), createdAt: time, until: time, impressions: z.int().exactOptional() }),
      ),
      /** Why a job from this address is not offered: the address is shared, somebody else was signed in from it, the user name is another person's, or the ten minutes are over. */
      withheld: z.enum(["shared", "busy", "name", "late"]).exactOptional(),
    }),
  },
  "POST /api/v1/me/unclaimed/{job}": {
    summary: {
      en: "Claim an unclaimed job sent from this device",
      fr: "Réclamer une impression envoyée de cet appareil",
    },
    who: "person",
    permission: "account",
    ...usualSafeguards,
    params,
    answer: myJobView,
  },
  "GET /api/v1/me/quote": {
    summary: {
      en: "The total price of several of my held jobs, on each printer that accepts any of them",
      fr: "Le prix total de plusieurs de mes impressions en attente, sur chaque imprimante qui en accepte au moins une",
    },
    who: "person",
    permission: "account-or-visit",
    query: z.strictObject({
      /** Comma-separated job ids, or numbers of jobs on this box. */
      jobs: z
        .string()
        .transform((text) => [...new Set(text.split(","))])
        .pipe(z.array(jobRef).max(maxQuotedJobs)),
    }),
    answer: z.object({
      /** Printers that can print the most jobs come first, then the cheapest. */
      places: z.array(
        z.object({
          printer: z.string(),
          state: z.string(),
          total: moneyOut,
          /** How much the owner's credit lacks for all of `jobs`. */
          missing: moneyOut.exactOptional(),
          /** Those of `jobs` that more credit would not let print, for example because of a quota. */
          refused: z.array(z.object({ id: z.string(), sentence: z.string() })).exactOptional(),
          /** The sums of the jobs that are not refused. */
          printable: z.object({
            total: moneyOut,
            /** What quotas offer of them together. */
            offer: offerView.exactOptional(),
            missing: moneyOut.exactOptional(),
            /** With `missing`, the ids of the jobs that the credit covers. */
            covered: z.array(z.string()).exactOptional(),
          }),
          /** The price of each job. `lines` breaks it down if only one job is quoted. */
          jobs: z.array(
            z.object({
              id: z.string(),
              number: z.int(),
              price: moneyOut,
              purse: purse.exactOptional(),
              effect: z.string().exactOptional(),
              lines: z.array(priceLine).exactOptional(),
            }),
          ),
        }),
      ),
    }),
  },
  "GET /api/v1/me/jobs/{job}/ways": {
    summary: {
      en: "The changes that would let one of my refused jobs print on a printer",
      fr: "Les changements qui permettraient d'imprimer un de mes documents refusés sur une imprimante",
    },
    who: "person",
    permission: "account-or-visit",
    params,
    query: z.strictObject({ printer: printerName }),
    answer: z.object({
      ways: z.array(wayView),
      /** How long a document is kept after it was sent. */
      keepHours: z.number(),
    }),
  },
  "GET /api/v1/me/jobs/{job}/picture": {
    summary: {
      en: "A PNG thumbnail of a page of one of my held jobs, by default the first page",
      fr: "La vignette PNG d'une page d'une de mes impressions en attente, par défaut la première",
    },
    who: "person",
    permission: "account-or-visit",
    params,
    query: z.object({ page: z.coerce.number().int().min(1).max(100_000).default(1) }),
    answer: z.any(),
    file: true,
  },
  "PATCH /api/v1/me/jobs/{job}": {
    summary: {
      en: "Change the print options of one of my held jobs, which reprices it",
      fr: "Modifier les options d'une de mes impressions en attente, et recalculer son prix",
    },
    who: "person",
    permission: "account-or-visit",
    ...usualSafeguards,
    params,
    body: z.strictObject({
      copies: z.int().min(1).max(999).exactOptional(),
      color: z.enum(["auto", "monochrome", "color"]).exactOptional(),
      sides: z.enum(["one-sided", "two-sided-long-edge", "two-sided-short-edge"]).exactOptional(),
      /** Pages per side, or a booklet folded in the middle. */
      layout: layout.exactOptional(),
      finishing: finishing.exactOptional(),
      /** New values for some of the job's `options`; the rest are unchanged. */
      options: optionValues.exactOptional(),
      /** The paper size. `own` prints each page on paper of that page's size. */
      paper: z.enum(["own", ...papers]).exactOptional(),
      /** Page ranges such as `1-3, 5`; empty for all pages. */
      pages: z.string().max(400).exactOptional(),
      /** Keeps the colours despite a rule that prints in black, if the user is allowed to. */
      asSent: z.boolean().exactOptional(),
      /** The activity (a project or cost centre) to charge. It must be one of the user's own. */
      activity: text.exactOptional(),
      /** Who pays. An empty value removes the choice, so that the preset purse pays. */
      purse: z.union([purse, z.literal("")]).exactOptional(),
      /** Custom fields to set. An empty value clears a field; omitted fields are unchanged. */
      fields: jobFieldValues.exactOptional(),
      /** Confirms the question that a print rule asked. */
      agreed: z.literal(true).exactOptional(),
      confidential: z.boolean().exactOptional(),
    }),
    answer: myJobView,
  },
  "POST /api/v1/me/jobs/{job}/release": {
    summary: {
      en: "Release one of my held jobs. Refused if the price differs from `shown`. After a failed release, use a new idempotency key",
      fr: "Libérer une de mes impressions. Refusé si le prix diffère de `shown`. Après un échec, utiliser une nouvelle clé d'idempotence",
    },
    who: "person",
    permission: "account",
    reauthentication: "never",
    approval: "never",
    repeat: "by-key",
    params,
    body: z.strictObject({
      printer: printerName,
      shown: z.int().min(0),
      effect: shownEffect,
      /** Who pays, instead of the preset purse. Only the job's owner may choose. */
      purse: purse.exactOptional(),
      /**
       * The more expensive printer that the user first chose, if they accepted a suggestion to use this one.
       */
      instead: printerName.exactOptional(),
      /**
       * The code in the QR code now on the printer's screen. It is required from outside the site's network.
       */
      code: z.string().max(64).exactOptional(),
    }),
    answer: z.object({ reservation: z.string(), reserved: moneyOut, impressions: z.int() }),
  },
  "POST /api/v1/me/jobs/{job}/unlock": {
    summary: {
      en: "Unlock one of my jobs with its PIN or password. A password is not stored: an unlocked copy with a new number replaces the job",
      fr: "Déverrouiller une de mes impressions par son PIN ou son mot de passe. Celui-ci n'est pas conservé : une copie déverrouillée la remplace, sous un nouveau numéro",
    },
    who: "person",
    permission: "account",
    ...usualSafeguards,
    params,
    body: z.strictObject({ secret: jobSecret }),
    answer: done,
  },
  "DELETE /api/v1/me/jobs/{job}": {
    summary: {
      en: "Delete one of my jobs after `undo` seconds, during which it can be undone. A printing job is stopped",
      fr: "Supprimer une de mes impressions après un délai d'annulation de `undo` secondes. En cours, elle est arrêtée",
    },
    who: "person",
    permission: "account-or-visit",
    ...usualSafeguards,
    params,
    query: z.strictObject({
      undo: undoSeconds.exactOptional(),
      /** The job is somebody else's: it is not deleted, and waits without an owner. */
      notMine: queryBoolean.exactOptional(),
    }),
    answer: stoppedView,
  },
  "POST /api/v1/me/jobs/{job}/stop": {
    summary: {
      en: "Stop one of my printing jobs. Only printed pages are charged; if there are none, the job is held again",
      fr: "Arrêter une de mes impressions. Seules les pages sorties sont débitées ; s'il n'y en a aucune, elle reste en attente",
    },
    who: "person",
    permission: "account",
    ...usualSafeguards,
    params,
    answer: stoppedView,
  },
  "POST /api/v1/me/jobs/{job}/keep": {
    summary: {
      en: "Make one of my jobs wait again: undo its deletion, or repeat a printed one whose document is kept",
      fr: "Remettre une de mes impressions en attente : annuler sa suppression, ou refaire celle dont le document est gardé",
    },
    who: "person",
    permission: "account",
    ...usualSafeguards,
    params,
    answer: myJobView,
  },
  "POST /api/v1/me/documents": {
    summary: {
      en: "Upload a document as a held job. The body is the file, in a format listed by `GET /api/v1/me`",
      fr: "Envoyer un document, qui est mis en attente. Le corps est le fichier, dans un format indiqué par `GET /api/v1/me`",
    },
    who: "person",
    permission: "account-or-visit",
    ...usualSafeguards,
    query: z.strictObject({ title: text, queue: queueName.exactOptional() }),
    answer: myJobView,
    hasOwnLimit: true,
    document: [
      "application/pdf",
      "application/postscript",
      "application/oxps",
      "application/vnd.ms-xpsdocument",
      "image/bmp",
      "image/gif",
      "image/heic",
      "image/jpeg",
      "image/png",
      "image/pwg-raster",
      "image/tiff",
      "image/urf",
      "image/webp",
      "text/plain",
    ],
  },
});
