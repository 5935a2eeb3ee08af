// Requests to IPP printers and what is read in their answers (RFC 8011). Pure. Everything read is cut to size and to its alphabet here: a
// printer's words end up in stores, logs and on screens.
import { createHash } from "node:crypto";
import { defined } from "../../../domain/defined.ts";
import type { ReservationId } from "../../../domain/ids.ts";
import type { JobState } from "../../../domain/job.ts";
import type { Capabilities } from "../../../domain/printing.ts";
import {
  boolean,
  booleanOf,
  group,
  groupOf,
  groupsOf,
  integer,
  keyword,
  languageOf,
  mime,
  nameValue,
  numberOf,
  numbersOf,
  textOf,
  textsOf,
  uri,
} from "../../../ipp-protocol/build.ts";
import { jobStates, operations, printerStates } from "../../../ipp-protocol/codes.ts";
import { type Attribute, type Group, type Message, tags } from "../../../ipp-protocol/message.ts";
import { ippCodeAttributes } from "./accounting-code.ts";
import type { PrinterStatus, PrintOrder } from "./contract.ts";
import { optionAttributes, readLoadedTrays, readOptions } from "./ipp-options.ts";
import { readPaperLevels, readSupplies, supplyWords } from "./ipp-supplies.ts";
import {
  formatAttributes,
  rasterAttributes,
  readFormatSupport,
  readRasters,
  readUrfCopies,
} from "./ipp-formats.ts";
import { cut, printable } from "./printer-text.ts";
import { pricedAttributes, orderAttributes } from "./ticket.ts";

/** Newest first, in the order in which a printer is tried (RFC 8011 §4.1.8); old ones, and some print servers, speak only the last. */
export const versions = [
  [2, 0],
  [1, 1],
  [1, 0],
] as const;
export type Version = (typeof versions)[number];

/**
 * Token in the job's name, which finds the job after a crash and tells it from a reused id: 64 bits of the reference's hash. It comes
 * first, so that cutting the name short does not lose it.
 */
export const tokenOf = (reference: ReservationId): string =>
  `Q${createHash("sha256").update(reference).digest("hex").slice(0, 16)}`;

/** RFC 8011 §5.1.4: a name has at most 255 octets. */
const longestName = 255;

/** Requester and printer. Every request about a job has the same user name: printers hide and protect jobs from others (RFC 8011 §9.3). */
export interface Requester {
  readonly uri: string;
  readonly user: string;
}

function request(
  code: number,
  { uri: printerUri, user }: Requester,
  more: { job?: number; operation?: readonly Attribute[]; template?: readonly Attribute[] },
): Message {
  const target = more.job === undefined ? [] : [integer("job-id", more.job)];
  const operation = group(tags.operation, [
    ...languageOf("en"),
    uri("printer-uri", printerUri),
    ...target,
    nameValue("requesting-user-name", user),
    ...(more.operation ?? []),
  ]);
  return {
    version: versions[0],
    code,
    requestId: 1,
    groups: more.template?.length ? [operation, group(tags.job, more.template)] : [operation],
  };
}

export interface AnnouncedCapabilities extends Capabilities {
  readonly operations: readonly number[];
  /** false: not now. Other jobs fill its memory, or it was closed. */
  readonly accepting: boolean;
}

const described: readonly [string, ...string[]] = [
  "operations-supported",
  "document-format-supported",
  ...formatAttributes,
  "print-color-mode-supported",
  "media-supported",
  "media-default",
  "media-ready",
  "print-quality-supported",
  ...optionAttributes,
  ...rasterAttributes,
  "color-supported",
  "printer-make-and-model",
  "printer-is-accepting-jobs",
  "printer-state-reasons",
  "cups-version",
];

const asking = (...names: readonly [string, ...string[]]): readonly Attribute[] => [
  keyword("requested-attributes", ...names),
];
const jobWords = asking(
  "job-id",
  "job-name",
  "job-state",
  "job-state-reasons",
  "job-impressions-completed",
  "job-media-sheets-completed",
);

/** Builds the Get-Printer-Attributes request for a printer's capabilities. */
export const askPrinter = (asker: Requester): Message =>
  request(operations.getPrinterAttributes, asker, { operation: asking(...described) });
