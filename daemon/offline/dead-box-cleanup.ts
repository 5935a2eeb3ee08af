// Declares a box dead when it is lost or was restored from an old disk. This ends the box's epoch (the
// current generation of its offline journal), and frees the credit reserved or set aside for it, in batches.

import type { BoxId } from "../domain/ids.ts";
import type { Actor } from "../domain/ledger.ts";
import type { Allowance } from "../domain/offline-allowance.ts";
import { isRefusal, type Refusal } from "../domain/refusal.ts";
import type { Reservation } from "../domain/reservation.ts";
import type { Command, Outcome } from "../state/commands.ts";
import { keys } from "../state/keys.ts";
import { type Copy, readEpoch } from "./cluster-interface.ts";

export interface DeadParts {
  readonly copy: Pick<Copy, "get" | "scan">;
  readonly propose: (command: Command) => Promise<Outcome>;
}

export interface DeadBox {
  readonly box: BoxId;
  readonly by: Actor;
  readonly reason: string;
  /** The epoch to end. Defaults to the box's current one in the replica. */
  readonly epoch?: number;
}

/**
 * The most reservations and allowances freed by one command. Each touches up to six store keys, and a
 * transaction allows 512.
 */
const entriesPerCommand = 40;

/**
 * Declares a box dead. Safe to run again after an interruption. Throws a store-* Fault if the cluster is
 * unreachable.
 */
export async function declareDead(
  { copy, propose }: DeadParts,
  death: DeadBox,
): Promise<Refusal | undefined> {
  const { box, by, reason, epoch = readEpoch(copy, box).epoch } = death;
  const reservations = readRecords<Reservation>(copy, "/q/reservation/").filter(
    ({ settler }) => settler === box,
  );
  const allowances = readRecords<Allowance>(copy, keys.allowance(box, "" as never));
  const listed = [
    ...reservations.map(({ id }) => ({ reservation: id })),
    ...allowances.map(({ account }) => ({ account })),
  ];
  for (let from = 0; from === 0 || from < listed.length; from += entriesPerCommand) {
    const part = listed.slice(from, from + entriesPerCommand);
    const outcome = await propose({
      name: "declare-dead",
      by,
      box,
      epoch,
      reason,
      reservations: part.flatMap((entry) => ("reservation" in entry ? [entry.reservation] : [])),
      accounts: part.flatMap((entry) => ("account" in entry ? [entry.account] : [])),
    });
    if (isRefusal(outcome)) return outcome;
  }
  return undefined;
}

const readRecords = <T>(copy: Pick<Copy, "scan">, prefix: string): T[] =>
  Array.from(copy.scan(prefix), ({ value }) => JSON.parse(value) as T);
