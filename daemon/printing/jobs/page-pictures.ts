// Renders single pages of waiting documents, so that their owners can see which to print. Nothing is stored.

import { type Job, printedFileOf } from "#domain/jobs/job.ts";
import { firstPartOf } from "#domain/jobs/job-parts.ts";
import { createBoundedQueue } from "#runtime/bounded-queue.ts";
import type { Clock } from "#runtime/clock.ts";
import type { PreviewOrder } from "../documents/convert/sides/write-sides.ts";
import type { Inspection } from "../documents/inspect/inspector-pool.ts";
import type { Spool } from "../spool/spool.ts";

/** The inspector reads the whole document for each page, which takes too long for a larger one. */
const maxDocumentBytes = 16 * 1024 * 1024;

/** Says whether every page of a job's document can be rendered, by the box that has it. */
export function hasRenderablePages({ document }: Job): boolean {
  const file = document && printedFileOf(document);
  return file?.format === "application/pdf" && file.bytes <= maxDocumentBytes;
}

export interface PagePictures {
  canRender(job: Job): boolean;
  /** Returns a page, or with `order` a printed side, numbered from 1, as a PNG. Throws the Fault overloaded if too many pages wait. */
  render(job: Job, page: number, signal: AbortSignal, order?: PreviewOrder): Promise<Uint8Array | undefined>;
}

export function createPagePictures(spool: Spool, inspection: Inspection, clock: Clock): PagePictures {
  // One page is rendered at a time, so that an arriving job never waits behind many pictures.
  const queue = createBoundedQueue({
    name: "page pictures",
    clock,
    maxRunning: 1,
    maxWaiting: 200,
    maxPauseMs: 0,
  });
  const findPdf = (job: Job) =>
    job.document && hasRenderablePages(job) && spool.pictures.has(firstPartOf(job.id))
      ? printedFileOf(job.document)
      : undefined;
  const renderNow = async (job: Job, page: number, order?: PreviewOrder) => {
    const pdf = findPdf(job);
    return pdf && inspection.picture(() => spool.read(firstPartOf(job.id), pdf), pdf.bytes, page, order);
  };
  return {
    canRender: (job) => findPdf(job) !== undefined,
    render: (job, page, signal, order) => queue.run(() => renderNow(job, page, order), { signal }),
  };
}
