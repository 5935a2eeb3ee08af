// Tests a queue that an administrator has paused.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { JobId } from "#domain/ids.ts";
import { plainTicket } from "#domain/jobs/document.ts";
import {
  acceptTestJob,
  asAmelie,
  buildDocumentFacts,
  createSchool,
  hall,
  jobOf,
  operator,
  pages,
} from "../school.ts";
import { box, type World } from "../world.ts";

const reserve = (world: World, id: string) =>
  world.execute({
    name: "reserve",
    by: asAmelie,
    job: id as JobId,
    printer: hall,
    ticket: plainTicket,
    settler: box,
  });

test("a paused queue holds all jobs, or only new ones, until it is resumed", () => {
  const world = acceptTestJob(createSchool());
  const pause = (pausedSince: number | false) =>
    world.must({
      name: "set-queue",
      by: operator,
      makeDefault: false,
      queue: { name: pages, mode: "pull", printers: [hall], pausedSince },
    });
  pause(0);
  assert.deepEqual(reserve(world, "j1"), { refused: "queue-paused", with: { name: pages } });
  pause(jobOf("j1", buildDocumentFacts(3)).createdAt + 1);
  assert.ok("holds" in reserve(world, "j1"));
  acceptTestJob(world, jobOf("j2", buildDocumentFacts(1)));
  pause(jobOf("j2", buildDocumentFacts(1)).createdAt);
  assert.equal((reserve(world, "j2") as { refused?: string }).refused, "queue-paused");
  pause(false);
  assert.ok("holds" in reserve(world, "j2"));
});
