// Reads sources of people: when they are due, when an operator asks, or only to say what would happen. Many people are handed over at a
// time, behind what people at printers and pages ask.
import { createHash } from "node:crypto";
import type { Accounting } from "../../../accounting.ts";
import type { Actor } from "../../../domain/actor.ts";
import { defined } from "../../../domain/defined.ts";
import type { BoxId, CommandId, SourceName, UserId } from "../../../domain/ids.ts";
import type { Money } from "../../../domain/money.ts";
import { isRefusal, type Refusal, refuse } from "../../../domain/refusal.ts";
import type { RunCounts, Source, SourceRun } from "../../../domain/source.ts";
import type { Clock } from "../../../runtime/clock.ts";
import type { Log } from "../../../runtime/log.ts";
import { every } from "../../../runtime/schedule.ts";
import { type Language, say } from "../../../words/index.ts";
import { closePerson } from "../../people/index.ts";
import type { ListPins } from "../list-pins.ts";
import type { Secrets } from "../../../runtime/secrets.ts";
import { type DirectoryOptions, directoryOptions } from "./directory-options.ts";
import type { ReadEnd, ReadPage, TriedDirectory } from "./directory-reader.ts";
import { type ListOptions, listOptions } from "./list-options.ts";
import { fileMarker, keepList, readList } from "./list-reader.ts";
import { userIdOf } from "./person-id.ts";
import { type ChangedPerson, Comparison, isTooMany, type KnownPerson, withoutStandIns } from "./run-plan.ts";
import { type DueRun, dueRun } from "./schedule.ts";
import type { FoundPerson, PersonProblem } from "./source-person.ts";
import { isSourceProblem, type SourceProblem } from "./source-problem.ts";
import { SourceUnits } from "./source-units.ts";
import { affiliationTitle, isSupann } from "./affiliations.ts";

export interface SourceRunsDeps {
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly secrets: Pick<Secrets, "cardIndex" | "codeIndex" | "unseal">;
  readonly pins: Pick<ListPins, "add">;
  /** Says whether the ledger holds a row of this command. */
  readonly isBooked: (id: CommandId) => boolean;
  /** Language of the site: of reasons on statements, and of names for codes. */
  readonly language: () => Language;
  readonly box: BoxId;
  readonly clock: Clock;
  readonly log: Log;
  /** Folder of the lists that are read again and again. */
  readonly folder: string;
  /** Time zone of the site. */
  readonly zone: string;
  readonly currency: string;
  /** Observers read nothing by themselves. */
  readonly mayRead: boolean;
}

/** Outcome of a run, or what it would be. */
export interface RunPreview {
  readonly read: number;
  readonly added: readonly string[];
  readonly changed: readonly string[];
  readonly left: readonly KnownPerson[];
  readonly problems: readonly PersonProblem[];
  /** That many leave only after an administrator's yes. */
  readonly asks: boolean;
}

/** Progress of a run at this box. */
export interface RunProgress {
  readonly read: number;
  readonly done: number;
  /** Absent: still reading. */
  readonly total?: number;
}

interface RunRequest {
  readonly by: Actor;
  readonly full: boolean;
  /** Number of leavers to whom an administrator said yes. */
  readonly leavers?: number;
}

/** The executor takes many commands in one batch; more at once would keep a release waiting behind them. */
const atOnce = 16;
/** Users that are looked through before others get their turn: some 10 ms. */
const lookedAtAtOnce = 1_000;
const lookEveryMs = 60_000;
/** Problems that are kept of a run. */
const mostProblems = 1_000;

const creditId = (source: SourceName, user: UserId): CommandId =>
  `opening.source.${source}.${user}` as CommandId;

export class SourceRuns {
  readonly #deps: SourceRunsDeps;
  readonly #by: Actor;
  readonly #progress = new Map<SourceName, RunProgress>();
  readonly #problems = new Map<SourceName, readonly PersonProblem[]>();
  readonly #running = new Set<Promise<unknown>>();
  #isStopped = false;

  constructor(deps: SourceRunsDeps) {
    this.#deps = deps;
    this.#by = { kind: "box", name: deps.box };
  }

