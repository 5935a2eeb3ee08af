// Polls a reader for as long as it is open, and reports each card that arrives.
import { type CardField, emptyField, type Sighting, watchField } from "./card-field.ts";
import type { CardRules } from "./card-number.ts";
import type { Closable, Reports, Timers } from "./contract.ts";
import { deviceFault } from "./faults.ts";

export interface PolledReader {
  readonly device: Closable;
  /** Asks the reader what lies in its field. A rejection loses the device. */
  look(): Promise<readonly Sighting[]>;
  /** Tells the person that the card was read. */
  acknowledge?(): Promise<void>;
  readonly pauseMs: number;
  readonly awayMs?: number;
}

export interface ReaderContext {
  readonly rules: CardRules;
  readonly report: Reports["reader"];
  readonly timers: Timers;
}

/**
 * Resolves after the first look, whose cards do not count: a card that was forgotten on the reader must not print when the box or the reader
 * starts again.
 */
export async function pollCards(
  reader: PolledReader,
  { rules, report, timers }: ReaderContext,
): Promise<Closable> {
  // A chip's serial number is no bank account, whatever its digits.
  const chipRules = { ...rules, magnetic: false };
  let field: CardField = emptyField;
  let isClosed = false;
  let cancel = (): void => undefined;
  const look = async (): Promise<readonly Sighting[]> => {
    const change = watchField(field, await reader.look(), timers.monotonic(), reader.awayMs);
    field = change.field;
    return change.arrived;
  };
  const poll = async (): Promise<void> => {
    for (const card of await look()) {
      if ("dropped" in card) report.drop(card.dropped);
      else {
        void report.read(card.id, chipRules);
        await reader.acknowledge?.();
      }
    }
  };
  const schedule = (): void => {
    if (isClosed) return;
    cancel = timers.after(
      reader.pauseMs,
      () => void poll().then(schedule, (error: unknown) => report.lost(deviceFault(error))),
    );
  };
  await look();
  schedule();
  return {
    close: () => {
      isClosed = true;
      cancel();
      return reader.device.close();
    },
  };
}

/** Runs the rest of a driver's opening, and closes the device if that fails. */
export const closeOnFailure = (device: Closable, opening: () => Promise<Closable>): Promise<Closable> =>
  opening().catch(async (error: unknown) => {
    await device.close();
    throw error;
  });
