// Tests upgrades: new features begin ten minutes after the last box is upgraded; a box that hears of it too late ends.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { RevisionChanges } from "../../../cluster/index.ts";
import { endingUpgrades, endWhenOutdated } from "../../../daemon/boxes/feature-upgrade.ts";
import type { Accounting } from "../../../daemon/accounting.ts";
import type { Command } from "../../../daemon/state/commands.ts";
import { answer, type Query } from "../../../daemon/state/queries.ts";
import type { Meta } from "../../../daemon/state/keys.ts";
import { ownLevel } from "../../../daemon/state/levels.ts";
import { box, World } from "../state/world.ts";

const by = { kind: "operator", name: "ann" } as const;
const minute = 60_000;

function stage() {
  const world = new World();
  world.must({ name: "init-box", by, box, boxName: "hall", incarnation: "i", currency: "EUR" });
  const at = { now: 0, decides: true };
  const look = endingUpgrades({
    box,
    accounting: {
      ask: (query: Query) => answer(query, world as never),
      propose: async (command: Command) => world.execute(command),
    } as unknown as Pick<Accounting, "query" | "execute">,
    decides: () => at.decides,
    clock: { monotonic: () => at.now },
    log: { info: () => undefined },
  });
  const after = async (ms: number): Promise<number | undefined> => {
    at.now += ms;
    await look();
    return (world.get("/q/meta") as Meta).level;
  };
  const upgraded = (level: number) => world.must({ name: "report-box", by, box, level });
  return { at, after, upgraded };
}

const next = ownLevel + 1;

test("what is new begins ten minutes after the last box has it; one that goes back is given the time anew", async () => {
  const { after, upgraded } = stage();
  upgraded(next);
  assert.deepEqual([await after(0), await after(9 * minute)], [ownLevel, ownLevel]);
  upgraded(ownLevel);
  assert.equal(await after(minute), ownLevel);
  upgraded(next);
  assert.deepEqual(
    [await after(0), await after(9 * minute), await after(minute)],
    [ownLevel, ownLevel, next],
  );
});

test("only the box that decides raises it, and counts its own time", async () => {
  const { at, after, upgraded } = stage();
  upgraded(next);
  at.decides = false;
  assert.equal(await after(60 * minute), ownLevel);
  at.decides = true;
  assert.deepEqual([await after(minute), await after(10 * minute)], [ownLevel, next]);
});

test("a box that was away ends with a sentence once it hears that the others went on", () => {
  let tell: (changes: RevisionChanges) => void = () => undefined;
  const failed: string[] = [];
  const follow = (told: typeof tell): (() => void) => {
    tell = told;
    return () => undefined;
  };
  endWhenOutdated({ follow }, ({ message }) => failed.push(message));
  const hears = (level: number): void =>
    tell({ revision: 1, changes: [{ key: "/q/meta", value: JSON.stringify({ level }) }] } as RevisionChanges);
  hears(ownLevel);
  assert.deepEqual(failed, []);
  hears(ownLevel + 1);
  assert.match(failed.join(), /written by a newer version.*Upgrade this box/);
});
