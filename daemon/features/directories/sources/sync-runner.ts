// Synchronises users from directories and list files: on schedule, on request, or as a preview. Users are
// written in small batches, so that printing and web requests are not held up.

import type { ErasedPeople } from "#books/index.ts";
import type { Core } from "#core.ts";
import type { Actor } from "#domain/access/actor.ts";
import { defined } from "#domain/defined.ts";
import type { SourceName } from "#domain/ids.ts";
import type { Money } from "#domain/money/money.ts";
import { isRenaming } from "#domain/people/person-names.ts";
import {
  type DoubtedUnit,
  listsEverybody,
  type RunCounts,
  readsChanges,
  type Source,
  type SourceRun,
} from "#domain/people/user-source.ts";
import { isRefusal, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import {
  creditTermsOf,
  forEachConcurrently,
  lacksRight,
  rememberSender,
  rowProblemOf,
  type TermsChange,
} from "#features/lists/index.ts";
import { closeUser } from "#features/people/index.ts";
import { finishInTurns, inTurns } from "#runtime/event-loop.ts";
import { runEvery } from "#runtime/periodic-tasks.ts";
import type { UnusedParts } from "#runtime/sheets/unused.ts";
import { isSupann } from "./affiliations.ts";
import { type CloudOptions, cloudOptions } from "./clouds/cloud-settings.ts";
import { digestPerson, type KnownUsers, loadKnownUsers } from "./known-users.ts";
import type { DirectorySample } from "./ldap-reader.ts";
import { type DirectoryOptions, directoryOptions } from "./ldap-settings.ts";
import { ListEraser } from "./list-eraser.ts";
import { ListFiles } from "./list-files.ts";
import { listOptions, type RowAnswers } from "./list-options.ts";
import { type ListToRead, readList } from "./list-reader.ts";
import { findDoubtedUnits, holdBack, readUnitNames, withUnitNames } from "./renamed-units.ts";
import { keepRunAlive } from "./run-heartbeat.ts";
import {
  loadCloudReader,
  loadDirectoryReader,
  type OpeningDeps,
  type OpenSource,
  openList,
  openSource,
} from "./source-opening.ts";
import type { PersonProblem } from "./source-person.ts";
import { isSourceProblem, type SourceProblem } from "./source-problem.ts";
import {
  countPresent,
  displayNameOf,
  hasTooManyLeavers,
  type KnownPerson,
  type RunProgress,
  type SameGroups,
  SourceComparison,
  withoutReplacements,
} from "./sync-plan.ts";
import { type DueRun, dueRun } from "./sync-schedule.ts";
import { creditId, listUnbookedCredit, type RunContext, setUnitTitles, syncPerson } from "./sync-writes.ts";

export interface SourceRunsDeps extends OpeningDeps, Pick<Core, "box" | "log"> {
  readonly accounting: Pick<Core["accounting"], "query" | "execute" | "rehearse">;
  /** The folder of the list files that serve as sources. */
  readonly folder: string;
  /** False on non-voting boxes, which run no scheduled synchronisations. */
  readonly mayRead: boolean;
}

/** The names of the people whom a run adds, changes, renames and removes. */
interface RunChanges extends Record<"added" | "changed" | "renamed" | "left", string[]> {
  /** True if so many users leave that an administrator must confirm. */
  asks: boolean;
}

const noChanges = (): RunChanges => ({ added: [], changed: [], renamed: [], left: [], asks: false });

/** What a synchronisation run would do. */
export interface RunPreview extends RunChanges {
  readonly read: number;
  readonly memberships: readonly SameGroups[];
  readonly problems: readonly PersonProblem[];
  readonly unused: UnusedParts | undefined;
}

interface RunRequest {
  readonly by: Actor;
  readonly full: boolean;
  /** The number of departing users whose removal an administrator has confirmed. */
  readonly leavers?: number;
  readonly same?: RowAnswers | undefined;
  /** The answer to whether a unit that seems renamed is the same. */
  readonly unit?: Pick<DoubtedUnit, "kind" | "name"> & { readonly isSame: boolean };
}

/** How many users are written at once, in one batch. A larger batch would delay the release of print jobs. */
const concurrency = 16;
const checkIntervalMs = 60_000;
/** The most problems with individual users that are kept from one synchronisation. */
const maxProblems = 1_000;

export class SourceRuns {
  readonly #deps: SourceRunsDeps;
  readonly #by: Actor;
  readonly #files: ListFiles;
  readonly #eraser: ListEraser;
  readonly #progress = new Map<SourceName, RunProgress>();
  readonly #problems = new Map<SourceName, readonly PersonProblem[]>();
  readonly #unused = new Map<SourceName, UnusedParts | undefined>();
  readonly #running = new Map<SourceName, Promise<unknown>>();
  readonly #stopping = new AbortController();

  constructor(context: SourceRunsDeps) {
    this.#deps = context;
    this.#by = { kind: "box", name: context.box };
    this.#files = new ListFiles(context.folder);
    this.#eraser = new ListEraser(context, this.#files);
  }

  get #isStopped(): boolean {
    return this.#stopping.signal.aborted;
  }

  /** Starts the scheduler. Returns a function that stops it and any run in progress. */
  start(): () => Promise<void> {
    const { clock, log, mayRead } = this.#deps;
    const task = mayRead
      ? runEvery(checkIntervalMs, "read people from their sources", () => this.runDue(), { clock, log })
      : undefined;
    return async () => {
      this.#stopping.abort();
      await task?.stop();
      await Promise.all(this.#running.values());
    };
  }

  /** Synchronises the user sources that are due, one after the other: all, or `only` one. */
  async runDue(only?: SourceName): Promise<void> {
    for (const source of this.#deps.accounting.query({ name: "sources" })) {
      const due =
        source.paused || source.name !== (only ?? source.name) ? undefined : await this.#due(source);
      if (due === undefined || this.#isStopped) continue;
      const started = await this.#begin(source, { by: this.#by, full: due === "full" });
      if (!isRefusal(started)) await started.ended;
    }
  }

  /** Starts synchronising a user source, and returns while that continues in the background. */
  async run(name: SourceName, request: RunRequest): Promise<SourceRun | Refusal> {
    const source = this.#deps.accounting.query({ name: "source", source: name });
    if (!source) return notFound("source", name);
    const started = (await this.#renameUnit(name, request)) ?? (await this.#begin(source, request));
    return isRefusal(started) ? started : started.run;
  }

  /** Gives a unit the name that its source has for it now, if the request says that they are the same. */
  async #renameUnit(source: SourceName, { by, unit }: RunRequest): Promise<Refusal | undefined> {
    const { accounting } = this.#deps;
    if (!unit) return undefined;
    const { kind, name, isSame } = unit;
    const { doubts = [] } = accounting.query({ name: "run", source }) ?? {};
    const title = doubts.find((each) => each.kind === kind && each.name === name)?.now;
    if (title === undefined) return notFound(kind, name);
    const renamed =
      isSame &&
      (await accounting.execute({ name: "set-unit", by, unit: { kind, name, title, knownAs: title } }));
    return isRefusal(renamed) ? renamed : undefined;
  }

  /** Lists the units that seem renamed, except one that the request says is another. */
  async #findDoubts(
    { comparison, known }: RunComparison,
    open: SourceRun["doubts"],
    answered: RunRequest["unit"],
  ): Promise<DoubtedUnit[]> {
    const { accounting } = this.#deps;
    if (!accounting.query({ name: "every-box-updated" })) return [];
    const doubts = await finishInTurns(findDoubtedUnits(accounting, comparison.changed, known, open));
    return doubts.filter(({ kind, name }) => kind !== answered?.kind || name !== answered.name);
  }

  /** Reads the whole user source, and rehearses its synchronisation with all leavers confirmed. */
  async preview(source: Source, by: Actor = this.#by): Promise<RunPreview | SourceProblem> {
    const compared = await this.#compare(source, true).finally(() => this.#progress.delete(source.name));
    if (isSourceProblem(compared)) return compared;
    const { comparison, unused } = compared;
    const accounting = this.#deps.accounting.rehearse();
    const before = accounting.query({ name: "run", source: source.name });
    const next = { source: source.name, run: (before?.run ?? 0) + 1, box: this.#deps.box, full: true };
    await accounting.execute({ name: "begin-run", by: this.#by, ...next });
    const run = accounting.query({ name: "run", source: source.name }) ?? next;
    const rehearsal = new SourceRuns({ ...this.#deps, accounting, pins: { add: () => undefined } });
    const done = noChanges();
    await rehearsal.#apply(
      source,
      run,
      { by, full: true, leavers: Number.POSITIVE_INFINITY },
      compared,
      done,
    );
    const memberships = [...comparison.memberships.values()];
    return { ...done, read: comparison.read, memberships, problems: rehearsal.problems(source.name), unused };
  }

  /** Tests unsaved options of a directory or a cloud by reading ten users. */
  async try(
    options: DirectoryOptions | CloudOptions,
    password: string | undefined,
    clientKey?: string,
  ): Promise<DirectorySample | SourceProblem> {
    if (!("address" in options))
      return (await loadCloudReader()).tryCloud({
        ...this.#deps,
        signal: this.#stopping.signal,
        options,
        secret: password,
      });
    const { tryDirectory } = await loadDirectoryReader();
    return tryDirectory({ options, password, clientKey, clock: this.#deps.clock });
  }

  /**
   * Returns the opening balances, groups and credit limits that a list file would give. Balances that this
   * source has already given are left out. If `document` is given, it is read instead of the stored file.
   */
  async dueGifts(
    list: Omit<ListToRead, "known">,
    document?: AsyncIterable<Uint8Array>,
  ): Promise<{ readonly credits: readonly Money[]; readonly changes: readonly TermsChange[] }> {
    const { accounting, findBooking } = this.#deps;
    const { source } = list;
    const { known } = await loadKnownUsers(this.#deps, source);
    const pages = document
      ? readList(this.#deps, { ...list, known }, document)
      : await openList(this.#deps, this.#files, { ...list, known }).then((opened) =>
          isSourceProblem(opened) ? [] : opened.pages,
        );
    const due: Money[] = [];
    const changes: TermsChange[] = [];
    for await (const page of pages)
      for (const { person, waiting } of page) {
        if (waiting) changes.push({ after: waiting });
        const amount = person?.credit;
        const user = known.get(person?.id ?? "")?.user;
        if (amount !== undefined && amount > 0 && !(user && findBooking(creditId(source, user))))
          due.push(amount);
        if (person)
          changes.push({
            before: user && accounting.query({ name: "user", id: user }),
            after: person.fields,
          });
      }
    return { credits: due, changes };
  }

  /** Saves an uploaded file in the lists folder. From now on it is applied with the rights of `sender`. */
  keepFile(name: string, bytes: Uint8Array, sender: Actor): Promise<void> {
    return this.#files.save(name, bytes, rememberSender(this.#deps.accounting, sender));
  }

  forgetLogins(isErased: (login: string, at: number) => boolean): Promise<void> {
    return this.#files.forgetLogins(isErased);
  }

  eraseFromLists(erased: ErasedPeople): Promise<void> {
    for (const [source, problems] of this.#problems) {
      const at = this.#deps.accounting.query({ name: "run", source })?.startedAt ?? 0;
      const cut = (text: string): string => erased.cutOutOf(text, at, "typed");
      this.#problems.set(
        source,
        problems.map(({ row, why, what }) => ({ row: cut(row), why, what: cut(what) })),
      );
    }
    return this.#eraser.erase(erased);
  }

  progress(source: SourceName): RunProgress | undefined {
    return this.#progress.get(source);
  }

  /** The per-user problems of the last run, if it ran on this box. */
  problems(source: SourceName): readonly PersonProblem[] {
    return this.#problems.get(source) ?? [];
  }

  /** What the last run did not use of its list, if it ran on this box. */
  unused(source: SourceName): UnusedParts | undefined {
    return this.#unused.get(source);
  }

  async #due(source: Source): Promise<DueRun> {
    const { name, kind, options } = source;
    if (kind === "scim") return this.#deps.pushedSources?.isDue(this.#deps, source) ? "full" : undefined;
    const { accounting, clock, zone, box } = this.#deps;
    const run = accounting.query({ name: "run", source: name });
    if (kind === "directory" || kind === "cloud") {
      const { data } = (kind === "cloud" ? cloudOptions : directoryOptions).safeParse(options);
      return data && dueRun(data.schedule, run, clock.now(), zone);
    }
    const { data } = listOptions.safeParse(options);
    if (!data || (data.box ?? box) !== box) return undefined;
    const marker = await this.#files.markerOf(data.file);
    // Wait until the file has been unchanged for a while, in case it is still being copied.
    const isSettled =
      marker !== undefined && clock.now() - Number(marker.split(":")[0]) > checkIntervalMs / 2;
    return isSettled && marker !== run?.marker ? "full" : undefined;
  }

  async #begin(
    source: Source,
    request: RunRequest,
  ): Promise<{ readonly run: SourceRun; readonly ended: Promise<void> } | Refusal> {
    const { accounting, box } = this.#deps;
    const before = accounting.query({ name: "run", source: source.name });
    const number = (before?.run ?? 0) + 1;
    const { by, full } = request;
    const isRunningHere =
      this.#running.has(source.name) && before?.box === box && before.endedAt === undefined;
    if (isRunningHere) return refuse("run-under-way", { name: source.name });
    const run = await accounting.execute({
      name: "begin-run",
      by,
      source: source.name,
      run: number,
      box,
      full,
    });
    if (isRefusal(run)) return run;
    const ended = this.#execute(source, run, request);
    this.#running.set(source.name, ended);
    void ended.finally(() => this.#running.get(source.name) === ended && this.#running.delete(source.name));
    return { run, ended };
  }

  /** Carries out one synchronisation. Never rejects; a failure is stored in the synchronisation's record. */
  async #execute(source: Source, run: SourceRun, request: RunRequest): Promise<void> {
    const { accounting, log } = this.#deps;
    const end = async (result: RunResult): Promise<void> => {
      const command = { name: "end-run", source: source.name, run: run.run, ...result } as const;
      const ended = await accounting.execute({ ...command, by: request.by });
      // The run must end even if whoever started it has lost their rights since.
      if (isRefusal(ended) && lacksRight(ended)) await accounting.execute({ ...command, by: this.#by });
    };
    try {
      const result = await keepRunAlive(this.#deps, run, this.#synchronize(source, run, request));
      if (result.problem !== undefined)
        log.warn("people could not be read", { source: source.name, problem: result.problem });
      await end(result);
    } catch (error) {
      log.error("a run broke off", { source: source.name, error });
      await end({ counts: noCounts, problem: "broken-off" }).catch(() => undefined);
    } finally {
      this.#progress.delete(source.name);
    }
  }

  async #synchronize(source: Source, run: SourceRun, request: RunRequest): Promise<RunResult> {
    const compared = await this.#compare(source, request.full, run.marker, request.same);
    this.#unused.set(source.name, isSourceProblem(compared) ? undefined : compared.unused);
    return isSourceProblem(compared)
      ? { counts: noCounts, ...compared }
      : this.#apply(source, run, request, compared);
  }

  async #apply(
    source: Source,
    run: Pick<SourceRun, "run" | "left" | "marker" | "doubts">,
    { by: requester, full, leavers = 0, unit }: RunRequest,
    compared: RunComparison,
    done = noChanges(),
  ): Promise<RunResult> {
    const { comparison, known, units, titles, sender: by = requester } = compared;
    const problems = comparison.problems.slice(0, maxProblems);
    this.#problems.set(source.name, problems);
    const isWhole = (full || compared.isWhole) && listsEverybody(source);
    const dropped = await finishInTurns(comparison.leavers(isWhole));
    const leaving = dropped.filter(({ isClosedByHand }) => !isClosedByHand);
    done.asks = hasTooManyLeavers(leaving.length, countPresent(known), run.left);
    const needsConfirmation = done.asks && leaving.length > leavers;
    const changed = needsConfirmation ? withoutReplacements(comparison.changed, leaving) : comparison.changed;
    const counts = { ...noCounts, read: comparison.read, refused: comparison.problems.length };
    const count = (counter: "added" | "changed" | "left", name: string): void => {
      done[counter].push(name);
      counts[counter] += 1;
      this.#progress.set(source.name, {
        read: counts.read,
        done: counts.added + counts.changed + counts.left,
        total,
      });
    };
    const total = changed.length + (needsConfirmation ? 0 : leaving.length);
    let isRightMissing = false;
    const report = (problem: PersonProblem): void => {
      counts.refused += 1;
      isRightMissing ||= problem.why.startsWith("no-right");
      if (problems.length < maxProblems) problems.push(problem);
    };
    const terms = creditTermsOf(this.#deps, source);
    const context = { by, source: source.name, run: run.run, report, terms };
    // Process leavers first, so that their logins and cards are free for new users.
    if (!needsConfirmation)
      await forEachInBatches(
        dropped,
        async (person) => void ((await this.#leave(context, person)) && count("left", person.name)),
      );
    const returningIds = new Set(changed.map(({ person }) => person.id));
    const before = known
      .entries()
      .filter(([id, person]) => person.isLeaving && !returningIds.has(id))
      .map(([, person]) => person);
    await this.#closeLeavers(by, [...before, ...leaving]);
    const doubts = await this.#findDoubts(compared, run.doubts, unit);
    await forEachInBatches(holdBack(changed, doubts), async (person) => {
      const { id, login } = person.person;
      const former = known.get(id) ?? this.#deps.accounting.query({ name: "user-by-login", login });
      const change = this.#isStopped ? undefined : await syncPerson(this.#deps, context, person);
      if (change) count(change, displayNameOf(person));
      const { name } = person.person.fields;
      if (change === "changed" && former && name && isRenaming(former, name))
        done.renamed.push(`${former.name} → ${name}`);
    });
    if (this.#isStopped) return { counts, problem: "broken-off" };
    await units.update(this.#deps.accounting, by, source.name);
    if (isSupann(source)) await setUnitTitles(this.#deps, by, source.name, titles);
    // What a directory changed and this requester may not apply is read again by the box's next run.
    const marker = isRightMissing && readsChanges(source) ? run.marker : compared.marker;
    return {
      counts,
      // A run of changes would miss nobody, and so drop the question about the leavers or the units.
      ...defined({ marker: (needsConfirmation || doubts.length > 0) && readsChanges(source) ? "" : marker }),
      ...(doubts.length > 0 ? { doubts } : {}),
      ...(needsConfirmation ? { awaits: leaving.length } : {}),
      ...(leavers > 0 && !needsConfirmation ? { confirmed: true } : {}),
    };
  }

  async #compare(
    source: Source,
    full: boolean,
    since?: string,
    same?: RowAnswers,
  ): Promise<RunComparison | SourceProblem> {
    const { known, units } = await loadKnownUsers(this.#deps, source.name);
    const comparison = new SourceComparison(known, (person) => digestPerson(this.#deps.secrets, person));
    const names = readUnitNames(this.#deps.accounting);
    const opened =
      source.kind === "list"
        ? await openList(this.#deps, this.#files, {
            source: source.name,
            options: listOptions.parse(source.options),
            known,
            same,
          })
        : await openSource(
            { ...this.#deps, signal: this.#stopping.signal },
            source,
            known,
            full ? undefined : since,
          );
    if (isSourceProblem(opened)) return opened;
    const { pages, sender } = opened;
    for (;;) {
      const { done, value } = await pages.next();
      if (done) {
        if (isSourceProblem(value)) return value;
        // Treat an empty result as an error (a broken filter, an empty file, a server being restored), never
        // as a site without users.
        if (full && comparison.read === 0 && listsEverybody(source)) {
          this.#problems.set(source.name, comparison.problems.slice(0, maxProblems));
          return {
            problem: "nobody-found",
            ...(source.kind === "list" ? defined({ marker: value.marker }) : {}),
          };
        }
        const { marker, titles = new Map(), isWhole = false, unused } = value;
        return { comparison, known, units, sender, marker, titles, isWhole, unused };
      }
      for await (const checked of inTurns(value)) {
        const person = checked.person && withUnitNames(checked.person, names);
        comparison.add(person ? { ...checked, person } : checked);
        const user = person && known.get(person.id)?.user;
        if (user) comparison.problems.push(...listUnbookedCredit(this.#deps, source.name, person, user));
      }
      this.#progress.set(source.name, { read: comparison.read, done: 0 });
      if (this.#isStopped) return { problem: "broken-off" };
    }
  }

  async #leave(
    { report, terms: _terms, ...context }: RunContext,
    { user, login, isClosedByHand }: KnownPerson,
  ): Promise<boolean> {
    if (this.#isStopped) return false;
    const left = await this.#deps.accounting.execute({ name: "leave-source", ...context, user });
    if (isClosedByHand) return false; // The account is closed already, so there is nothing to count or report.
    if (!isRefusal(left)) return left.leavingSince !== undefined;
    report({ row: login, why: rowProblemOf(left, "not-now"), what: login });
    return false;
  }

  /**
   * Closes the accounts of users who left, unless a job of theirs is printing. Their remaining credit is kept
   * and listed.
   */
  async #closeLeavers(by: Actor, leavers: readonly KnownPerson[]): Promise<void> {
    const { accounting } = this.#deps;
    await forEachInBatches(leavers, async ({ user: id }) => {
      const user = accounting.query({ name: "user", id });
      if (this.#isStopped || user?.leavingSince === undefined || user.closed) return;
      await closeUser(accounting, user, by, "left");
    });
  }
}

interface RunComparison extends KnownUsers, Pick<OpenSource, "sender"> {
  readonly comparison: SourceComparison;
  readonly marker: string | undefined;
  readonly titles: ReadonlyMap<string, string>;
  readonly isWhole: boolean;
  readonly unused: UnusedParts | undefined;
}

interface RunResult extends Pick<SourceRun, "problem" | "detail" | "awaits" | "doubts" | "marker"> {
  readonly counts: RunCounts;
  readonly confirmed?: boolean;
}

const noCounts = { read: 0, added: 0, changed: 0, left: 0, refused: 0 };

const forEachInBatches = <T>(items: readonly T[], action: (item: T) => Promise<void>): Promise<void> =>
  forEachConcurrently(items, action, concurrency);
