// Builds jobs with a given number of black sides for the multi-box simulation.
import { packFacts, plainTicket } from "../../../daemon/domain/document.ts";
import type { BoxId, JobId, UserId } from "../../../daemon/domain/ids.ts";
import type { Job } from "../../../daemon/domain/job.ts";
import { pages } from "./wallets.ts";

export interface JobOptions {
  readonly id: JobId;
  readonly user: UserId;
  readonly sides: number;
  readonly box: BoxId;
  /** Time in ms since the simulation began. */
  readonly at: number;
}

const side = { color: false, size: "a4" } as const;

export const newJob = ({ id, user, sides, box, at }: JobOptions): Job => ({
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
  document: {
    format: "application/pdf",
    bytes: 1,
    hash: "00",
    facts: packFacts({ pages: Array.from({ length: sides }, () => side), copiesInside: 1, engine: "sim" }),
  },
});
