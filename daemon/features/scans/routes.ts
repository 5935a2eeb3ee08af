// Routes for scanning: operators set up scanners and destinations, users fetch and send their scans, and
// terminals start scans.
import { z } from "zod";
import { namePattern, type ScanId, type ScannerName } from "#domain/ids.ts";
import { cutReasons, scanProblems, scanSizes, scanTargets } from "#domain/jobs/scans/scan.ts";
import { maxAllowedDestinations } from "#domain/jobs/scans/scan-preferences.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { offerView } from "#http/schemas/offered-pages.ts";
import type { ShapeOf } from "#http/schemas/shape-of.ts";
import {
  done,
  email,
  groupName,
  maxSettingsBodyBytes,
  moneyOut,
  optionalFlag,
  terminalName,
  time,
  typedLogin,
  version,
} from "#http/schemas/shapes.ts";
import { preferenceRoutes } from "./preference-routes.ts";
import { scanDoubts } from "./rules/scan-owner.ts";
import { recognitionStates, type TextLayerFacts } from "./rules/scan-recognition.ts";

const target = z.enum(scanTargets);

const scannerView = z
  .object({
    name: z.string(),
    title: z.string().exactOptional(),
    address: z.string().exactOptional(),
    terminal: z.string().exactOptional(),
    escl: z
      .string()
      .exactOptional()
      .describe("The URL of its eSCL service, through which a terminal starts scans."),
    mail: z.string().exactOptional(),
    ftp: z.boolean().describe("Whether the scanner has an FTP password."),
    ifax: optionalFlag.describe("The scanner sends Internet faxes through this box."),
  })
  .meta({ id: "Scanner" });
export type ScannerView = z.output<typeof scannerView>;

const scanningView = z
  .object({
    scanners: z.array(scannerView),
    to: target,
    groups: z.record(z.string(), target),
    folder: z
      .object({
        path: z.string(),
        servers: z.array(z.string()).exactOptional(),
        user: z.string(),
        password: z.boolean(),
      })
      .exactOptional(),
    mailBytes: z.int().describe("The size of the largest scan that is sent by mail."),
    searchable: z.boolean().describe("Whether text recognition makes scans searchable."),
    canRecognize: z.boolean().describe("Whether this box has the programs for text recognition."),
    cloudServers: z.array(z.string()),
    recipients: z.array(z.string()),
    ftp: z
      .string()
      .exactOptional()
      .describe("The address at which scanners reach this box by FTP. Absent if FTP is not configured."),
    version,
  })
  .meta({ id: "Scanning" });
export type ScanningView = z.output<typeof scanningView>;

const scanView = z
  .object({
    id: z.string(),
    name: z.string(),
    scanner: z.string(),
    at: time,
    bytes: z.int(),
    pages: z.int().exactOptional(),
    cut: optionalFlag.describe("The scan is incomplete: its end is missing."),
    cutReason: z.enum(cutReasons).exactOptional(),
    to: target.exactOptional(),
    faxTo: z.string().exactOptional().describe("The recipient, if the scan is sent as an Internet fax."),
    mailTo: z
      .string()
      .exactOptional()
      .describe("The other address that the scan is on its way to. Only for its owner."),
    sentTo: z.array(z.string()).exactOptional().describe("The other addresses that have received the scan."),
    recognition: z
      .enum(recognitionStates)
      .exactOptional()
      .describe("How far text recognition is, or why the scan stays as it came."),
    textLayer: z
      .object({
        words: z.int(),
        droppedPages: z.int(),
        turnedPages: z.int(),
        pdfA: z.boolean(),
      } satisfies ShapeOf<TextLayerFacts>)
      .exactOptional(),
    problem: z
      .enum(scanProblems)
      .exactOptional()
      .describe("Why the delivery failed. `nextAt` is the time of the next attempt."),
    nextAt: time.exactOptional(),
    arrivedAt: time
      .exactOptional()
      .describe("When the scan was delivered. The box no longer has the document after that."),
  })
  .meta({ id: "Scan" });
export type ScanView = z.output<typeof scanView>;

const params = z.object({ scan: z.uuid().transform((value) => value as ScanId) });
const scannerParams = z.object({
  scanner: z
    .string()
    .regex(namePattern)
    .transform((value) => value as ScannerName),
});
const allowList = z.array(z.string().trim().max(254)).max(maxAllowedDestinations).exactOptional();
const optionalText = z.string().trim().max(253).exactOptional();

