// Options that say how the credit in a list is booked.
import { choice, text, usageError } from "#cli/declare.ts";
import { creditOrigins } from "#domain/money/credit-origin.ts";

/** The last day of free credit. */
export const lastDayOption = text("cli.option.grant-until").parse((day) => {
  if (!/^\d{4}-\d\d-\d\d$/.test(day)) throw usageError("cli.usage.date", { text: day });
  return day;
});

export const creditOptions = {
  "credit-as": choice(creditOrigins, "cli.option.credit-as"),
  "credit-until": lastDayOption,
};
