// Ends the epoch of a box that is gone, or whose disk is an older copy, and frees what it held, a few entries at a time.
import type { Allowance } from "../domain/allowance.ts";
import type { BoxId } from "../domain/ids.ts";
import type { Actor } from "../domain/ledger.ts";
import { isRefusal, type Refusal } from "../domain/refusal.ts";
import type { Reservation } from "../domain/reservation.ts";
import type { Command, Outcome } from "../state/commands.ts";
import { keys } from "../state/keys.ts";
import { type Copy, epochIn } from "./copy.ts";

export interface DeadParts {
  readonly copy: Pick<Copy, "get" | "scan">;
  readonly propose: (command: Command) => Promise<Outcome>;
}

export interface DeadBox {
  readonly box: BoxId;
  readonly by: Actor;
  readonly reason: string;
  /** The one that ends; absent: as the copy shows it. */
  readonly epoch?: number;
}

/** Each frees up to half a dozen keys, of 512 in a transaction. */
const atOnce = 40;

/** Declares a box dead. May be begun again where it was cut short. Throws Fault store-*. */
export async function declareDead(
  { copy, propose }: DeadParts,
  death: DeadBox,
): Promise<Refusal | undefined> {
  const { box, by, reason, epoch = epochIn(copy, box).epoch } = death;
  const reservations = records<Reservation>(copy, "/q/reservation/").filter(({ settler }) => settler === box);
  const allowances = records<Allowance>(copy, keys.allowance(box, "" as never));
  const listed = [
    ...reservations.map(({ id }) => ({ reservation: id })),
    ...allowances.map(({ account }) => ({ account })),
  ];
  for (let from = 0; from === 0 || from < listed.length; from += atOnce) {
    const part = listed.slice(from, from + atOnce);
    const outcome = await propose({
      name: "declare-dead",
      by,
      box,
      epoch,
      reason,
      reservations: part.flatMap((one) => ("reservation" in one ? [one.reservation] : [])),
      accounts: part.flatMap((one) => ("account" in one ? [one.account] : [])),
    });
    if (isRefusal(outcome)) return outcome;
  }
  return undefined;
}

const records = <T>(copy: Pick<Copy, "scan">, prefix: string): T[] =>
  Array.from(copy.scan(prefix), ({ value }) => JSON.parse(value) as T);
