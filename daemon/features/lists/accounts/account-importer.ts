// Imports shared accounts from another print-management product. Each becomes a department or an activity,
// with its remaining balance as a budget and its users as members.
import type { Accounting } from "#accounting.ts";
import type { Core } from "#core.ts";
import type { Calendar, Span } from "#domain/calendar.ts";
import { defined } from "#domain/defined.ts";
import type { CommandId, UserId } from "#domain/ids.ts";
import type { BudgetOwner } from "#domain/limits/purse.ts";
import type { Quota } from "#domain/limits/quota.ts";
import { yearlyAmount } from "#domain/money/grant-plan.ts";
import type { Actor } from "#domain/money/ledger.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import { type ActSize, sumMoney } from "#http/approvals/request-size.ts";
import type { Importing } from "#http/previews.ts";
import { finishInTurns, yieldToEventLoop } from "#runtime/event-loop.ts";
import { uuidv7 } from "#runtime/random.ts";
import { openList } from "#runtime/sheets/sheet-reader.ts";
import { findUnused, type UnusedParts } from "#runtime/sheets/unused.ts";
import { type Language, say } from "#words/index.ts";
import { forEachConcurrently } from "../concurrency.ts";
import { type CreditSums, completeSums } from "../credit/credit-sums.ts";
import type { ImportRecords } from "../undo-records.ts";
import { type AccountStep, planAccounts } from "./account-plan.ts";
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
}

interface AccountResult {
  /** `added` counts new departments or activities; `changed` counts existing ones that get a budget. */
  readonly added: number;
  readonly changed: number;
  readonly unchanged: number;
  /** How many users join a department or activity. */
  readonly members: number;
  /** How many of the imported shared accounts have no spending limit. */
  readonly unlimited: number;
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

export class AccountImporter {
  readonly #deps: AccountImporterDeps;

  constructor(context: AccountImporterDeps) {
    this.#deps = context;
  }

  /** Returns an importer that acts with the caller's session. */
  within({ accounting, isRehearsal }: Importing): AccountImporter {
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
    const { accounting, clock, random, records } = this.#deps;
    const id = uuidv7(clock.now(), random);
    const steps = plan.units.filter(({ isNew, budget }) => isNew || budget);
    const units = steps.map(({ kind, name, isNew, budget }) => ({
      kind,
      name,
      isNew,
      ...defined({ budget }),
    }));
    const changed = plan.members.map(({ row: _row, login: _login, ...change }) => change);
    const refused = [...plan.refused];
    const done: AccountStep[] = [];
    let members = 0;
    await records.during(id, { added: [], changed, cards: [], units }, async () => {
      await forEachConcurrently(steps, async (step) => {
        const refusal = await this.#applyStep(step, by, `import.${id}.${step.row}` as CommandId);
        if (isRefusal(refusal)) refused.push({ row: step.row, why: "not-now", what: step.name, refusal });
        else done.push(step);
      });
      await forEachConcurrently(plan.members, async ({ row, login, user, after }) => {
        const refusal = await accounting.execute({ name: "change-user", by, user, change: after });
        if (isRefusal(refusal)) refused.push({ row, why: "not-now", what: login, refusal });
        else members++;
      });
    });
    const added = done.filter(({ isNew }) => isNew).length;
    return {
      id,
      columns: parsed.list.table.columns,
      unused: parsed.unused,
      added,
      changed: done.length - added,
      unchanged: plan.units.length - steps.length,
      members,
      unlimited: plan.unlimited,
      refused: refused.toSorted((a, b) => a.row - b.row),
      credit: completeSums({ ...plan.credit, booked: sumMoney(done.map((step) => step.added)) }),
      size: { kind: "import", people: members, ...giftsOf(done, accounting.query({ name: "calendar" })) },
    };
  }

  async #applyStep(step: AccountStep, by: Actor, id: CommandId): Promise<unknown> {
    const { accounting, language } = this.#deps;
    const { kind, name, isNew, budget, title, comment, closed } = step;
    const unit = { kind, name, ...defined({ title, comment }), ...(closed ? { closed } : {}) };
    const created = isNew ? await accounting.execute({ name: "set-unit", by, unit }) : undefined;
    if (isRefusal(created)) return created;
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

  async #parseAndPlan(file: AsyncIterable<Uint8Array>, { fields, kind, span }: AccountChoices) {
    const sheet = await openList(file, this.#deps.clock);
    if (isRefusal(sheet)) return sheet;
    const list = await finishInTurns(parseAccountList(sheet.rows, this.#deps.currency, fields));
    const { accounting, zone } = this.#deps;
    const quotas = new Map<string, Quota>();
    for (const quota of accounting.query({ name: "quotas" }))
      if (quota.owner.kind === kind) quotas.set(quota.owner.name, quota);
    const planning = planAccounts(list, {
      kind,
      span,
      zone,
      quotas,
      budgetOf: (name) => accounting.query({ name: "budget", owner: { kind, name } }),
      units: accounting.query({ name: "units", kind }),
      byLogin: (login) => accounting.query({ name: "user-by-login", login }),
      groupsOf: (member) => accounting.query({ name: "groups-of", member }),
      everybody: list.accounts.some(({ groups, isForAll }) => isForAll || groups.length > 0)
        ? await this.#listOpenUsers()
        : [],
    });
    return { list, unused: findUnused(sheet, [list.table]), plan: await finishInTurns(planning) };
  }

  async #listOpenUsers(): Promise<readonly User[]> {
    const found: User[] = [];
    for (let after: UserId | undefined; ; ) {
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
