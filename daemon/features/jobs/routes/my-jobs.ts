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
  colorMode,
  done,
  jobLock,
  jobRef,
  jobSecret,
  moneyOut,
  optionalFlag,
  printerName,
  purse,
  purseStanding,
  queryBoolean,
  queueName,
  sides,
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
    places: z.array(jobPlace).describe("The printers on which the job could be printed."),
    order: z.string().exactOptional().describe("The print room order that this job belongs to."),
    color: colorMode,
    sides,
    layout: layout.describe("Pages per side, or booklet."),
    finishing,
    finishings: z
      .array(finishing)
      .describe(
        "Finishings to choose from: those that a printer of the job's queue offers, and the current one.",
      ),
    options: z
      .array(optionChoice)
      .describe(
        "Trays, paper types and other print options to choose from. Lists the values that any printer of the job's queue offers, and the values that the job already has.",
      ),
    paper: z
      .enum(["own", ...papers, "other"])
      .describe("The paper size. `own` prints each page on paper of that page's size."),
    papers: z
      .array(z.enum(["own", ...papers, "other"]))
      .describe(
        "Paper sizes to choose from: those that a printer of the job's queue has, and the current one.",
      ),
    asked: z
      .object({
        activities: z.array(z.string()).exactOptional(),
        doubt: z
          .string()
          .exactOptional()
          .describe("Says why the account that came with the document cannot be used."),
        byPayer: optionalFlag.describe("Choosing who pays answers the question about the activity."),
        agree: z.string().exactOptional(),
        fields: optionalFlag,
      })
      .exactOptional()
      .describe("Questions that the owner must answer before the job is printed."),
    question: z
      .object({
        code: z
          .string()
          .exactOptional()
          .describe("A refusal's code. Absent if nothing is left but to release the job."),
        sentence: z.string(),
        printer: z.string().describe("The one of `places` to print at."),
        msLeft: z
          .int()
          .exactOptional()
          .describe("For a suggestion: the time until the job prints there without an answer."),
        isPool: optionalFlag.describe("Set if the box would choose among several printers instead."),
      })
      .exactOptional()
      .describe("Why a job that was expected to print waits for its owner."),
    activity: z.string().exactOptional(),
    purses: z
      .array(purseStanding)
      .exactOptional()
      .describe("Who can pay for a waiting job. Absent if the owner has only their credit, and that pays."),
    hasMorePurses: optionalFlag.describe(
      "True if the user may choose more purses than are listed. A search with `GET /api/v1/me/purses` finds them.",
    ),
    extras: z.array(jobField).exactOptional().describe("Custom fields that can be filled in for the job."),
    picture: optionalFlag.describe("True if a preview of the first page is available."),
    pagePictures: optionalFlag.describe("Every page has a picture, not only the first."),
    colored: z.boolean().describe("True if the job has colour pages with its current settings."),
    pages: z.string().describe("The page ranges, such as `1-3, 5`; empty for all pages."),
    pageSizes: z
      .string()
      .exactOptional()
      .describe("The sizes of the document's pages, such as `A1`, unless all have the usual one."),
    documentPages: z
      .int()
      .exactOptional()
      .describe("Number of pages of the document, whatever range is printed."),
    deleting: optionalFlag.describe("True if the owner deleted the job and can still undo that."),
    mayDisown: optionalFlag.describe(
      "Its owner may say that it is not theirs, by deleting it with `notMine`.",
    ),
    sentTwice: optionalFlag.describe(
      "True if the same document was sent just before, so this job waits for the user to confirm the duplicate.",
    ),
    unverified: optionalFlag.describe(
      "True if anybody could have sent the job in its owner's name. “Select all” should leave it out.",
    ),
    later: z
      .enum(holdPeriods)
      .exactOptional()
      .describe("For a scheduled job, the period in which it will print automatically."),
    lock: jobLock,
  })
  .meta({ id: "MyJob" });
export type MyJobView = z.output<typeof myJobView>;

const lastPrintView = jobView
  .extend({ payer: purseStanding.exactOptional() })
  .describe("`payer` is the purse that paid, with what it has left now.");
