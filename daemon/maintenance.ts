// Regular maintenance of ledger and store: copies, verifies, forgets.
import type { BoxAccounting } from "./accounting.ts";
import { type Books, Keeper, type Outbox, Verifier } from "./books/index.ts";
import type { Clock } from "./runtime/clock.ts";
import type { Log } from "./runtime/log.ts";
import { every } from "./runtime/schedule.ts";
import type { Shutdown } from "./runtime/shutdown.ts";
import { breaches } from "./state/invariants.ts";
import { recordsOf } from "./state/records.ts";
import { trimStore } from "./trimming.ts";

/** Interval of verification: a small SD card is read in a second, and the ledger is not edited by hand. */
const verifyEveryMs = 60 * 60_000;

/** Interval of trimming: records that are kept for a day may stay some minutes longer. */
const trimEveryMs = 10 * 60_000;

interface KeepingParts {
  readonly books: Books;
  readonly accounting: BoxAccounting;
  /** Incarnation of the store, which may change while the box runs. */
  readonly incarnation: () => string;
  /** Replication of the ledger; absent: this box has the only one. */
  readonly together?: ClusterBooks;
  readonly clock: Clock;
  readonly log: Log;
  readonly shutdown: Shutdown;
}

/** Maintenance of a ledger that other boxes have, too. */
export interface ClusterBooks {
  readonly outbox: Outbox;
  /** The ledger is complete: only then can it be compared with the accounts. */
  readonly hasAll: () => boolean;
  /** This box trims for all: one at a time does. */
  readonly mayTrim: () => boolean;
  /** Up to which revision all books have everything. */
  readonly allHave: () => number;
}

/**
 * Starts copying rows from the outbox to the ledger, and verifying the ledger.
 * The store keeps what is not in the ledger yet under `incarnation`.
 */
export function keepBooks(parts: KeepingParts): { keeper: Keeper; verifier: Verifier } {
  const { books, accounting, together, clock, log, shutdown } = parts;
  const keeper = new Keeper({
    books: books.file,
    outbox: together?.outbox ?? accounting,
    get incarnation() {
      return parts.incarnation();
    },
    clock,
    log: log.child("books"),
  });
  shutdown.add("keeper", () => keeper.close());
  const verifier = new Verifier(books, accounting, clock);
  const verify = every(
    verifyEveryMs,
    "verify the books",
    async () => {
      if (together?.hasAll() === false) return;
      // Else the verdict of a start would count none of the rows that came last.
      await keeper.settled();
      const verified = await verifier.run();
      if (!verified.ok) log.error("the books do not verify", { sentence: verified.sentence });
    },
    { clock, log },
  );
  void verify.runNow(); // beside the work of starting: books take a second for each hundred thousand rows
  shutdown.add("verification", () => verify.stop());
  const trimming = every(trimEveryMs, "trim the store", async () => void (await trim(parts)), { clock, log });
  shutdown.add("trimming", () => trimming.stop());
  void accounting.learnPeople(() => clock.sleep(0));
  return { keeper, verifier };
}

async function trim({ accounting, books, clock, together }: KeepingParts): Promise<void> {
  if (together?.mayTrim() === false) return;
  await trimStore({ accounting, books, clock, ...(together ? { allHave: together.allHave() } : {}) });
}

/**
 * Contradictions between ledger and accounts. The shared accounts are compared: those that a cut-off box shows include its own credit only.
 */
export function contradictions(replica: Parameters<typeof recordsOf>[0], log: Log): readonly string[] {
  const found = [...breaches(recordsOf(replica))];
  for (const breach of found) log.error("the state contradicts itself", { breach });
  return found;
}
