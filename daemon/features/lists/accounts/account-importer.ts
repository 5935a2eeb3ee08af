// Imports a list of departments or activities. It adds, renames, closes and reopens them. A shared account of another
// product also brings its remaining balance as a budget, and its users as members.
import type { Accounting } from "#accounting.ts";
import type { Core } from "#core.ts";
import type { Calendar, Span } from "#domain/calendar.ts";
import { defined } from "#domain/defined.ts";
import type { CommandId, UserId } from "#domain/ids.ts";
import type { BudgetOwner } from "#domain/limits/purse.ts";
import type { Quota } from "#domain/limits/quota.ts";
import { yearlyAmount } from "#domain/money/grant-plan.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { labelActivity } from "#domain/people/activity.ts";
import type { Unit } from "#domain/people/organisational-unit.ts";
import type { User } from "#domain/people/user.ts";
import { badInput, isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { type ActSize, sumMoney } from "#http/approvals/request-size.ts";
import type { Importing } from "#http/previews.ts";
import type { Secrets } from "#runtime/crypto/secrets.ts";
import { finishInTurns, yieldToEventLoop } from "#runtime/event-loop.ts";
import { uuidv7 } from "#runtime/random.ts";
import { openList } from "#runtime/sheets/sheet-reader.ts";
import { findUnused, type UnusedParts } from "#runtime/sheets/unused.ts";
import { type Language, say } from "#words/index.ts";
import { forEachConcurrently } from "../concurrency.ts";
import { type CreditSums, completeSums } from "../credit/credit-sums.ts";
import type { ImportRecords } from "../undo-records.ts";
import { type AccountStep, planAccounts } from "./account-plan.ts";
import { type RecalledColumns, recallColumns } from "./recalled-columns.ts";
import {
  type AccountField,
  type AccountList,
  type AccountRemark,
  type AccountUnit,
  parseAccountList,
} from "./shared-accounts.ts";

export interface AccountImporterDeps extends Pick<Core, "clock" | "random" | "currency"> {
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly records: ImportRecords;
  readonly secrets: Pick<Secrets, "mac">;
  /** The time zone in which budget periods start at midnight. */
  readonly zone: string;
  /** The language of the reason in the ledger. */
  readonly language: Language;
}

export interface AccountChoices {
  readonly fields?: readonly (AccountField | undefined)[] | undefined;
  readonly kind: AccountUnit;
  /** If given, each budget is filled up to its imported balance at the start of every such period. */
  readonly span?: Span | undefined;
  /** Closes the activities whose codes the list lacks. */
  readonly closeMissing?: boolean | undefined;
  /** Reopens the closed activities that the list has, without a status. */
  readonly reopenReturning?: boolean | undefined;
  /** Reads the list as the last one with these headings was read, and remembers how this one is. */
  readonly recall?: boolean | undefined;
  /** Set for a file that is read at each change. It needs codes, gives no money and no members, and has no undo. */
  readonly isSource?: true;
}

/** A number of activities, and the labels of the first. */
interface NamedActivities {
  readonly n: number;
  readonly names: string[];
}

interface AccountResult extends Omit<RecalledColumns, "fields"> {
  /** `added` counts new departments or activities; `changed` counts existing ones that change or get a budget. */
  readonly added: number;
  readonly changed: number;
  readonly unchanged: number;
  /** The names of those that `added` and `changed` count. */
  readonly names: Readonly<Record<"added" | "changed", string[]>>;
  /** How many users join a department or activity. */
  readonly members: number;
  /** How many of the imported shared accounts have no spending limit. */
  readonly unlimited: number;
  /** The open activities whose codes the list lacks. */
  readonly missing: NamedActivities;
  /** The closed activities that the list has, without a status. */
  readonly returning: NamedActivities;
  readonly refused: readonly AccountRemark[];
  readonly unused: UnusedParts;
  /** The budget totals: in the file, and in Quoin before and after the import. */
  readonly credit: CreditSums;
  readonly id: string;
  readonly columns: AccountList["table"]["columns"];
  /** What the import gives: the balances, or what the refills can give in a year. */
  readonly size: ActSize;
}

/** Users read per batch before yielding to the event loop. */
const userBatchSize = 200;
const maxNamedActivities = 100;

const nameActivities = (units: readonly Unit[]): NamedActivities => ({
  n: units.length,
  names: units.slice(0, maxNamedActivities).map(labelActivity),
});

export class AccountImporter {
  readonly #deps: AccountImporterDeps;

  constructor(context: AccountImporterDeps) {
    this.#deps = context;
  }

  /** Returns an importer that acts with the caller's session. */
  within({
    accounting,
    isRehearsal,
  }: Pick<AccountImporterDeps, "accounting"> & Pick<Importing, "isRehearsal">): AccountImporter {
    const records = isRehearsal ? this.#deps.records.toReadOnly() : this.#deps.records;
    return new AccountImporter({ ...this.#deps, accounting, records });
  }

  async run(
    file: AsyncIterable<Uint8Array>,
    by: Actor,
    choices: AccountChoices,
  ): Promise<AccountResult | Refusal> {
    const parsed = await this.#parseAndPlan(file, choices);
    if (isRefusal(parsed)) return parsed;
    const { plan } = parsed;
    const { accounting, clock, random } = this.#deps;
    const records = choices.isSource ? this.#deps.records.toReadOnly() : this.#deps.records;
    const id = uuidv7(clock.now(), random);
    const steps = plan.units.filter(({ fields, budget }) => fields ?? budget);
    const units = plan.units.flatMap(({ kind, name, isNew, fields, budget, change, joined }) =>
      (fields ?? budget ?? joined) ? { kind, name, isNew, ...defined({ budget, change, joined }) } : [],
    );
    const changed = plan.members.map(({ row: _row, login: _login, ...change }) => change);
    const refused = [...plan.refused];
    const done: AccountStep[] = [];
    const members = new Set<UserId>();
    await records.during(id, { added: [], changed, cards: [], units }, async () => {
      await forEachConcurrently(steps, async (step) => {
        const refusal = await this.#applyStep(step, by, `import.${id}.${step.row}` as CommandId);
        if (isRefusal(refusal)) refused.push({ row: step.row, why: "not-now", what: step.name, refusal });
        else done.push(step);
      });
      await forEachConcurrently(plan.members, async ({ row, login, user, after }) => {
        const refusal = await accounting.execute({ name: "change-user", by, user, change: after });
        if (isRefusal(refusal)) refused.push({ row, why: "not-now", what: login, refusal });
        else members.add(user);
      });
      for (const step of plan.units) await this.#addToBudget(step, by, members, refused);
    });
    const nameAll = (isNew: boolean): string[] =>
      done.flatMap((step) => (step.isNew === isNew ? step.name : []));
    const added = nameAll(true).length;
    return {
      id,
      columns: parsed.list.table.columns,
      unused: parsed.unused,
      ...parsed.memory,
      names: { added: nameAll(true), changed: nameAll(false) },
      added,
      changed: done.length - added,
      unchanged: plan.units.length - steps.length,
      members: members.size,
      unlimited: plan.unlimited,
      missing: nameActivities(plan.missing),
      returning: nameActivities(plan.returning),
      refused: refused.toSorted((a, b) => a.row - b.row),
      credit: completeSums({ ...plan.credit, booked: sumMoney(done.map((step) => step.added)) }),
      size: {
        kind: "import",
        people: members.size,
        ...giftsOf(done, accounting.query({ name: "calendar" })),
      },
    };
  }

  async #applyStep(step: AccountStep, by: Actor, id: CommandId): Promise<unknown> {
    const { accounting, language } = this.#deps;
    const { kind, name, budget, fields } = step;
    // A box of the previous release would open the budget to the whole department.
    if ((budget?.groups ?? budget?.code) && !accounting.query({ name: "every-box-updated" }))
      return refuse("upgrade-under-way");
    const set =
      fields && (await accounting.execute({ name: "set-unit", by, unit: { kind, name, ...fields } }));
    if (isRefusal(set)) return set;
    const reason = say(language, "budget.reason.imported");
    return (
      budget &&
      accounting.execute({
        name: "open-budget",
        id,
        by,
        owner: { kind, name } as BudgetOwner,
        reason,
        ...budget,
      })
    );
  }

  async #addToBudget(
    { row, kind, name, joined = [] }: AccountStep,
    by: Actor,
    members: Set<UserId>,
    refused: AccountRemark[],
  ): Promise<void> {
    const { accounting } = this.#deps;
    const owner = { kind, name } as BudgetOwner;
    if (joined.length === 0 || !accounting.query({ name: "budget", owner })) return;
    await forEachConcurrently(joined, async (member) => {
      const refusal = await accounting.execute({
        name: "set-budget-member",
        by,
        owner,
        member,
        isMember: true,
      });
      const what = accounting.query({ name: "user", id: member })?.login ?? name;
      if (isRefusal(refusal)) refused.push({ row, why: "not-now", what, refusal });
      else members.add(member);
    });
  }

  async #parseAndPlan(file: AsyncIterable<Uint8Array>, choices: AccountChoices) {
    const { fields, kind, span, closeMissing, reopenReturning, isSource } = choices;
    const sheet = await openList(file, this.#deps.clock);
    if (isRefusal(sheet)) return sheet;
    const { accounting, zone, currency } = this.#deps;
    const unread: readonly AccountField[] = [
      ...(kind === "activity" ? [] : (["code", "client"] as const)),
      ...(isSource ? (["credit", "limited", "users", "groups", "budgetCode"] as const) : []),
    ];
    const parse = (chosen: AccountChoices["fields"]) =>
      finishInTurns(parseAccountList(sheet.rows, currency, chosen, unread, isSource));
    const asItCame = await parse(fields);
    const { fields: earlier, ...memory } = this.#recall(asItCame, choices);
    const list = earlier ? await parse(earlier) : asItCame;
    if (isSource && !list.codes) return badInput("file", "list-no-code");
    const quotas = new Map<string, Quota>();
    for (const quota of accounting.query({ name: "quotas" }))
      if (quota.owner.kind === kind) quotas.set(quota.owner.name, quota);
    const planning = planAccounts(list, {
      kind,
      span,
      zone,
      quotas,
      closesMissing: closeMissing,
      reopensReturning: reopenReturning,
      budgetOf: (name) => accounting.query({ name: "budget", owner: { kind, name } }),
      units: accounting.query({ name: "units", kind }),
      byLogin: (login) => accounting.query({ name: "user-by-login", login }),
      groupsOf: (member) => accounting.query({ name: "groups-of", member }),
      offeredGroups: accounting.query({ name: "establishment" })?.activityGroups ?? [],
      membersOf: (name, among) => accounting.query({ name: "budget-members", owner: { kind, name }, among }),
      everybody: list.accounts.some(({ audience }) => audience !== "unsaid")
        ? await this.#listOpenUsers()
        : [],
    });
    return { list, memory, unused: findUnused(sheet, [list.table]), plan: await finishInTurns(planning) };
  }

  #recall({ table }: AccountList, { recall, kind, fields }: AccountChoices): RecalledColumns {
    if (!recall) return {};
    const { accounting, secrets } = this.#deps;
    // The kind keeps these lists apart from a list of people that has the same headings.
    const mac = (text: string): string => secrets.mac(`${kind} ${text}`);
    return recallColumns(table, accounting.query({ name: "remembered-lists" }), mac, fields !== undefined);
  }

  async #listOpenUsers(): Promise<readonly User[]> {
    const found: User[] = [];
    for (let after: UserId | undefined; ;) {
      const users = this.#deps.accounting.query({
        name: "users-after",
        limit: userBatchSize,
        ...defined({ after }),
      });
      found.push(...users.filter(({ closed }) => !closed));
      after = users.at(-1)?.id;
      if (users.length < userBatchSize) return found;
      await yieldToEventLoop();
    }
  }
}

const giftsOf = (
  units: readonly AccountStep[],
  calendar: Calendar,
): Pick<ActSize, "amount" | "unlimited"> => ({
  amount: sumMoney(units.map(({ added, budget }) => Math.max(added, yearlyAmount(budget?.refill, calendar)))),
  ...(units.some(({ budget }) => budget?.unlimited) ? { unlimited: true } : {}),
});
