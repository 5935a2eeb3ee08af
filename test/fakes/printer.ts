// A fake IPP printer over real HTTP that logs what it really printed and can simulate faults. It uses the
// daemon's IPP codec, which is itself tested against other implementations' bytes.
import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import { createServer as createSecureServer } from "node:https";
import type { AddressInfo, Socket } from "node:net";
import { group, groupOf, numberOf, textOf } from "#ipp-protocol/build.ts";
import { encode, MessageReader } from "#ipp-protocol/codec.ts";
import { operations, statuses } from "#ipp-protocol/codes.ts";
import { type Attribute, type Group, type Message, tags } from "#ipp-protocol/message.ts";
import {
  buildReply,
  countPages,
  describeFakePrinter,
  type FakePrinterOptions,
  jobGroupOf,
  maxCopiesMade,
  readTicket,
} from "./printers/printer-answers.ts";
import { createEngine, type FakeJob, isOver, type PaperEntry } from "./printers/printer-engine.ts";
import { type NonsenseKind, sendMalformedResponse } from "./printers/printer-nonsense.ts";

export { countPages, type FakePrinterOptions } from "./printers/printer-answers.ts";
export type { PaperEntry, Quirks } from "./printers/printer-engine.ts";

/** Adds a comment to a PDF, which its sides show as their `mark`. A printer is told no title. */
export const markPdf = (pdf: Uint8Array, mark: string): Buffer =>
  Buffer.concat([pdf, Buffer.from(`\n%mark: ${mark}\n`)]);

export interface FakePrinter {
  readonly uri: string;
  readonly port: number;
  readonly paper: readonly PaperEntry[];
  readonly jobs: readonly FakeJob[];
  /** IPP operation ids, in the order received. */
  readonly asked: readonly number[];
  /** Documents received in full. */
  readonly documents: readonly Buffer[];
  /** Jams once a job has printed `after` sides. */
  jam(after: number): void;
  resume(): void;
  /** Stops reading after `afterBytes` bytes of a document. */
  stall(afterBytes: number): void;
  /**
   * Drops off the network, at once or after the given number of document bytes or printed sides. Keeps
   * printing what it has received.
   */
  vanish(when?: { bytes?: number; impressions?: number }): void;
  comeBack(): Promise<void>;
  /** Forgets all its jobs. */
  forget(): void;
  /** Simulates a power cycle: the jobs are lost, and job ids restart at 1. */
  restart(): void;
  answer(nonsense: NonsenseKind | undefined, only?: readonly number[]): void;
  /** Responds to the next `times` requests of an operation with this IPP status. */
  refuse(operation: number, status: number, times: number): void;
  /** Responds to the next `times` requests with this HTTP status and no IPP body. */
  refuseHttp(status: number, times: number): void;
  /**
   * Reports these attributes instead of the usual ones in the next `times` responses to
   * Get-Printer-Attributes.
   */
  say(attributes: readonly Attribute[], times: number): void;
  close(): Promise<void>;
}

interface Faults {
  stallAfter: number | undefined;
  vanishAfterBytes: number | undefined;
  vanishAfterImpressions: number | undefined;
  nonsense: { kind: NonsenseKind; only: readonly number[] } | undefined;
  refusals: Map<number, { status: number; times: number }>;
  http: { status: number; times: number };
  says: { attributes: readonly Attribute[]; times: number };
}

class ConnectionGone extends Error {}

function overrideAttributes(usual: Group, says: Faults["says"]): Group {
  if (says.times-- <= 0) return usual;
  const others = usual.attributes.filter(({ name }) => !says.attributes.some((each) => each.name === name));
  return { ...usual, attributes: [...others, ...says.attributes] };
}

