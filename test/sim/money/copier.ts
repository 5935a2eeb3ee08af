// The copier beside a simulated box. The production controller reads its counters, locks it if it has a lock, and
// books its pages. The auditor is notified of each side as it comes out.
import type { Accounting } from "#accounting.ts";
import type { AccountId, BoxId, CopierName } from "#domain/ids.ts";
import { payingAccount } from "#domain/limits/purse.ts";
import type { Copier, CopierFunction } from "#domain/printers/copier.ts";
import { sumBy } from "#domain/sum.ts";
import { priceUnbookedPages } from "#features/copiers/allowed-functions.ts";
import { CopierPoint, type CopierPointParts } from "#features/copiers/copier-controller.ts";
import type { CopierRecord } from "#features/copiers/copier-state-file.ts";
import { areCountsEqual } from "#features/copiers/counts.ts";
import type { CopierMeter } from "#features/copiers/meters/meter-interface.ts";
import { toTermsQuery } from "#features/copiers/session-standing.ts";
import type { Command, CommandName, Outcome } from "#state/commands.ts";
import type { BoxLifetime } from "../clock.ts";
import type { CopiedSide } from "./audit/observations.ts";
import type { World } from "./world.ts";

export const counterLagMs = 1_000;
const pollMs = 500;

export type CopyRequest = Pick<CopiedSide, "user" | "isColor" | "choice" | "isInDoubt">;

/** "running-on" lets one more side out after its lock, which the site has chosen to pay. */
export type CopierKind = "counting" | "locking" | "running-on";

interface CountingBox {
  readonly id: BoxId;
  readonly knownAt: number;
  readonly life: BoxLifetime;
  execute<N extends CommandName>(command: Command<N>): Promise<Outcome<N> | undefined>;
}

export class SimCopier {
  readonly settings: Copier;
  readonly hasLock: boolean;
  /** Somebody is standing at it. */
  isTaken = false;
  lastSideAt = 0;
  readonly #site: World;
  readonly #box: CountingBox;
  readonly #counts = { copy: 0, "copy-color": 0 };
  #unlocked: ReadonlySet<CopierFunction> = new Set();
  /** What the box keeps on its disk. */
  #record: CopierRecord = { visits: [], unbooked: [] };

  constructor(site: World, box: CountingBox, kind: CopierKind) {
    const hasLock = kind !== "counting";
    this.#site = site;
    this.#box = box;
    this.hasLock = hasLock;
    this.settings = {
      name: `copier-${box.id}` as CopierName,
      address: "simulated",
      box: box.id,
      interface: hasLock ? "coin-box" : "counters",
      trial: {
        at: 0,
        made: 1,
        counted: 1,
        ...(hasLock ? { locked: true, runsOn: kind === "locking" ? 0 : 2 } : {}),
      },
      sitePaysRunOn: kind === "running-on",
    };
  }

  /** The box has read all that came out. */
  get isRead(): boolean {
    return areCountsEqual(this.#record.look?.counts, this.#counts);
  }

  get isBooked(): boolean {
    return this.isRead && this.#record.unbooked.length === 0;
  }

  /** Copies one side, and returns false if the lock forbids a further one. `isFed` says that its sheet is on its way. */
  press(request: CopyRequest, isFed = false): boolean {
    const { auditor, now, isQuiet } = this.#site;
    const counter = request.isColor ? "copy-color" : "copy";
    const isOpen = !this.hasLock || this.#unlocked.has(counter);
    const { sitePaysRunOn = false } = this.settings;
    if (!isOpen && !(isFed && sitePaysRunOn)) return false;
    this.#counts[counter] += 1;
    this.lastSideAt = now;
    auditor.observe({
      kind: "copy",
      ...request,
      box: this.#box.id,
      at: now,
      knownAt: this.#box.knownAt,
      isQuiet,
      sitePaysRunOn,
    });
    return isOpen;
  }

  /** Starts the controller for one run of the box. After a crash nothing answers it any more. */
  startController(accounting: Accounting, tools: Pick<CopierPointParts, "clock" | "log">): CopierPoint {
    const { life, id } = this.#box;
    const waitUnlessAlive = (): Promise<void> => new Promise((resolve) => life.alive && resolve());
    const file = {
      record: this.#record,
      change: (change: (record: CopierRecord) => CopierRecord): Promise<void> => {
        file.record = change(file.record);
        if (life.alive) this.#record = file.record;
        return waitUnlessAlive();
      },
    };
    const execute: Accounting["execute"] = async (command) => {
      await waitUnlessAlive();
      const outcome = await this.#box.execute(command);
      await waitUnlessAlive();
      if (outcome === undefined) throw new Error("no answer");
      return outcome;
    };
    return new CopierPoint({
      ...tools,
      copier: this.settings,
      meter: this.#createMeter(),
      file,
      accounting: { query: (query) => accounting.query(query), execute },
      queryTerms: (query) => accounting.query({ ...query, silentBoxes: this.#site.listSilentBoxes(id) }),
      by: { kind: "box", name: id },
      random: { bytes: (length) => Uint8Array.from({ length }, () => this.#site.chance.below(256)) },
      titleOf: () => "Copies",
      nextNumber: async () => 1,
      isPrinting: () => false,
    });
  }

  /** Returns what an account will pay for the pages that are counted and not yet booked. */
  sumUnbookedCost(accounting: Accounting, account: AccountId): number {
    return sumBy(this.#record.unbooked, (pages) => {
      const { user } = pages;
      const terms = user && accounting.query(toTermsQuery(this.settings.name, { ...pages, user }, [pages]));
      return terms && payingAccount(user, terms.purse) === account
        ? priceUnbookedPages([pages], terms).cost
        : 0;
    });
  }

  #createMeter(): CopierMeter {
    const open: CopierMeter["open"] = async (functions) => {
      this.#unlocked = functions;
    };
    return {
      lookMs: pollMs,
      lateMs: counterLagMs,
      read: async () => ({ ...this.#counts }),
      ...(this.hasLock ? { open } : {}),
    };
  }
}
