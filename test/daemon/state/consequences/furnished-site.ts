// A site with two printers, two groups, two departments and six people, and the changes that an operator makes to it.
import type { PriceName, PrinterName, UserId } from "#domain/ids.ts";
import { toBudgetName } from "#domain/limits/purse.ts";
import { finishAtOnce } from "#domain/long-work.ts";
import { money } from "#domain/money/money.ts";
import type { Command } from "#state/commands.ts";
import { answerQuery } from "#state/queries.ts";
import { JobIndex } from "#state/release/job-index.ts";
import type { StateReader } from "#state/storage/reader.ts";
import { fc } from "#test/runner/properties.ts";
import { allocate, letters, setBudget } from "../limits/budget-fixtures.ts";
import { addPerson, addPrinter, readWithPeople } from "../limits/peopled-sites.ts";
import { amelie, operator as by, createSchool, hall } from "../school.ts";
import { rehearseIn } from "../stored-world.ts";
import type { World } from "../world.ts";

export const arts = "arts" as PrinterName;
export const people = [amelie, "ben", "cleo", "dan", "eva", "finn"] as UserId[];

/** Ben and Cleo are staff, for whom the budget of Lettres pays. The others are pupils. Cleo and Finn have no credit. */
export function createFurnishedSite(): World {
  const world = createSchool();
  const dear = { name: "dear" as PriceName, mono: money(1_000), color: money(4_000) };
  world.must({ name: "set-price", by, profile: dear });
  addPrinter(world, hall);
  addPrinter(world, arts, { price: dear.name });
  addPerson(world, "ben", { groups: ["staff"], department: letters.name }, 10_000);
  addPerson(world, "cleo", { groups: ["staff"], department: letters.name });
  addPerson(world, "dan", { groups: ["pupils"], department: "6A" }, 10_000);
  addPerson(world, "eva", { groups: ["pupils"], department: "6A" }, 700);
  addPerson(world, "finn", { groups: ["pupils"] });
  setBudget(world, letters, { pays: true });
  allocate(world, letters, 50_000);
  return world;
}

export function readSite(world: World): StateReader {
  const jobs = new JobIndex();
  for (const job of world.scan("/q/job/")) jobs.put(job);
  return { ...readWithPeople(world), jobs };
}

/** Says what the commands would do. Those that are refused do nothing. */
export function foretell(world: World, commands: readonly Command[]) {
  const { execute, reader } = rehearseIn(world, readSite(world));
  for (const command of commands) execute(command);
  return finishAtOnce(answerQuery({ name: "consequences" }, reader));
}

const user = fc.constantFrom(...people);
const group = fc.constantFrom("staff", "pupils");
const price = fc.constantFrom(0, 500, 800, 2_000).map(money);
const always = <const Value>(value: Value) => fc.constant(value);

export const changes: fc.Arbitrary<Command> = fc
  .oneof(
    fc.record({
      name: always("change-user"),
      user,
      change: fc.oneof(
        fc.record({ groups: fc.subarray(["staff", "pupils"]) }),
        fc.record({ department: fc.constantFrom(letters.name, "6A", "Art") }),
        fc.record({ limited: fc.boolean() }),
      ),
    }),
    fc.record({
      name: always("set-price"),
      profile: fc.record(
        {
          name: fc.constantFrom("default", "dear"),
          mono: price,
          color: price,
          groups: fc.record({ staff: fc.constantFrom(0, 500) }),
        },
        { requiredKeys: ["name"] },
      ),
    }),
    fc.record({
      name: always("set-right"),
      group,
      ticks: fc.record(
        { print: fc.boolean(), "print-color": fc.boolean(), free: fc.boolean() },
        { requiredKeys: [] },
      ),
    }),
    fc.record({
      name: always("set-budget"),
      owner: always(letters),
      change: fc.constantFrom(
        { pays: false },
        { pays: true },
        { lastDay: "2026-01-01" },
        { groups: ["pupils"] },
      ),
    }),
    fc.record({
      name: always("set-payer"),
      owner: fc.record({ kind: always("group"), name: group }),
      setting: fc.record({ pays: fc.constantFrom("credit", "establishment", toBudgetName(letters)) }),
    }),
    fc.record({
      name: always("set-quota"),
      quota: fc.record({
        owner: fc.record({ kind: always("group"), name: group }),
        limits: fc.record({ pages: fc.constantFrom(0, 10) }),
        span: always("month"),
        zone: always("UTC"),
      }),
    }),
    fc.record({
      name: always("set-rules"),
      zone: always("UTC"),
      rules: fc.array(
        fc.record({
          id: always("r"),
          when: fc.record({ groups: fc.tuple(group) }),
          action: fc.constantFrom({ do: "refuse" }, { do: "black" }, { do: "price", permille: 2_000 }),
        }),
        { maxLength: 1 },
      ),
    }),
  )
  .map((command) => ({ ...command, by }) as Command);
