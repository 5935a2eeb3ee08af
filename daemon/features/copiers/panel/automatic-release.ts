// Prints what a card would print by itself at a terminal, for somebody who has signed in at a copier's panel.

import type { Accounting } from "#accounting.ts";
import { actorOfUser } from "#domain/access/actor.ts";
import type { CopierName, JobId, PrinterName } from "#domain/ids.ts";
import { isHeld, isLabelledConfidential, lockOf } from "#domain/jobs/job.ts";
import { asksForAnswer } from "#domain/jobs/job-question.ts";
import type { User } from "#domain/people/user.ts";
import { panelPlaceOf } from "#domain/printers/copier-panel.ts";
import { isRefusal } from "#domain/refusal.ts";
import type { Releases } from "#printing/jobs/release.ts";
import type { Clock } from "#runtime/clock.ts";
import { finishUrgently } from "#runtime/event-loop.ts";
import type { ConfirmedJob } from "#terminals/confirmed-job.ts";
import { quotePrices, toPerson } from "#terminals/effect-runner.ts";
import {
  isCheaperElsewhere,
  listPriceQueries,
  newUserSession,
  ruledChangesOf,
  withJobs,
  withPrices,
} from "#terminals/job-selection.ts";
import type { TerminalService } from "#terminals/terminal-service-interface.ts";
import { listAutomaticRows, toUnpricedOrders } from "#terminals/transitions/printing-transitions.ts";

export interface ReleaseParts {
  readonly accounting: Pick<Accounting, "query">;
  readonly terminalService: TerminalService;
  readonly releases: Pick<Releases, "release" | "expect">;
  readonly clock: Clock;
}

interface PanelRelease {
  readonly user: User;
  readonly copier: CopierName;
  readonly printer: PrinterName;
  /** Aborted when the person's session ends. */
  readonly ended: AbortSignal;
  readonly onPrint: () => void;
}

/** Releases the jobs one after another. Those that have not begun when the session ends go on waiting. */
export async function releaseAutomaticJobs(parts: ReleaseParts, request: PanelRelease): Promise<void> {
  const { user, ended } = request;
  const by = actorOfUser("user", user);
  const chosen = await chooseJobs(parts, request);
  using places = new DisposableStack();
  for (const { job: id, printer } of chosen) {
    const job = parts.accounting.query({ name: "job", id });
    if (job) places.defer(parts.releases.expect(job, printer, by));
  }
  for (const { job, printer, ticket } of chosen) {
    if (ended.aborted || parts.terminalService.outlook(job, printer, ticket).stopped) return;
    if (!isUnprotected(parts, job)) continue;
    const running = await parts.releases.release({ job, printer, ticket, by });
    if (isRefusal(running)) {
      // The panel cannot ask, so a message does.
      if (asksForAnswer(running.refused)) await parts.terminalService.tellOwner({ job, by }, running);
      continue;
    }
    request.onPrint();
    const leave = (): void => running.leave();
    if (ended.aborted) leave();
    ended.addEventListener("abort", leave);
    await running.done.finally(() => ended.removeEventListener("abort", leave));
  }
}

/** Reads the job anew, because a terminal's list hides the PIN of a job that was unlocked at this box. */
function isUnprotected({ accounting }: ReleaseParts, id: JobId): boolean {
  const job = accounting.query({ name: "job", id });
  if (!job || !isHeld(job) || lockOf(job) || isLabelledConfidential(job)) return false;
  return !accounting.query({ name: "queue", queue: job.queue })?.confidential;
}

/** A terminal asks before it prints what is cheaper elsewhere. A panel cannot ask, so such a job waits. */
async function chooseJobs(
  { terminalService: service, clock }: ReleaseParts,
  { user, copier, printer }: PanelRelease,
): Promise<readonly ConfirmedJob[]> {
  if (user.release === "manual") return [];
  const terminal = { name: panelPlaceOf(copier), printers: [printer] };
  const empty = { ...newUserSession(toPerson(user), clock.now()), automatic: service.automaticQueues() };
  const listed = withJobs(empty, service.jobs(user.id, terminal), new Set());
  const asks = listPriceQueries(listed, terminal.printers);
  const { prices, elsewhere } = await finishUrgently(
    quotePrices(service, { name: "price", id: 0, asks }, terminal),
  );
  return toUnpricedOrders(
    listAutomaticRows(withPrices(listed, prices, elsewhere)).filter(
      (row) => !isCheaperElsewhere(row) && !ruledChangesOf(row).includes("confidential"),
    ),
  );
}
