// Simulated prints, copies and print room orders. The auditor is told of all paper as it comes out.
import { defined } from "../../../../daemon/domain/defined.ts";
import { packFacts, plainTicket } from "../../../../daemon/domain/jobs/document.ts";
import type { JobId, OrderId, ReservationId } from "../../../../daemon/domain/ids.ts";
import { restIdOf } from "../../../../daemon/domain/jobs/job-parts.ts";
import type { Job } from "../../../../daemon/domain/jobs/job.ts";
import type { Actor } from "../../../../daemon/domain/money/ledger.ts";
import type { Purse } from "../../../../daemon/domain/limits/purse.ts";
import { isRefusal } from "../../../../daemon/domain/refusal.ts";
import type { Command, CommandName, Outcome } from "../../../../daemon/state/commands.ts";
import { newJob } from "../../boxes/jobs.ts";
import { hall } from "../../boxes/wallets.ts";
import type { Paper } from "../audit/observations.ts";
import { activities, admin, copier, euros, purses } from "../school.ts";
import { type Action, actorOf, boxActor, executeWithRetries, type Scene } from "./action.ts";

interface Document {
  readonly job: JobId;
  readonly sides: number;
  readonly isColor: boolean;
  readonly isTwoSided: boolean;
}

const paperOf = ({ person }: Scene, { job, isColor, isTwoSided }: Document, sides: number): Paper => ({
  job,
  user: person.id,
  sides,
  colorSides: isColor ? sides : 0,
  sheets: isTwoSided ? Math.ceil(sides / 2) : sides,
});

/** Picks the activity that the print client names for a job. The person may not belong to that activity. */
function nameActivity({ site, person }: Scene): string | undefined {
  // Where activities have budgets, the job of a non-member does not print.
  const activity = site.chance.is(site.hasPayers ? 0.25 : 0.5) ? site.chance.pick(activities) : undefined;
  const own = site.office.query({ name: "user", id: person.id })?.activities ?? [];
  if (activity !== undefined && !own.includes(activity)) site.events.count("activity named by a non-member");
  return activity;
}

/** What a document has in place of random values. */
interface DocumentOptions {
  readonly sides?: number;
  readonly purse?: Purse;
}

async function sendDocument(scene: Scene, options: DocumentOptions = {}): Promise<Document | undefined> {
  const { site, box, person } = scene;
  const { chance } = site;
  const document = {
    job: site.nextId<JobId>("job"),
    sides: options.sides ?? 1 + chance.below(6),
    isColor: chance.is(0.25),
    isTwoSided: chance.is(0.3),
  };
  const plain = newJob({ id: document.job, user: person.id, sides: [false], box: box.id, at: site.now });
  const pages = Array.from({ length: document.sides }, () => ({
    color: document.isColor,
    size: "a4" as const,
  }));
  const job: Job = {
    ...plain,
    ticket: { ...plainTicket, sides: document.isTwoSided ? "two-sided-long-edge" : "one-sided" },
    document: {
      format: "application/pdf",
      bytes: 1,
      hash: "00",
      facts: packFacts({ pages, copiesInside: 1, engine: "sim" }),
    },
    ...defined({ activity: nameActivity(scene) }),
    // The person may not be a member of the budget that they choose.
    ...(site.hasPayers && chance.is(0.2) ? { purse: chance.pick(purses) } : {}),
    ...defined({ purse: options.purse }),
  };
  const outcome = await executeWithRetries(scene, { name: "accept-job", by: boxActor(box), job });
  box.announcePresence(person.id);
  return outcome === undefined || isRefusal(outcome) ? undefined : document;
}

/** Retries a report until the box answers, as a real box does from its disk after a crash. */
async function reportWithRetries<N extends CommandName>(
  { site, box }: Scene,
  command: Command<N>,
): Promise<Outcome<N>> {
  for (;;) {
    const outcome = await box.execute(command);
    if (outcome !== undefined) return outcome;
    await site.clock.sleep(1_000);
  }
}

/** Waits until the box's replica shows the reservation, because a box prints only then. */
async function awaitReservation({ site, box }: Scene, id: ReservationId): Promise<boolean> {
  for (let tries = 0; tries < 10; tries++) {
    if (box.run?.offline.replica.get(`/q/reservation/${id}`)) return true;
    await site.clock.sleep(200);
  }
  return false;
}

