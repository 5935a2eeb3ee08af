// Keeps the habits of this box's printers. They are stored with each printer. What the store cannot take yet,
// during an outage or an update, stays in this box's memory and is saved at a later poll.
import type { Accounting } from "#accounting.ts";
import type { BoxId, PrinterName } from "#domain/ids.ts";
import {
  changeHabits,
  createPassingHabits,
  type Habit,
  type HabitChange,
  type KnownHabits,
} from "#domain/printers/printer-habits.ts";
import type { Printer } from "#domain/printers/printing.ts";
import { isRefusal } from "#domain/refusal.ts";
import { isFault } from "#runtime/faults.ts";
import type { Log } from "#runtime/logs/log.ts";

interface HabitBookDeps {
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly box: BoxId;
  readonly log: Pick<Log, "info">;
}

interface UnsavedChange extends Required<HabitChange> {
  /** The device whose habits these are. */
  readonly device: string;
}

const describeDevice = ({ uri, capabilities }: Printer): string => `${uri} ${capabilities?.makeModel ?? ""}`;

export class HabitBook {
  readonly #deps: HabitBookDeps;
  readonly #unsaved = new Map<PrinterName, UnsavedChange>();

  constructor(deps: HabitBookDeps) {
    this.#deps = deps;
  }

  of(name: PrinterName): readonly Habit[] {
    const printer = this.#deps.accounting.query({ name: "printer", printer: name });
    return printer ? changeHabits(printer.habits, this.#unsavedOf(printer) ?? {}) : [];
  }

  /** Resolves once the habits are stored, or are found to have to wait. */
  async learn(name: PrinterName, habits: readonly Habit[]): Promise<void> {
    const learnt = habits.filter((habit) => !this.of(name).includes(habit));
    if (learnt.length > 0) await this.#change(name, { learnt });
  }

  /** Forgets the given habits, or else all. */
  async forget(name: PrinterName, habits: readonly Habit[] = this.of(name)): Promise<void> {
    const forgotten = habits.filter((habit) => this.of(name).includes(habit));
    if (forgotten.length > 0) await this.#change(name, { forgotten });
  }

  /** What a driver learns at an address that the printer no longer has is not the printer's. */
  at(name: PrinterName, uri: string): KnownHabits {
    const passing = createPassingHabits();
    const current: KnownHabits = {
      has: (habit) => this.of(name).includes(habit),
      learn: (habit) => void this.learn(name, [habit]),
      forget: (habit) => void this.forget(name, [habit]),
    };
    const choose = (): KnownHabits =>
      this.#deps.accounting.query({ name: "printer", printer: name })?.uri === uri ? current : passing;
    return {
      has: (habit) => choose().has(habit),
      learn: (habit) => choose().learn(habit),
      forget: (habit) => choose().forget(habit),
    };
  }

  /** Stores what has changed, if the store can take it now. */
  async save(name: PrinterName): Promise<void> {
    const { accounting, box } = this.#deps;
    const printer = this.#unsaved.has(name)
      ? accounting.query({ name: "printer", printer: name })
      : undefined;
    const change = printer && this.#unsavedOf(printer);
    if (!change) return;
    const habits = { uri: printer.uri, learnt: change.learnt, forgotten: change.forgotten };
    try {
      const by = { kind: "box", name: box } as const;
      const saved = await accounting.execute({ name: "report-printer", by, printer: name, habits });
      if (!isRefusal(saved) && this.#unsaved.get(name) === change) this.#unsaved.delete(name);
    } catch (error) {
      if (!isFault(error)) throw error;
    }
  }

  #unsavedOf(printer: Printer): UnsavedChange | undefined {
    const change = this.#unsaved.get(printer.name);
    // What was learnt at the first question still holds once the printer has told its model.
    return change && describeDevice(printer).startsWith(change.device) ? change : undefined;
  }

  async #change(name: PrinterName, { learnt = [], forgotten = [] }: HabitChange): Promise<void> {
    const printer = this.#deps.accounting.query({ name: "printer", printer: name });
    if (!printer) return;
    this.#deps.log.info("a printer's habits changed", { printer: name, learnt, forgotten });
    const before = this.#unsavedOf(printer);
    this.#unsaved.set(name, {
      device: describeDevice(printer),
      learnt: changeHabits(before?.learnt, { learnt, forgotten }),
      forgotten: changeHabits(before?.forgotten, { learnt: forgotten, forgotten: learnt }),
    });
    await this.save(name);
  }
}
