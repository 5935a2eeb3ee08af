// The jobs that wait in a fake box.

import type { JobId, QueueName, UserId } from "#domain/ids.ts";
import { packFacts, plainTicket } from "#domain/jobs/document.ts";
import type { Job } from "#domain/jobs/job.ts";
import type { Clock } from "#runtime/clock.ts";
import { systemRandom, uuidv7 } from "#runtime/random.ts";
import { box } from "#test/daemon/state/world.ts";

/** Builds a held job of two black pages. Without `user`, the job is unclaimed. */
export function buildHeldJob(clock: Clock, number: number, title: string, user?: UserId): Job {
  const id = uuidv7(clock.now(), systemRandom) as JobId;
  return {
    id,
    number,
    queue: "main" as QueueName,
    title,
    ticket: plainTicket,
    spoolBox: box,
    attempt: 0,
    resolved: [],
    sender: {
      strength: user === undefined ? "none" : "proven",
      named: "somebody",
      address: "192.0.2.7",
      ...(user === undefined ? {} : { user }),
    },
    state: "pending-held",
    reasons: ["job-hold-until-specified"],
    createdAt: clock.now(),
    heldByClient: false,
    document: {
      format: "application/pdf",
      bytes: 4321,
      hash: "00",
      facts: packFacts({
        pages: [
          { color: false, size: "a4" },
          { color: false, size: "a4" },
        ],
        copiesInside: 1,
        engine: "test",
      }),
    },
  };
}
