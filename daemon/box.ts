// The composition root: builds one running box from its parts, in order, and stops them in reverse. Nothing here decides anything.
import type { RestoreInput } from "./domain/backup.ts";
import { openOutgoing } from "./outgoing.ts";
import { type ClockWatch, watchClock } from "./runtime/clock-watch.ts";
import { join } from "node:path";
import about from "../package.json" with { type: "json" };
import {
  type FollowedProjection,
  restoring,
  StoreDamaged,
  StoreInUse,
  StoreUnavailable,
} from "../cluster/index.ts";
import type { Config } from "../config/index.ts";
import { BoxAccounting } from "./accounting.ts";
import { type Books, namelessAct, openBooks } from "./books/index.ts";
import { type EngineAccess, keepReady, openEngineAccess, cutOffOf } from "./boxes/cut-off.ts";
import type { Decide, Engine } from "./boxes/engine.ts";
import { openCluster, openEngine } from "./boxes/engine-start.ts";
import { type TitleTexts, titleTexts, withOpenTitles } from "./boxes/open-titles.ts";
import { keepTogether } from "./boxes/ledger-upkeep.ts";
import { mayJudgeAge } from "./domain/clock-trust.ts";
import { defined } from "./domain/defined.ts";
import type { BoxId } from "./domain/ids.ts";
import {
  type BoxSettings,
  type Flags,
  readSettings,
  type SettingProblem,
  undoSettings,
  zoneOf,
} from "./settings.ts";
import { cannotListen, placesOf, portsOf } from "./listen-addresses.ts";
import {
  deviceProblems,
  giveUp,
  prepareIn,
  recordRestore,
  repeatErasuresAfterRestore,
  restoreBox as restoreInto,
  type RestoreState,
  restoreStateOf,
  settle,
  startFeatures,
} from "./features.ts";
import { identify, type MoneyMovement, refuseLostStore } from "./identity.ts";
import { type RestartState, nextLife } from "./restart-state.ts";
import type { HashCost } from "./runtime/hashing.ts";
import { openSecrets } from "./runtime/secrets.ts";
import { recordChanges, recordNotices, type SettingsRecord, recordSettings } from "./recorded-settings.ts";
import { enginesOf, findMachine } from "./printing/documents/convert/engines.ts";
import { startPrinting } from "./printing/start.ts";
import { keepBooks } from "./maintenance.ts";
import { systemClock } from "./runtime/clock.ts";
import { Fault, isFault } from "./runtime/faults.ts";
import { makeDirectory } from "./runtime/files.ts";
import { andStderr, createLog, type Log } from "./runtime/log.ts";
import { keepLog, type LogFiles } from "./runtime/log-files.ts";
import { endProcess } from "./runtime/machine.ts";
import { growInLargeSteps } from "./runtime/memory.ts";
import { newSalt, systemRandom, uuidv7 } from "./runtime/random.ts";
import { createShutdown, type Shutdown } from "./runtime/shutdown.ts";
import { TitleSeal } from "./runtime/title-seal.ts";
import { decideOnKeys } from "./state/decide/on-keys.ts";
import type { Secrecy } from "./state/view.ts";
import { forwardLog } from "./runtime/log-forwarding.ts";
import { Reading } from "./books/reading.ts";
import { Mailer } from "./runtime/mail/mailer.ts";
import type { StartupCore } from "./core.ts";
import { createLedgerReader } from "./books/ledger-reader.ts";
import { createCatchUp } from "./runtime/catch-up.ts";
import { errorMessage } from "./domain/error-message.ts";

export interface BoxOptions extends Flags {
  readonly data: string;
  readonly config?: string;
  /** Cheaper hashes of passwords for the boxes of tests. No flag, setting or variable leads here. */
  readonly hashCost?: HashCost;
}

export interface Box {
  /** Resolves when the box can no longer promise anything, and must end: its disk failed under a commit, or the others are newer. */
  readonly failed: Promise<Error>;
  readonly ready: {
    readonly box: string;
    readonly http: string;
    readonly https?: string;
    readonly ipp: string;
    readonly ipps?: string;
  };
  /** Text for the machine's console: the box has no administrator yet. */
  readonly notice?: string;
  /** Resolves when the box was asked to restart, which its caller does. */
  readonly restartAsked: Promise<void>;
  /** State that the next start begins with, so that the box keeps its addresses. */
  readonly before: RestartState;
  stop(): Promise<void>;
}

const { version } = about;
const clock = systemClock;
const random = systemRandom;
const secrecyWith = (titles: TitleSeal): Secrecy => ({
  salt: () => newSalt(random),
  namelessAct,
  mark: (title) => titles.mark(title),
});
const newId = (): string => uuidv7(clock.now(), random);

