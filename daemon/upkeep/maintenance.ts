// Periodic maintenance. New ledger rows first wait in an outbox in the state store, and are copied from there
// to the ledger. Maintenance also verifies the ledger, and deletes expired records from the state store.
import type { BoxAccounting } from "#accounting.ts";
import { type Books, Keeper, type Outbox, Verifier } from "#books/index.ts";
import { routineChecks } from "#books/ledger-database.ts";
import type { LedgerMirror } from "#books/ledger-mirror.ts";
import type { StartupCore } from "#core.ts";
import type { Allowance } from "#domain/boxes/offline-allowance.ts";
import type { Log } from "#runtime/logs/log.ts";
import { runEvery } from "#runtime/periodic-tasks.ts";
import { findViolations } from "#state/invariants.ts";
import { keys } from "#state/storage/keys.ts";
import { createRecordReader } from "#state/storage/records.ts";
import { isOldQuotaAllowance, trimKeptActs, trimStore } from "./expired-record-cleanup.ts";

/** Hourly verification is enough: it is cheap even on an SD card, and nobody edits the ledger by hand. */
const verifyEveryMs = 60 * 60_000;

/**
 * How often expired records are deleted from the store. A record may thus stay for a few minutes after it
 * expires.
 */
const trimEveryMs = 10 * 60_000;

interface MaintenanceParts extends Pick<StartupCore, "clock" | "log" | "shutdown"> {
  readonly books: Books;
  readonly mirror?: LedgerMirror;
  readonly accounting: BoxAccounting;
  /**
   * Returns the id of the state store's current generation. It changes when the store is recovered, which can
   * happen while the box runs.
   */
  readonly incarnation: () => string;
  /** Ledger replication. Absent if the box is not in a cluster. */
  readonly together?: ClusterBooks;
  /** Says whether the clock is good enough to tell how old a record is. */
  readonly isDataOlder: boolean;
  readonly isClockRight: () => boolean;
}

/** What maintenance needs to know when the ledger is replicated across boxes. */
export interface ClusterBooks {
  readonly outbox: Outbox;
  /** Says whether this box's ledger can be compared with its copy of the accounts. */
  readonly isInStep: () => boolean;
  /**
   * Says whether this box is the one that currently deletes expired records from the state store that the
   * cluster shares.
   */
  readonly mayTrim: () => boolean;
  /** The revision of the shared state up to which every box has copied all rows to its own ledger. */
  readonly allHave: () => number;
  /** Says whether every other box answers, and has had its whole journal booked. */
  readonly areJournalsBooked: () => boolean;
}

/**
 * Starts the background tasks that copy new ledger rows from the state store to the ledger, verify the
 * ledger, and delete expired records from the store.
 */
export function startLedgerMaintenance(parts: MaintenanceParts): { keeper: Keeper; verifier: Verifier } {
  const { books, accounting, together, clock, log, shutdown } = parts;
  const keeper = new Keeper({
    books: books.file,
    outbox: together?.outbox ?? accounting,
    get incarnation() {
      return parts.incarnation();
    },
    onDamage: (sentence) => verifier.reportDamage(sentence),
    onAppended: (added) => parts.mirror?.follow(books.file, added),
    clock,
    log: log.child("books"),
  });
  shutdown.add("keeper", () => keeper.close());
  const verifier = new Verifier(books, accounting, clock, together?.isInStep);
  books.file.isDoubted = () => verifier.last?.ok !== true;
  books.file.hasTimeToCheck = allowEachSecond(routineChecks, clock);
  books.file.onDamage = (sentence) => verifier.reportDamage(sentence);
  const verify = runEvery(
    verifyEveryMs,
    "verify the books",
    async () => {
      // Wait for pending rows first, or the verification at startup would miss the latest ones.
      await keeper.settled();
      const verified = await verifier.check();
      if (verified?.ok === false) log.error("the books do not verify", { sentence: verified.sentence });
    },
    { clock, log },
  );
  void verify.runNow(); // in the background, since it takes a second per 100,000 rows
  shutdown.add("verification", () => verify.stop());
  const trimIfSound = async (): Promise<void> => {
    if (parts.isDataOlder || parts.together?.mayTrim() === false) return;
    // Most records are deleted because the ledger has them.
    await (verifier.isDamaged ? trimKeptActs(parts) : trim(parts));
  };
  const trimming = runEvery(trimEveryMs, "trim the store", trimIfSound, { clock, log });
  shutdown.add("trimming", () => trimming.stop());
  return { keeper, verifier };
}

/** Returns a function that says yes `limit` times a second. */
function allowEachSecond(limit: number, clock: StartupCore["clock"]): () => boolean {
  let [second, used] = [0, 0];
  return () => {
    const now = Math.floor(clock.monotonic() / 1_000);
    if (now !== second) [second, used] = [now, 0];
    return used++ < limit;
  };
}

async function trim({ accounting, books, clock, together, isClockRight }: MaintenanceParts): Promise<void> {
  await trimStore({
    accounting,
    books,
    clock,
    isClockRight: isClockRight(),
    ...(together ? { allHave: together.allHave(), areJournalsBooked: together.areJournalsBooked() } : {}),
  });
}

/**
 * Logs and returns the invariants that the state violates. Pass the replicated state, not the box's local
 * view: while a box is cut off from the cluster, its local view includes only the credit set aside for that
 * box.
 */
export function findStateContradictions(
  replica: Parameters<typeof createRecordReader>[0],
  now: number,
  log: Log,
): readonly string[] {
  // An older release could delete the account of a past quota period while some of its pages were set aside
  // for a box. The cleanup deletes such an allowance, so it is no reason to restore a backup.
  const isLeftOver = (key: string, value: string): boolean => {
    if (!key.startsWith("/q/allowance/")) return false;
    const allowance = JSON.parse(value) as Allowance;
    return isOldQuotaAllowance(allowance, now) && replica.get(keys.account(allowance.account)) === undefined;
  };
  const state = createRecordReader({
    get: (key) => replica.get(key),
    *scan(prefix, options) {
      for (const found of replica.scan(prefix, options)) if (!isLeftOver(found.key, found.value)) yield found;
    },
    get revision() {
      return replica.revision;
    },
  });
  const found = [...findViolations(state)];
  for (const breach of found) log.error("the state contradicts itself", { breach });
  return found;
}
