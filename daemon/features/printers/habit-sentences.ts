// Says in plain words what a printer was seen to do, and what the box does about it.
import { trustedCapabilities } from "#domain/printers/format-support.ts";
import { type Habit, listRejectedFormats, namedHabits } from "#domain/printers/printer-habits.ts";
import type { Printer } from "#domain/printers/printing.ts";
import { nameFormat } from "#words/printing/format-names.ts";
import { type Language, say } from "#words/say.ts";

interface HabitView {
  readonly habit: string;
  readonly sentence: string;
}

/** A printer whose count showed one copy is listed like one of which a person said so. */
export function describeHabits(language: Language, printer: Printer, habits: readonly Habit[]): HabitView[] {
  const makesSingleCopies = trustedCapabilities(printer)?.singleCopies === true;
  const named = namedHabits
    .filter((habit) => habits.includes(habit) || (habit === "ignores-copies" && makesSingleCopies))
    .map((habit) => ({ habit, sentence: say(language, `habit.${habit}`) }));
  const rejections = listRejectedFormats(habits).map((format) => ({
    habit: `rejects:${format}`,
    sentence: say(language, printer.format === undefined ? "habit.rejects" : "habit.rejects.format-set", {
      format: nameFormat(format),
    }),
  }));
  return [...named, ...rejections];
}
