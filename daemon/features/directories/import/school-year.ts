// A new school year in one act: a list of everybody who stays or comes, those who leave, credit and a quota; and the way back.
import { dayAfter, type Span } from "../../../domain/calendar.ts";
import { defined } from "../../../domain/defined.ts";
import type { CommandId, UserId } from "../../../domain/ids.ts";
import type { Actor } from "../../../domain/ledger.ts";
import { type Money, money } from "../../../domain/money.ts";
import { plain } from "../../../domain/plain.ts";
import type { Quota } from "../../../domain/quota.ts";
import { isRefusal, type Refusal, refuse } from "../../../domain/refusal.ts";
import { isPresent, type User } from "../../../domain/user.ts";
import type { ImportRecords, YearRecord } from "./import-records.ts";
import type { ImportChoices, ImportResult, PeopleImporter, Preview, TakenBack } from "./importer.ts";
import { nextGift, type OpeningCreditDeps } from "./opening-credit.ts";
import type { PersonRow } from "./plan.ts";
import { listBytes } from "../../../runtime/sheets/sheet-reader.ts";
import { together } from "./together.ts";

export interface YearChoices extends ImportChoices {
  /** Only people of this group leave, and everybody in the list joins it. */
  readonly group: string;
  /** Last moment of those who leave, ms since 1970. Absent: no user leaves. */
  readonly leaveAt?: number | undefined;
  /** Credit for each person of the list, until the end of a day: once for each of them, however often the year is begun. */
  readonly grant?: { readonly amount: Money; readonly until: string } | undefined;
  /** Pages for each person of the group. */
  readonly quota?: { readonly pages: number; readonly span: Span } | undefined;
}

export interface YearSums {
  /** People of the group, without those who leave. */
  readonly people: number;
  /** Credit of the people of the group and the list. */
  readonly credit: number;
}

interface YearCounts {
  readonly granted: number;
  readonly before: YearSums;
  readonly after: YearSums;
}

export type YearPreview = Preview & YearCounts & { readonly leavers: readonly User[] };
export type YearResult = ImportResult & YearCounts & { readonly left: number };

interface SchoolYearDeps extends OpeningCreditDeps {
  readonly importer: Pick<PeopleImporter, "preview" | "run" | "undo">;
  readonly records: Pick<ImportRecords, "read" | "extend">;
  readonly now: () => number;
  readonly zone: string;
}

/** People of one page of a query. */
const pageOfPeople = 1_000;

export class SchoolYear {
  readonly #deps: SchoolYearDeps;

  constructor(deps: SchoolYearDeps) {
    this.#deps = deps;
  }

  /** Changes nothing. */
  async preview(file: AsyncIterable<Uint8Array>, choices: YearChoices): Promise<YearPreview | Refusal> {
    const { group, leaveAt, grant } = choices;
    const read = await this.#deps.importer.preview(file, choices);
    if (isRefusal(read)) return read;
    const rows = rowsOf(read);
    const listed = new Set(rows.map(({ login }) => login));
    const members = this.#members(group);
    const leavers =
      leaveAt === undefined ? [] : members.filter((user) => mayLeave(user) && !listed.has(user.login));
    const before = this.#sums(members, rows);
    const opening = (read.credit?.after ?? 0) - (read.credit?.before ?? 0);
    const here = new Set(members.map(({ login }) => login));
    const joining = rows.filter(({ login, groups }) => !here.has(login) && isOf(groups, group)).length;
    const people = before.people + joining - leavers.length;
    if (grant) await this.#deps.caughtUp();
    const granted = grant ? rows.filter(({ login }) => this.#isDue(login, grant.until)).length : 0;
    const after = { people, credit: before.credit + opening + granted * (grant?.amount ?? 0) };
    return { ...read, leavers, granted, before, after };
  }

  async run(file: AsyncIterable<Uint8Array>, by: Actor, choices: YearChoices): Promise<YearResult | Refusal> {
    const { accounting, zone, importer, records } = this.#deps;
    const bytes = await listBytes(file);
    if (bytes === "too-large") return refuse("bad-input", { field: "file", detail: "list-too-large" });
    const read = await this.preview(once(bytes), choices);
    if (isRefusal(read)) return read;
    const imported = await importer.run(once(bytes), by, choices);
    if (isRefusal(imported)) return imported;
    const year = this.#recordOf(read, choices);
    await records.extend(imported.id, { year });
    let left = 0;
    let granted = 0;
    await together(year.leavers, async ({ user }) => {
      const ended = await accounting.execute({
        name: "change-user",
        by,
        user,
        change: { endsAt: year.leaveAt },
      });
      if (!isRefusal(ended)) left++;
    });
    await together(year.grants, async ({ user, id, amount, next }) => {
      const grant = { user, amount: money(amount), next, zone, reason: choices.reason };
      const given = await accounting.execute({ name: "grant-credit", by, id: id as CommandId, ...grant });
      if (!isRefusal(given)) granted++;
    });
    if (year.quota)
      await accounting.execute({ name: "set-quota", by, quota: { ...year.quota.after, now: true } });
    const stays = this.#members(choices.group).filter(
      ({ endsAt }) => endsAt === undefined || endsAt !== choices.leaveAt,
    );
    const after = {
      people: stays.length,
      credit: this.#sums(this.#members(choices.group), rowsOf(read)).credit,
    };
    return { ...imported, left, granted, before: read.before, after };
  }

