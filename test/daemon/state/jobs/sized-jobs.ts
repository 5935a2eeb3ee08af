// A school whose printer has given papers, with one job whose pages have given sizes.
import assert from "node:assert/strict";
import type { ConversionEngine } from "#domain/jobs/conversion-plan.ts";
import { type DocumentFormat, plainTicket, type Ticket } from "#domain/jobs/document.ts";
import { OddSizes } from "#domain/jobs/paper/odd-sizes.ts";
import { money } from "#domain/money/money.ts";
import type { Capabilities } from "#domain/printers/printer-capabilities.ts";
import type { QueueMode } from "#domain/printers/printing.ts";
import { isRefusal } from "#domain/refusal.ts";
import type { Command } from "#state/commands.ts";
import { priceRelease } from "#state/decide/jobs/payer-and-print-checks.ts";
import { View } from "#state/storage/transaction-view.ts";
import { acceptTestJob, byBox, colorCapabilities, createSchool, hall, jobOf } from "../school.ts";
import { box } from "../world.ts";

export interface SizedJob {
  /** The width and height of each page in millimetres. */
  readonly pages: readonly (readonly [number, number])[];
  readonly format?: DocumentFormat;
  readonly across?: true;
  readonly printer?: Partial<Capabilities>;
  readonly ticket?: Partial<Ticket>;
  readonly mode?: QueueMode;
  readonly engines?: readonly ConversionEngine[];
}

export const pointsPerMm = 72 / 25.4;

export function sendSizedJob({
  pages,
  format = "application/pdf",
  across,
  printer,
  ticket,
  mode = "direct",
  engines = ["rasters", "ghostscript"],
}: SizedJob) {
  const world = createSchool(money(5_000_000), mode);
  const capabilities = { ...colorCapabilities, media: ["iso_a4_210x297mm"], ...printer };
  world.must({ name: "report-printer", by: byBox, printer: hall, capabilities });
  const sizes = new OddSizes();
  const classified = pages.map(([width, height]) => ({
    color: false,
    size: sizes.classOf(width * pointsPerMm, height * pointsPerMm),
  }));
  const facts = {
    pages: classified,
    ...sizes.facts,
    ...(across && { across }),
    copiesInside: 1,
    engine: "test",
  };
  const { document = assert.fail(), ...sent } = jobOf("j1", facts, "proven");
  const job = { ...sent, document: { ...document, format }, ticket: { ...plainTicket, ...ticket } };
  acceptTestJob(world, job);
  return {
    world,
    capabilities,
    quote: () => {
      const view = new View((key) => ({ value: world.get(key), revision: 0 }), {
        at: world.now,
        box,
        order: 0,
      });
      const priced = priceRelease(view, job, hall, job.ticket, engines);
      return isRefusal(priced) ? priced : priced.quote;
    },
    release: (terms: Pick<Command<"reserve">, "by" | "shown" | "effect" | "unseen">) =>
      world.execute({ name: "reserve", job: job.id, printer: hall, settler: box, engines, ...terms }),
  };
}