const kioskScanView = z
  .object({
    scanners: z.array(z.object({ name: z.string(), title: z.string().exactOptional() })),
    targets: z.array(target),
    to: target.exactOptional(),
    mailBytes: z.int().describe("The size of the largest scan that is sent by mail."),
    state: z
      .enum(["scanning", "ready", "done", "failed"])
      .exactOptional()
      .describe("`ready` means that the scan is complete, and waits for the user to send or discard it."),
    price: moneyOut.exactOptional(),
    offer: offerView.exactOptional(),
    counted: optionalFlag.describe(
      "The pages are charged from the copier's own page counters, so they are charged even if the scan is discarded.",
    ),
    pages: z.int().exactOptional(),
    bytes: z.int().exactOptional(),
    cut: optionalFlag,
    cutReason: z.enum(cutReasons).exactOptional(),
    cutUpload: z
      .string()
      .exactOptional()
      .describe(
        "Id of the last scan that the user started on the scanner's own panel, if its upload was interrupted.",
      ),
    uploads: optionalFlag.describe(
      "True if a scanner next to this terminal can send scans that are started on the scanner's own panel.",
    ),
    sentence: z.string().exactOptional(),
  })
  .meta({ id: "KioskScan" });
export type KioskScanView = z.output<typeof kioskScanView>;