export async function startFakePrinter(options: FakePrinterOptions = {}): Promise<FakePrinter> {
  const { quirks = {}, host = "127.0.0.1" } = options;
  const engine = createEngine({
    pageMs: options.pageMs,
    quirks,
    ...(options.paperFile === undefined ? {} : { paperFile: options.paperFile }),
  });
  const faults: Faults = {
    stallAfter: undefined,
    vanishAfterBytes: undefined,
    vanishAfterImpressions: undefined,
    nonsense: undefined,
    refusals: new Map(),
    http: { status: 0, times: 0 },
    says: { attributes: [], times: 0 },
  };
  const operationIds: number[] = [];
  const documents: Buffer[] = [];
  const sockets = new Set<Socket>();
  let nextId = 1;
  let port = options.port ?? 0;

  const printer: FakePrinter = {
    get uri() {
      return `${options.tls ? "ipps" : "ipp"}://${host}:${port}/ipp/print`;
    },
    get port() {
      return port;
    },
    paper: engine.paper,
    asked: operationIds,
    documents,
    get jobs() {
      return [...engine.jobs.values()];
    },
    jam: (after) => void (engine.jamAfter = after),
    resume: () => engine.resume(),
    stall: (afterBytes) => void (faults.stallAfter = afterBytes),
    vanish(when) {
      if (when?.bytes !== undefined) faults.vanishAfterBytes = when.bytes;
      else if (when?.impressions !== undefined) faults.vanishAfterImpressions = when.impressions;
      else {
        server.close();
        for (const socket of sockets) socket.resetAndDestroy();
      }
    },
    async comeBack() {
      Object.assign(faults, {
        stallAfter: undefined,
        vanishAfterBytes: undefined,
        vanishAfterImpressions: undefined,
      });
      server = await listen();
    },
    forget: () => engine.jobs.clear(),
    restart() {
      for (const job of engine.jobs.values()) engine.drop(job);
      engine.jobs.clear();
      nextId = 1;
    },
    answer: (kind, only = []) => void (faults.nonsense = kind && { kind, only }),
    refuse: (operation, status, times) => void faults.refusals.set(operation, { status, times }),
    refuseHttp: (status, times) => void (faults.http = { status, times }),
    say: (attributes, times) => void (faults.says = { attributes, times }),
    async close() {
      engine.stop();
      printer.vanish();
    },
  };

  engine.onImpression = (job) => {
    if (faults.vanishAfterImpressions !== undefined && job.out >= faults.vanishAfterImpressions)
      printer.vanish();
  };

  const handle = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    if (request.url?.startsWith("/control")) return handleControlRequest(printer, request, response);
    const { message, document } = await receive(
      request,
      faults,
      printer,
      options.firstByte ?? (() => undefined),
    );
    operationIds.push(message.code);
    if (faults.http.times-- > 0) return void response.writeHead(faults.http.status).end();
    const { speaks, toOthers = statuses.versionNotSupported } = options;
    if (speaks && message.version.join(".") !== speaks.join("."))
      return void response
        .writeHead(200, { "content-type": "application/ipp" })
        .end(encode(buildReply(message, toOthers)));
    const jobGroup = groupOf(message, tags.operation);
    const refusal = faults.refusals.get(message.code);
    const refused = refusal !== undefined && refusal.times > 0;
    if (refused) refusal.times -= 1;
    const answer = refused ? buildReply(message, refusal.status) : perform(message, jobGroup, document);
    const nonsense = faults.nonsense;
    if (nonsense === undefined || (nonsense.only.length > 0 && !nonsense.only.includes(message.code))) {
      response.writeHead(200, { "content-type": "application/ipp" }).end(encode(answer));
    } else await sendMalformedResponse(nonsense.kind, answer, response);
  };

  const perform = (message: Message, operation: Group | undefined, document: Buffer): Message => {
    const user = textOf(operation, "requesting-user-name") ?? "";
    const job = engine.jobs.get(numberOf(operation, "job-id") ?? 0);
    switch (message.code) {
      case operations.getPrinterAttributes:
        return buildReply(message, statuses.ok, [
          overrideAttributes(
            describeFakePrinter(options, engine, quirks, textOf(operation, "document-format")),
            faults.says,
          ),
        ]);
      case operations.createJob:
      case operations.printJob: {
        const created: FakeJob = {
          id: nextId++,
          name: textOf(operation, "job-name") ?? "",
          user,
          ticket: readTicket(groupOf(message, tags.job)),
          account: textOf(groupOf(message, tags.job), "job-account-id"),
          state: "pending-held",
          reasons: ["job-incoming"],
          bytes: 0,
          pages: 0,
          out: 0,
          sheets: 0,
          counted: { out: 0, sheets: 0 },
        };
        engine.jobs.set(created.id, created);
        const code = textOf(groupOf(message, tags.job), "job-accounting-user-id") ?? "";
        if (options.accountingCodes?.includes(code) === false) engine.cancel(created);
        else if (message.code === operations.printJob) take(created, document);
        const aside = (groupOf(message, tags.job)?.attributes ?? []).filter(({ name }) =>
          options.leavesAside?.includes(name),
        );
        if (aside.length === 0) return buildReply(message, statuses.ok, [jobGroupOf(created, quirks)]);
        return buildReply(message, statuses.okIgnoredOrSubstituted, [
          group(tags.unsupported, aside),
          jobGroupOf(created, quirks),
        ]);
      }
      case operations.sendDocument:
        if (job === undefined) return buildReply(message, statuses.notFound);
        if (isOver(job)) return buildReply(message, statuses.notPossible);
        take(job, document);
        return buildReply(message, statuses.ok, [jobGroupOf(job, quirks)]);
      case operations.getJobAttributes:
        return job === undefined
          ? buildReply(message, statuses.notFound)
          : buildReply(message, statuses.ok, [jobGroupOf(job, quirks)]);
      case operations.getJobs: {
        const over = textOf(operation, "which-jobs") === "completed";
        return buildReply(
          message,
          statuses.ok,
          printer.jobs.filter((each) => isOver(each) === over).map((each) => jobGroupOf(each, quirks)),
        );
      }
      case operations.cancelJob:
        if (job === undefined) return buildReply(message, statuses.notFound);
        if (job.user !== user) return buildReply(message, statuses.notAuthorized);
        if (isOver(job)) return buildReply(message, statuses.notPossible);
        engine.cancel(job);
        return buildReply(message, statuses.ok);
      default:
        return buildReply(message, statuses.operationNotSupported);
    }
  };

  const take = (job: FakeJob, document: Buffer): void => {
    documents.push(document);
    job.bytes = document.length;
    job.mark = /\n%mark: (.*)\n$/.exec(document.subarray(-200).toString())?.[1];
    job.pages = options.pages ?? countPages(document);
    job.maxCopies = maxCopiesMade(options, document);
    if (options.waitsForPin) job.reasons = ["job-password-wait"];
    else engine.start(job);
  };

  const listen = async (): Promise<Server> => {
    const each = (request: IncomingMessage, response: ServerResponse): void => {
      handle(request, response).catch((error: unknown) => {
        if (!(error instanceof ConnectionGone) && !response.headersSent) response.writeHead(400).end();
      });
    };
    const made = options.tls ? createSecureServer(options.tls, each) : createServer(each);
    made.on("connection", (socket: Socket) => {
      sockets.add(socket.on("error", () => undefined));
      socket.on("close", () => sockets.delete(socket));
    });
    made.on("checkContinue", (request: IncomingMessage, response: ServerResponse) => {
      if (typeof options.expect === "number")
        return void response
          .writeHead(
            options.expect,
            options.expect === 426 ? { upgrade: "TLS/1.2", connection: "Upgrade" } : {},
          )
          .end();
      if (options.expect !== "silence") response.writeContinue();
      each(request, response);
    });
    await new Promise<void>((resolve, reject) => made.once("error", reject).listen(port, host, resolve));
    port = (made.address() as AddressInfo).port;
    return made;
  };
  let server = await listen();
  return printer;
}

