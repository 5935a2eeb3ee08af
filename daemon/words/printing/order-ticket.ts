// Words a print-room order's ticket, for its owner and for the print room.
import { noonOf } from "#domain/calendar.ts";
import { isFinishKind } from "#domain/jobs/options/option-choices.ts";
import type { OrderTicket } from "#domain/jobs/order-ticket.ts";
import { dateFormat, yearIfFar } from "../format.ts";
import { sizeLabel } from "../money/size-prices.ts";
import { type Language, say } from "../say.ts";
import { optionLabel, optionValueLabel } from "./option-labels.ts";

interface OrderedPrint {
  readonly ticket?: OrderTicket;
  readonly paper?: string;
  readonly binding?: string;
}

/** Each text is empty if the order has no such choice, or its document has not been inspected. */
export function nameOrderChoices(language: Language, { ticket, paper, binding }: OrderedPrint) {
  const options = ticket?.options ?? [];
  const join = (own: string | undefined, chosen: typeof options): string =>
    [own ?? [], chosen.map(({ name, value }) => optionValueLabel(language, name, value))].flat().join(", ");
  return {
    size: ticket?.sizes.map((size) => sizeLabel(language, size)).join(", ") ?? "",
    color: ticket ? say(language, ticket.colorPages > 0 ? "order.color" : "order.black") : "",
    booklet: ticket?.layout === "booklet" ? say(language, "ticket.layout.booklet") : "",
    paper: join(
      paper,
      options.filter(({ name }) => name === "paperType"),
    ),
    finishing: join(
      binding,
      options.filter(({ name }) => isFinishKind(name)),
    ),
    /** The remaining options, each with its label. */
    others: options
      .filter(({ name }) => name !== "paperType" && !isFinishKind(name))
      .map(({ name, value }): [string, string] => [
        optionLabel(language, name),
        optionValueLabel(language, name, value),
      ]),
  };
}

/** Formats the day on which an order is needed, given as `2026-02-03`. */
export function formatDueDay(language: Language, day: string, now: number): string {
  const at = noonOf(day, "UTC");
  const options = { ...yearIfFar(at, now), weekday: "long", day: "numeric", month: "long" } as const;
  return dateFormat(language, options, "UTC").format(at);
}
