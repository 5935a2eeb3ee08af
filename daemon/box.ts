// The composition root: builds one running box from its parts, in order, and stops them in reverse. Nothing here decides anything.
import { openOutgoing } from "./outgoing.ts";
import type { ClockWatch } from "./runtime/clock-watch.ts";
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
import { backupsTo } from "./boxes/backup.ts";
import type { Decide, Engine } from "./boxes/engine.ts";
import { openCluster, openEngine } from "./boxes/engine-start.ts";
import { type TitleTexts, titleTexts, withOpenTitles } from "./boxes/open-titles.ts";
import { keepTogether } from "./boxes/ledger-upkeep.ts";
import { mayJudgeAge } from "./domain/clock-trust.ts";
import { defined } from "./domain/defined.ts";
import type { BoxId, UserId } from "./domain/ids.ts";
import { deviceProblems } from "./features/terminals/device-plan.ts";
import { startListeners } from "./listeners.ts";
import { type MoneyMovement, openSite, zoneOf } from "./features/system/site.ts";
import { cannotListen, placesOf, portsOf } from "./listen-addresses.ts";
import { openTerminals, setTerminals } from "./features/terminals/start-terminals.ts";
import { identify, refuseLostStore } from "./identity.ts";
import { forwardLog } from "./features/network/log-forwarding.ts";
import { type RestartState, nextLife } from "./restart-state.ts";
import { closeEndedUsers } from "./features/people/closing.ts";
import { bookDueGrants } from "./features/credit/due-grants.ts";
import type { HashCost } from "./runtime/hashing.ts";
import { openSecrets } from "./runtime/secrets.ts";
import { DirectoryPasswords } from "./features/sign-in/directory-passwords.ts";
import { ProviderSignIn } from "./features/sign-in/providers/provider-sign-in.ts";
import { SecondFactors } from "./features/sign-in/second-factor.ts";
import { createSignIn } from "./features/sign-in/sign-in.ts";
import { sourceDirectories } from "./features/sign-in/source-directories.ts";
import { recordChanges, recordNotices, type SettingsRecord, recordSettings } from "./recorded-settings.ts";
import { repeatErasures } from "./features/privacy/erasing.ts";
import { keepPrivacy } from "./features/privacy/upkeep.ts";
import { OnlinePayments } from "./features/payments/online-payments.ts";
import { enginesOf, findMachine } from "./printing/documents/convert/engines.ts";
import { startPrinting } from "./printing/start.ts";
import { contradictions, keepBooks } from "./maintenance.ts";
import {
  type RestoreInput,
  giveUp,
  prepareIn,
  recordRestore,
  restoreBox as restoreInto,
  settle,
  type RestoreState,
  restoreStateOf,
} from "./features/backup/restore/restore.ts";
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
import { type BoxSettings, type Flags, type SettingProblem, readSettings, undoSettings } from "./settings.ts";
import { decideOnKeys } from "./state/decide/on-keys.ts";
import type { Secrecy } from "./state/view.ts";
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
  told: StartParts,
  log: Log,
  shutdown: Shutdown,
  before?: RestartState,
): Promise<Box> {
  const { settings, money, kept, restored } = told;
  const { data } = options;
  const { config } = settings;
  const next = nextLife(clock);
  const { engine, texts, secrecy, books, inUse, failed, diskFailed } = await openData(
    data,
    config,
    log,
    shutdown,
  );
  const box = await identify({
    data,
    store: engine.replica,
    books,
    currency: config.currency,
    money,
    newId,
    now: clock.now,
  });
  const secrets = await unlock(options, inUse, log);
  const watched: WatchedClock = {};
  const { accounting, access, keeper, verifier } = await openLedger(engine, {
    data,
    texts,
    secrecy,
    books,
    box,
    config,
    log,
    shutdown,
    failed: diskFailed,
    watched,
    keys: secrets.fingerprints,
  });
  const { guard, http } = openOutgoing({ accounting, settings, clock });
  const base = {
    data,
    box,
    config,
    keys: secrets.fingerprints,
    accounting,
    guard,
    http,
    clock,
    random,
    log,
    shutdown,
  };
  const proofs = await openSignIn({ ...base, books, secrets, log: log.child("sign-in"), newId });
  const upkeep = await startPrivacy(engine, access, {
    ...base,
    ...proofs,
    books,
    kept,
    isClockRight: ageJudge(watched, books),
  });
  keepRecorded(engine, settings, base);
  const site = await openSite(base);
  watched.time = site.time;
  const printing = await startPrinting({ ...base, time: site.time, books, ...secrets, ...othersOf(engine) });
  shutdown.add("presence", keepReady(access, accounting, printing.spool, box));
  keepAccounts(base);
  await setTerminals(base);
  const cutOff = cutOffOf(access);
  const places = openTerminals({
    ...base,
    printing,
    signIn: proofs.signIn,
    secrets,
    cutOff,
    role: engine.role,
  });
  followTerminals(settings, () => setTerminals(base), places.devices);

  const isInUse = (): boolean => money.moved() || accounting.ask({ name: "jobs" }).length > 0;
  const rename = renaming(settings, box);
  const cluster = await openCluster({
    ...base,
    rename,
    ...proofs,
    version,
    engine,
    newId,
    isInUse,
    ...next.acts,
    zone: zoneOf(config),
  });
  const { addresses, notice } = await startListeners({
    ...site,
    ...base,
    version,
    listen: placesOf(options, config, before?.ports),
    kept,
    moneyMoved: money.moved,
    ...next.acts,
    restored,
    prepareRestore: (file, passphrase) =>
      prepareIn(data, {
        file,
        passphrase: async () => passphrase,
        newId,
        engine: restoring,
        breathe: () => clock.sleep(0),
      }),
    store: engine,
    role: engine.role,
    cluster,
    ...othersOf(engine),
    cutOff,
    books,
    keeper,
    verifier,
    secrets,
    settings,
    breaches: contradictions(engine.replica, log),
    ...proofs,
    upkeep,
    ...places,
    printing,
    backup: backupsTo({ ...base, version, engine, books }),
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

/** Closes accounts whose end has come, and books regular grants. */
function keepAccounts(
  parts: Parameters<typeof closeEndedUsers>[0] &
    Parameters<typeof bookDueGrants>[0] &
    Pick<LedgerParts, "shutdown">,
): void {
  parts.shutdown.add("ended accounts", closeEndedUsers(parts).stop);
  parts.shutdown.add("regular grants", bookDueGrants(parts).stop);
}

/** Gives the box another name, as an administrator does in its console. */
const renaming =
  (settings: BoxSettings, by: string) =>
  (name: string): ReturnType<BoxSettings["change"]> =>
    settings.change({ values: { "box.name": name }, by, at: clock.now() });

/** Changed terminals and devices are in effect at once. */
const followTerminals = (
  settings: BoxSettings,
  set: () => Promise<void>,
  devices: { renew(): Promise<void> },
): void =>
  settings.follow(async (changed) => {
    if (!changed.includes("terminals") && !changed.includes("devices.cctalkPin")) return;
    await set();
    await devices.renew();
  });

type SignInStart = Omit<Parameters<typeof DirectoryPasswords.open>[0], "directories"> &
  Omit<Parameters<typeof createSignIn>[0], "directories"> &
  Parameters<typeof sourceDirectories>[0] &
  ConstructorParameters<typeof SecondFactors>[0] &
  ConstructorParameters<typeof OnlinePayments>[0] &
  ConstructorParameters<typeof ProviderSignIn>[0];

/** All ways to prove who one is, and the way to pay on the web, which needs the same secrets. */
async function openSignIn(parts: SignInStart) {
  const directories = await DirectoryPasswords.open({ ...parts, directories: sourceDirectories(parts) });
  const signIn = createSignIn({ ...parts, directories });
  return {
    signIn,
    secondFactors: new SecondFactors(parts),
    providers: new ProviderSignIn(parts),
    payments: new OnlinePayments(parts),
    forgetPasswords: (isErased: (user: UserId) => boolean) => directories.forgetErased(isErased),
  };
}

type PrivacyStart = Omit<
  Parameters<typeof keepPrivacy>[0],
  "mayTrim" | "rewriteState" | "forgetJournal" | "repeatErasures"
> &
  Parameters<typeof repeatErasures>[0] &
  Pick<LedgerParts, "box">;

/** Repeats erasures that a restored backup does not know, before anybody is served; then deletes personal data when its time is over. */
async function startPrivacy(
  engine: Engine,
  { offline }: EngineAccess,
  parts: PrivacyStart,
): Promise<ReturnType<typeof keepPrivacy>> {
  const repeat = async (): Promise<void> => {
    if (engine.role === "alone") await repeatErasures({ ...parts, log: parts.log.child("privacy") });
  };
  await repeat();
  return keepPrivacy({
    ...parts,
    repeatErasures: repeat,
    mayTrim: () => !engine.clustered || engine.link().executor === parts.box,
    rewriteState: () => engine.rewrite(),
    forgetJournal: async (before) => offline?.forget(before),
  });
}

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
