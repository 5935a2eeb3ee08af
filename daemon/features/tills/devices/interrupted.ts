// Reports card payments and sales whose result the payment device never confirmed, or whose refund was refused.
// They are listed on the terminal's till until a cashier counts that till, so that staff can compare them with the
// device's own report.
import type { Accounting } from "#accounting.ts";
import type { Core } from "#core.ts";
import type { CommandId, TillName } from "#domain/ids.ts";
import type { Actor } from "#domain/money/ledger.ts";
import type { Money } from "#domain/money/money.ts";
import { isRefusal, isRefusedUnasked } from "#domain/refusal.ts";
import type { CashFile } from "./device-state-file.ts";

/** Dependencies shared by card terminals and vending machines. */
export interface CashlessParts extends Pick<Core, "clock" | "log"> {
  readonly file: CashFile;
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly by: Actor;
  readonly till: TillName;
  readonly title: string;
  /** The till again, at an observer, which has to name it with each sale. */
  readonly soldAt?: TillName;
  /**
   * Creates the till (cash register) that this device's payments are booked to, if needed. Returns whether
   * this box is allowed to use that till.
   */
  readonly hasTill: () => Promise<boolean>;
  /** Like `hasTill`, but also false while the box is shut out, or its ledger is damaged. */
  readonly mayTakeMoney: () => Promise<boolean>;
}

/** Pause before a step that could not be booked is tried again. */
export const bookingRetryMs = 5_000;

/** For a step that may have been booked before. Throws unless the cluster has answered, so that it is tried again. */
export function requireAnswer<Outcome>(outcome: Outcome): Outcome {
  if (isRefusedUnasked(outcome)) throw new Error("a payment waits for the cluster");
  return outcome;
}

/**
 * Adds a payment whose result the payment device never confirmed to the till's list of such payments. `at` is
 * when the payment began. It is absent for payments saved by older versions of Quoin.
 */
export async function reportInterruptedPayment(
  parts: Pick<CashlessParts, "accounting" | "by" | "till" | "clock" | "log" | "hasTill">,
  id: CommandId,
  payment: { amount: Money; at?: number },
): Promise<void> {
  const { accounting, by, till, clock, log, hasTill } = parts;
  const unclaimed = { at: payment.at ?? clock.now(), amount: payment.amount };
  const command = {
    name: "report-unclaimed",
    by,
    id: `${id}.unclaimed` as CommandId,
    till,
    unclaimed,
  } as const;
  const isListed = (await hasTill()) && !isRefusal(await accounting.execute(command));
  log.warn("a payment was cut off: compare it with the device's report", { payment: id, isListed });
}
