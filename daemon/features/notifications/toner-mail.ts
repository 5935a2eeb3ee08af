// Writes the mail that asks to order toner, with what a supplier wants to know.
import type { MailOrder } from "#domain/reports/mail-queue.ts";
import { type Language, say } from "#words/index.ts";
import { supplyName, tonerDaysText } from "#words/printing/supplies.ts";

export function buildTonerMail(
  language: Language,
  { device: { label, model, serial }, supplies }: MailOrder & { readonly kind: "toner" },
): { readonly subject: string; readonly text: string } {
  const names = supplies.map(({ name }) => supplyName(language, name));
  const lines = supplies.map(({ level, days }, place) =>
    say(language, "toner.mail.line", {
      name: names[place] ?? "",
      days: days === undefined ? say(language, "toner.days.low") : tonerDaysText(language, days),
      level,
    }),
  );
  const device = [label, model, serial && say(language, "meter.serial.named", { serial })];
  return {
    subject: say(language, "toner.mail.subject", { printer: label, supplies: names.join(", ") }),
    text: [lines.join("\n"), device.filter(Boolean).join("\n"), say(language, "toner.mail.why")].join("\n\n"),
  };
}
