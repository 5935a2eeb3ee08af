// Writes the mail that asks to order toner, with what a supplier wants to know.
import type { MailOrder } from "#domain/reports/mail-queue.ts";
import { type Language, say } from "#words/index.ts";
import { supplyName, tonerDaysText } from "#words/printing/supplies.ts";
import { describeMachine } from "./alarm-mail.ts";

export function buildTonerMail(
  language: Language,
  { device, supplies }: MailOrder & { readonly kind: "toner" },
): { readonly subject: string; readonly text: string } {
  const names = supplies.map(({ name }) => supplyName(language, name));
  const lines = supplies.map(({ level, days }, place) =>
    say(language, "toner.mail.line", {
      name: names[place] ?? "",
      days: days === undefined ? say(language, "toner.days.low") : tonerDaysText(language, days),
      level,
    }),
  );
  return {
    subject: say(language, "toner.mail.subject", { printer: device.label, supplies: names.join(", ") }),
    text: [lines.join("\n"), describeMachine(language, device), say(language, "toner.mail.why")].join("\n\n"),
  };
}
