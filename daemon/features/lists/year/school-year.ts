// Starts a new school year in one undoable step: imports the list of current pupils, sets an end date for
// leavers, and grants credit and a quota.
import type { Core } from "#core.ts";
import { isWithinReach } from "#domain/access/role-permissions.ts";
import { firstDayOfNextSpan, type Span } from "#domain/calendar.ts";
import { defined } from "#domain/defined.ts";
import { type CommandId, type UserId, undoIdOf } from "#domain/ids.ts";
import type { Quota } from "#domain/limits/quota.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { type Money, money } from "#domain/money/money.ts";
import { includesGroup } from "#domain/people/group-nesting.ts";
import { isUserActive, type User } from "#domain/people/user.ts";
import { badInput, isRefusal, type Refusal } from "#domain/refusal.ts";
import { foldForSearch } from "#domain/search-text.ts";
import type { Importing } from "#http/previews.ts";
import { flatMapInTurns, inTurns, yieldToEventLoop } from "#runtime/event-loop.ts";
import { forEachConcurrently } from "../concurrency.ts";
import { type CreditImportDeps, findCurrentBooking } from "../credit/booked-lists.ts";
import type {
  ImportChoices,
  ImportResult,
  ImportUndoResult,
  PeopleImporter,
  PlannedImport,
} from "../importer.ts";
import { toRefusedRow } from "../reading/refused-rows.ts";
import type { ImportRecords, YearRecord } from "../undo-records.ts";
import type { PersonRow } from "../user-import-plan.ts";

export interface YearChoices extends ImportChoices {
  /** The group that every imported user joins. Only members of this group can be marked as leaving. */
  readonly group: string;
  /** When the leavers' accounts end, in ms since 1970, unless they end earlier. If absent, nobody leaves. */
  readonly leaveAt?: number | undefined;
  /**
   * Free credit for everyone in the imported list of pupils, valid through the day `until`. Each user gets it
   * once, even if the import is repeated.
   */
  readonly grant?: { readonly amount: Money; readonly until: string } | undefined;
  /** A page quota for each member of the group. */
  readonly quota?: { readonly pages: number; readonly span: Span } | undefined;
}

export interface YearSums {
  /** The number of group members, not counting leavers. */
  readonly people: number;
  /** The total credit of everyone in the group or the list. */
  readonly credit: number;
}

interface YearResult extends ImportResult {
  /** Those whose end was set. */
  readonly leavers: readonly User[];
  readonly granted: number;
  readonly before: YearSums;
  readonly after: YearSums;
}

export interface PlannedYear extends PlannedImport {
  readonly members: readonly User[];
  readonly leavers: readonly User[];
}

interface SchoolYearDeps extends CreditImportDeps, Pick<Core, "scope"> {
  readonly importer: Pick<PeopleImporter, "findRecord" | "plan" | "carryOut" | "undo" | "within">;
  readonly records: Pick<ImportRecords, "extend" | "toReadOnly">;
  readonly now: () => number;
  readonly zone: string;
}

/** Users read per query. */
const usersPerPage = 200;

export class SchoolYear {
  readonly #deps: SchoolYearDeps;

  constructor(context: SchoolYearDeps) {
    this.#deps = context;
  }