/**
 * Starts a box. A restore that the last run decided comes first. If the box cannot start with it, or with settings that were changed since
 * `before`, this is undone and reported: its console must stay within reach.
 * Throws Fault: config-invalid, data-in-use, data-damaged, store-unavailable, disk-full.
 */
export async function startBox(options: BoxOptions, before?: RestartState): Promise<Box> {
  const { data } = options;
  await makeDirectory(data);
  const lock = locked(data);
  try {
    const restored = await restoreStateOf(data, before?.restore);
    try {
      return await startOnce(options, before, { restored });
    } catch (error) {
      const problem = errorMessage(error);
      if (restored.is === "proving")
        return await startOnce(options, before, { restored: await giveUp(data, problem) });
      if (!before || !isFault(error, "config-invalid") || !(await undoSettings(data, before.settings)))
        throw error;
      return await startOnce(options, before, { restored, undone: problem });
    }
  } finally {
    lock.release();
  }
}

/** Locks the data directory against a restore during the start, and the reverse. */
function locked(data: string): { release(): void } {
  try {
    return restoring.lock(data);
  } catch (error) {
    throw explained(error);
  }
}

/** Result of a restore or new settings: `undone`: why the box could not start with them. */
interface Outcome {
  readonly restored: RestoreState;
  readonly undone?: string;
}

async function startOnce(
  options: BoxOptions,
  before: RestartState | undefined,
  { restored, undone }: Outcome,
): Promise<Box> {
  growInLargeSteps();
  const money = { moved: () => true };
  const settings = await readSettings({
    data: options.data,
    ...defined({ file: options.config }),
    flags: options,
    judge: (config, running) => misfits(config, running, money),
    ...defined({ undone }),
  });
  const kept = await keepLog(options.data);
  const forwarding = forwardLog(settings.config, clock);
  const log = createLog({ level: settings.config.log.level, sink: andStderr(kept, forwarding) });
  if (undone !== undefined)
    log.error("changed settings do not let the box start and were undone", { problem: undone });
  if (restored.is === "undone")
    log.error("the restore failed, and the data from before is in force", { problem: restored.why });
  const shutdown = createShutdown({ clock, log });
  shutdown.add("syslog", forwarding.stop);
  try {
    const box = await build(options, { settings, money, kept, restored }, log, shutdown, before);
    if (restored.is === "proving") await settle(options.data);
    log.info("ready", box.ready);
    return box;
  } catch (error) {
    await shutdown.run("could not start");
    throw explained(error);
  }
}

/** Restores a backup into the data directory of a stopped box. */
export const restoreBox = (file: string, data: string, asked: RestoreInput): ReturnType<typeof restoreInto> =>
  restoreInto(file, data, { engine: restoring, newId }, asked).catch((error: unknown) =>
    Promise.reject(explained(error)),
  );

type StartParts = {
  readonly settings: BoxSettings;
  readonly money: MoneyMovement;
  readonly kept: LogFiles;
  readonly restored: RestoreState;
};

async function build(
  options: BoxOptions,
  parts: StartParts,
  log: Log,
  shutdown: Shutdown,
  before?: RestartState,
): Promise<Box> {
  const { settings, money, kept, restored } = parts;
  const { data } = options;
  const next = nextLife(clock);
  const {
    core: base,
    engine,
    access,
    ledger,
    failed,
    isClockRight,
  } = await openCore(options, parts, log, shutdown);
  const { box, config, accounting, secrets } = base;
  const keys = secrets.fingerprints;
  await repeatErasuresAfterRestore(base);
  keepRecorded(engine, settings, { ...base, keys });
  const printing = await startPrinting({ ...base, ...secrets, ...othersOf(engine), books: ledger.books });
  shutdown.add("presence", keepReady(access, accounting, printing.spool, box));
  const catchUp = createCatchUp([() => printing.arrivals.caughtUp(), () => ledger.keeper.caughtUp()], clock);
  const core: StartupCore = { ...base, catchUp };
  const cluster = await openCluster({
    ...core,
    ...next.acts,
    engine,
    keys,
    rename: renaming(settings, box),
    isInUse: () => money.moved() || accounting.query({ name: "jobs" }).length > 0,
  });
  const { addresses, notice } = await startFeatures(core, {
    engine,
    offline: access.offline,
    ledger,
    printing,
    cluster,
    logFiles: kept,
    listen: placesOf(options, config, before?.ports),
    restart: next.acts.restart,
    restoring: {
      restored,
      restore: next.acts.restore,
      prepareRestore: (file, passphrase) =>
        prepareIn(data, {
          file,
          passphrase: async () => passphrase,
          newId,
          engine: restoring,
          breathe: () => clock.sleep(0),
        }),
    },
    moneyMoved: money.moved,
    isClockRight,
  });
  if (restored.is === "proving") await recordRestore(accounting, restored.asked, log);
  return {
    failed,
    ready: { box, ...addresses },
    ...defined({ notice }),
    restartAsked: next.asked,
    get before() {
      return { ports: portsOf(addresses), settings: settings.startedWith, ...next.decided() };
    },
    stop: async () => void (await shutdown.run("asked to")),
  };
}