  /** Begins what is due from now on. The answer ends it, also a run under way. */
  start(): () => Promise<void> {
    const { clock, log, mayRead } = this.#deps;
    const look = mayRead
      ? every(lookEveryMs, "read people from their sources", () => this.runDue(), { clock, log })
      : undefined;
    return async () => {
      this.#isStopped = true;
      await look?.stop();
      await Promise.all(this.#running);
    };
  }

  /** Runs all sources that are due, one after the other. */
  async runDue(): Promise<void> {
    for (const source of this.#deps.accounting.query({ name: "sources" })) {
      const due = source.paused ? undefined : await this.#due(source);
      if (due === undefined || this.#isStopped) continue;
      const begun = await this.#begin(source, { by: this.#by, full: due === "full" });
      if (!isRefusal(begun)) await begun.ended;
    }
  }

  /** Begins a run and answers; it goes on by itself. */
  async run(name: SourceName, request: RunRequest): Promise<SourceRun | Refusal> {
    const source = this.#deps.accounting.query({ name: "source", source: name });
    if (!source) return refuse("no-such-thing", { kind: "source", name });
    const begun = await this.#begin(source, request);
    return isRefusal(begun) ? begun : begun.run;
  }

  /** Reads everybody and says what a run would do. Changes nothing. */
  async preview(source: Source): Promise<RunPreview | SourceProblem> {
    const compared = await this.#compare(source, true).finally(() => this.#progress.delete(source.name));
    if (isSourceProblem(compared)) return compared;
    const { comparison, known } = compared;
    const left = comparison.leavers(true);
    const run = this.#deps.accounting.query({ name: "run", source: source.name });
    return {
      read: comparison.read,
      added: comparison.changed.filter(({ isNew }) => isNew).map(shownName),
      changed: comparison.changed.filter(({ isNew }) => !isNew).map(shownName),
      left,
      problems: comparison.problems,
      asks: isTooMany(left.length, presentIn(known), run?.left),
    };
  }

  /** Reads ten people of a directory with options that are not saved yet. */
  async try(
    options: DirectoryOptions,
    password: string | undefined,
  ): Promise<TriedDirectory | SourceProblem> {
    const { tryDirectory } = await directories();
    return tryDirectory({ options, password, clock: this.#deps.clock });
  }

  /** Amounts that a list would give to people who had none from this source yet. `document`: in the place of its file. Changes nothing. */
  async dueCredits(
    source: SourceName,
    options: ListOptions,
    document?: AsyncIterable<Uint8Array>,
  ): Promise<readonly Money[]> {
    const { clock, folder, currency, isBooked } = this.#deps;
    const { known } = await this.#knownFrom(source);
    const due: Money[] = [];
    for await (const page of readList({ options, folder, clock, currency }, document))
      for (const { person } of page) {
        const amount = person?.credit;
        const user = known.get(person?.id ?? "")?.user;
        if (amount !== undefined && amount > 0 && !(user && isBooked(creditId(source, user))))
          due.push(amount);
      }
    return due;
  }

  /** Keeps the file of a list in the folder of lists. */
  keepFile(name: string, document: AsyncIterable<Uint8Array>): Promise<Refusal | undefined> {
    return keepList(this.#deps.folder, name, document);
  }

  progress(source: SourceName): RunProgress | undefined {
    return this.#progress.get(source);
  }

  /** Problems of people in the last run, where it was at this box. */
  problems(source: SourceName): readonly PersonProblem[] {
    return this.#problems.get(source) ?? [];
  }

  async #due({ name, kind, options }: Source): Promise<DueRun> {
    const { accounting, clock, folder, zone, box } = this.#deps;
    const run = accounting.query({ name: "run", source: name });
    if (kind === "directory") {
      const { data } = directoryOptions.safeParse(options);
      return data && dueRun(data.schedule, run, clock.now(), zone);
    }
    const { data } = listOptions.safeParse(options);
    if (!data || (data.box ?? box) !== box) return undefined;
    const marker = await fileMarker(folder, data.file);
    // A file that is still being copied changes again; it is read when it has been the same for a while.
    const isSettled = marker !== undefined && clock.now() - Number(marker.split(":")[0]) > lookEveryMs / 2;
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
    const run = await accounting.execute({
      name: "begin-run",
      by,
      source: source.name,
      run: number,
      box,
      full,
    });
    if (isRefusal(run)) return run;
    const ended = this.#carryOut(source, run, request);
    this.#running.add(ended);
    void ended.finally(() => this.#running.delete(ended));
    return { run, ended };
  }

  /** Carries a run out. Never rejects: what went wrong is recorded in the run. */
  async #carryOut(source: Source, run: SourceRun, request: RunRequest): Promise<void> {
    const { accounting, log } = this.#deps;
    const end = (result: RunResult): Promise<unknown> =>
      accounting.execute({ name: "end-run", by: request.by, source: source.name, run: run.run, ...result });
    try {
      const result = await this.#runThrough(source, run, request);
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

  async #runThrough(
    source: Source,
    run: SourceRun,
    { by, full, leavers = 0 }: RunRequest,
  ): Promise<RunResult> {
    const compared = await this.#compare(source, full, run.marker);
    if (isSourceProblem(compared)) return { counts: noCounts, ...compared };
    const { comparison, known, units, marker, titles } = compared;
    this.#problems.set(source.name, comparison.problems.slice(0, mostProblems));
    const leaving = comparison.leavers(full);
    const waits = leaving.length > leavers && isTooMany(leaving.length, presentIn(known), run.left);
    const changed = waits ? withoutStandIns(comparison.changed, leaving) : comparison.changed;
    const counts = { ...noCounts, read: comparison.read, refused: comparison.problems.length };
    const count = (what: keyof RunCounts): void => {
      counts[what] += 1;
      this.#progress.set(source.name, {
        read: counts.read,
        done: counts.added + counts.changed + counts.left,
        total,
      });
    };
    const total = changed.length + (waits ? 0 : leaving.length);
    const act = { by, source: source.name, run: run.run };
    // Leavers go first: a login or card of theirs is then free for a newcomer.
    if (!waits)
      await together(leaving, async ({ user }) => void ((await this.#leave(act, user)) && count("left")));
    const back = new Set(changed.map(({ person }) => person.id));
    const before = known
      .entries()
      .flatMap(([id, person]) => (person.isLeaving && !back.has(id) ? [person] : []));
    await this.#closeLeavers(by, [...before, ...leaving]);
    await together(changed, async (person) => count((await this.#sync(act, person)) ?? "refused"));
    if (this.#isStopped) return { counts, problem: "broken-off" };
    await units.update(this.#deps.accounting, by, source.name);
    if (isSupann(source)) await this.#giveTitles(by, source.name, titles);
    return {
      counts,
      ...defined({ marker }),
      ...(waits ? { awaits: leaving.length } : {}),
      ...(leavers > 0 && !waits ? { confirmed: true } : {}),
    };
  }

  async #compare(source: Source, full: boolean, since?: string): Promise<RunComparison | SourceProblem> {
    const { known, units } = await this.#knownFrom(source.name);
    const comparison = new Comparison(known, (person) => this.#digest(person));
    const pages = await this.#read(source, full ? undefined : since);
    for (;;) {
      const { done, value } = await pages.next();
      if (done) {
        if (isSourceProblem(value)) return value;
        // An answer without people is a broken filter, an empty file or a server that is being restored: never a school without people.
        if (full && comparison.read === 0)
          return { problem: "nobody-found", ...(source.kind === "list" ? value : {}) };
        return { comparison, known, units, marker: value.marker, titles: value.titles ?? new Map() };
      }
      for (const person of value) comparison.add(person);
      this.#progress.set(source.name, { read: comparison.read, done: 0 });
      if (this.#isStopped) return { problem: "broken-off" };
    }
  }

  async #read(
    { kind, options, secret }: Source,
    since: string | undefined,
  ): Promise<AsyncGenerator<ReadPage, ReadEnd>> {
    const { clock, folder, secrets } = this.#deps;
    if (kind === "list")
      return readList({ options: listOptions.parse(options), folder, clock, currency: this.#deps.currency });
    const password = secret === undefined ? undefined : secrets.unseal(secret);
    const { readDirectory } = await directories();
    return readDirectory({ options: directoryOptions.parse(options), password, clock, since });
  }

  /** People whom the source gave before, by their ids there, and what they belong to by it. */
  async #knownFrom(source: SourceName): Promise<Pick<RunComparison, "known" | "units">> {
    const { accounting, clock } = this.#deps;
    const known = new Map<string, KnownPerson>();
    const units = new SourceUnits();
    for (let after: UserId | undefined; ; ) {
      const users = accounting.query({ name: "users-after", limit: lookedAtAtOnce, ...defined({ after }) });
      for (const user of users) {
        const { id, login, name, sources, closed, leavingSince } = user;
        const mine = sources?.find((each) => each.name === source);
        const isLeaving = !closed && leavingSince !== undefined;
        if (mine)
          known.set(mine.id, {
            user: id,
            login,
            name,
            digest: mine.digest,
            isGone: closed || isLeaving,
            isLeaving,
          });
        if (mine && !closed) units.add(user, mine);
      }
      after = users.at(-1)?.id;
      if (users.length < lookedAtAtOnce || after === undefined) return { known, units };
      await clock.sleep(0);
    }
  }

  /** Hash of all that a source gives of a person. Cards go into it as they are stored: a copy of the store reveals no number. */
  #digest({ login, fields, cards, code, pin, credit }: FoundPerson): string {
    const { secrets } = this.#deps;
    const given: unknown[] = [
      login,
      fields,
      cards?.map((card) => secrets.cardIndex(card)),
      code && secrets.codeIndex(code),
    ];
    // Both are given once: another one changes nothing.
    if (pin !== undefined || credit !== undefined) given.push(pin !== undefined, credit !== undefined);
    return createHash("sha256").update(JSON.stringify(given)).digest("base64url").slice(0, 16);
  }

  /** undefined: refused. */
  async #sync(act: RunAct, { person, digest }: ChangedPerson): Promise<"added" | "changed" | undefined> {
    const { accounting, clock, secrets } = this.#deps;
    const { id: personId, login, fields, cards, code, pin, credit } = person;
    if (this.#isStopped) return undefined;
    const synced = await accounting.execute({
      name: "sync-person",
      ...act,
      user: userIdOf(act.source, personId),
      personId,
      digest,
      login,
      fields,
      adopts: true,
      returning: userIdOf(act.source, personId, clock.now()),
      ...(cards
        ? {
            cards: cards.map((card) => ({
              index: secrets.cardIndex(card),
              ends: card.slice(-2).toUpperCase(),
            })),
          }
        : {}),
    });
    if (isRefusal(synced)) return undefined;
    const index = code && /^\d{4,16}$/.test(code) ? secrets.codeIndex(code) : undefined;
    if (index !== undefined && code !== undefined && synced.user.code !== index)
      await accounting.execute({
        name: "set-code",
        by: act.by,
        user: synced.user.id,
        index,
        digits: code.length,
      });
    if (pin !== undefined && synced.user.pin === undefined) this.#deps.pins.add(synced.user.id, pin);
    if (credit !== undefined) await this.#giveCredit(act, synced.user.id, credit);
    return synced.change;
  }

  /** Names units that people's records know by codes. A name that an administrator gave stays. */
  async #giveTitles(by: Actor, source: SourceName, departments: ReadonlyMap<string, string>): Promise<void> {
    const { accounting, language } = this.#deps;
    const titleOf = {
      department: (code: string) => departments.get(code),
      group: (code: string) => affiliationTitle(language(), code),
    };
    for (const kind of ["department", "group"] as const)
      for (const { unit } of accounting.query({ name: "units", kind })) {
        const title = titleOf[kind](unit.name);
        const isOurs = unit.title === undefined || unit.source === source;
        if (title === undefined || title === unit.title || !isOurs) continue;
        await accounting.execute({ name: "set-unit", by, unit: { kind, name: unit.name, title, source } });
      }
  }

  /** One row of the ledger for each source and person: under the same id another amount is refused. */
  async #giveCredit({ by, source }: RunAct, user: UserId, amount: Money | undefined): Promise<void> {
    const { accounting, language } = this.#deps;
    const id = creditId(source, user);
    if (amount)
      await accounting.execute({
        name: "adjust",
        by,
        id,
        user,
        amount,
        reason: say(language(), "import.opening.list"),
        own: true,
      });
  }

  async #leave(act: RunAct, user: UserId): Promise<boolean> {
    if (this.#isStopped) return false;
    const left = await this.#deps.accounting.execute({ name: "leave-source", ...act, user });
    return !isRefusal(left) && left.leavingSince !== undefined;
  }

  /** Closes who left as soon as nothing of theirs is being printed. Their credit stays and is listed. */
  async #closeLeavers(by: Actor, leavers: readonly KnownPerson[]): Promise<void> {
    const { accounting } = this.#deps;
    await together(leavers, async ({ user: id }) => {
      const user = accounting.query({ name: "user", id });
      if (this.#isStopped || user?.leavingSince === undefined || user.closed) return;
      await closePerson(accounting, user, by, "left");
    });
  }
}

type RunAct = { readonly by: Actor; readonly source: SourceName; readonly run: number };

interface RunComparison {
  readonly comparison: Comparison;
  readonly known: ReadonlyMap<string, KnownPerson>;
  readonly units: SourceUnits;
  readonly marker: string | undefined;
  readonly titles: ReadonlyMap<string, string>;
}

interface RunResult {
  readonly counts: RunCounts;
  readonly problem?: string;
  readonly detail?: string;
  readonly awaits?: number;
  readonly marker?: string;
  readonly confirmed?: boolean;
}

/** A box without a directory never loads what speaks LDAP. */
const directories = () => import("./directory-reader.ts");

const noCounts = { read: 0, added: 0, changed: 0, left: 0, refused: 0 };

const shownName = ({ person }: ChangedPerson): string => person.fields.name || person.login;

const presentIn = (known: ReadonlyMap<string, KnownPerson>): number =>
  known.values().reduce((sum, { isGone }) => sum + (isGone ? 0 : 1), 0);

async function together<T>(all: readonly T[], act: (one: T) => Promise<void>): Promise<void> {
  const waiting = all.values();
  const worker = async (): Promise<void> => {
    for (const one of waiting) await act(one);
  };
  await Promise.all(Array.from({ length: atOnce }, worker));
}
