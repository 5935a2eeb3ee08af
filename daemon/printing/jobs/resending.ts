// Sends a document again within its release, if the printer has itself answered that it will not print it as it was
// sent, and has made no page. A rejected document goes in the next format that the printer takes. One whose copies or
// grey the printer would ignore is prepared anew.
import type { Accounting } from "#accounting.ts";
import type { PrinterName } from "#domain/ids.ts";
import { type Evidence, madeNoPage, rejectedReason } from "#domain/jobs/charges/page-count-evidence.ts";
import type { Reservation } from "#domain/jobs/charges/reservation.ts";
import { planPrint } from "#domain/jobs/conversion-plan.ts";
import { type DocumentFormat, type Ticket, tallyOfCopy, toPrintFormat } from "#domain/jobs/document.ts";
import { capabilitiesWith, type Habit, habitOfRejecting } from "#domain/printers/printer-habits.ts";
import { countingOf } from "#domain/printers/printing.ts";
import { Fault, isFault } from "#runtime/faults.ts";
import type { HabitBook } from "../printers/habit-book.ts";
import type { Deliver } from "./release.ts";

interface ResendingDeps {
  readonly accounting: Pick<Accounting, "query">;
  readonly habits: Pick<HabitBook, "of" | "learn" | "forget">;
}

export const isRejection = (outcome: Evidence | Fault): boolean =>
  outcome instanceof Fault
    ? outcome.trouble === rejectedReason
    : outcome.reasons?.includes(rejectedReason) === true;

export function keepFault(error: unknown): Fault {
  if (isFault(error)) return error;
  throw error;
}

export function withResending(deps: ResendingDeps, deliver: Deliver): Deliver {
  const { accounting, habits } = deps;
  /**
   * Whether each printer's last document in a format came out. One rejection after that, or after a calibration, may
   * be the document's fault, and is no habit yet.
   */
  const cameOut = new Map<`${PrinterName} ${Habit}`, boolean>();
  return async (order, job, reservation, controls) => {
    if (reservation.original) return deliver(order, job, reservation, controls);
    const { printer } = reservation;
    const rejected: Habit[] = [];
    for (;;) {
      const followed = [...habits.of(printer), ...rejected];
      let rejecting = habitOfRejecting(order.format);
      const sending = (format: string): void => void (rejecting = habitOfRejecting(format));
      const outcome = await deliver({ ...order, habits: followed }, job, reservation, {
        ...controls,
        sending,
      }).catch(keepFault);
      // A printer that has made pages of a document reads its format.
      const hasPages = !(outcome instanceof Fault) && Boolean(outcome.impressions || outcome.sheets);
      const isRejected = isRejection(outcome) && !hasPages;
      if (isRejected) rejected.push(rejecting);
      const known = [...habits.of(printer), ...rejected];
      const counting = countingOf(accounting.query({ name: "printer", printer }));
      const isWithoutPage =
        outcome instanceof Fault
          ? isRejected || outcome.trouble === "printer-cannot"
          : isRejected && madeNoPage(outcome, counting);
      const goesAgain =
        isWithoutPage &&
        !controls.signal.aborted &&
        known.some((habit) => !followed.includes(habit)) &&
        hasOtherWay(deps, reservation, order.format, { known, rejected });
      const key = `${printer} ${rejecting}` as const;
      if (isRejected) {
        const mayBeTheDocument = goesAgain && (cameOut.get(key) ?? counting !== undefined);
        cameOut.set(key, false);
        if (!mayBeTheDocument) await habits.learn(printer, [rejecting]);
      }
      if (goesAgain) continue;
      if (outcome instanceof Fault) throw outcome;
      if (outcome.final === "completed") {
        cameOut.set(key, true);
        void habits.forget(printer, [rejecting]);
      }
      return outcome;
    }
  };
}

/** Says whether the job can go in a format that was not rejected, onto the paper that was priced. */
function hasOtherWay(
  { accounting }: ResendingDeps,
  { ticket, facts, printer }: Reservation,
  format: DocumentFormat,
  { known, rejected }: { readonly known: readonly Habit[]; readonly rejected: readonly Habit[] },
): boolean {
  const capabilities = capabilitiesWith(accounting.query({ name: "printer", printer }), known);
  const engines = accounting.query({ name: "engines" });
  const plan = planPrint(ticket, facts, toPrintFormat(format), capabilities, engines);
  const describePaper = (planned: Ticket): string =>
    JSON.stringify(tallyOfCopy(facts, { ...planned, color: "monochrome" }));
  return (
    !("lacks" in plan) &&
    !rejected.includes(habitOfRejecting(plan.format)) &&
    describePaper(plan.ticket) === describePaper(ticket)
  );
}
