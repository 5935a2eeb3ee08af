// Tests that charges for estimated page counts (PCL) are never marked as verified.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { JobId } from "#domain/ids.ts";
import { plainTicket } from "#domain/jobs/document.ts";
import {
  acceptTestJob,
  asAmelie,
  buildDocumentFacts,
  byBox,
  createSchool,
  hall,
  jobOf,
  printedEvidence,
} from "../school.ts";
import { box } from "../world.ts";

test("a charge for an estimated page count is always marked unverified", () => {
  for (const estimated of [false, true]) {
    const world = acceptTestJob(
      createSchool(),
      jobOf("j1", { ...buildDocumentFacts(3), ...(estimated ? { estimated } : {}) }),
    );
    const reserved = world.must({
      name: "reserve",
      by: asAmelie,
      job: "j1" as JobId,
      printer: hall,
      ticket: plainTicket,
      settler: box,
    });
    const settled = world.must({
      name: "settle",
      by: byBox,
      reservation: reserved.id,
      evidence: printedEvidence(3),
    });
    assert.deepEqual([settled.charged, settled.verified], [1500, !estimated]);
  }
});
