// Says when a card with nothing to print does not open the copier.
import type { Accounting } from "#accounting.ts";
import type { UserId } from "#domain/ids.ts";
import type { Terminal } from "#domain/printers/printing.ts";
import { hourMs } from "#domain/time-units.ts";
import type { Copiers } from "#features/copiers/index.ts";
import type { Clock } from "#runtime/clock.ts";

interface Parts {
  readonly accounting: Pick<Accounting, "query">;
  readonly clock: Pick<Clock, "now">;
  readonly copiers: Pick<Copiers, "isOnlyCounted">;
}

/**
 * A screen has a key for the copier, but nobody looks for it at a copier that works anyway. So there, and without a
 * screen, an empty list opens it, unless the person may have come for a print: one of theirs is coming out here, or a
 * recent job has no owner and could be the one that they miss.
 */
export function keepsCopierShut(
  { accounting, clock, copiers }: Parts,
  user: UserId,
  { name, printers }: Pick<Terminal, "name" | "printers">,
): boolean {
  return (
    (accounting.query({ name: "screens", terminal: name }).length > 0 && !copiers.isOnlyCounted(name)) ||
    accounting
      .query({ name: "jobs", user })
      .some(({ reservation, printer }) => reservation && printer && printers.includes(printer)) ||
    accounting
      .query({ name: "jobs", held: true, unclaimed: true })
      .some(({ createdAt }) => clock.now() - createdAt < hourMs)
  );
}
