// Builds jobs with given sides for the multi-box simulation.
import { defined } from "#domain/defined.ts";
import type { BoxId, JobId, UserId } from "#domain/ids.ts";
import { packFacts, plainTicket } from "#domain/jobs/document.ts";
import type { Job } from "#domain/jobs/job.ts";
import type { Purse } from "#domain/limits/purse.ts";
import { pages } from "./wallets.ts";

export interface JobOptions {
  readonly id: JobId;
  readonly user: UserId;
  /** One entry per side, true for colour. */
  readonly sides: readonly boolean[];
  /** The purse that the job asks for. */
  readonly choice?: Purse | undefined;
  readonly box: BoxId;
  /** Time in ms since the simulation began. */
  readonly at: number;
}

export const newJob = ({ id, user, sides, choice, box, at }: JobOptions): Job => ({
  id,
  number: 1,
  queue: pages,
  title: "t",
  sender: { strength: "named", user, named: user, address: "192.0.2.1" },
  state: "pending-held",
  reasons: ["job-release-wait"],
  ticket: plainTicket,
  spoolBox: box,
  attempt: 0,
  resolved: [],
  createdAt: at,
  heldByClient: false,
  ...defined({ purse: choice }),
  document: {
    format: "application/pdf",
    bytes: 1,
    hash: "00",
    facts: packFacts({
      pages: sides.map((color) => ({ color, size: "a4" })),
      copiesInside: 1,
      engine: "sim",
    }),
  },
});
