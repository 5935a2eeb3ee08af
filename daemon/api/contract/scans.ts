// Scans: where they come from and go, set up by operators; fetched and sent by their owners; started at a terminal's screen.
import { z } from "zod";
import { namePattern, type ScanId, type ScannerName } from "../../domain/ids.ts";
import { cutReasons, scanProblems, scanSizes, scanTargets } from "../../domain/scan.ts";
import { routes } from "./route.ts";
import { done, email, groupName, moneyOut, terminalName, time, typedLogin, version } from "./shapes.ts";

const person = { who: "person" as const };
const operator = { who: "operator" as const };
const kiosk = { who: "kiosk" as const };

const target = z.enum(scanTargets);

const scannerView = z
  .object({
    name: z.string(),
    title: z.string().exactOptional(),
    address: z.string().exactOptional(),
    terminal: z.string().exactOptional(),
    escl: z.string().exactOptional(),
    mail: z.string().exactOptional(),
    /** Has a password for FTP. */
    ftp: z.boolean(),
    /** Sends Internet faxes through this box. */
    ifax: z.literal(true).exactOptional(),
  })
  .meta({ id: "Scanner" });
export type ScannerView = z.output<typeof scannerView>;

const scanningView = z
  .object({
    scanners: z.array(scannerView),
    to: target,
    groups: z.record(z.string(), target),
    folder: z.object({ path: z.string(), user: z.string(), password: z.boolean() }).exactOptional(),
    mailBytes: z.int(),
    /** Address at which scanners reach this box by FTP; absent: the settings name none. */
    ftp: z.string().exactOptional(),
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
    /** The scan's end is missing. */
    cut: z.literal(true).exactOptional(),
    cutReason: z.enum(cutReasons).exactOptional(),
    to: target.exactOptional(),
    /** Recipient, where it is sent as an Internet fax. */
    faxTo: z.string().exactOptional(),
    /** Reason why it has not arrived, and when it is sent again. */
    problem: z.enum(scanProblems).exactOptional(),
    nextAt: time.exactOptional(),
    /** Time at which it arrived: its document is no longer here. */
    arrivedAt: time.exactOptional(),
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
const word = z.string().trim().max(253).exactOptional();

const kioskScanView = z
  .object({
    scanners: z.array(z.object({ name: z.string(), title: z.string().exactOptional() })),
    targets: z.array(target),
    to: target.exactOptional(),
    mailBytes: z.int(),
    /** `ready`: scanned, and neither sent nor discarded yet. */
    state: z.enum(["scanning", "ready", "done", "failed"]).exactOptional(),
    price: moneyOut.exactOptional(),
    /** The machine's own counters book the pages, also those of a discarded scan. */
    counted: z.literal(true).exactOptional(),
    pages: z.int().exactOptional(),
    bytes: z.int().exactOptional(),
    cut: z.literal(true).exactOptional(),
    cutReason: z.enum(cutReasons).exactOptional(),
    /** Id of the last scan that this person started at the scanner's own panel, where only a part of it has come. */
    cutUpload: z.string().exactOptional(),
    /** A scanner beside this screen sends scans from its own panel. */
    uploads: z.literal(true).exactOptional(),
    sentence: z.string().exactOptional(),
  })
  .meta({ id: "KioskScan" });
export type KioskScanView = z.output<typeof kioskScanView>;

export const scanRoutes = routes({
  "GET /api/v1/scanning": { ...operator, summary: "Scanners, and where scans go", answer: scanningView },
  "PUT /api/v1/scanning": {
    ...operator,
    summary:
      "Set where scans go, for everybody and for groups, and the account for folders. What is not given stays as it is",
    body: z.strictObject({
      to: target.exactOptional(),
      groups: z.record(groupName, target).exactOptional(),
      folder: z
        .strictObject({
          path: z.string().trim().max(400).meta({ description: "//server/share/{login}; empty: no folders" }),
          user: z
            .string()
            .trim()
            .max(200)
            .regex(/^[^%]*$/)
            .exactOptional(),
          password: z.string().max(200).exactOptional(),
        })
        .exactOptional(),
      mailBytes: z.int().min(100_000).max(50_000_000).exactOptional(),
      version: version.exactOptional(),
    }),
    answer: scanningView,
  },
  "PUT /api/v1/scanning/scanners/{scanner}": {
    ...operator,
    summary: "Add or change a scanner. What is not given stays as it is, an empty text takes it away",
    params: scannerParams,
    body: z.strictObject({
      title: word,
      address: word.meta({ description: "name or address from which it sends" }),
      terminal: z.union([z.literal(""), terminalName]).exactOptional(),
      escl: z.union([z.literal(""), z.url({ protocol: /^https?$/ }).max(253)]).exactOptional(),
      mail: email.exactOptional(),
      password: z.string().max(200).exactOptional().meta({ description: "with which it signs in by FTP" }),
      ifax: z.boolean().exactOptional(),
    }),
    answer: scannerView,
  },
  "DELETE /api/v1/scanning/scanners/{scanner}": {
    ...operator,
    summary: "Remove a scanner",
    params: scannerParams,
    answer: done,
  },
  "POST /api/v1/scanning/trial": {
    ...operator,
    summary: "Write a small file into a person's folder, as a scan would be",
    body: z.strictObject({ login: typedLogin }),
    answer: z.object({ name: z.string() }),
  },
  "GET /api/v1/scans": {
    ...operator,
    summary: "Scans on this box, newest first, without their documents",
    answer: z.object({ scans: z.array(scanView.extend({ login: z.string().exactOptional() })) }),
  },
  "PUT /api/v1/scans/{scan}/owner": {
    ...operator,
    summary: "Give a scan that nobody has claimed to a person",
    params,
    body: z.strictObject({ login: typedLogin }),
    answer: scanView,
  },
  "DELETE /api/v1/scans/{scan}": { ...operator, summary: "Delete a scan", params, answer: done },
  "GET /api/v1/me/scans": {
    ...person,
    summary: "My scans, newest first, and scans of nobody that may be mine",
    answer: z.object({
      scans: z.array(scanView),
      unclaimed: z.array(scanView),
      /** Destinations that I may choose. */
      targets: z.array(target),
      mailBytes: z.int(),
    }),
  },
  "GET /api/v1/me/scans/{scan}/document": {
    ...person,
    summary: "Download a scan of mine",
    params,
    file: true,
    answer: z.unknown(),
  },
  "PUT /api/v1/me/scans/{scan}": {
    ...person,
    summary: "Send a scan of mine to my mail address or my folder, or once more",
    params,
    body: z.strictObject({ to: target }),
    answer: scanView,
  },
  "POST /api/v1/me/scans/{scan}/claim": {
    ...person,
    summary: "Say that a scan of nobody is mine",
    params,
    answer: scanView,
  },
  "DELETE /api/v1/me/scans/{scan}": {
    ...person,
    summary: "Delete a scan of mine. It can be had back for ten seconds",
    params,
    answer: done,
  },
  "POST /api/v1/me/scans/{scan}/keep": {
    ...person,
    summary: "Have back a scan that I just deleted",
    params,
    answer: scanView,
  },
  "GET /api/v1/kiosk/scan": {
    ...kiosk,
    summary:
      "Scanners beside this screen, destinations of the person who is signed in, and how their scan goes on",
    answer: kioskScanView,
  },
  "POST /api/v1/kiosk/scan": {
    ...kiosk,
    summary: "Scan what lies in the feeder, else on the glass, for the person who is signed in",
    body: z.strictObject({
      scanner: scannerParams.shape.scanner,
      color: z.enum(["color", "grey"]),
      duplex: z.boolean(),
      /** Default: `any`, all of the glass or the feeder. */
      size: z.enum(scanSizes).exactOptional(),
      to: target,
    }),
    answer: kioskScanView,
  },
  "PUT /api/v1/kiosk/scan": {
    ...kiosk,
    summary: "Send or discard the scan that is ready. Without an answer it is sent when the person leaves",
    body: z.strictObject({ act: z.enum(["send", "discard"]) }),
    answer: kioskScanView,
  },
  "DELETE /api/v1/kiosk/scan": {
    ...kiosk,
    summary: "Stop the scan. Pages that came already are kept",
    answer: done,
  },
});
