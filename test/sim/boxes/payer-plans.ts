// Who pays in a simulation of several boxes. Each plan has the commands that set it up and, separately, the
// result that the auditor expects for each person.
import type { CommandId, UserId } from "#domain/ids.ts";
import type { BudgetName, BudgetOwner, PayerSetting, Purse } from "#domain/limits/purse.ts";
import type { BeyondQuota } from "#domain/limits/quota.ts";
import { money } from "#domain/money/money.ts";
import type { Command } from "#state/commands.ts";

/** The sides that a quota offers in all, and how many of them may be in colour. */
export interface OfferedPages {
  readonly pages: number;
  readonly color: number;
  readonly beyond: BeyondQuota;
}

export interface Member {
  readonly id: UserId;
  /** Pays for a job that makes no choice. */
  readonly purse: Purse;
  /** The other purses that a job may choose. */
  readonly choices?: readonly Purse[];
  readonly offer?: OfferedPages;
}

export interface PayerPlan {
  readonly members: readonly Member[];
  /** What each budget was allocated. */
  readonly budgets: ReadonlyMap<BudgetName, number>;
  /** Run once the members exist. */
  readonly commands: readonly Command[];
  /** Credit that each member starts with. */
  readonly credit?: number;
  /** The purses that jobs ask for, allowed or not. */
  readonly asksFor?: readonly Purse[];
  readonly hasColor?: true;
  /** Number of actions in a life, if it needs more than usual. */
  readonly actions?: number;
  /** Set if everybody works at once: a job is released where it is sent, at all boxes together. */
  readonly isCrowded?: true;
  /** The amount of the plan for a cut. Boxes then borrow nothing in lives with an odd seed. */
  readonly cutPlan?: number;
}

const by = { kind: "operator", name: "cli" } as const;
const letters: BudgetOwner = { kind: "department", name: "letters" };
const theatre: BudgetOwner = { kind: "activity", name: "theatre" };
const idOf = (login: string): UserId => `u-${login}` as UserId;

const openBudget = (owner: BudgetOwner, amount: number, pays: boolean): readonly Command[] => [
  { name: "set-budget", by, owner, change: { pays } },
  {
    name: "allocate-budget",
    by,
    id: `allocate-${owner.name}` as CommandId,
    owner,
    amount: money(amount),
    reason: "this term",
  },
];

const place = (user: UserId, change: Command<"change-user">["change"]): Command => ({
  name: "change-user",
  by,
  user,
  change,
});

const nest = (name: string, links: { parents: string[]; department?: string }): Command => ({
  name: "set-unit",
  by,
  unit: { kind: "group", name, ...links },
});

const setGroupPayer = (name: string, setting: PayerSetting): Command => ({
  name: "set-payer",
  by,
  owner: { kind: "group", name },
  setting,
});

const offerTo = (name: string, { pages, color, beyond }: OfferedPages): Command => ({
  name: "set-quota",
  by,
  quota: {
    owner: { kind: "group", name },
    limits: { pages, color },
    offered: { beyond },
    span: "year",
    zone: "UTC",
  },
});

const thirty = Array.from({ length: 30 }, (_, i) => idOf(`teacher${i + 1}`));
const forPupils: OfferedPages = { pages: 12, color: 3, beyond: "refuse" };
const forStudents: OfferedPages = { pages: 10, color: 2, beyond: "credit" };

const withoutCutPlan = {
  "own credit": {
    members: ["ann", "bob"].map((login) => ({ id: idOf(login), purse: "credit" })),
    budgets: new Map(),
    commands: [],
  },
  "thirty people on 5.00": {
    members: thirty.map((id) => ({ id, purse: "department:letters" })),
    budgets: new Map([["department:letters", 50_000]]),
    commands: [
      ...thirty.map((id) => place(id, { department: letters.name })),
      ...openBudget(letters, 50_000, true),
    ],
    credit: 10_000,
    actions: 80,
    isCrowded: true,
  },
  "every way to pay": {
    members: [
      // Ann's offered pages count only when she pays herself.
      {
        id: idOf("ann"),
        purse: "department:letters",
        choices: ["credit", "activity:theatre"],
        offer: forStudents,
      },
      { id: idOf("bob"), purse: "establishment" },
      { id: idOf("cat"), purse: "credit", offer: forPupils },
      { id: idOf("dan"), purse: "credit", choices: ["activity:theatre"], offer: forStudents },
    ],
    budgets: new Map([
      ["department:letters", 20_000],
      ["activity:theatre", 8_000],
    ]),
    commands: [
      nest("6A", { department: "6A", parents: ["sixth"] }),
      nest("sixth", { parents: ["pupils"] }),
      nest("masters", { parents: ["students"] }),
      nest("heads", { parents: ["staff"] }),
      place(idOf("ann"), { department: letters.name, groups: ["students"], activities: [theatre.name] }),
      place(idOf("bob"), { groups: ["heads", "sixth"] }),
      place(idOf("cat"), { department: "6A" }),
      place(idOf("dan"), { groups: ["masters"], activities: [theatre.name] }),
      ...openBudget(letters, 20_000, true),
      ...openBudget(theatre, 8_000, false),
      setGroupPayer("staff", { pays: "establishment", forbidsCredit: true }),
      offerTo("pupils", forPupils),
      offerTo("students", forStudents),
    ],
    credit: 10_000,
    asksFor: ["credit", "establishment", "department:letters", "activity:theatre"],
    hasColor: true,
    isCrowded: true,
  },
} as const satisfies Readonly<Record<string, PayerPlan>>;

export const payerPlans = {
  ...withoutCutPlan,
  "every way to pay, with a plan for cuts": {
    ...withoutCutPlan["every way to pay"],
    credit: 1_000,
    cutPlan: 2_500,
    actions: 60,
  },
} as const satisfies Readonly<Record<string, PayerPlan>>;

export type PayerPlanName = keyof typeof payerPlans;