/**
 * Releases a document and returns whether paper came out. One print in five jams, unless `isWhole` is set.
 */
async function release(scene: Scene, document: Document, by: Actor, isWhole = false): Promise<boolean> {
  const { site, box } = scene;
  const reserved = await box.execute({
    name: "reserve",
    by,
    job: document.job,
    printer: hall,
    settler: box.id,
  });
  if (reserved && isRefusal(reserved)) site.events.countRefusal(reserved.refused);
  if (reserved === undefined || isRefusal(reserved) || !(await awaitReservation(scene, reserved.id)))
    return false;
  await site.clock.sleep(site.chance.below(6_000));
  const counted = isWhole || site.chance.is(0.8) ? document.sides : 1 + site.chance.below(document.sides);
  // A sheet that jams between its front and its back does not come out.
  const sides = document.isTwoSided && counted < document.sides ? counted - (counted % 2) : counted;
  if (sides > 0) site.auditor.observe({ kind: "paper", ...paperOf(scene, document, sides) });
  const evidence = {
    source: "paper-log",
    final: sides < document.sides ? "aborted" : "completed",
    sent: true,
    impressions: counted,
  } as const;
  await reportWithRetries(scene, { name: "settle", by: boxActor(box), reservation: reserved.id, evidence });
  if (sides < document.sides)
    await executeWithRetries(scene, {
      name: "cancel-job",
      by,
      job: restIdOf(document.job),
      reason: "unwanted",
    });
  return true;
}

export async function print(scene: Scene, options?: DocumentOptions): Promise<void> {
  const document = await sendDocument(scene, options);
  if (!document) return;
  await scene.site.clock.sleep(scene.site.chance.below(2_000));
  if (await release(scene, document, actorOf(scene.person))) return;
  await executeWithRetries(scene, {
    name: "cancel-job",
    by: actorOf(scene.person),
    job: document.job,
    reason: "unwanted",
  });
}

async function copy(scene: Scene): Promise<void> {
  const { site, box, person } = scene;
  const document = {
    job: site.nextId<JobId>("copy"),
    sides: 1 + site.chance.below(4),
    isColor: site.chance.is(0.25),
    isTwoSided: false,
  };
  site.auditor.observe({ kind: "paper", ...paperOf(scene, document, document.sides) });
  await reportWithRetries(scene, {
    name: "book-copies",
    by: boxActor(box),
    copier,
    job: document.job,
    number: 1,
    service: "copy",
    title: "Copies",
    sides: [{ size: "a4", color: document.isColor, count: document.sides }],
    user: person.id,
    ...defined({ activity: nameActivity(scene) }),
  });
}

const succeeded = (outcome: Outcome | undefined): boolean => outcome !== undefined && !isRefusal(outcome);

/**
 * Places a print room order. An order that does not complete is canceled with its document at the end of the
 * day.
 */
async function placeOrder(scene: Scene): Promise<void> {
  const { site, person } = scene;
  const document = await sendDocument(scene);
  if (!document) return;
  const about = { user: person.id, order: site.nextId<OrderId>("order") };
  const price = euros(site.chance.pick([0, 0.5, 0.5, 1]));
  const isAccepted =
    succeeded(
      await executeWithRetries(scene, {
        name: "place-order",
        by: actorOf(person),
        ...about,
        job: document.job,
        wish: { copies: 1 },
      }),
    ) &&
    succeeded(await executeWithRetries(scene, { name: "quote-order", by: admin, ...about, price })) &&
    succeeded(
      await executeWithRetries(scene, { name: "answer-order", by: actorOf(person), ...about, price }),
    );
  if (!isAccepted) return;
  await site.clock.sleep(site.chance.below(8_000));
  if (site.chance.is(0.5)) {
    if (await release(scene, document, admin, true)) site.events.count("order printed by release");
    return;
  }
  site.auditor.observe({ kind: "paper", ...paperOf(scene, document, document.sides) });
  await executeWithRetries(scene, { name: "finish-order", by: admin, ...about, state: "printed" });
}

export const printingActions: readonly Action[] = [
  { weight: 22, run: print },
  { weight: 4, run: copy },
  { weight: 4, run: placeOrder },
  { weight: 4, run: async ({ box, person }) => box.announcePresence(person.id) },
];