/** Opens the state, the ledger and the keys, and everything else that all features may use. */
async function openCore(options: BoxOptions, { settings, money }: StartParts, log: Log, shutdown: Shutdown) {
  const { data } = options;
  const { config } = settings;
  const { currency } = config;
  const { engine, texts, secrecy, books, inUse, failed, diskFailed } = await openData(
    data,
    config,
    log,
    shutdown,
  );
  const box = await identify({ data, store: engine.replica, books, currency, money, newId, now: clock.now });
  const secrets = await unlock(options, inUse, log);
  const watched: WatchedClock = {};
  const base = { data, box, config, clock, random, log, shutdown };
  const { accounting, access, keeper, verifier } = await openLedger(engine, {
    ...base,
    texts,
    secrecy,
    books,
    failed: diskFailed,
    watched,
    keys: secrets.fingerprints,
  });
  const isClockRight = ageJudge(watched, books);
  const time = await watchClock({ data, clock, log: log.child("clock") });
  shutdown.add("clock", () => time.stop());
  watched.time = time;
  const reading = new Reading(join(data, "books.sqlite"), clock);
  const reporting = new Reading(join(data, "books.sqlite"), clock);
  shutdown.add("reading", async () => void (await Promise.all([reading.close(), reporting.close()])));
  const ledger = { books, keeper, verifier, reading };
  const mailer = new Mailer({ ...base, secrets, directory: join(data, "mail"), log: log.child("mail") });
  shutdown.add("mail", () => mailer.close());
  const core: Omit<StartupCore, "catchUp"> = {
    ...base,
    ...openOutgoing({ accounting, settings, clock }),
    version,
    startedAt: clock.now(),
    role: engine.role,
    settings,
    currency,
    zone: zoneOf(config),
    accounting,
    books: createLedgerReader({ ...ledger, reporting, accounting, clock }),
    cutOff: cutOffOf(access),
    secrets,
    time,
    mailer,
    newId,
  };
  return { core, engine, access, ledger, failed, isClockRight };
}

/** Gives the box another name, as an administrator does in its console. */
const renaming =
  (settings: BoxSettings, by: string) =>
  (name: string): ReturnType<BoxSettings["change"]> =>
    settings.change({ values: { "box.name": name }, by, at: clock.now() });

function keepRecorded(
  { role }: Engine,
  settings: BoxSettings,
  parts: Omit<SettingsRecord, "newId"> & Pick<LedgerParts, "log" | "shutdown">,
): void {
  const recorded = { ...parts, newId };
  const record = (changed: readonly string[]): ReturnType<typeof recordNotices> =>
    role === "alone" ? recordSettings(recorded).then(() => undefined) : recordNotices(recorded, changed);
  parts.shutdown.add("recorded settings", recordChanges(settings, record, { clock, log: parts.log }).stop);
}

/** The boxes that this one fetches documents from, and asks what became of its own jobs where its ledger does not say. */
const othersOf = ({ clustered }: Engine): Pick<Parameters<typeof startPrinting>[0], "others" | "voters"> =>
  clustered ? { others: clustered, ...(clustered.voter ? {} : { voters: clustered.voters }) } : {};

async function openData(data: string, config: Config, log: Log, shutdown: Shutdown) {
  const { promise: failed, resolve } = Promise.withResolvers<Error>();
  const titles = new TitleSeal(data);
  const secrecy = secrecyWith(titles);
  const salted: Decide = (command, read, stamp) => decideOnKeys(command, read, { ...stamp, secrecy });
  const ways = { kill: endProcess, failed: resolve, decide: salted };
  const sealed = await openEngine({ data, config, version, clock, random, log, shutdown, ...ways });
  const texts = titleTexts(sealed, titles);
  const engine = withOpenTitles(sealed, texts);
  const books = openBooks(join(data, "books.sqlite"));
  shutdown.add("books", () => books.close());
  const inUse = engine.replica.revision > 0;
  refuseLostStore(data, inUse, books.rows);
  return { engine, texts, secrecy, books, inUse, failed, diskFailed: resolve };
}

async function unlock(
  { data, hashCost }: BoxOptions,
  inUse: boolean,
  log: Log,
): Promise<Awaited<ReturnType<typeof openSecrets>>> {
  const secrets = await openSecrets({ directory: join(data, "secrets"), random, clock, inUse, hashCost });
  if (secrets.made && inUse)
    log.warn("the key of the spool is new: documents taken before cannot be opened", { data });
  return secrets;
}

