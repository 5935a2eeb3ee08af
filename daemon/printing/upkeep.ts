// The periodic work of printing.
import type { BoxId, JobId } from "../domain/ids.ts";
import type { Actor } from "../domain/ledger.ts";
import { every } from "../runtime/schedule.ts";
import type { DocumentReplicas } from "./jobs/document-replicas.ts";
import type { HoldTimes } from "./jobs/hold-times.ts";
import type { Recovery } from "./jobs/recovery.ts";
import { createRetention, type Retention } from "./jobs/retention.ts";
import type { Config } from "../../config/index.ts";
import type { Accounting } from "../accounting.ts";
import type { Clock } from "../runtime/clock.ts";
import type { Log } from "../runtime/log.ts";
import type { Shutdown } from "../runtime/shutdown.ts";
import type { Spool } from "./spool/spool.ts";
import type { Intake } from "./jobs/intake.ts";
import type { Arrivals } from "./jobs/accepted-jobs.ts";
import type { Releases } from "./jobs/release.ts";
import type { PrinterMonitor } from "./printers/printer-monitor.ts";
import { hourMs } from "../domain/time-units.ts";

interface UpkeepParts {
  readonly box: BoxId;
  readonly config: Config;
  readonly accounting: Accounting;
  readonly clock: Clock;
  readonly log: Log;
  readonly shutdown: Shutdown;
}

interface PrintingServices {
  readonly spool: Spool;
  readonly intake: Intake;
  readonly arrivals: Arrivals;
  readonly releases: Releases;
  readonly monitor: PrinterMonitor;
  readonly recovery: Recovery;
  readonly copies: DocumentReplicas | undefined;
  readonly holds: HoldTimes;
  readonly isUnsure: (id: JobId) => boolean;
}

/** A printer that answers again, or a reservation a crash left, is looked after this often: well inside the two minutes promised. */
const recoverEveryMs = 10_000;
/** Interval of new tries: a sender waits at the printer of a direct queue, which should go on soon after it was switched on. */
const tryAgainEveryMs = 5_000;
/** Paper and toner change slowly; a terminal shows the state it heard last. */
const askPrintersEveryMs = 60_000;
/** Polling interval for stopped printers: a person who repairs one looks at the screen beside it. */
const askStoppedEveryMs = 5_000;

/** Starts the periodic work: recovery, retention, polling of printers. */
export function startUpkeep(
  { accounting, config, clock, log, box, shutdown }: UpkeepParts,
  { spool, intake, arrivals, releases, recovery, monitor, copies, holds, isUnsure }: PrintingServices,
): Retention {
  const by: Actor = { kind: "box", name: box };
  const retention = createRetention({
    spool,
    holds,
    clock,
    log: log.child("retention"),
    holdMs: () => config.spool.holdHours * hourMs,
    keepPrintedMs: () => config.spool.keepPrintedHours * hourMs,
    // Documents of the print room's orders wait as long as these are open.
    jobs: () =>
      accounting.query({ name: "jobs" }).filter((job) => job.spoolBox === box && job.order === undefined),
    needed: (id) => {
      const job = accounting.query({ name: "job", id });
      const isOurs = job?.spoolBox === box || job?.copy === box;
      return (
        isOurs ||
        isUnsure(id) ||
        intake.fresh(id) !== undefined ||
        releases.knows(id) ||
        copies?.isTaking(id) === true
      );
    },
    cancel: (job, reason) => accounting.execute({ name: "cancel-job", job, reason, by }),
    warn: (job, leftMs) => accounting.execute({ name: "warn-expiry", job, until: clock.now() + leftMs, by }),
  });
  retention.start();
  const unfollow = accounting.follow((fact) => {
    if (fact.kind !== "job" || !fact.ended || (fact.job.spoolBox !== box && !spool.has(fact.job.id))) return;
    // Released elsewhere, too, while this box was cut off: what is coming out here is not over with its job.
    const here = releases.running(fact.job.id)?.reservation.id;
    if (here === undefined || accounting.query({ name: "reservation", id: here }) === undefined) {
      const isPrinted = accounting.query({ name: "ended-job", id: fact.job.id })?.state === "completed";
      // Documents that came without an account are not printed again.
      const mayComeAgain = isPrinted && fact.job.sender.visit === undefined;
      void retention.ended(fact.job.id, mayComeAgain && fact.job.spoolBox === box);
    }
  });
  // Not waited for: a job watched for an hour at one printer must not keep the others' reservations open. Each is asked about once at a time.
  const recovering = every(recoverEveryMs, "recovery", () => void recovery.pass(), { clock, log });
  const trying = every(tryAgainEveryMs, "tries in vain", () => arrivals.round(), { clock, log });
  const asking = every(askPrintersEveryMs, "ask printers", () => monitor.pollAll(), { clock, log });
  void asking.runNow();
  const mending = every(askStoppedEveryMs, "ask stopped printers", () => monitor.pollStopped(), { clock, log });
  shutdown.add("schedules", async () => {
    unfollow();
    monitor.close();
    await Promise.all([retention.stop(), recovering.stop(), trying.stop(), asking.stop(), mending.stop()]);
  });
  return retention;
}
