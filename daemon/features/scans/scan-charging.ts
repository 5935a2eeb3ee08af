// Books each scan and Internet fax exactly once: to its owner, or to nobody if its maker is unknown. Those that
// the copier's own counters count are not booked here.
import type { Accounting } from "#accounting.ts";
import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import type { CopierName, JobId } from "#domain/ids.ts";
import type { CopierReview } from "#domain/printers/copier.ts";
import { isRefusal } from "#domain/refusal.ts";
import { runEvery, type ScheduledTask } from "#runtime/periodic-tasks.ts";
import { makerOf } from "./rules/scan-owner.ts";
import type { Scan, ScanStore } from "./scan-store.ts";
import { isCountedByCopier } from "./scanners.ts";
import type { Scans } from "./scans.ts";

export interface ScanBookingsParts extends Pick<Core, "box" | "clock" | "log"> {
  readonly store: ScanStore;
  readonly scans: Pick<Scans, "follow">;
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly nextNumber: () => Promise<number>;
  /** Returns the title under which scans or faxes appear in job lists. */
  readonly title: (service: "scan" | "fax") => string;
}

/** The retry interval, for a booking that failed. */
const retryIntervalMs = 30_000;

export class ScanBookings {
  readonly #parts: ScanBookingsParts;
  readonly #task: ScheduledTask;
  readonly #unfollow: () => void;

  constructor(parts: ScanBookingsParts) {
    this.#parts = parts;
    this.#task = runEvery(retryIntervalMs, "book scans", () => this.#book(), parts);
    this.#unfollow = parts.scans.follow(() => void this.#task.runNow());
  }

  async close(): Promise<void> {
    this.#unfollow();
    await this.#task.stop();
  }

  async #book(): Promise<void> {
    const { store, accounting, box, nextNumber, title, log } = this.#parts;
    for (const scan of store.unbooked()) {
      const { id, at: madeAt, scanner, pages = 0, faxTo, isFromTerminal = false } = scan;
      const user = makerOf(scan);
      if (!isCountedByCopier(accounting, scanner, isFromTerminal)) {
        const service = faxTo === undefined ? ("scan" as const) : ("fax" as const);
        const booked = await accounting
          .execute({
            name: "book-copies" as const,
            by: { kind: "box" as const, name: box },
            copier: scanner as string as CopierName,
            // The scan's id serves as the job id, which makes booking idempotent.
            job: id as string as JobId,
            number: await nextNumber(),
            service,
            madeAt,
            title: title(service),
            ...defined({
              user,
              isInternetFax: service === "fax" || undefined,
              review: this.#reviewOf(scan),
            }),
            sides: [{ color: false, size: "a4", count: pages }],
          })
          .catch((error: unknown) => void log.info("scans wait to be booked", { error }));
        if (booked === undefined) return;
        if (isRefusal(booked)) log.warn("a scan was not booked", { scan: id, refused: booked.refused });
        // Any refusal other than `bad-input` is temporary, as during a cluster upgrade, so leave the scan to
        // be charged later.
        if (isRefusal(booked) && booked.refused !== "bad-input") continue;
      }
      await store.booked(id);
    }
  }

  /** The booking itself flags priced pages for which nobody was signed in. */
  #reviewOf({
    owner,
    isMakerUnknown,
    scanner,
    pages = 0,
    near = [],
    problem,
  }: Scan): CopierReview | undefined {
    if (!isMakerUnknown) return problem === "right-missing" ? "copied-without-right" : undefined;
    if (!owner || near.length === 0) return undefined;
    const copier = scanner as string as CopierName;
    const { price } = this.#parts.accounting.query({ name: "scan-price", copier, user: owner, pages });
    return price > 0 ? "copied-by-two" : undefined;
  }
}
