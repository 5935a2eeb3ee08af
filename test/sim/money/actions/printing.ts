// Simulated documents, their release in the portal or the print room, and changes of their prices.
import { defined } from "#domain/defined.ts";
import type { JobId, QueueName } from "#domain/ids.ts";
import { packFacts, plainTicket } from "#domain/jobs/document.ts";
import type { Job } from "#domain/jobs/job.ts";
import type { Purse } from "#domain/limits/purse.ts";
import { isRefusal } from "#domain/refusal.ts";
import { newJob } from "#test/sim/boxes/jobs.ts";
import { backOfficePageMs } from "../printers.ts";
import { activities, admin, backOffice, backQueue, euros, prices, purses } from "../school.ts";
import type { Document } from "../world.ts";
import { type Action, actorOf, boxActor, executeWithRetries, type Scene } from "./action.ts";

/** Picks the activity that the print client names for a job. The person may not belong to that activity. */
function nameActivity({ site, person }: Scene): string | undefined {
  // The job of a non-member does not print until a payer is chosen.
  const activity = site.chance.is(site.hasPayers ? 0.25 : 0.5) ? site.chance.pick(activities) : undefined;
  const own = site.office.query({ name: "user", id: person.id })?.activities ?? [];
  if (activity !== undefined && !own.includes(activity)) site.events.count("activity named by a non-member");
  return activity;
}

/** What a document has in place of random values. */
interface DocumentOptions {
  readonly queue?: QueueName;
  readonly sides?: number;
  readonly isColor?: boolean;
  readonly purse?: Purse;
}

export async function sendDocument(
  scene: Scene,
  options: DocumentOptions = {},
): Promise<Document | undefined> {
  const { site, box, person } = scene;
  const { chance } = site;
  const document = {
    job: site.nextId<JobId>("job"),
    user: person.id,
    sides: options.sides ?? 1 + chance.below(6),
    isColor: options.isColor ?? chance.is(0.25),
    isTwoSided: chance.is(0.3),
  };
  const plain = newJob({ id: document.job, user: person.id, sides: [false], box: box.id, at: site.now });
  const pages = Array.from({ length: document.sides }, () => ({
    color: document.isColor,
    size: "a4" as const,
  }));
  const job: Job = {
    ...plain,
    title: document.job,
    queue: options.queue ?? backQueue,
    ticket: { ...plainTicket, sides: document.isTwoSided ? "two-sided-long-edge" : "one-sided" },
    document: {
      format: "application/pdf",
      bytes: document.sides,
      hash: "00",
      facts: packFacts({ pages, copiesInside: 1, engine: "sim" }),
    },
    ...defined({ activity: nameActivity(scene) }),
    // The person may not be a member of the budget that they choose.
    ...(site.hasPayers && chance.is(0.2) ? { purse: chance.pick(purses) } : {}),
    ...defined({ purse: options.purse }),
  };
  site.documents.set(document.job, document);
  const outcome = await executeWithRetries(scene, { name: "accept-job", by: boxActor(box), job });
  box.announcePresence(person.id);
  return outcome === undefined || isRefusal(outcome) ? undefined : document;
}

/** Releases a document without a terminal, and returns whether it began. Some prints jam, or are stopped by a person. */
export async function release(
  scene: Scene,
  { job, sides }: Document,
  { isOrder = false } = {},
): Promise<boolean> {
  const { site, box } = scene;
  const { chance, clock } = site;
  const by = isOrder ? admin : actorOf(scene.person);
  const { life } = box;
  const ticket = box.run?.accounting.query({ name: "job", id: job })?.ticket;
  const running =
    ticket &&
    (await box.request(({ releases }) => releases.release({ job, printer: backOffice, ticket, by })));
  if (running === undefined || isRefusal(running)) return false;
  if (chance.is(isOrder ? 0.7 : 0.05)) {
    await clock.sleep(backOfficePageMs * (1.5 + chance.below(sides - 1)));
    // After a crash the print belongs to the recovery, and `running` never ends.
    if (!life.alive) return true;
    await box.request(async () => running.stop());
  }
  await box.request(() => Promise.allSettled([running.done]));
  return true;
}

export async function print(scene: Scene, options?: DocumentOptions): Promise<void> {
  const document = await sendDocument(scene, options);
  if (!document) return;
  await scene.site.clock.sleep(scene.site.chance.below(2_000));
  await release(scene, document);
}

export function changePrices({ site }: Scene): Promise<unknown> {
  const { chance } = site;
  const change = {
    mono: euros(chance.pick([0.05, 0.1, 0.12])),
    color: euros(chance.pick([0.2, 0.3, 0.35])),
    vat: chance.pick([100, 200]),
  };
  return site.execute({ name: "set-price", by: admin, profile: { ...prices, ...change } });
}

export const portalActions: readonly Action[] = [{ weight: 22, run: print }];

export const printingActions: readonly Action[] = [
  { weight: 1, run: changePrices },
  { weight: 4, run: async ({ box, person }) => box.announcePresence(person.id) },
];
