// Simulated errands at a terminal: prints, copies and coins of members and visitors, and copies without a session.
import { pages } from "#test/sim/boxes/wallets.ts";
import type { CopyRun } from "../copier.ts";
import { Customer, type CustomerScene, type Errand } from "../customer.ts";
import { activities, admin } from "../school.ts";
import { type Action, cutAfterLending, type Scene } from "./action.ts";
import { topUp } from "./credit.ts";
import { print, sendDocument } from "./printing.ts";

function pickRun({ site: { chance }, box }: CustomerScene): CopyRun {
  return {
    sides: !box.copier.hasLock && chance.is(0.2) ? 15 : 1 + chance.below(5),
    isColor: chance.is(0.25),
  };
}

/** Somebody presses Start without looking at the screen. */
async function copyUnasked(scene: CustomerScene): Promise<void> {
  const { site, box } = scene;
  await site.clock.sleep(site.chance.below(6_000));
  if (box.copier.isRunning) return;
  if (box.terminal.copyPayer.user) site.events.count("copy in the session of somebody who left");
  void box.copier.run({ sides: 1 + site.chance.below(3), isColor: false });
}

/** `prepare` runs once it is this person's turn. */
function runErrand(scene: CustomerScene, errand: Errand, prepare?: () => Promise<unknown>): Promise<void> {
  const { site, box, person } = scene;
  return Promise.all([
    box.terminal.takeTurn(person?.id, async () => {
      await prepare?.();
      await new Customer(scene, errand).visit();
    }),
    !errand.isCareful && site.chance.is(0.2) && box.terminal.takeTurn(undefined, () => copyUnasked(scene)),
  ]).then(() => undefined);
}

export function printAtTerminal(scene: Scene, errand: Errand = {}): Promise<void> {
  const { chance } = scene.site;
  const documents = chance.pick([1, 1, 2, 3]);
  const copies = chance.is(scene.box.copier.hasLock ? 0.15 : 0.3) ? pickRun(scene) : undefined;
  const send = (): Promise<unknown> =>
    Promise.all(Array.from({ length: documents }, () => sendDocument(scene, { queue: pages })));
  return runErrand(scene, { prints: true, copies, coins: chance.pick([0, 0, 0, 2]), ...errand }, send);
}

/** Somebody who has to name a project for each document prints several, and does not wait for them. */
export function printForProjects(scene: Scene): Promise<void> {
  const { site, person } = scene;
  const change = { activities: [...activities], asksActivity: true };
  const prepare = (): Promise<unknown> =>
    Promise.all([
      site.execute({ name: "change-user", by: admin, user: person.id, change }),
      topUp(scene),
      ...[3, 2, 1].map((sides) => sendDocument(scene, { queue: pages, sides, isColor: false })),
    ]);
  return runErrand(scene, { prints: true, isCareful: true, leavesEarly: true }, prepare);
}

export const copyAtTerminal = (scene: Scene, errand: Errand = {}): Promise<void> =>
  runErrand(scene, { copies: pickRun(scene), coins: scene.site.chance.pick([0, 0, 1]), ...errand });

/** Only a copier with a lock serves visitors. */
export function copyAsVisitor({ site }: Scene): Promise<void> {
  const scene = { site, box: site.chance.pick(site.boxes.filter(({ copier }) => copier.hasLock)) };
  return runErrand(scene, { copies: pickRun(scene), coins: 1 + site.chance.below(3) });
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
  const errand = { copies: { sides: 8, isColor: false }, isCareful: true };
  const begun = Promise.withResolvers<void>();
  const copying = runErrand({ ...scene, box }, { ...errand, onBegin: begun.resolve });
  await Promise.race([begun.promise, copying]);
  await clock.sleep(1_200 + chance.below(3_000));
  const sides = Math.max(1, Math.floor(terms.credit / terms.prices.copy) - chance.below(10));
  const others = locking.filter((other) => other !== box && chance.is(0.3));
  await Promise.all([
    copying,
    print(scene, { sides, isColor: false, purse: terms.purse ?? "credit" }),
    ...others.map((other) => runErrand({ ...scene, box: other }, errand)),
  ]);
}

export const terminalActions: readonly Action[] = [
  { weight: 20, run: printAtTerminal },
  { weight: 14, run: copyAtTerminal },
  { weight: 8, run: copyAsVisitor },
];