/** Conditions beyond the settings file: drivers check their own options, and money cannot be relabelled. */
const misfits = (
  config: Config,
  running: Config = config,
  money: MoneyMovement,
): readonly SettingProblem[] => [
  ...deviceProblems(config).map((sentence) => ({ setting: "terminals", sentence })),
  ...(config.currency === running.currency || !money.moved()
    ? []
    : [
        {
          setting: "currency",
          sentence: "",
          why: { code: "currency", with: { currency: running.currency } },
        } as const,
      ]),
];

/** Watch of the clock, which starts after the first commands. */
interface WatchedClock {
  time?: Pick<ClockWatch, "trust" | "up">;
}

/** Error of a clock that was set wrong: by it no day, month or year begins. */
function skewOf({ time }: WatchedClock): { readonly skew?: number } {
  const trust = time?.trust();
  return trust && !trust.trusted && trust.byMs !== undefined ? { skew: trust.byMs } : {};
}

/** Judges the clock by the last row of the run before, which no wrong clock of this one has written. */
function ageJudge(watched: WatchedClock, books: Books): () => boolean {
  const [last] = books.rowsAfter(Math.max(0, books.rows - 1));
  return () => {
    const { time } = watched;
    return time !== undefined && mayJudgeAge(time.trust(), { now: clock.now(), up: time.up() }, last?.at);
  };
}

interface LedgerParts {
  readonly texts: TitleTexts;
  readonly secrecy: Secrecy;
  readonly watched: WatchedClock;
  readonly data: string;
  readonly failed: (error: Error) => void;
  readonly books: Books;
  readonly box: BoxId;
  readonly config: Config;
  /** Fingerprints of those with which people's secrets are stored. */
  readonly keys: Readonly<Record<string, string>>;
  readonly log: Log;
  readonly shutdown: Shutdown;
}

/** Starts deciding commands, whose rows go into the ledger. */
async function openLedger(engine: Engine, parts: LedgerParts) {
  const past = { isKnown: () => true };
  const { accounting, access } = await openAccounting(engine, { ...parts, past });
  const together = keepTogether({ ...parts, engine, accounting, clock, past });
  const incarnation = (): string => incarnationOf(engine.replica);
  return {
    accounting,
    access,
    ...keepBooks({ ...parts, accounting, clock, incarnation, ...(together ? { together } : {}) }),
  };
}

interface AccountingParts extends LedgerParts {
  readonly past: { isKnown: () => boolean };
}

async function openAccounting(
  engine: Engine,
  parts: AccountingParts,
): Promise<{ accounting: BoxAccounting; access: EngineAccess }> {
  const { books, past, box, config, secrecy, shutdown, watched } = parts;
  const machine = findMachine();
  const decide: Decide = (command, read, stamp) =>
    decideOnKeys(command, read, { ...stamp, ...skewOf(watched), secrecy }, books.findCommand);
  const propose = engine.start({ box, decide, now: () => clock.now(), knowsPast: () => past.isKnown() });
  const access = await openEngineAccess({ ...parts, engine, propose, decide, clock });
  const { store } = engine;
  const accounting = new BoxAccounting({
    box,
    replica: access.replica,
    now: clock.now,
    propose: access.propose,
    ...(access.offline ? { sleep: clock.sleep } : {}),
    ...(store ? { store } : {}),
    engines: enginesOf(await machine),
    // The box knows no directories: without a list every domain's people are its own.
    domains: config.people.domains.length > 0 ? config.people.domains : "any",
  });
  shutdown.add("accounting", () => accounting.close());
  // A box of a cluster is in the ledger already, and shared records are not one box's settings.
  if (engine.role === "alone") await recordSettings({ ...parts, accounting, newId });
  return { accounting, access };
}

const incarnationOf = (replica: FollowedProjection): string =>
  (JSON.parse(replica.get("/q/meta")?.value ?? "{}") as { incarnation?: string }).incarnation ?? "";

/** Explains what keeps a box from starting, as a fault that `daemon/main.ts` prints. */
function explained(error: unknown): unknown {
  const taken = [error, (error as { cause?: unknown }).cause].find(
    (one) => (one as NodeJS.ErrnoException | undefined)?.syscall === "listen",
  );
  if (taken) return cannotListen(taken as NodeJS.ErrnoException);
  if (error instanceof StoreInUse)
    return new Fault("data-in-use", error.message, { retry: "later", cause: error });
  if (error instanceof StoreUnavailable)
    return new Fault("store-unavailable", error.message, { retry: "later", cause: error });
  if (error instanceof StoreDamaged)
    return new Fault("data-damaged", error.message, { retry: "never", cause: error });
  return error;
}