/** Builds the Get-Printer-Attributes request for what a printer can do with one format. */
export const askFormat = (asker: Requester, format: string): Message =>
  request(operations.getPrinterAttributes, asker, {
    operation: [mime("document-format", format), ...asking(...formatAttributes)],
  });
/** Builds the Get-Printer-Attributes request for a printer's state, loaded paper and supplies. */
export const askStatus = (asker: Requester): Message =>
  request(operations.getPrinterAttributes, asker, {
    operation: asking(
      "printer-state",
      "printer-state-reasons",
      "media-ready",
      "media-col-ready",
      ...supplyWords,
    ),
  });

const jobName = (order: PrintOrder): Attribute =>
  nameValue("job-name", cut(`${tokenOf(order.reference)} ${printable(order.title)}`, longestName));

const jobTemplate = (order: PrintOrder, announced: AnnouncedCapabilities): readonly Attribute[] => [
  ...orderAttributes(order, announced),
  ...ippCodeAttributes(order.accountingCode),
];

/** Builds the Create-Job request, with the job's name and its ticket. */
export const createJob = (asker: Requester, order: PrintOrder, announced: AnnouncedCapabilities): Message =>
  request(operations.createJob, asker, {
    operation: [jobName(order)],
    template: jobTemplate(order, announced),
  });
/** Builds the Print-Job request, with the job's name, its format and its ticket. */
export const printJob = (asker: Requester, order: PrintOrder, announced: AnnouncedCapabilities): Message =>
  request(operations.printJob, asker, {
    operation: [jobName(order), mime("document-format", order.format)],
    template: jobTemplate(order, announced),
  });
/** Builds the Send-Document request for a job's one and last document. */
export const sendDocument = (asker: Requester, job: number, order: PrintOrder): Message =>
  request(operations.sendDocument, asker, {
    job,
    operation: [mime("document-format", order.format), boolean("last-document", true)],
  });
/** Builds the Cancel-Job request. */
export const cancelJob = (asker: Requester, job: number): Message =>
  request(operations.cancelJob, asker, { job });
/** Builds the Get-Job-Attributes request for a job's state and counters. */
export const askJob = (asker: Requester, job: number): Message =>
  request(operations.getJobAttributes, asker, { job, operation: jobWords });

/** Deeper histories are not searched: ours is among the newest (RFC 8011 §4.2.6.2 orders them so), and an answer has a limit too. */
const mostJobs = 500;

/** Builds the Get-Jobs request for a limited number of completed, or of not completed, jobs. */
export const askJobs = (asker: Requester, which: "completed" | "not-completed"): Message =>
  request(operations.getJobs, asker, {
    operation: [integer("limit", mostJobs), keyword("which-jobs", which), ...jobWords],
  });

export interface JobReading {
  readonly id?: number;
  readonly name?: string;
  readonly state?: JobState;
  readonly reasons: readonly string[];
  readonly impressions?: number;
  readonly sheets?: number;
}

const stateNames = new Map<number, JobState>(
  Object.entries(jobStates).map(([name, number]) => [number, name as JobState]),
);

/** Reads id, name, state and counters from a job group; those that the printer did not report are absent. */
export function readJob(from: Group | undefined): JobReading {
  const id = numberOf(from, "job-id");
  const name = textOf(from, "job-name");
  const state = stateNames.get(numberOf(from, "job-state") ?? 0);
  const impressions = count(from, "job-impressions-completed");
  const sheets = count(from, "job-media-sheets-completed");
  return {
    reasons: keywords(from, "job-state-reasons", mostReasons),
    ...(id !== undefined && id > 0 ? { id } : {}),
    ...defined({ name, state, impressions, sheets }),
  };
}
/** Reads the first job of an answer. */
export const readTheJob = (answer: Message): JobReading => readJob(groupOf(answer, tags.job));

/** The job that carries this token in its name, newest id first. */
export const findJob = (answer: Message, token: string): JobReading | undefined =>
  groupsOf(answer, tags.job)
    .map(readJob)
    .filter((job) => job.name?.includes(token))
    .toSorted((a, b) => (b.id ?? 0) - (a.id ?? 0))[0];

