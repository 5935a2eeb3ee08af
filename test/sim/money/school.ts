// The school that every money simulation starts with: its people, prices, printer, tills and print room.

import { defaultConfig } from "#config/index.ts";
import { stripeKey, stripeWebhookSecret } from "#demo/payments/stripe-server.ts";
import type {
  BoxId,
  ContractName,
  PriceName,
  PrinterName,
  QueueName,
  TerminalName,
  TillName,
  UserId,
} from "#domain/ids.ts";
import type { BudgetOwner, Purse } from "#domain/limits/purse.ts";
import { money } from "#domain/money/money.ts";
import { tillOf } from "#domain/money/till.ts";
import { noticesOf } from "#settings/recorded-settings.ts";
import type { Command } from "#state/commands.ts";
import { hall, pages } from "../boxes/wallets.ts";
import type { Chance } from "../random.ts";

/** Nine hours ahead of UTC all year, which exposes any code that counts days in UTC. */
export const zone = "Asia/Tokyo";
export const admin = { kind: "operator", name: "cli" } as const;
/** The printer of the print room and of releases in the portal. The terminals stand at `hall`. */
export const backOffice = "back-office" as PrinterName;
export const backQueue = "back-office" as QueueName;
export const terminalOf = (box: BoxId): TerminalName => `at-${box}` as TerminalName;
/** A login ends with a number of its own. */
export const codeOf = ({ login }: Person): string => `7${login.replace(/\D/g, "").padStart(7, "0")}`;
export const cardOf = ({ login }: Person): string => `card-${login}`;
export const contract = "cards" as ContractName;
export const tills = ["desk", "lodge"] as TillName[];
export const groups = ["pupils", "staff", "interns"] as const;
export const departments = ["arts", "physics"] as const;
export const activities = ["P-1", "P-2"] as const;
/** Each class is a group in the year at the same index, which is in one of `groups`. */
export const classes = ["6A", "5A"] as const;
export const years = ["sixth", "fifth"] as const;
export const budgets: readonly BudgetOwner[] = [
  { kind: "department", name: "arts" },
  ...activities.map((name) => ({ kind: "activity" as const, name })),
];
export const purses: readonly Purse[] = [
  "credit",
  "establishment",
  ...budgets.map(({ kind, name }) => `${kind}:${name}` as const),
];
export const euros = (amount: number) => money(Math.round(amount * 10_000));

export interface Person {
  readonly id: UserId;
  readonly login: string;
  /**
   * The person never pays in and only receives grants. If the product shows any of their credit as paid-in
   * money, it must have leaked from a grant.
   */
  readonly neverPays?: true;
}

/** Prices by group; `interns` print for free. */
export const prices = {
  name: "default" as PriceName,
  mono: euros(0.1),
  color: euros(0.3),
  sizes: {},
  groups: { interns: 0 },
  vat: 200,
};

interface School {
  readonly chance: Chance;
  readonly hasPayers: boolean;
}

export const pickGroup = ({ chance, hasPayers }: School): string =>
  chance.pick<string>(hasPayers ? [...groups, ...classes] : groups);

/** Builds the command that adds a user to a random group and department. */
export function enrolmentCommand(school: School, { id, login }: Person): Command<"add-user"> {
  const { chance } = school;
  return {
    name: "add-user",
    by: admin,
    user: id,
    login,
    displayName: login,
    limited: true,
    groups: [pickGroup(school)],
    department: chance.pick(departments),
    activities: chance.pick([[], [], ["P-1"], ["P-2"], [...activities]]),
  };
}

export function* setupCommands(chance: Chance, boxes: readonly BoxId[], observer: BoxId): Generator<Command> {
  const by = admin;
  for (const box of boxes)
    yield { name: "init-box", by, box, boxName: box, incarnation: "i", currency: "EUR" };
  yield {
    name: "claim-box",
    by,
    user: "u-admin" as UserId,
    login: admin.name,
    displayName: "Administrator",
    password: "-",
  };
  yield { name: "report-box", by, box: observer, role: "observer" };
  yield { name: "set-price", by, profile: prices };
  yield { name: "set-printer", by, printer: hall, uri: "sim:hall" };
  yield {
    name: "set-queue",
    by,
    makeDefault: true,
    queue: { name: pages, mode: "pull", printers: [hall], leastStrength: "named", tell: "auto" },
  };
  yield { name: "set-printer", by, printer: backOffice, uri: "sim:back-office" };
  yield {
    name: "set-queue",
    by,
    makeDefault: false,
    queue: { name: backQueue, mode: "pull", printers: [backOffice], leastStrength: "named", tell: "auto" },
  };
  yield { name: "set-notices", by, notices: noticesOf(defaultConfig) };
  for (const box of boxes) {
    const terminal = terminalOf(box);
    yield { name: "set-terminal", by, terminal: { name: terminal, printers: [hall] } };
    if (chance.is(0.5)) yield { name: "add-screen", by, terminal, hash: terminal };
    yield {
      name: "set-till",
      by,
      till: { name: tillOf(terminal), box, mostADay: euros(500), automatic: true, zone },
    };
  }
  yield { name: "set-transfers", by, open: true };
  yield { name: "set-print-room", by, room: { open: true, papers: [], bindings: [] } };
  const cards = { name: contract, provider: "stripe", mode: "live", offered: true } as const;
  yield {
    name: "set-payment-contract",
    by,
    contract: cards,
    secrets: { key: stripeKey, endpoint: stripeWebhookSecret },
  };
  for (const name of tills)
    yield {
      name: "set-till",
      by,
      till: { name, box: chance.pick(boxes), mostADay: euros(500), paysOut: true, zone },
    };
}