async function receive(
  request: IncomingMessage,
  faults: Faults,
  printer: FakePrinter,
  firstByte: () => void,
): Promise<{ message: Message; document: Buffer }> {
  const reader = new MessageReader();
  const parts: Uint8Array[] = [];
  let message: Message | undefined;
  let bytes = 0;
  for await (const chunk of request) {
    let part = chunk as Uint8Array;
    if (message === undefined) {
      const decoded = reader.push(part);
      if (decoded === undefined) continue;
      message = decoded.message;
      part = decoded.rest;
    }
    if (bytes === 0 && part.length > 0) firstByte();
    parts.push(part);
    bytes += part.length;
    if (bytes > 0 && faults.vanishAfterBytes !== undefined && bytes >= faults.vanishAfterBytes) {
      printer.vanish();
      throw new ConnectionGone();
    }
    if (bytes > 0 && faults.stallAfter !== undefined && bytes >= faults.stallAfter)
      await new Promise(() => undefined);
  }
  if (message === undefined) throw new Error("no IPP message");
  return { message, document: Buffer.concat(parts) };
}

/**
 * HTTP control API for a printer in another process: `POST /control {"do":"jam","with":[2]}` calls a method,
 * and `GET /control` returns the printer's records.
 */
async function handleControlRequest(
  printer: FakePrinter,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  if (request.method === "POST") {
    const parts: Uint8Array[] = [];
    for await (const part of request) parts.push(part as Uint8Array);
    const { do: act, with: args = [] } = JSON.parse(Buffer.concat(parts).toString()) as {
      do: "jam";
      with?: [number];
    };
    await printer[act](...(args as [number]));
  }
  response
    .writeHead(200, { "content-type": "application/json" })
    .end(JSON.stringify({ paper: printer.paper, jobs: printer.jobs, asked: printer.asked }));
}