/** Priced attributes of the order that the printer reports as ignored or changed. */
export const leftAside = (answer: Message): readonly string[] =>
  (groupOf(answer, tags.unsupported)?.attributes ?? [])
    .map(({ name }) => name)
    .filter((name) => pricedAttributes.includes(name));

const count = (from: Group | undefined, name: string): number | undefined =>
  numbersOf(from, name).find((each) => each >= 0);

/** Limits, generous to any real printer and small enough to be replicated: a store's value stays below 64 KB. */
const mostReasons = 16;
const mostModes = 32;
const mostKeywords = 300;
const longestKeyword = 100;

/** RFC 8011 §5.1.5 allows lower case only; printers add capitals. Anything else is no keyword. */
const keywords = (from: Group | undefined, name: string, most: number): readonly string[] =>
  textsOf(from, name)
    .filter(
      (each) =>
        each !== "none" && each.length <= longestKeyword && /^[A-Za-z0-9][A-Za-z0-9._+/-]*$/.test(each),
    )
    .slice(0, most);

/** Reads a printer's capabilities from its answer to {@link askPrinter}. */
export function readAnnounced(answer: Message, askedAt: number): AnnouncedCapabilities {
  const from = groupOf(answer, tags.printer);
  const modes = keywords(from, "print-color-mode-supported", mostModes);
  const { copies = 1, duplex = false, numberUp, pageRanges } = readFormatSupport(from);
  const server = isPrintServer(textOf(from, "cups-version")) ? { passesOn: true as const } : {};
  return {
    makeModel: cut(printable(textOf(from, "printer-make-and-model") ?? ""), 127),
    formats: keywords(from, "document-format-supported", mostKeywords),
    color: booleanOf(from, "color-supported") ?? modes.includes("color"),
    duplex,
    copies,
    media: keywords(from, "media-supported", mostKeywords),
    ...mediaInside(from),
    ...(modes.length === 0 ? {} : { colorModes: modes }),
    ...defined({ numberUp }),
    ...(pageRanges ? { pageRanges } : {}),
    ...readQualities(from),
    ...readOptions(from),
    ...readRasters(from),
    ...readUrfCopies(from, { copies, ...server }),
    ...server,
    askedAt,
    operations: numbersOf(from, "operations-supported"),
    accepting: (booleanOf(from, "printer-is-accepting-jobs") ?? true) && !isFull(from),
  };
}

/** Some printers answer the name of the attribute where they have none: CUPS knows them, too (backend/ipp.c). */
const isPrintServer = (cupsVersion: string | undefined): boolean =>
  cupsVersion !== undefined && cupsVersion !== "cups-version";

/** Says whether the printer's spool is full, with or without a severity, such as `spool-area-full-report` (RFC 8011 §5.4.12). */
const isFull = (from: Group | undefined): boolean =>
  keywords(from, "printer-state-reasons", mostReasons).some((each) => /^spool-area-full(-|$)/.test(each));

function mediaInside(from: Group | undefined): Pick<Capabilities, "mediaDefault" | "mediaReady"> {
  const [usual] = keywords(from, "media-default", 1);
  const ready = keywords(from, "media-ready", mostModes);
  return { ...defined({ mediaDefault: usual }), ...(ready.length === 0 ? {} : { mediaReady: ready }) };
}

function readQualities(from: Group | undefined): Pick<Capabilities, "qualities"> {
  const told = numbersOf(from, "print-quality-supported");
  const qualities = ([3, 4, 5] as const).filter((each) => told.includes(each));
  return qualities.length === 0 ? {} : { qualities };
}

/** Reads a printer's status from its answer to {@link askStatus}; undefined: the printer did not say its state. */
export function readStatus(answer: Message): PrinterStatus | undefined {
  const from = groupOf(answer, tags.printer);
  const number = numberOf(from, "printer-state");
  const state = Object.entries(printerStates).find(([, each]) => each === number)?.[0] as
    | PrinterStatus["state"]
    | undefined;
  const { mediaReady } = mediaInside(from);
  const loaded = readLoadedTrays(from);
  const reasons = keywords(from, "printer-state-reasons", mostReasons);
  const paper = {
    ...readPaperLevels(answer),
    ...defined({ mediaReady }),
    ...(loaded.length > 0 ? { loaded } : {}),
  };
  return state && { state, reasons, supplies: readSupplies(answer), ...paper };
}
