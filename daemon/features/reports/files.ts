// Makes the file of a report in a worker thread: a large one takes seconds, and the box goes on answering.
import { on } from "node:events";
import { Readable } from "node:stream";
import { Worker } from "node:worker_threads";
import type { ReportFormat } from "../../domain/report.ts";
import { Fault } from "../../runtime/faults.ts";
import type { Language } from "../../words/index.ts";
import type { ReportTable, ReportTableRow } from "./table.ts";
import type { PaperOrder } from "../privacy/papers/paper-pdf.ts";
import type { VoucherSheetOrder } from "../vouchers/vouchers-pdf.ts";

export const mediaTypes: Readonly<Record<ReportFormat, string>> = {
  csv: "text/csv; charset=utf-8",
  xlsx: "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
  pdf: "application/pdf",
};

export interface ReportFileOrder {
  /** The report with its first rows. */
  readonly table: ReportTable;
  readonly as: ReportFormat;
  readonly language: Language;
  /** Name of the site, for the head of a PDF. */
  readonly site: string;
}

/** Rows after those of the table, in pages. */
export type MoreRows = AsyncIterable<readonly ReportTableRow[]>;

const resourceLimits = { maxOldGenerationSizeMb: 256, maxYoungGenerationSizeMb: 4 };

/** The file as it is made, so that a large one is never whole in memory. Resolves when it has begun. */
export async function reportStream(order: ReportFileOrder, more?: MoreRows): Promise<Readable> {
  const parts = made(order, { more });
  const { value: first } = await parts.next();
  return Readable.from(
    (async function* () {
      if (first) yield first;
      yield* parts;
    })(),
    { objectMode: false },
  );
}

interface FileSources {
  readonly more?: MoreRows | undefined;
  /** Part that is done, from 0 to 1. */
  readonly tell?: (part: number) => void;
}

/** Makes the file of a report in a worker thread, and answers all of its bytes. */
export const reportFile = (order: ReportFileOrder, sources?: FileSources): Promise<Uint8Array> =>
  whole(made(order, sources));
/** Makes the PDF of a paper in a worker thread. */
export const paperFile = (order: PaperOrder): Promise<Uint8Array> => whole(made(order));
/** Makes the PDF of vouchers to cut in a worker thread. */
export const voucherSheets = (order: VoucherSheetOrder): Promise<Uint8Array> => whole(made(order));

async function whole(pieces: AsyncIterable<Uint8Array>): Promise<Uint8Array> {
  const all: Uint8Array[] = [];
  for await (const piece of pieces) all.push(piece);
  return Buffer.concat(all);
}

/** Message of the thread: how far it is, a piece of the file, a request for more rows, or its end. */
export type FileNews = { readonly part: number } | { readonly piece: Uint8Array } | "rows" | "end";

/** Pieces of the file. The thread makes the next one when this one was taken. */
async function* made(
  order: ReportFileOrder | VoucherSheetOrder | PaperOrder,
  { more, tell = () => undefined }: FileSources = {},
): AsyncGenerator<Uint8Array, undefined> {
  const worker = new Worker(new URL("./file-thread.ts", import.meta.url), {
    workerData: order,
    resourceLimits,
  });
  const pages = more?.[Symbol.asyncIterator]();
  try {
    for await (const [news] of on(worker, "message", { close: ["exit"] }) as AsyncIterable<
      readonly [FileNews]
    >) {
      if (news === "end") return undefined;
      if (news === "rows") worker.postMessage((await pages?.next())?.value);
      else if ("part" in news) tell(news.part);
      else {
        yield news.piece;
        worker.postMessage("more");
      }
    }
    throw new Error("the thread ended");
  } catch (cause) {
    throw new Fault("overloaded", "the file of a report was not made", { retry: "later", cause });
  } finally {
    await worker.terminate();
  }
}
