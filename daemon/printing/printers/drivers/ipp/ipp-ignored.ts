// Acts on the options that an IPP printer says it will ignore in a job (RFC 8011 §4.1.7).
import {
  colorIgnoredReason,
  type Evidence,
  sidesIgnoredReason,
  withReasons,
} from "#domain/jobs/charges/page-count-evidence.ts";
import { finishesOf } from "#domain/jobs/options/finishings.ts";
import { isOnPlainPaper } from "#domain/jobs/options/ticket-adaptation.ts";
import { isStreamed } from "#domain/printers/format-support.ts";
import type { KnownHabits, NamedHabit } from "#domain/printers/printer-habits.ts";
import { groupOf } from "#ipp-protocol/build.ts";
import { type Message, tags } from "#ipp-protocol/message.ts";
import { printerFault } from "#runtime/faults.ts";
import type { PrintOrder } from "../driver-interface.ts";
import type { AnnouncedCapabilities } from "./ipp-messages.ts";

export class IgnoredOptions {
  readonly #order: PrintOrder;
  readonly #announced: AnnouncedCapabilities;
  readonly #habits: KnownHabits;
  readonly #names = new Set<string>();

  constructor(order: PrintOrder, announced: AnnouncedCapabilities, habits: KnownHabits) {
    this.#order = order;
    this.#announced = announced;
    this.#habits = habits;
  }

  /** Notes what a response lists as ignored, and learns the habits that this shows. */
  note(response: Message): void {
    for (const { name } of groupOf(response, tags.unsupported)?.attributes ?? []) this.#names.add(name);
    for (const habit of this.#listShownHabits()) {
      // A printer may refuse two sides only on labels or card.
      if (habit !== "ignores-sides" || isOnPlainPaper(this.#order.ticket)) this.#habits.learn(habit);
    }
  }

  /**
   * Throws Fault printer-failed if the print would not be what was paid for, or if the box can make up for what
   * is ignored by preparing the document anew. A calibration goes on, since it is made to see what comes out.
   */
  checkBeforeSending(response: Message): void {
    const { format, inOneJob, ticket } = this.#order;
    // A raster has its backs turned for two-sided printing.
    const isAvoidable = isStreamed(format) && isOnPlainPaper(ticket) && !this.#habits.has("ignores-sides");
    this.note(response);
    const mendable = this.#listShownHabits().filter(
      (habit) =>
        habit === "ignores-copies" || habit === "ignores-black" || (habit === "ignores-sides" && isAvoidable),
    );
    const lacks = [...(inOneJob ? [] : mendable), ...this.#listLostOptions()];
    if (lacks.length > 0)
      throw printerFault(`the printer would not obey: ${lacks.join(", ")}`, "never", "printer-cannot");
  }

  /** Says in the evidence that the print came out on one side, or in black. */
  addTo(evidence: Evidence): Evidence {
    const shown = this.#listShownHabits();
    return withReasons(evidence, [
      ...(shown.includes("ignores-sides") ? [sidesIgnoredReason] : []),
      ...(shown.includes("ignores-color") ? [colorIgnoredReason] : []),
    ]);
  }

  /** In place of a colour mode that it ignores, a printer uses its default. */
  #listShownHabits(): readonly NamedHabit[] {
    const { ticket, original } = this.#order;
    const { color, dialect } = this.#announced;
    const ignoresMode = color && this.#names.has(dialect.colorAttribute);
    const printsBlack = dialect.defaultColorMode === "monochrome";
    const asksBlack = original ? original.gray === true : ticket.color === "monochrome";
    const shown: readonly [NamedHabit, boolean][] = [
      ["ignores-copies", this.#names.has("copies") && ticket.copies > 1],
      ["ignores-sides", this.#names.has("sides") && ticket.sides !== "one-sided"],
      ["ignores-color", ignoresMode && printsBlack && !asksBlack],
      ["ignores-black", ignoresMode && !printsBlack && asksBlack],
    ];
    return shown.flatMap(([habit, isShown]) => (isShown ? [habit] : []));
  }

  /** Lists the ignored attributes that this job needs, and for which the box has no remedy. */
  #listLostOptions(): readonly string[] {
    const { ticket } = this.#order;
    const needs: Readonly<Record<string, boolean>> = {
      "number-up": ticket.numberUp > 1,
      "page-ranges": ticket.pageRanges !== undefined,
      finishings: finishesOf(ticket).length > 0,
      "media-col": true,
      "output-bin": ticket.outputBin !== undefined,
    };
    return Object.keys(needs).filter((name) => needs[name] && this.#names.has(name));
  }
}
