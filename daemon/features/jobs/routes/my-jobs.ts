// API routes for a user's own jobs: held jobs with their options, printers and prices, and uploads.
import { z } from "zod";
import { layouts } from "../../../domain/jobs/document.ts";
import { finishings } from "../../../domain/jobs/finishings.ts";
import { holdPeriods } from "../../../domain/jobs/hold-until.ts";
import type { ChosenPaper } from "../../../domain/jobs/paper-size.ts";
import { wayNames } from "../../../domain/jobs/release-step.ts";
import { defineRoutes } from "../../../http/route.ts";
import { offerView } from "../../../http/schemas/offered-pages.ts";
import { priceLine } from "../../../http/schemas/price-line.ts";
import {
  done,
  jobRef,
  jobSecret,
  moneyOut,
  printerName,
  queueName,
  stoppedView,
  text,
  time,
  undoSeconds,
  purse,
  purseStanding,
} from "../../../http/schemas/shapes.ts";
import { optionChoice, optionValues } from "../../printers/routes.ts";
import { jobField, jobFieldValues } from "./job-fields.ts";
import { jobPlace, jobView, shownEffect } from "./jobs.ts";
import { optionalPageView, pageQuery } from "../../../http/schemas/lists.ts";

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

export const myJobRoutes = defineRoutes({
  "GET /api/v1/me/jobs": {
    summary: {
      en: "My jobs that wait or print, newest first, with where each can come out",
      fr: "Mes impressions qui attendent ou s'impriment, les plus anciennes d'abord, avec où chacune peut sortir",
    },
    subject: "me",
    who: "person",
    permission: "account-or-visit",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    query: z.object(pageQuery),
    answer: z.object({ jobs: z.array(myJobView), ...optionalPageView }),
  },
  "GET /api/v1/me/unclaimed": {
    summary: {
      en: "Documents from this very device that are nobody's yet: when they came and how long they are, never their titles",
      fr: "Les documents venus de cet appareil même qui ne sont encore à personne : quand ils sont arrivés et leur longueur, jamais leur titre",
    },
    subject: "me",
    who: "person",
    permission: "account",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: z.object({
      jobs: z.array(z.object({ id: z.string(), createdAt: time, impressions: z.int().exactOptional() })),
    }),
  },
  "POST /api/v1/me/unclaimed/{job}": {
    summary: {
      en: "Say that a document from this device is mine",
      fr: "Dire qu'un document venu de cet appareil est à moi",
    },
    subject: "me",
    who: "person",
    permission: "account",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params,
    answer: myJobView,
  },
  "GET /api/v1/me/quote": {
    summary: {
      en: "What several waiting jobs of mine cost together, at each printer that takes any of them",
      fr: "Ce que coûtent ensemble plusieurs de mes impressions en attente, sur chaque imprimante qui en prend une",
    },
    subject: "me",
    who: "person",
    permission: "account-or-visit",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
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
      en: "The changes after which a refused job of mine would print at a printer",
      fr: "Les changements qui permettraient d'imprimer un de mes documents refusés sur une imprimante",
    },
    subject: "me",
    who: "person",
    permission: "account-or-visit",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params,
    query: z.strictObject({ printer: printerName }),
    answer: z.object({ ways: z.array(wayView) }),
  },
  "GET /api/v1/me/jobs/{job}/picture": {
    summary: {
      en: "A page of a waiting job of mine as a small picture (PNG); by default the first",
      fr: "Une page d'une de mes impressions en attente, en petite image (PNG) ; par défaut la première",
    },
    subject: "me",
    who: "person",
    permission: "account-or-visit",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params,
    query: z.object({ page: z.coerce.number().int().min(1).max(100_000).default(1) }),
    answer: z.any(),
    file: true,
  },
  "PATCH /api/v1/me/jobs/{job}": {
    summary: {
      en: "Change how a waiting job of mine is printed; the price follows",
      fr: "Changer comment s'imprime une de mes impressions en attente ; le prix suit",
    },
    subject: "me",
    who: "person",
    permission: "account-or-visit",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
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
      en: "Print a waiting job of mine. `shown`: the price I saw; another one is refused. A key of which nothing came is refused: use a new one",
      fr: "Imprimer une de mes impressions en attente. `shown` : le prix que j'ai vu ; un autre est refusé. Une clé dont rien n'est sorti est refusée : prenez-en une nouvelle",
    },
    subject: "me",
    who: "person",
    permission: "account",
    freshProof: "never",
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
      en: "What opens a locked job of mine. A document's password is kept nowhere: an open copy takes its place, under a number of its own",
      fr: "Ce qui ouvre une de mes impressions. Le mot de passe d'un document n'est gardé nulle part : une copie ouverte prend sa place, sous un numéro à elle",
    },
    subject: "me",
    who: "person",
    permission: "account",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params,
    body: z.strictObject({ secret: jobSecret }),
    answer: done,
  },
  "DELETE /api/v1/me/jobs/{job}": {
    summary: {
      en: "Delete a waiting job of mine; `undo`: in that many seconds, unless it is kept meanwhile. One that is being printed is stopped",
      fr: "Supprimer une de mes impressions en attente",
    },
    subject: "me",
    who: "person",
    permission: "account-or-visit",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params,
    query: z.strictObject({ undo: undoSeconds.exactOptional() }),
    answer: stoppedView,
  },
  "POST /api/v1/me/jobs/{job}/stop": {
    summary: {
      en: "Stop a job of mine that is being printed: I pay for the pages that came out. It waits again if there are none",
      fr: "Arrêter une impression à moi : je paie les pages sorties. S'il n'y en a aucune, elle reste en attente",
    },
    subject: "me",
    who: "person",
    permission: "account",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params,
    answer: stoppedView,
  },
  "POST /api/v1/me/jobs/{job}/keep": {
    summary: {
      en: "Undo the deletion of a job of mine",
      fr: "Annuler la suppression d'une impression à moi",
    },
    subject: "me",
    who: "person",
    permission: "account",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params,
    answer: myJobView,
  },
  "POST /api/v1/me/documents": {
    summary: {
      en: "Send a document: the body is the file itself, in any format that `GET /api/v1/me` names. It waits like any other job",
      fr: "Envoyer un document : le corps est le fichier lui-même (PDF, JPEG, PWG raster, URF). Il attend comme toute autre impression",
    },
    subject: "me",
    who: "person",
    permission: "account-or-visit",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    query: z.strictObject({ title: text, queue: queueName.exactOptional() }),
    answer: myJobView,
    hasOwnLimit: true,
    document: [
      "application/pdf",
      "application/postscript",
      "image/heic",
      "image/jpeg",
      "image/png",
      "image/pwg-raster",
      "image/tiff",
      "image/urf",
      "text/plain",
    ],
  },
});