export const routes = defineRoutes("terminals", {
  ...preferenceRoutes,
  "GET /api/v1/scanning": {
    summary: {
      en: "The scanners and scan destinations",
      fr: "Les scanners et les destinations des numérisations",
    },
    permission: "printers.see",
    answer: scanningView,
  },
  "PUT /api/v1/scanning": {
    summary: {
      en: "Set the default and per-group scan destinations, and the file server account. Omitted fields are kept",
      fr: "Définir les destinations des numérisations, par défaut et par groupe, et le compte du serveur de fichiers. Les champs omis sont conservés",
    },
    permission: "queues.change",
    ...usualSafeguards,
    maxBodyBytes: maxSettingsBodyBytes,
    body: z.strictObject({
      to: target.exactOptional(),
      groups: z.record(groupName, target).exactOptional(),
      folder: z
        .strictObject({
          path: z
            .string()
            .trim()
            .max(400)
            .describe("//server/share/{login}, or {home} for each person's home folder; empty: no folders."),
          servers: z
            .array(
              z
                .string()
                .trim()
                .toLowerCase()
                .regex(/^[a-z0-9][a-z0-9.-]{0,252}(:\d{1,5})?$/i),
            )
            .max(50)
            .exactOptional()
            .describe("With {home}: the file servers that hold home folders."),
          user: z
            .string()
            .trim()
            .max(200)
            .regex(/^[^%]*$/)
            .exactOptional(),
          password: z.string().max(200).exactOptional(),
        })
        .exactOptional(),
      mailBytes: z
        .int()
        .min(100_000)
        .max(50_000_000)
        .exactOptional()
        .describe("The size of the largest scan that is sent by mail."),
      searchable: z.boolean().exactOptional().describe("Whether text recognition makes scans searchable."),
      cloudServers: allowList.describe("Allowed WebDAV servers."),
      recipients: allowList.describe("Allowed mail domains and addresses."),
      version: version.exactOptional(),
    }),
    answer: scanningView,
  },
  "PUT /api/v1/scanning/scanners/{scanner}": {
    summary: {
      en: "Add or change a scanner. Omitted fields are kept; an empty string clears a field",
      fr: "Ajouter ou modifier un scanner. Les champs omis sont conservés ; une chaîne vide efface un champ",
    },
    permission: "queues.change",
    ...usualSafeguards,
    params: scannerParams,
    body: z.strictObject({
      title: optionalText,
      address: optionalText.describe("The scanner's host name or IP address."),
      terminal: z.union([z.literal(""), terminalName]).exactOptional(),
      escl: z
        .union([z.literal(""), z.url({ protocol: /^https?$/ }).max(253)])
        .exactOptional()
        .describe("The URL of its eSCL service, through which a terminal starts scans."),
      mail: email.exactOptional(),
      password: z.string().max(200).exactOptional().describe("The scanner's FTP password."),
      ifax: z.boolean().exactOptional().describe("The scanner sends Internet faxes through this box."),
    }),
    answer: scannerView,
  },
  "DELETE /api/v1/scanning/scanners/{scanner}": {
    summary: { en: "Remove a scanner", fr: "Retirer un scanner" },
    permission: "queues.change",
    ...usualSafeguards,
    params: scannerParams,
    answer: done,
  },
  "POST /api/v1/scanning/trial": {
    summary: {
      en: "Test a user's scan folder by writing a small file",
      fr: "Tester le dossier de numérisation d'une personne en y écrivant un petit fichier",
    },
    permission: "queues.change",
    ...usualSafeguards,
    body: z.strictObject({ login: typedLogin }),
    answer: z.object({ name: z.string() }),
  },
  "GET /api/v1/scans": {
    summary: {
      en: "Scans on this box, newest first, without their documents",
      fr: "Les numérisations de ce boîtier, les plus récentes d'abord, sans leurs documents",
    },
    permission: "jobs.see",
    answer: z.object({
      scans: z.array(
        scanView.extend({
          login: z.string().exactOptional(),
          userName: z.string().exactOptional(),
          doubt: z.enum(scanDoubts).exactOptional().describe("Why the scan has no owner."),
          sender: z.string().exactOptional(),
          near: z
            .array(z.string())
            .exactOptional()
            .describe("The logins of those who were signed in around that time."),
        }),
      ),
    }),
  },
  "PUT /api/v1/scans/{scan}/owner": {
    summary: {
      en: "Assign an unclaimed scan to a user",
      fr: "Attribuer une numérisation non réclamée à une personne",
    },
    permission: "jobs.change",
    ...usualSafeguards,
    audit: { act: "scan assigned", when: "after" },
    params,
    body: z.strictObject({ login: typedLogin }),
    answer: scanView,
  },
  "DELETE /api/v1/scans/{scan}": {
    summary: { en: "Delete a scan", fr: "Supprimer une numérisation" },
    permission: "jobs.change",
    ...usualSafeguards,
    audit: { act: "scan deleted", when: "after" },
    params,
    answer: done,
  },
  "GET /api/v1/me/scans": {
    summary: {
      en: "My scans, newest first, and unclaimed scans that may be mine",
      fr: "Mes numérisations, les plus récentes d'abord, et celles non réclamées qui peuvent être les miennes",
    },
    subject: "me",
    who: "person",
    answer: z.object({
      scans: z.array(scanView),
      unclaimed: z.array(scanView),
      mayWaitAtDesk: optionalFlag.describe(
        "A scan from around the time of the user's sign-in waits for an operator to assign it.",
      ),
      targets: z.array(target).describe("The destinations that the signed-in user may choose."),
      mailBytes: z.int().describe("The size of the largest scan that is sent by mail."),
      recipients: z.array(z.string()).describe("The mail domains and addresses to which scans may be sent."),
    }),
  },
  "GET /api/v1/me/scans/{scan}/document": {
    summary: { en: "Download one of my scans", fr: "Télécharger une de mes numérisations" },
    subject: "me",
    who: "person",
    params,
    file: true,
    answer: z.unknown(),
  },
  "PUT /api/v1/me/scans/{scan}": {
    summary: {
      en: "Send or resend one of my scans by mail, to my folder or to my cloud",
      fr: "Envoyer une de mes numérisations par e-mail, dans mon dossier ou dans mon cloud, ou l'envoyer à nouveau",
    },
    subject: "me",
    who: "person",
    ...usualSafeguards,
    params,
    body: z.strictObject({
      to: target,
      address: z.email().max(254).exactOptional().describe("With `mail`: another recipient."),
    }),
    answer: scanView,
  },
  "POST /api/v1/me/scans/{scan}/claim": {
    summary: {
      en: "Claim an unclaimed scan",
      fr: "Réclamer une numérisation sans propriétaire",
    },
    subject: "me",
    who: "person",
    ...usualSafeguards,
    params,
    answer: scanView,
  },
  "DELETE /api/v1/me/scans/{scan}": {
    summary: {
      en: "Delete one of my scans. This can be undone for ten seconds",
      fr: "Supprimer une de mes numérisations. Annulable pendant dix secondes",
    },
    subject: "me",
    who: "person",
    ...usualSafeguards,
    params,
    answer: done,
  },
  "POST /api/v1/me/scans/{scan}/keep": {
    summary: {
      en: "Undo the deletion of one of my scans",
      fr: "Annuler la suppression d'une de mes numérisations",
    },
    subject: "me",
    who: "person",
    ...usualSafeguards,
    params,
    answer: scanView,
  },
  "GET /api/v1/kiosk/scan": {
    summary: {
      en: "This screen's scanners, and the signed-in user's destinations and scan progress",
      fr: "Les scanners à côté de cet écran, les destinations de la personne connectée, et où en est sa numérisation",
    },
    subject: "screen",
    who: "kiosk",
    answer: kioskScanView,
  },
  "POST /api/v1/kiosk/scan": {
    summary: {
      en: "Start a scan for the signed-in user, from the feeder if it is loaded, else from the glass",
      fr: "Numériser ce qui est dans le chargeur, sinon sur la vitre, pour la personne connectée",
    },
    subject: "screen",
    who: "kiosk",
    ...usualSafeguards,
    body: z.strictObject({
      scanner: scannerParams.shape.scanner,
      color: z.enum(["color", "grey"]),
      duplex: z.boolean(),
      size: z
        .enum(scanSizes)
        .exactOptional()
        .describe("The size to scan. The default, `any`, scans the whole glass or feeder area."),
      to: target,
    }),
    answer: kioskScanView,
  },
  "PUT /api/v1/kiosk/scan": {
    summary: {
      en: "Send or discard the scan that is ready. Without an answer it is sent when the person leaves",
      fr: "Envoyer ou supprimer la numérisation qui est prête. Sans réponse, elle est envoyée au départ de la personne",
    },
    subject: "screen",
    who: "kiosk",
    ...usualSafeguards,
    body: z.strictObject({ act: z.enum(["send", "discard"]) }),
    answer: kioskScanView,
  },
  "DELETE /api/v1/kiosk/scan": {
    summary: {
      en: "Stop the scan, keeping the pages already scanned",
      fr: "Arrêter la numérisation. Les pages déjà arrivées sont gardées",
    },
    subject: "screen",
    who: "kiosk",
    ...usualSafeguards,
    answer: done,
  },
});