  /** Takes a school year back. People who printed, paid or were changed since stay as they are. `only`: of one person. */
  async undo(id: string, by: Actor, only?: UserId): Promise<TakenBack | Refusal> {
    const { accounting, isBooked, caughtUp, importer, records, zone } = this.#deps;
    const year = (await records.read(id))?.year;
    if (!year) return importer.undo(id, by, { only });
    await caughtUp();
    const undone = new Set<string>();
    const kept = new Set<string>();
    const isMeant = ({ user }: { readonly user: UserId }): boolean => only === undefined || user === only;
    await together(year.leavers.filter(isMeant), async ({ user, endsAt = 0 }) => {
      const now = accounting.query({ name: "user", id: user });
      if (now?.endsAt !== year.leaveAt) return;
      const isBack =
        !now.closed &&
        !isRefusal(await accounting.execute({ name: "change-user", by, user, change: { endsAt } }));
      (isBack ? undone : kept).add(user);
    });
    await together(year.grants.filter(isMeant), async ({ user, id: grant, amount, next }) => {
      if (!isBooked(grant as CommandId)) return;
      const taken = { user, amount: money(amount), next, zone, reason: "import undone" };
      const outcome = await accounting.execute({
        name: "take-back-grant",
        by,
        id: `${grant}.back` as CommandId,
        ...taken,
      });
      (isRefusal(outcome) ? kept : undone).add(user);
    });
    if (year.quota && only === undefined) await this.#restoreQuota(year.quota, by);
    return importer.undo(id, by, { only, undone, kept });
  }

  async #restoreQuota({ before, after }: NonNullable<YearRecord["quota"]>, by: Actor): Promise<void> {
    const now = this.#quotaOf(after.owner.name);
    if (JSON.stringify(now?.limits) !== JSON.stringify(after.limits)) return;
    const { version: _version, ...former } = before ?? { ...after, limits: {} };
    await this.#deps.accounting.execute({ name: "set-quota", by, quota: { ...former, now: true } });
  }

  #isDue(login: string, until: string): boolean {
    const user = this.#deps.accounting.query({ name: "user-by-login", login });
    return user === undefined || this.#grantOf(user.id, until) !== undefined;
  }

  /** undefined: they have the credit of this year already. */
  #grantOf = (user: UserId, until: string): string | undefined =>
    nextGift(this.#deps.isBooked, `year.${until}.${user}`);

  #recordOf(read: YearPreview, { group, leaveAt = 0, grant, quota }: YearChoices): YearRecord {
    const { accounting, zone } = this.#deps;
    const people = rowsOf(read).flatMap(
      ({ login }) => accounting.query({ name: "user-by-login", login }) ?? [],
    );
    const after: Quota | undefined = quota && {
      owner: { kind: "group", name: group },
      limits: { pages: quota.pages },
      span: quota.span,
      zone,
    };
    return {
      leaveAt,
      leavers: read.leavers.map(({ id: user, endsAt }) => ({ user, ...defined({ endsAt }) })),
      grants: grant
        ? people.flatMap(({ id: user }) => {
            const id = this.#grantOf(user, grant.until);
            return id === undefined
              ? []
              : [{ user, id, amount: grant.amount, next: dayAfter("day", grant.until) }];
          })
        : [],
      ...(after ? { quota: { after, ...defined({ before: this.#quotaOf(group) }) } } : {}),
    };
  }

  #quotaOf = (group: string): Quota | undefined =>
    this.#deps.accounting
      .query({ name: "quotas" })
      .find(({ owner }) => owner.kind === "group" && plain(owner.name) === plain(group));

  #members(group: string): readonly User[] {
    const { accounting, now } = this.#deps;
    const found: User[] = [];
    for (let after: UserId | undefined; ; ) {
      const page = accounting.query({ name: "users-after", limit: pageOfPeople, ...defined({ after }) });
      found.push(
        ...page.filter(
          (user) => isPresent(user, now()) && user.visit === undefined && isOf(user.groups, group),
        ),
      );
      after = page.at(-1)?.id;
      if (page.length < pageOfPeople) return found;
    }
  }

  #sums(members: readonly User[], rows: readonly PersonRow[]): YearSums {
    const { accounting } = this.#deps;
    const listed = rows.flatMap(({ login }) => accounting.query({ name: "user-by-login", login })?.id ?? []);
    const people = new Set([...members.map(({ id }) => id), ...listed]);
    const credit = [...people].reduce(
      (sum, user) => sum + (accounting.query({ name: "user-credit", user })?.balance ?? 0),
      0,
    );
    return { people: members.length, credit };
  }
}

async function* once(bytes: Uint8Array): AsyncGenerator<Uint8Array> {
  yield bytes;
}

const rowsOf = ({ plan }: Preview): readonly PersonRow[] => [
  ...plan.added,
  ...plan.changed.map(({ to }) => to),
  ...plan.same,
];

const isOf = (groups: readonly string[] = [], group: string): boolean =>
  groups.some((each) => plain(each) === plain(group));

/** Says whether a missing person may leave: those of a directory leave when it says so, and those with a role stay. */
const mayLeave = ({ roles = [], sources = [] }: User): boolean => roles.length === 0 && sources.length === 0;
