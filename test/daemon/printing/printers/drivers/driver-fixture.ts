// Shared helpers of the printer driver tests: a print order like the one a driver gets when a job is
// released, and a sped-up clock that turns timeouts of minutes into seconds.

import type { ReservationId } from "#domain/ids.ts";
import { plainTicket, type Ticket } from "#domain/jobs/document.ts";
import type { JobWatcher, PrintOrder, Progress } from "#printing/printers/drivers/driver-interface.ts";

export interface TestOrder extends PrintOrder {
  readonly bytes: number;
  /** Number of document bytes that the driver has read so far. */
  pulled: number;
}

export function buildPrintOrder(
  impressions: number,
  more: {
    reference?: string;
    ticket?: Partial<Ticket>;
    chunks?: number;
    format?: PrintOrder["format"];
  } = {},
): TestOrder {
  const ticket = { ...plainTicket, ...more.ticket };
  const chunk = Buffer.alloc(64 * 1024, "%");
  const order: TestOrder = {
    reference: (more.reference ?? "0197-job.0197-box.1.1") as ReservationId,
    format: more.format ?? "application/pdf",
    ticket,
    bytes: chunk.length * (more.chunks ?? 1),
    expected: { impressions, copies: ticket.copies, duplex: ticket.sides !== "one-sided" },
    pulled: 0,
    document: async function* () {
      for (let i = 0; i < (more.chunks ?? 1); i++) {
        order.pulled += chunk.length;
        yield chunk;
      }
    },
  };
  return order;
}

export interface RecordingWatcher extends JobWatcher {
  readonly handles: string[];
  readonly updates: Progress[];
  /** Resolves with the first progress report that matches. */
  until(matches: (progress: Progress) => boolean): Promise<Progress>;
  stop(): void;
}

export function createRecordingWatcher(): RecordingWatcher {
  const handles: string[] = [];
  const reports: Progress[] = [];
  const stop = new AbortController();
  const waiting: { like: (progress: Progress) => boolean; resolve: (progress: Progress) => void }[] = [];
  return {
    handles,
    updates: reports,
    signal: stop.signal,
    started: async (handle) => void handles.push(handle),
    progress(progress) {
      reports.push(progress);
      for (const { like: matches, resolve } of waiting) if (matches(progress)) resolve(progress);
    },
    until: (matches) =>
      new Promise((resolve) => {
        const before = reports.find(matches);
        if (before) resolve(before);
        else waiting.push({ like: matches, resolve });
      }),
    stop: () => stop.abort(),
  };
}
