// Implements the IPP operations that administrators use on a queue, its printers and its jobs.
import type { Core } from "#core.ts";
import { isPool } from "#domain/printers/pool.ts";
import { isRefusal, isRefusedAs, refuse } from "#domain/refusal.ts";
import { refuseNamingMainBoxes } from "#http/main-box-acts.ts";
import type { OperatorService } from "#ipp/server/print-service-interface.ts";
import type { Delivery } from "#printing/jobs/delivery.ts";
import type { Pools } from "#printing/jobs/pool-release.ts";
import type { Releases, RunningRelease } from "#printing/jobs/release.ts";
import type { Progress } from "#printing/printers/drivers/driver-interface.ts";
import type { PrinterMonitor } from "#printing/printers/printer-monitor.ts";

export interface OperatorServiceParts extends Pick<Core, "accounting" | "log"> {
  readonly forget: OperatorService["forget"];
  readonly releases: Pick<Releases, "release" | "running">;
  readonly pools: Pick<Pools, "release">;
  readonly delivery: Pick<Delivery, "next">;
  readonly monitor: Pick<PrinterMonitor, "probe">;
}

/** Current progress of a job. */
export function progressOf(running: RunningRelease): Progress {
  let latest: Progress = { state: "sending" };
  running.follow((now) => {
    latest = now;
  })();
  return latest;
}

/** Makes the service behind the IPP operations of administrators. */
export function createOperatorService(parts: OperatorServiceParts): OperatorService {
  const { forget, accounting, releases, pools, delivery, monitor, log } = parts;
  /**
   * Says whether a job that was released for printing can go back to being held. It can if it is still
   * waiting for its printer. It also can if the printer's page count is trusted and shows that no page was
   * printed yet. Stopping any other job would end that job.
   */
  const maySuspend = (
    { reservation: { printer } }: RunningRelease,
    { state, impressions = 0 }: Progress,
  ): boolean =>
    state === "waiting" ||
    (impressions === 0 && accounting.query({ name: "printer", printer })?.evidence !== undefined);

  return {
    async change({ name, mode, printers }, change, by) {
      const queue = { name, mode, printers, ...change };
      const changed = await accounting.execute({ name: "set-queue", queue, makeDefault: false, by });
      // An IPP client has no session with which an observer could prove who asks.
      return isRefusedAs(changed, "browser-needed") ? refuseNamingMainBoxes(parts) : changed;
    },
    refreshCapabilities: ({ printers }) => {
      for (const printer of printers)
        monitor
          .probe(printer)
          .catch((error: unknown) => log.warn("printer does not answer", { printer, error }));
    },
    forget,
    next: (job, after) => {
      const printer = releases.running(job)?.reservation.printer;
      return printer !== undefined && delivery.next(printer, job, after);
    },
    async suspend(id, by) {
      const running = releases.running(id);
      if (!running || !maySuspend(running, progressOf(running))) return refuse("job-not-possible");
      running.stop();
      const settled = await running.done;
      if (!settled.heldAgain) return refuse("job-not-possible");
      return accounting.execute({ name: "change-job", job: id, heldByClient: true, by });
    },
    async resume(id, by) {
      const job = await accounting.execute({ name: "change-job", job: id, heldByClient: false, by });
      const queue = isRefusal(job) ? undefined : accounting.query({ name: "queue", queue: job.queue });
      const [printer] = queue?.printers ?? [];
      // On a pull queue the job stays held until a card releases it.
      if (isRefusal(job) || queue?.mode === "pull" || printer === undefined) return job;
      const running = await (queue && isPool(queue)
        ? pools.release({ job, queue, by })
        : releases.release({ job: id, printer, ticket: job.ticket, by, unseen: true }));
      return isRefusal(running) ? running : running.job;
    },
  };
}
