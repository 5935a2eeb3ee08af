// Furnishes a site at two sizes, and fails if the largest record of any kind has grown with it. The site is
// made of the samples of all commands, repeated under new names, so a new command or record is checked by
// itself.
import assert from "node:assert/strict";
import { test } from "node:test";
import { isRefusal } from "#domain/refusal.ts";
import type { Command, CommandName, Outcome } from "#state/commands.ts";
import { mayBeLong } from "#state/storage/long-records.ts";
import { isTablePage } from "#state/storage/table-records.ts";
import { samples } from "./kept-fields-samples.ts";
import { createSampleWorld } from "./sample-world.ts";
import { executeStored } from "./stored-world.ts";
import { box, World } from "./world.ts";

/**
 * Records whose list has a limit (see docs/input-limits.md): it drops its oldest entries or refuses new ones.
 * The exposed secrets are listed once, at an upgrade: one for each webhook, source and sign-in service.
 */
const limitedLists = [
  "/k/exposed-secrets",
  "/q/box",
  "/q/calendar",
  "/q/issuer",
  "/q/noticed-changes",
  "/q/reader-profiles",
  "/q/vat",
];

/** Returns the commands that make the sample world, followed by every sample that it then accepts. */
function recordOneLife(): readonly Command[] {
  const life: Command[] = [];
  class Recorder extends World {
    override execute<N extends CommandName>(command: Command<N>): Outcome<N> {
      const outcome = super.execute(command);
      if (!isRefusal(outcome)) life.push(command as Command);
      return outcome;
    }
  }
  const world = createSampleWorld(new Recorder());
  const isRemoval = (name: string): boolean =>
    /^(remove|end|erase|close|forget|declare|recover|raise)-/.test(name);
  for (const n of [1, 2, 3])
    for (const name of Object.keys(samples) as CommandName[])
      if (!isRemoval(name)) world.execute({ name, ...samples[name](world, n) } as Command);
  return life;
}

/** The fields whose value is the name or id of a thing. */
const namingFields =
  /^(id|name|user|login|group|job|printer|queue|price|terminal|till|hash|index|mail|incident|order|box|batch|payment|endpoint|profile)$/;

/** Gives each thing that the commands name a new name, wherever it stands. */
function renameAll(life: readonly Command[], suffix: string): Command[] {
  const names = new Set<string>();
  const inputs = life.map(({ name: _name, by: _by, ...input }) =>
    JSON.stringify(input, (field, value) => {
      if (typeof value === "string" && namingFields.test(field) && value !== box && value !== "default")
        names.add(value);
      return value;
    }),
  );
  const rename = (_field: string, value: unknown) =>
    names.has(value as string) ? `${value}${suffix}` : value;
  return life.map(({ name, by }, i) => ({
    name,
    by: by.kind === "user" ? JSON.parse(JSON.stringify(by), rename) : by,
    ...JSON.parse(inputs[i] as string, rename),
  }));
}

const kindOf = (key: string): string =>
  key.split("/", isTablePage(key) || key.includes("/count/") ? 4 : 3).join("/");

function measureLargest(world: World): Map<string, number> {
  const largest = new Map<string, number>();
  for (const [key, { value }] of world.records)
    largest.set(kindOf(key), Math.max(largest.get(kindOf(key)) ?? 0, JSON.stringify(value).length));
  return largest;
}

/** A list that gains one short name in each of the nine extra repetitions grows by more than this. */
const allowedGrowth = 60;

/** Lists the kinds of records whose largest has grown, without those that are split when they get long. */
const listGrown = (small: ReadonlyMap<string, number>, large: ReadonlyMap<string, number>): string[] =>
  [...large]
    .filter(([kind, length]) => length > (small.get(kind) ?? 0) + allowedGrowth)
    .map(([kind]) => kind)
    .filter((kind) => !isTablePage(kind) && !mayBeLong(kind) && !mayBeLong(`${kind}/`));

/** Measures the site after `small` repetitions of the sample commands, and again after `large` ones. */
function furnish(
  small: number,
  large: number,
  plant?: (world: World, lives: number) => void,
): { world: World; grown: string[] } {
  const life = recordOneLife();
  const world = new World();
  for (const command of life) executeStored(world, command);
  const addLives = (from: number, to: number): Map<string, number> => {
    for (let n = from; n < to; n++)
      for (const command of renameAll(life.slice(1), `x${n + 10}`)) executeStored(world, command);
    plant?.(world, to);
    return measureLargest(world);
  };
  return { world, grown: listGrown(addLives(1, small), addLives(small, large)) };
}

test("no stored record grows when the site becomes four times as large", () => {
  const { world, grown } = furnish(3, 12);
  assert.deepEqual(grown.toSorted(), limitedLists);
  const repeated = [...Map.groupBy(world.records.keys(), kindOf).values()].filter(
    ({ length }) => length >= 12,
  );
  assert.ok(repeated.length >= 25, `only ${repeated.length} kinds of records were made in every life`);
});

test("a planted record that grows with the site is detected", () => {
  const { grown } = furnish(1, 2, (world, lives) =>
    world.apply(new Map([["/q/planted", "x".repeat(100 * lives)]])),
  );
  assert.ok(grown.includes("/q/planted"), `only ${grown.join(", ")} grew`);
});
