// Simulated people at copiers that lock and that only count.
import { defined } from "#domain/defined.ts";
import type { UserId } from "#domain/ids.ts";
import { maxPageGapMs } from "#features/copiers/sessions.ts";
import { type CopyRequest, counterLagMs } from "../copier.ts";
import { purses } from "../school.ts";
import { type Action, cutAfterLending, type Scene } from "./action.ts";
import { nameActivity, print } from "./printing.ts";

/** The times that copiers with a lock take for a side. */
const paces = [1_000, 1_000, 2_500, 4_000];
/** The time that somebody takes to lay the next original on the glass. */
const pauseMs = 12_000;

interface Visit extends Omit<CopyRequest, "user"> {
  readonly sides: number;
}

/** Signs in, copies until the work is done or the copier locks, and signs out. A crash of the box ends that. */
async function visitCopier({ site, box, person }: Scene, { sides, ...request }: Visit): Promise<void> {
  const { copier, life } = box;
  const { activity, purse } = request.choice ?? {};
  box.announcePresence(person.id);
  const session = box.run?.controller.visit({ user: person.id, copied: () => {} });
  if (activity) session?.copyFor(activity);
  if (purse) session?.payBy(purse);
  await box.request(({ controller }) => controller.idle);
  const sideMs = site.chance.pick(paces);
  let isFed = false;
  for (let made = 0; session && life.alive && made < sides; made++) {
    if (!copier.press({ ...request, user: person.id }, isFed)) {
      site.events.count(made === 0 ? "copier that stayed locked" : "copier that locked during a run");
      break;
    }
    isFed = site.chance.is(0.95);
    if (copier.hasLock) await site.clock.sleep(isFed ? sideMs : pauseMs);
  }
  if (!copier.hasLock) await site.clock.sleep(counterLagMs);
  if (life.alive) session?.end();
  await box.request(({ controller }) => controller.idle);
}

function pickVisit(scene: Scene): Visit {
  const { chance, hasPayers } = scene.site;
  const purse = hasPayers && chance.is(0.3) ? chance.pick(purses) : undefined;
  return {
    sides: !scene.box.copier.hasLock && chance.is(0.3) ? 25 : 1 + chance.below(5),
    isColor: chance.is(0.25),
    choice: defined({ activity: nameActivity(scene), purse }),
  };
}

/** A person leaves a copier without a lock during their run, and the next one signs in to wait for its end. */
async function leaveDuringRun({ site, box, person }: Scene): Promise<void> {
  const { chance, clock, people } = site;
  const { copier, life } = box;
  const signIn = (user: UserId) => box.run?.controller.visit({ user, copied: () => {} });
  box.announcePresence(person.id);
  let session = signIn(person.id);
  await box.request(({ controller }) => controller.idle);
  const sideMs = chance.pick(paces);
  const next = chance.pick(people);
  const nextComesAt = 2 + chance.below(3);
  for (let made = 1; life.alive && made <= 7; made++) {
    copier.press({ user: person.id, isColor: false, isInDoubt: true });
    if (made === 2) session?.end();
    if (made === nextComesAt) session = signIn(next.id);
    await clock.sleep(sideMs);
  }
  if (life.alive) session?.end();
}

/** Without a lock, somebody may copy who has not signed in, and the next person may not wait for the counters. */
export async function copy(scene: Scene): Promise<void> {
  const { site, box } = scene;
  const { copier } = box;
  if (copier.isTaken || !box.run) return;
  copier.isTaken = true;
  const followsStranger = !copier.hasLock && site.chance.is(0.2);
  if (followsStranger) copier.press({ isColor: false });
  if (!copier.hasLock && site.chance.is(0.15)) await leaveDuringRun(scene);
  else await visitCopier(scene, { ...pickVisit(scene), isInDoubt: followsStranger });
  if (site.chance.is(0.2)) {
    const next = { ...scene, person: site.chance.pick(site.people) };
    await visitCopier(next, { ...pickVisit(next), isInDoubt: !copier.hasLock });
  }
  while (!box.run || !(copier.hasLock || copier.isRead)) await site.clock.sleep(counterLagMs);
  await site.clock.sleep(2 * counterLagMs + (copier.hasLock ? 0 : maxPageGapMs));
  copier.isTaken = false;
}

/**
 * While a person copies behind a lock, they spend nearly all of the same purse on a print, and may also use the
 * other copier that locks. One of the boxes may be cut off.
 */
export async function spendTwice(scene: Scene): Promise<void> {
  const { site, person } = scene;
  const { chance, clock, boxes, office } = site;
  const locking = boxes.filter(({ copier }) => copier.hasLock);
  const box = chance.pick(locking);
  const terms = office.query({ name: "copier-terms", copier: box.copier.settings.name, user: person.id });
  if (terms?.credit === undefined || terms.prices.copy === 0) return;
  if (chance.is(0.3)) await cutAfterLending({ ...scene, box: chance.pick(boxes) });
  const visit = { sides: 8, isColor: false };
  const copying = visitCopier({ ...scene, box }, visit);
  await clock.sleep(chance.pick(paces) + 200);
  const sides = Math.max(1, Math.floor(terms.credit / terms.prices.copy) - chance.below(10));
  const others = locking.filter((other) => other !== box && chance.is(0.3));
  await Promise.all([
    copying,
    print(scene, { sides, isColor: false, purse: terms.purse ?? "credit" }),
    ...others.map((other) => visitCopier({ ...scene, box: other }, visit)),
  ]);
}

export const copyingActions: readonly Action[] = [{ weight: 9, run: copy }];
