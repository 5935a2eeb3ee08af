// Declares a box dead: what it holds is free again, and what it reports later about that time goes into suspense.
import type { AccountId, BoxId, ReservationId } from "../../domain/ids.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import { keys } from "../keys.ts";
import type { View } from "../view.ts";
import { release } from "./allowances.ts";
import { audit } from "./audit.ts";
import type { CommandOf, CommandTable } from "./command-table.ts";
import { giveBack } from "./settle.ts";

export interface DeadBoxCommands {
  /** `epoch`: the one that ends. Its open reservations and what is set aside for it, as the caller saw them; a few at a time, until none is left. */
  "declare-dead": {
    input: {
      box: BoxId;
      epoch: number;
      reason: string;
      reservations: readonly ReservationId[];
      accounts: readonly AccountId[];
    };
    answer: { done: true };
  };
}

export const deadBoxCommands: CommandTable<DeadBoxCommands> = {
  "declare-dead": {
    decide: declareDead,
    level: 1,
    observer: "itself",
    permission: "administrator",
    offline: "never",
    repeat: "idempotent",
  },
};

type Command<N extends keyof DeadBoxCommands> = CommandOf<DeadBoxCommands, N>;

/** Each reservation writes an account, a job, itself and how it ended; each allowance itself and an account. 512 fit. */
export const mostListed = 60;

/** Begins a box's next epoch, and frees the listed reservations and allowances of its earlier ones. May be repeated with more. */
function declareDead(command: Command<"declare-dead">, view: View): { done: true } | Refusal {
  const { box, epoch, reason } = command;
  const record = view.get(keys.epoch(box));
  if (!record) return refuse("no-such-thing", { kind: "box", name: box });
  if (command.reservations.length + command.accounts.length > mostListed)
    return refuse("bad-input", { field: "reservations", detail: "too-many", n: mostListed });
  if (record.epoch < epoch)
    return refuse("changed-meanwhile", { kind: "box", name: view.get(keys.box(box))?.name ?? box });
  if (record.epoch === epoch) {
    view.put(keys.epoch(box), { ...record, epoch: epoch + 1 });
    audit(view, command, "box declared dead", view.get(keys.box(box))?.name ?? box, undefined, reason);
  }
  for (const id of command.reservations) {
    const reservation = view.get(keys.reservation(id));
    if (reservation?.settler === box && (reservation.epoch ?? 1) <= epoch) giveBack(view, reservation);
  }
  for (const account of command.accounts) {
    const allowance = view.get(keys.allowance(box, account));
    if (allowance && allowance.epoch <= epoch) release(view, allowance);
  }
  return { done: true };
}
