// A site whose records name each other in all the ways that a removal has to follow.
import type {
  ContractName,
  CopierName,
  PriceName,
  PrinterName,
  QueueName,
  ScannerName,
  TerminalName,
} from "#domain/ids.ts";
import type { Rule } from "#domain/limits/print-rule.ts";
import { money } from "#domain/money/money.ts";
import { unitKinds } from "#domain/people/organisational-unit.ts";
import type { Command } from "#state/commands.ts";
import { amelie, operator as by, createSchool, hall, reportMail } from "../school.ts";
import type { World } from "../world.ts";

/** No name is part of another or of any other stored text, so a search of the stored text finds each. */
export const names = {
  printer: ["printer-a", "printer-b"] as PrinterName[],
  queue: ["queue-a", "queue-b"] as QueueName[],
  price: ["price-a", "price-b"] as PriceName[],
  terminal: ["terminal-a", "terminal-b"] as TerminalName[],
  copier: ["copier-a", "copier-b"] as CopierName[],
  site: ["site-a", "site-b"],
  group: ["group-a", "group-b"],
  department: ["department-a", "department-b"],
  activity: ["activity-a", "activity-b"],
};
export type Kind = keyof typeof names;

/** Returns a number below `n`. */
export type Choose = (n: number) => number;

export function toRemoval(kind: Kind, name: string): Command {
  const isUnit = unitKinds.some((each) => each === kind);
  return (
    isUnit ? { name: "remove-unit", by, kind, unit: name } : { name: `remove-${kind}`, by, [kind]: name }
  ) as Command;
}

export function furnishSite(choose: Choose): World {
  const world = createSchool();
  const one = <K extends Kind>(kind: K) => names[kind][choose(2)] as (typeof names)[K][number];
  const some = <K extends Kind>(kind: K) =>
    (choose(3) === 0 ? names[kind] : [one(kind)]) as (typeof names)[K];
  const maybe = <T extends object>(fields: T): Partial<T> => (choose(2) === 0 ? fields : {});
  const zone = "UTC";
  const perGroup = <T>(value: T) => Object.fromEntries(some("group").map((group) => [group, value]));

  for (const kind of unitKinds)
    for (const name of names[kind]) world.must({ name: "set-unit", by, unit: { kind, name } });
  const links = { ...maybe({ parents: ["group-b"] }), ...maybe({ department: one("department") }) };
  world.must({ name: "set-unit", by, unit: { kind: "group", name: "group-a", ...links } });
  for (const name of names.price)
    world.must({
      name: "set-price",
      by,
      profile: { name, mono: money(700), color: money(900), groups: perGroup(500) },
    });
  for (const printer of names.printer) {
    const settings = { ...maybe({ price: one("price") }), ...maybe({ site: one("site") }) };
    world.must({ name: "set-printer", by, printer, uri: "folder:/paper", ...settings });
  }
  for (const [n, name] of names.queue.entries()) {
    const printers = choose(3) === 0 ? [hall, one("printer")] : [hall];
    world.must({
      name: "set-queue",
      by,
      queue: { name, mode: "pull", printers },
      makeDefault: choose(3) === 0,
    });
    world.must({
      name: "add-queue-token",
      by,
      user: amelie,
      hash: `token-${n}`,
      queue: one("queue") === name ? name : ("queue-a" as QueueName),
    });
  }
  for (const [n, name] of names.terminal.entries()) {
    world.must({ name: "set-terminal", by, terminal: { name, printers: some("printer") } });
    world.must({ name: "add-screen", by, terminal: name, hash: `screen-${n}` });
  }
  for (const name of names.copier) {
    const settings = {
      terminal: one("terminal"),
      ...maybe({ printer: one("printer") }),
      ...maybe({ price: one("price") }),
    };
    world.must({ name: "set-copier", by, copier: { name, address: "192.0.2.30", ...settings } });
  }
  const scanners = [{ name: "flatbed" as ScannerName, terminal: one("terminal") }];
  world.must({
    name: "set-scanning",
    by,
    scanning: { scanners, to: "portal", mailBytes: 1, groups: perGroup("portal" as const) },
  });
  world.must({
    name: "set-report-mail",
    by,
    mail: {
      ...reportMail,
      report: "meters",
      printer: choose(2) ? one("printer") : `copier:${one("copier")}`,
    },
  });
  world.must({
    name: "set-payment-contract",
    by,
    contract: { name: "bank" as ContractName, provider: "stripe", site: one("site") },
  });
  const hours = [{ days: [1], from: "08:00", to: "18:00", site: one("site") }];
  world.must({
    name: "set-establishment",
    by,
    calendar: { change: { hours, whenClosed: some("group") }, counted: [] },
    description: { activityGroups: some("group") },
  });

  for (const kind of ["group", "department", "activity"] as const)
    world.must({
      name: "set-quota",
      by,
      quota: { owner: { kind, name: one(kind) }, limits: { pages: 10 }, span: "month", zone },
    });
  world.must({
    name: "set-budget",
    by,
    owner: { kind: "department", name: one("department") },
    change: { groups: some("group") },
  });
  world.must({
    name: "set-grant-plan",
    by,
    group: one("group"),
    plan: { amount: money(100), span: "month", zone },
  });
  world.must({
    name: "set-payer",
    by,
    owner: { kind: "group", name: one("group") },
    setting: { pays: "establishment" },
  });
  for (const group of ["*", ...some("group")])
    for (const printer of [...some("printer"), one("copier") as string as PrinterName])
      world.must({ name: "set-right", by, group, printer, ticks: { "copy-color": false } });

  const actions: readonly Rule["action"][] = [
    { do: "redirect", printer: one("printer") },
    { do: "activity", activity: one("activity") },
    { do: "approve", approver: { kind: "group", name: one("group") } },
    { do: "black" },
  ];
  const rules = actions.map((action, n) => ({
    id: `rule-${n}`,
    action,
    when: {
      ...maybe({ groups: some("group") }),
      ...maybe({ departments: some("department") }),
      ...maybe({ queues: some("queue") }),
      ...maybe({ printers: some("printer") }),
    },
  }));
  world.must({ name: "set-rules", by, rules, zone });
  return world;
}