export type LastPrintView = z.output<typeof lastPrintView>;

const wayView = z.object({
  way: z.enum(wayNames),
  label: z.string().describe("What a button says. For `add-credit`, where credit can be added."),
  price: moneyOut,
  change: z
    .object({ color: z.literal("monochrome"), copies: z.int(), pages: z.string(), purse })
    .partial()
    .exactOptional()
    .describe("The body of the request that changes the job in this way."),
});
export type WayView = z.output<typeof wayView>;

const windowNews = z.object({
  job: z.string(),
  tone: z.enum(["ready", "waiting", "needs"]),
  status: z.string(),
  figure: z.string(),
  reason: z.string().exactOptional(),
});
export type WindowNews = z.output<typeof windowNews>;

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
      lastPrint: queryBoolean.exactOptional().describe("Also asks for the latest job that has printed."),
    }),
    answer: z.object({
      jobs: z.array(myJobView),
      lastPrint: lastPrintView.exactOptional(),
      ...optionalPageView,
    }),
  },
  "GET /api/v1/me/window": {
    summary: {
      en: "What became of my latest job, without its title. A browser that asked while signed in may go on asking after a pause",
      fr: "Le sort de ma dernière impression, sans son titre. Un navigateur qui l'a demandé une fois connecté peut continuer après une pause",
    },
    who: "person",
    admitsIdleWindow: true,
    answer: z.object({ news: windowNews.exactOptional() }),
  },
  "GET /api/v1/me/unclaimed": {
    summary: {
      en: "Unclaimed jobs sent from this device, with their time but no title",
      fr: "Les impressions non réclamées envoyées de cet appareil, avec leur heure, sans titre",
    },
    who: "person",
    permission: "account-or-visit",
    answer: z.object({
      jobs: z
        .array(
          z.object({
            id: z.string(),
            createdAt: time,
            until: time,
            impressions: z.int().exactOptional(),
            needsWord: optionalFlag.describe(
              "True if the job did not arrive during this sign-in. Its claim then needs a `word`, and its length is not shown.",
            ),
          }),
        )
        .describe("Each can be claimed `until` ten minutes after it came."),
      withheld: z
        .enum(["shared", "busy", "name", "late"])
        .exactOptional()
        .describe(
          "Why a job from this address is not offered: the address is shared, somebody else was signed in from it, the user name is another person's, or the ten minutes are over.",
        ),
    }),
  },
  "POST /api/v1/me/unclaimed/{job}": {
    summary: {
      en: "Claim an unclaimed job sent from this device",
      fr: "Réclamer une impression envoyée de cet appareil",
    },
    who: "person",
    permission: "account-or-visit",
    ...usualSafeguards,
    params,
    body: z.strictObject({
      word: z
        .string()
        .max(255)
        .exactOptional()
        .describe(
          "A word of the job's title, if it `needsWord`. Five wrong ones in a quarter of an hour lock the claim.",
        ),
    }),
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
      jobs: z
        .string()
        .transform((text) => [...new Set(text.split(","))])
        .pipe(z.array(jobRef).max(maxQuotedJobs))
        .describe("Comma-separated job ids, or numbers of jobs on this box."),
    }),
    answer: z.object({
      places: z
        .array(
          z.object({
            printer: z.string(),
            state: z.string(),
            total: moneyOut,
            missing: moneyOut
              .exactOptional()
              .describe("How much the owner's credit lacks for all of `jobs`."),
            refused: z
              .array(z.object({ id: z.string(), sentence: z.string() }))
              .exactOptional()
              .describe(
                "Those of `jobs` that more credit would not let print, for example because of a quota.",
              ),
            printable: z
              .object({
                total: moneyOut,
                offer: offerView.exactOptional().describe("What quotas offer of them together."),
                missing: moneyOut.exactOptional(),
                covered: z
                  .array(z.string())
                  .exactOptional()
                  .describe("With `missing`, the ids of the jobs that the credit covers."),
              })
              .describe("The sums of the jobs that are not refused."),
            jobs: z
              .array(
                z.object({
                  id: z.string(),
                  number: z.int(),
                  price: moneyOut,
                  purse: purse.exactOptional(),
                  effect: z.string().exactOptional(),
                  lines: z.array(priceLine).exactOptional(),
                }),
              )
              .describe("The price of each job. `lines` breaks it down if only one job is quoted."),
          }),
        )
        .describe("Printers that can print the most jobs come first, then the cheapest."),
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
      keepHours: z.number().describe("How long a document is kept after it was sent."),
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
      en: "Change the print options of one of my held jobs, which reprices it. For a delegated job, answer its open questions",
      fr: "Modifier les options d'une de mes impressions en attente, et recalculer son prix. Pour une impression déléguée, répondre à ses questions",
    },
    who: "person",
    permission: "account-or-visit",
    ...usualSafeguards,
    params,
    body: z.strictObject({
      copies: z.int().min(1).max(999).exactOptional(),
      color: colorMode.exactOptional(),
      sides: sides.exactOptional(),
      layout: layout.exactOptional().describe("Pages per side, or a booklet folded in the middle."),
      finishing: finishing.exactOptional(),
      options: optionValues
        .exactOptional()
        .describe("New values for some of the job's `options`; the rest are unchanged."),
      paper: z
        .enum(["own", ...papers])
        .exactOptional()
        .describe("The paper size. `own` prints each page on paper of that page's size."),
      pages: z
        .string()
        .max(400)
        .exactOptional()
        .describe("Page ranges such as `1-3, 5`; empty for all pages."),
      asSent: z
        .boolean()
        .exactOptional()
        .describe("Keeps the colours despite a rule that prints in black, if the user is allowed to."),
      activity: text
        .exactOptional()
        .describe("The activity (a project or cost centre) to charge. It must be one of the user's own."),
      purse: z
        .union([purse, z.literal("")])
        .exactOptional()
        .describe("Who pays. An empty value removes the choice, so that the preset purse pays."),
      fields: jobFieldValues
        .exactOptional()
        .describe("Custom fields to set. An empty value clears a field; omitted fields are unchanged."),
      agreed: optionalFlag.describe("Confirms the question that a print rule asked."),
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
    reauthentication: "never",
    approval: "never",
    repeat: "by-key",
    params,
    body: z.strictObject({
      printer: printerName,
      shown: z
        .int()
        .min(0)
        .describe(
          "The price that the user was shown, in ten-thousandths of the currency unit. The release is refused if it differs.",
        ),
      effect: shownEffect,
      purse: purse
        .exactOptional()
        .describe("Who pays, instead of the preset purse. Only the job's owner may choose."),
      instead: printerName
        .exactOptional()
        .describe(
          "The more expensive printer that the user first chose, if they accepted a suggestion to use this one.",
        ),
      code: z
        .string()
        .max(64)
        .exactOptional()
        .describe(
          "The code in the QR code now on the printer's screen. It is required from outside the site's network.",
        ),
    }),
    answer: z.object({ reservation: z.string(), reserved: moneyOut, impressions: z.int() }),
  },
  "POST /api/v1/me/jobs/{job}/unlock": {
    summary: {
      en: "Unlock one of my jobs with its PIN or password. A password is not stored: an unlocked copy with a new number replaces the job",
      fr: "Déverrouiller une de mes impressions par son PIN ou son mot de passe. Celui-ci n'est pas conservé : une copie déverrouillée la remplace, sous un nouveau numéro",
    },
    who: "person",
    permission: "account-or-visit",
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
      notMine: queryBoolean
        .exactOptional()
        .describe("The job is somebody else's: it is not deleted, and waits without an owner."),
    }),
    answer: stoppedView,
  },
  "POST /api/v1/me/jobs/{job}/stop": {
    summary: {
      en: "Stop one of my printing jobs. Only printed pages are charged; if there are none, the job is held again",
      fr: "Arrêter une de mes impressions. Seules les pages sorties sont débitées ; s'il n'y en a aucune, elle reste en attente",
    },
    who: "person",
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
