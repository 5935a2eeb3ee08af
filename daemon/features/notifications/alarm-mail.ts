// The lines that tell somebody who looks after many sites where an alarm comes from.
import { defined } from "#domain/defined.ts";
import type { PrinterName } from "#domain/ids.ts";
import { boxOrigin } from "#features/network/index.ts";
import type { Mail } from "#runtime/mail/smtp.ts";
import { topicOf } from "#words/finding-codes.ts";
import { type Language, say } from "#words/index.ts";
import { nameModel } from "#words/printing/printer-model.ts";
import type { NotificationsContext } from "./service.ts";

export type WrittenMail = Mail & { readonly language: Language };

/** Ends an alarm with its sender and the console. A link that works only on the site is better than none. */
export function signAlarm(context: NotificationsContext, mail: WrittenMail): WrittenMail {
  const box = context.accounting.query({ name: "box", id: context.box })?.name ?? context.config.box.name;
  const origin = boxOrigin(context, "outside") ?? boxOrigin(context, "site");
  const lines = [say(mail.language, "mail.incident.sender", { box }), ...(origin ? [`${origin}/admin`] : [])];
  return { ...mail, text: `${mail.text}\n\n${lines.join("\n")}` };
}

/** Names a machine as a supplier or a technician asks for it. */
export const describeMachine = (
  language: Language,
  { label, model, serial }: { readonly label: string; readonly model?: string; readonly serial?: string },
): string =>
  [label, model, serial && say(language, "meter.serial.named", { serial })].filter(Boolean).join("\n");

/** Names the printer that an incident is about, if any. The mail's id begins with the code and the subject. */
export function describeIncidentPrinter(
  { accounting }: NotificationsContext,
  language: Language,
  id: string,
): string[] {
  const [code = "", subject = ""] = id.split(" ");
  if (topicOf(code) !== "printer") return [];
  const printer = accounting.query({ name: "printer", printer: subject as PrinterName });
  if (!printer) return [];
  const { name, title: label = name, capabilities, identity } = printer;
  const model = capabilities?.makeModel && nameModel(language, capabilities.makeModel);
  const serial = identity?.serial ?? identity?.snmpSerial;
  return [describeMachine(language, { label, ...defined({ model, serial }) })];
}
