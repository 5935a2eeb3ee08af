// Imports shared accounts of another product: each becomes a department or an activity, its rest a budget, and its people members.
import type { Accounting } from "../../../accounting.ts";
import type { Span } from "../../../domain/calendar.ts";
import { defined } from "../../../domain/defined.ts";
import type { UserId } from "../../../domain/ids.ts";
import type { Actor } from "../../../domain/ledger.ts";
import type { Quota } from "../../../domain/quota.ts";
import { isRefusal, type Refusal, refuse } from "../../../domain/refusal.ts";
import type { User } from "../../../domain/user.ts";
import type { Clock } from "../../../runtime/clock.ts";
import { type Random, uuidv7 } from "../../../runtime/random.ts";
import { type AccountPlan, planAccounts } from "./account-plan.ts";
import type { ImportRecords } from "./import-records.ts";
import type { CreditSums } from "./opening-credit.ts";
import {
  type AccountField,
  type AccountList,
  type AccountRemark,
  type AccountUnit,
  accountListOf,
} from "./shared-accounts.ts";
import { readSheetApart } from "../../../runtime/sheets/sheet-reader.ts";
import { ignoredColumns } from "../../../runtime/sheets/table.ts";
import { together } from "./together.ts";

export interface AccountImporterDeps {
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly clock: Clock;
  readonly random: Random;
  readonly records: ImportRecords;
  /** Place whose midnight begins the period of a budget. */
  readonly zone: string;
  readonly currency: string;
}

export interface AccountChoices {
  readonly fields?: readonly (AccountField | undefined)[] | undefined;
  readonly kind: AccountUnit;
  /** Period after which a budget begins anew. */
  readonly span: Span;
}

export interface AccountCounts {
  /** Departments or activities that are made, and those that were here and get a budget. */
  readonly added: number;
  readonly changed: number;
  readonly unchanged: number;
  /** People who join one of them. */
  readonly members: number;
  /** Accounts without a limit, whose rest is not taken over. */
  readonly unlimited: number;
  readonly refused: readonly AccountRemark[];
  /** Filled columns that are left aside. */
  readonly ignored: string[];
  /** Budgets: in the list, and here before and after. */
  readonly credit: CreditSums;
}

export interface AccountPreview extends AccountCounts {
  readonly columns: AccountList["table"]["columns"];
}

/** Users asked for at once: others work in between. */
const usersAtOnce = 500;

export class AccountImporter {
  readonly #deps: AccountImporterDeps;

  constructor(deps: AccountImporterDeps) {
    this.#deps = deps;
  }

  /** Changes nothing. */
  async preview(file: AsyncIterable<Uint8Array>, choices: AccountChoices): Promise<AccountPreview | Refusal> {
    const read = await this.#read(file, choices);
    return isRefusal(read)
      ? read
      : {
          columns: read.list.table.columns,
          ignored: ignoredColumns(read.list.table),
          ...countsOf(read.plan),
        };
  }

  async run(
    file: AsyncIterable<Uint8Array>,
    by: Actor,
    choices: AccountChoices,
  ): Promise<(AccountCounts & { readonly id: string }) | Refusal> {
    const read = await this.#read(file, choices);
    if (isRefusal(read)) return read;
    const { plan } = read;
    const { accounting, clock, random, records } = this.#deps;
    const id = uuidv7(clock.now(), random);
    const steps = plan.units.filter(({ isNew, quota }) => isNew || quota !== undefined);
    const units = steps.map(({ kind, name, isNew, quota }) => ({ kind, name, isNew, ...defined({ quota }) }));
    const changed = plan.members.map(({ row: _row, login: _login, ...change }) => change);
    const refused = [...plan.refused];
    await records.during(id, { added: [], changed, cards: [], units }, async () => {
      await together(steps, async ({ row, kind, name, isNew, quota, title, comment, closed }) => {
        const unit = { kind, name, ...defined({ title, comment }), ...(closed ? { closed } : {}) };
        const made = isNew ? await accounting.execute({ name: "set-unit", by, unit }) : undefined;
        const limited =
          quota && !isRefusal(made)
            ? await accounting.execute({ name: "set-quota", by, quota: quota.after })
            : undefined;
        if (isRefusal(made) || isRefusal(limited)) refused.push({ row, why: "not-now", what: name });
      });
      await together(plan.members, async ({ row, login, user, after }) => {
        const joined = await accounting.execute({ name: "change-user", by, user, change: after });
        if (isRefusal(joined)) refused.push({ row, why: "not-now", what: login });
      });
    });
    return {
      id,
      ignored: ignoredColumns(read.list.table),
      ...countsOf({ ...plan, refused: refused.toSorted((a, b) => a.row - b.row) }),
    };
  }

  async #read(file: AsyncIterable<Uint8Array>, { fields, kind, span }: AccountChoices) {
    const rows = await readSheetApart(file, this.#deps.clock);
    if (typeof rows === "string") return refuse("bad-input", { field: "file", detail: `list-${rows}` });
    const list = accountListOf(rows, this.#deps.currency, fields);
    const { accounting, zone } = this.#deps;
    const quotas = new Map<string, Quota>();
    for (const quota of accounting.query({ name: "quotas" }))
      if (quota.owner.kind === kind) quotas.set(quota.owner.name, quota);
    const plan = planAccounts(list, {
      kind,
      span,
      zone,
      quotas,
      units: accounting.query({ name: "units", kind }),
      byLogin: (login) => accounting.query({ name: "user-by-login", login }),
      everybody: list.accounts.some(({ groups, isForAll }) => isForAll || groups.length > 0)
        ? await this.#everybody()
        : [],
    });
    return { list, plan };
  }

  async #everybody(): Promise<readonly User[]> {
    const found: User[] = [];
    for (let after: UserId | undefined; ; ) {
      const users = this.#deps.accounting.query({
        name: "users-after",
        limit: usersAtOnce,
        ...defined({ after }),
      });
      found.push(...users.filter(({ closed }) => !closed));
      after = users.at(-1)?.id;
      if (users.length < usersAtOnce) return found;
      await this.#deps.clock.sleep(0);
    }
  }
}

const countsOf = ({
  units,
  members,
  refused,
  unlimited,
  credit,
}: AccountPlan): Omit<AccountCounts, "ignored"> => {
  const added = units.filter(({ isNew }) => isNew).length;
  const changed = units.filter(({ isNew, quota }) => !isNew && quota).length;
  return {
    added,
    changed,
    unchanged: units.length - added - changed,
    members: members.length,
    unlimited,
    refused,
    credit,
  };
};
