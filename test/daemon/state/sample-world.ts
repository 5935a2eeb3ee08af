// A state in which each sample command of `kept-fields-samples.ts` can succeed.

import type { CommandId, JobId, OrderId } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import type { Command } from "#state/commands.ts";
import { keys } from "#state/storage/keys.ts";
import {
  by,
  debtor,
  firstOrder,
  j1,
  joinCommand,
  nobody,
  second,
  third,
  visitor,
} from "./kept-fields-fixtures.ts";
import { pushedGroup, samples } from "./kept-fields-samples.ts";
import {
  acceptTestJob,
  amelie,
  asAmelie,
  buildDocumentFacts,
  createSchool,
  desk,
  hall,
  jobOf,
} from "./school.ts";
import { World } from "./world.ts";

/**
 * Sets up data for later sample commands: a visitor with credit, a print room order that awaits printing, and
 * a payment that can be reversed.
 */
function spendLater(world: World): void {
  world.must({ name: "begin-visit", ...samples["begin-visit"](world, 0), user: visitor });
  world.must({
    name: "top-up",
    by,
    id: "visit-paid" as CommandId,
    user: visitor,
    amount: money(100),
    reason: "coins",
  });
  world.must({ name: "set-print-room", by, room: { open: true, papers: [], bindings: [] } });
  const job = "j3" as JobId;
  const order = firstOrder;
  const user = amelie;
  acceptTestJob(world, jobOf(job, buildDocumentFacts(1)));
  world.must({ name: "place-order", by: asAmelie, user, order, job, wish: { copies: 1 } });
  world.must({ name: "quote-order", by, user, order, price: money(1) });
  world.must({ name: "answer-order", by: asAmelie, user, order, price: money(1) });
  acceptTestJob(world, jobOf("j4", buildDocumentFacts(1)));
  world.must({
    name: "place-order",
    by: asAmelie,
    user,
    order: "o-unquoted" as OrderId,
    job: "j4" as JobId,
    wish: { copies: 1 },
  });
  for (const kind of ["set-payment-contract", "begin-payment", "credit-payment"] as const)
    world.must({ name: kind, ...samples[kind](world, 1) } as Command);
}

export function createSampleWorld(empty = new World()): World {
  const world = acceptTestJob(createSchool(undefined, undefined, undefined, empty));
  for (const id of [second, third]) {
    world.must({ name: "add-join-token", by, hash: id });
    world.must({ name: "join-box", ...joinCommand(id, id) });
  }
  world.must({ name: "set-till", by, till: desk });
  for (const kind of ["open-till", "top-up", "set-source", "begin-run", "set-webhook"] as const)
    world.must({ name: kind, ...samples[kind](world, 2_000) } as Command);
  world.must({
    name: "add-user",
    by,
    user: debtor,
    login: "debtor",
    displayName: "Debtor",
    email: "debtor@school.example",
    limited: false,
  });
  world.must({ name: "change-user", by, user: debtor, change: { password: "p" } });
  world.must({
    name: "adjust",
    by,
    id: "debt" as CommandId,
    user: debtor,
    amount: money(-1_000),
    reason: "a lost book",
  });
  world.must({ name: "set-source", by, source: { name: pushedGroup.source, kind: "scim" } });
  spendLater(world);
  world.must({ name: "set-rules", ...samples["set-rules"](world, 0) });
  for (const id of ["poster5", "poster6"]) acceptTestJob(world, jobOf(id, buildDocumentFacts(1)));
  world.must({ name: "request-print-approval", by, job: "poster6" as JobId, printer: hall, candidates: [] });
  // Only earlier releases marked an address as shared.
  const marked = { address: nobody.address, since: world.now, lastAt: world.now, shared: true };
  const overrun = { job: j1, printer: hall, counted: 9, reserved: 2, at: world.now };
  world.apply(
    new Map<string, unknown>([
      [keys.noticedAddress(marked.address), marked],
      ["/q/table/overruns", { pages: 1, entries: 1, changes: 1 }],
      ["/q/page/overruns/0", { [`printer ${hall}`]: overrun }],
    ]),
  );
  return world;
}
