// Faults that last until the boxes must have listed and mailed them. They come one at a time, and each is
// followed by the wait for its "Solved".
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { systemClock } from "#runtime/clock.ts";
import { cutOffBox } from "./faults.ts";
import { type Hardware, hardwareNeeds } from "./hardware.ts";
import { type LastingFault, type LastingKind, lastingKinds } from "./plan.ts";
import type { Site } from "./site.ts";
import { graceOf, listAnnouncements } from "./statements/audit.ts";
import { type Cause, firstMailWithinMs, listLinkCauses, mailDelayMs } from "./statements/causes.ts";
import type { Observations, Span } from "./statements/observations.ts";
import { waitCalmly, waitForAllClear } from "./statements/watch.ts";

interface Scene {
  readonly site: Site;
  readonly hardware: Hardware;
  readonly box: number;
}

interface Recipe {
  readonly name: string;
  readonly causes: (box: string, site: Site) => readonly Cause[];
  readonly plant: (scene: Scene) => unknown;
  readonly heal?: (scene: Scene) => unknown;
  /** For a fault that the box has to repair by itself. It is mailed even if that is quick. */
  readonly isMended?: (scene: Scene) => boolean;
}

/** Less than a box keeps free for its ledger, so that it refuses documents. */
const leftOnDiskBytes = 500_000_000;
const clockAheadSeconds = 20 * 60;
/** How long a fault goes on after its mail, so that a second mail or an early "Solved" can show. */
const afterMailMs = 10_000;
const reasons = { right: "first-of-person1", changed: "first-of-persoN1" };

const recipes: Readonly<Record<LastingKind, Recipe>> = {
  off: {
    name: "a box stays off",
    causes: (box, site) => listLinkCauses("off", box, site.members),
    plant: ({ site, box }) => site.kill(box, "etcd"),
    heal: ({ site, box }) => site.restart(box),
  },
  cut: {
    name: "a box stays cut off",
    causes: (box, site) => listLinkCauses("cut", box, site.members),
    plant: ({ site, box }) => cutOffBox(site, box),
    heal: ({ site }) => site.links.heal(),
  },
  pause: {
    name: "a box stays paused",
    causes: (box, site) => listLinkCauses("off", box, site.members),
    plant: ({ site, box }) => site.signal(box, "both", "SIGSTOP"),
    heal: ({ site, box }) => site.signal(box, "both", "SIGCONT"),
  },
  disk: {
    name: "a disk is full",
    causes: (box) => [{ kind: "full disk", box }],
    plant: ({ hardware, box }) => hardware.leaveOnDisk(box, leftOnDiskBytes),
    heal: ({ hardware, box }) => hardware.leaveOnDisk(box),
  },
  clock: {
    name: "a clock is wrong",
    causes: (box) => [{ kind: "wrong clock", box }],
    plant: ({ hardware, box }) => hardware.setClockAhead(box, clockAheadSeconds),
    heal: ({ hardware, box }) => hardware.setClockAhead(box, 0),
  },
  ledger: {
    name: "a byte of a ledger changes",
    causes: (box) => [{ kind: "changed ledger", box }],
    plant: (scene) => {
      using ledger = openLedger(scene);
      const { changes } = ledger
        .prepare("UPDATE row SET json = replace(json, ?1, ?2) WHERE kind = 'top-up' AND instr(json, ?1)")
        .run(`"${reasons.right}"`, `"${reasons.changed}"`);
      if (changes !== 1) throw new Error(`one row should have changed, not ${changes}`);
    },
    isMended: (scene) => {
      using ledger = openLedger(scene);
      return ledger.prepare("SELECT 1 FROM row WHERE instr(json, ?)").get(reasons.changed) === undefined;
    },
  },
  printer: {
    name: "the printer is off",
    causes: () => [{ kind: "printer off" }],
    plant: ({ site }) => site.printer.vanish(),
    heal: ({ site }) => site.printer.comeBack(),
  },
};

const openLedger = ({ site, box }: Scene): DatabaseSync =>
  new DatabaseSync(join(site.at(box).data, "books.sqlite"), { timeout: 10_000 });

/** Picks kinds in turn, so that seeds in a row try them all. It leaves out those that this machine cannot plant. */
export function pickLastingKinds(seed: number, count: number): LastingKind[] {
  const kinds = lastingKinds.filter((kind) => !hardwareNeeds(kind));
  return kinds.map((_, n) => kinds[(seed + n) % kinds.length] as LastingKind).slice(0, count);
}

export async function injectLastingFault(
  { kind, box }: LastingFault,
  { site, hardware, observed }: Omit<Scene, "box"> & { readonly observed: Observations },
  happened: (name: string) => void,
): Promise<void> {
  const { name, causes, plant, heal, isMended } = recipes[kind];
  const scene = { site, hardware, box };
  happened(name);
  const { name: boxName } = site.at(box);
  const fault = observed.begin({ name, causes: causes(boxName, site), sides: kind === "cut" ? 2 : 1 });
  const restart =
    isMended &&
    observed.begin({
      name: "a box restarts to mend itself",
      causes: listLinkCauses("off", boxName, site.members),
      sides: 1,
    });
  await plant(scene);
  const from = systemClock.monotonic();
  const held: Span = { from, to: from };
  fault.held = held;
  await waitCalmly(site, observed, (calmMs) => {
    const now = systemClock.monotonic();
    const isOver = isMended?.(scene) === true;
    if (!isOver) held.to = now;
    const [mail] = listAnnouncements(observed.mails, fault);
    const isTold = mail !== undefined && now - mail.at > afterMailMs && (isOver || !isMended);
    // A starved machine is not waited for once the mail is there.
    if (isTold && now - from > graceOf(fault) + mailDelayMs) return true;
    return calmMs > graceOf(fault) + (isTold ? 0 : firstMailWithinMs) + afterMailMs / 2;
  });
  await heal?.(scene);
  fault.to = systemClock.monotonic();
  if (restart) restart.to = fault.to;
  await waitForAllClear(site, observed);
}