  /** Returns a school year in which only the people of the caller's sites and departments come and leave. */
  within(caller: Importing): SchoolYear {
    const { accounting, scope, isRehearsal } = caller;
    return new SchoolYear({
      ...this.#deps,
      accounting,
      importer: this.#deps.importer.within(caller),
      ...defined({ scope, records: isRehearsal && this.#deps.records.toReadOnly() }),
    });
  }

  /** Reads the list, and works out who comes and who leaves. */
  async plan(file: AsyncIterable<Uint8Array>, choices: YearChoices): Promise<PlannedYear | Refusal> {
    const { group, leaveAt, quota } = choices;
    // A group's quota holds at all sites.
    if (quota && this.#deps.scope) return badInput("pages", "outside");
    const planned = await this.#deps.importer.plan(file, { ...choices, listsEverybody: true });
    if (isRefusal(planned)) return planned;
    if (quota && wouldWidenOffer(this.#quotaOf(group), quota.span)) return badInput("pages", "other-period");
    const { mentioned, needsColumns } = planned.reading;
    const listed = new Set([...listAllRows(planned).map(({ login }) => login), ...mentioned]);
    const isListed = ({ login, logins = [] }: User): boolean =>
      [login, ...logins].some((each) => listed.has(each));
    const members = await this.#members(group);
    const leavers =
      leaveAt === undefined || needsColumns
        ? []
        : members.filter((user) => mayLeave(user) && !isListed(user) && (user.endsAt ?? leaveAt) >= leaveAt);
    return { ...planned, members, leavers };
  }

  async carryOut(planned: PlannedYear, by: Actor, choices: YearChoices): Promise<YearResult> {
    const { accounting, zone, importer, records, caughtUp } = this.#deps;
    const before = await this.#sums(planned, choices.group);
    const imported = await importer.carryOut(planned, by, choices);
    await caughtUp();
    const year = await this.#recordOf(planned, choices);
    await records.extend(imported.id, { year });
    const refused = [...imported.refused];
    const accept = (what: string | undefined, outcome: unknown): boolean => {
      if (isRefusal(outcome)) refused.push(toRefusedRow(0, what ?? "", outcome));
      return !isRefusal(outcome);
    };
    const leavers: User[] = [];
    let granted = 0;
    await forEachConcurrently(planned.leavers, async (user) => {
      const change = { endsAt: year.leaveAt };
      if (accept(user.login, await accounting.execute({ name: "change-user", by, user: user.id, change })))
        leavers.push(user);
    });
    await forEachConcurrently(year.grants, async ({ user, id, amount, next }) => {
      const grant = { user, amount: money(amount), next, zone, reason: choices.reason };
      const outcome = await accounting.execute({ name: "grant-credit", by, id: id as CommandId, ...grant });
      if (accept(accounting.query({ name: "user", id: user })?.login, outcome)) granted++;
    });
    const quota = year.quota && { ...year.quota.after, now: true as const };
    if (quota) accept(choices.group, await accounting.execute({ name: "set-quota", by, quota }));
    const after = await this.#sums(planned, choices.group, choices.leaveAt);
    return { ...imported, refused, leavers, granted, before, after };
  }

  /**
   * Undoes the import that started a school year, for all users or just for the user `only`. Users who have
   * since printed, paid or been edited are left unchanged.
   */
  async undo(id: string, by: Actor, only?: UserId): Promise<ImportUndoResult | Refusal> {
    const { accounting, findBooking, caughtUp, importer, zone } = this.#deps;
    const year = (await importer.findRecord(id))?.year;
    if (!year) return importer.undo(id, by, { only });
    await caughtUp();
    const undone = new Set<string>();
    const retained = new Set<string>();
    const isSelected = ({ user }: { readonly user: UserId }): boolean => only === undefined || user === only;
    await forEachConcurrently(year.leavers.filter(isSelected), async ({ user, endsAt = 0 }) => {
      const now = accounting.query({ name: "user", id: user });
      // Somebody who was to leave on that day anyway was not changed.
      if (now?.endsAt !== year.leaveAt || endsAt === year.leaveAt) return;
      const isBack =
        !now.closed &&
        !isRefusal(await accounting.execute({ name: "change-user", by, user, change: { endsAt } }));
      (isBack ? undone : retained).add(user);
    });
    await forEachConcurrently(year.grants.filter(isSelected), async ({ user, id: grant, amount, next }) => {
      if (!findBooking(grant as CommandId)) return;
      const taken = { user, amount: money(amount), next, zone, reason: "import undone" };
      const outcome = await accounting.execute({
        name: "take-back-grant",
        by,
        id: undoIdOf(grant),
        ...taken,
      });
      (isRefusal(outcome) ? retained : undone).add(user);
    });
    const isQuotaBack = year.quota && only === undefined && (await this.#restoreQuota(year.quota, by));
    const result = await importer.undo(id, by, { only, undone, kept: retained });
    // The count is of people, but 0 would say that nothing was undone.
    return isQuotaBack && !isRefusal(result) ? { ...result, undone: Math.max(1, result.undone) } : result;
  }

  /** Returns whether that changed the quota. */
  async #restoreQuota({ before, after }: NonNullable<YearRecord["quota"]>, by: Actor): Promise<boolean> {
    const now = this.#quotaOf(after.owner.name);
    if (JSON.stringify(now?.limits) !== JSON.stringify(after.limits)) return false;
    const { version: _version, ...former } = before ?? { ...after, limits: {} };
    const outcome = await this.#deps.accounting.execute({
      name: "set-quota",
      by,
      quota: { ...former, now: true },
    });
    const hasChanged =
      former.span !== after.span || JSON.stringify(former.limits) !== JSON.stringify(after.limits);
    return hasChanged && !isRefusal(outcome);
  }

  /**
   * Returns the command id for giving a user this school year's free credit, or undefined if they already
   * have it.
   */
  #grantIdFor(user: UserId, until: string): string | undefined {
    const { id, booking } = findCurrentBooking(this.#deps, `year.${until}.${user}`);
    return booking ? undefined : id;
  }

  async #recordOf(
    planned: PlannedYear,
    { group, leaveAt = 0, grant, quota }: YearChoices,
  ): Promise<YearRecord> {
    const { zone } = this.#deps;
    const people = await this.#findUserIds(rowsOf(planned));
    const before = this.#quotaOf(group);
    const after: Quota | undefined = quota && {
      owner: { kind: "group", name: group },
      limits: { ...keepLimits(before, quota.span), pages: quota.pages },
      ...defined({ offered: before?.offered, sheets: before?.sheets }),
      span: quota.span,
      zone,
    };
    return {
      leaveAt,
      leavers: planned.leavers.map(({ id: user, endsAt }) => ({ user, ...defined({ endsAt }) })),
      grants: grant
        ? await flatMapInTurns(people, (user) => {
            const id = this.#grantIdFor(user, grant.until);
            return id === undefined
              ? []
              : [{ user, id, amount: grant.amount, next: firstDayOfNextSpan("day", grant.until) }];
          })
        : [],
      ...(after ? { quota: { after, ...defined({ before }) } } : {}),
    };
  }

  #quotaOf = (group: string): Quota | undefined =>
    this.#deps.accounting
      .query({ name: "quotas" })
      .find(({ owner }) => owner.kind === "group" && foldForSearch(owner.name) === foldForSearch(group));

  #isMember = (group: string, user: User): boolean =>
    isUserActive(user, this.#deps.now()) &&
    user.visit === undefined &&
    includesGroup(this.#deps.accounting.query({ name: "groups-of", member: user }), group) &&
    isWithinReach(this.#deps.scope?.reach ?? "everywhere", user);

  async #members(group: string): Promise<readonly User[]> {
    const { accounting } = this.#deps;
    const found: User[] = [];
    for (let after: UserId | undefined; ;) {
      const page = accounting.query({ name: "users-after", limit: usersPerPage, ...defined({ after }) });
      found.push(...page.filter((user) => this.#isMember(group, user)));
      after = page.at(-1)?.id;
      if (page.length < usersPerPage) return found;
      await yieldToEventLoop();
    }
  }

  #findUserIds = (rows: readonly PersonRow[]): Promise<UserId[]> =>
    flatMapInTurns(
      rows,
      ({ login }) => this.#deps.accounting.query({ name: "user-by-login", login })?.id ?? [],
    );

  /** Counts the members who stay beyond `leaveAt`, and adds up the credit of members and listed people. */
  async #sums(planned: PlannedYear, group: string, leaveAt = -1): Promise<YearSums> {
    const { accounting } = this.#deps;
    const ids = new Set([
      ...planned.members.map(({ id }) => id),
      ...(await this.#findUserIds(rowsOf(planned))),
    ]);
    const sums = { people: 0, credit: 0 };
    for await (const id of inTurns(ids)) {
      const user = accounting.query({ name: "user", id });
      if (user && this.#isMember(group, user) && (user.endsAt ?? Infinity) > leaveAt) sums.people++;
      sums.credit += accounting.query({ name: "user-credit", user: id })?.balance ?? 0;
    }
    return sums;
  }
}

/** A quota has one period, so its limits cannot stay when the pages get another. A limit of 0 fits any period. */
const keepLimits = (quota: Quota | undefined, span: Span): Quota["limits"] =>
  Object.fromEntries(
    Object.entries(quota?.limits ?? {}).filter(([, limit]) => quota?.span === span || limit === 0),
  );

/** Without its limits on colour and money, a quota that offers would offer every page in colour. */
const wouldWidenOffer = (quota: Quota | undefined, span: Span): boolean =>
  quota?.offered !== undefined && quota.span !== span && Boolean(quota.limits.color || quota.limits.amount);

/** The rows of those who stay or come. */
const rowsOf = (planned: PlannedImport): readonly PersonRow[] =>
  listAllRows(planned).filter(({ isOff }) => !isOff);

const listAllRows = ({ plan }: PlannedImport): readonly PersonRow[] => [
  ...plan.added,
  ...plan.changed.map(({ to }) => to),
  ...plan.same,
];

/**
 * Says whether the import is allowed to mark a user as leaving when they are missing from the new year's list
 * of pupils. Users from a directory leave only when the directory says so, and users with a role always stay.
 */
const mayLeave = ({ roles = [], sources = [] }: User): boolean => roles.length === 0 && sources.length === 0;
