// Adds, changes and removes printers.

import type { Core } from "#core.ts";
import { maySendJobSecrets } from "#domain/access/secret-destination.ts";
import { defined } from "#domain/defined.ts";
import type { PrinterName } from "#domain/ids.ts";
import type { Actor } from "#domain/money/ledger.ts";
import type { Printer, SnmpReader } from "#domain/printers/printing.ts";
import { badInput, isRefusal, refuse } from "#domain/refusal.ts";
import type { Call } from "#http/handler.ts";
import { toClusterUri } from "#printing/printers/drivers/registry.ts";
import type { PrinterCondition } from "#printing/printers/printer-monitor.ts";
import { deriveSnmpUser, encryptSnmpUser } from "#printing/printers/snmp/user.ts";
import { isFault } from "#runtime/faults.ts";
import { withoutEmpty } from "#state/fields/empty-fields.ts";
import { namesNewField } from "#state/fields/field-facts.ts";
import { type PrinterChange, toStoredSettings } from "#state/fields/printer-settings.ts";
import { printerFields } from "#state/fields/printers.ts";
import { type Language, say } from "#words/index.ts";
import { isSilence, troubleSentence } from "#words/printing/ways-round.ts";
import { refusalSentence } from "#words/problems/refusal-sentence.ts";
import { reasonSentence } from "#words/reasons.ts";
import { describeAnsweringDevice } from "./moved-printers.ts";
import { parsePrinterAccounting } from "./printer-accounting.ts";
import { findPrinterGroup } from "./printer-groups.ts";
import { parsePrinterLogin } from "./printer-login.ts";
import type { SharedPrinterChange } from "./routes/printer-settings.ts";
import type { printerRoutes } from "./routes/printers.ts";
import type { PrintersContext } from "./service.ts";

export type PrinterRemoval = Call<(typeof printerRoutes)["DELETE /api/v1/printers/{printer}"]>;
export type PrinterSettings = Call<(typeof printerRoutes)["PUT /api/v1/printers/{printer}"]>["body"];

/**
 * Adds a printer or changes it. Its passwords are encrypted before they are stored in the replicated state.
 */
export async function savePrinter(
  context: PrintersContext,
  name: PrinterName,
  settings: PrinterSettings,
  by: Actor,
) {
  const refused = context.printers.refuses(settings.uri);
  if (refused) return refused;
  const uri = toClusterUri(context.box, settings.uri);
  const {
    snmp: who,
    kept: sealedSettings,
    hours,
    groups,
    accounting: coded,
    login: typedLogin,
    ...rest
  } = settings;
  const given = withoutEmpty({ ...settings, login: typedLogin?.user });
  if (namesNewField(printerFields, given) && !context.accounting.query({ name: "every-box-updated" }))
    return refuse("upgrade-under-way");
  // SNMP version 3 does not allow encryption without authentication.
  if (who?.encryption && who.password === "") return badInput("snmp.password", "too-short", { n: 8 });
  const snmp: SnmpReader | "none" | undefined =
    who && (who.user === "" ? "none" : encryptSnmpUser(deriveSnmpUser(who), context.secrets.encrypt));
  const saved = context.accounting.query({ name: "printer", printer: name });
  const before = saved?.accounting;
  const isMoved = saved !== undefined && !maySendJobSecrets(saved.uri, uri);
  const input = coded ?? (isMoved && before ? { make: before.make } : undefined);
  const accounting = input && parsePrinterAccounting(context.secrets, input, { uri, before, isMoved });
  if (isRefusal(accounting)) return accounting;
  const login = typedLogin && parsePrinterLogin(context.secrets, typedLogin, { uri, before: saved?.login });
  if (isRefusal(login)) return login;
  const changed = {
    ...restoreRemovedSettings(context, uri, sealedSettings),
    ...rest,
    ...toPrinterChange(context, defined({ hours, groups })),
    uri,
    ...defined({ accounting, login }),
    ...(await describeAnsweringDevice(context, saved, uri)),
  };
  const set = { name: "set-printer", by, printer: name, ...changed } as const;
  return context.accounting.execute(snmp ? { ...set, snmp } : set);
}

/** Gives opening hours the site's time zone, and a printer group the spelling that it already has. */
export function toPrinterChange(
  core: Core,
  { hours, groups: typed, ...rest }: SharedPrinterChange,
): PrinterChange {
  const groups = typed && [...new Set(typed.map((group) => findPrinterGroup(core, group) ?? group))];
  return { ...rest, ...defined({ groups, open: hours && { hours, zone: core.zone } }) };
}

/** Asks a printer for its capabilities. Returns a sentence about the problem, or undefined if it answered. */
export function probePrinter(
  context: PrintersContext,
  name: PrinterName,
  uri: string,
  language: Language,
): Promise<string | undefined> {
  return context.printers.probe(name).then(
    (answer) => (isRefusal(answer) ? refusalSentence(language, answer, context.currency) : undefined),
    (error: unknown) => {
      if (!isFault(error)) throw error;
      if (error.trouble === "printer-replaced") return say(language, "doctor.printer-replaced", { name });
      const { trouble = "printer-unreachable" } = error;
      return isSilence([trouble])
        ? say(language, "printer.saved-but-silent", { uri })
        : troubleSentence(language, trouble);
    },
  );
}

/**
 * Removes a printer. The result's `kept` holds the printer's settings, calibration and habits, encrypted, so that
 * the removal can be undone.
 */
export async function removePrinter(core: Core, { params: { printer: name }, query, by }: PrinterRemoval) {
  const printer = core.accounting.query({ name: "printer", printer: name });
  const { successor, leaveQueues } = query;
  // A caller who may not take it out of its queues is told which of them have it.
  const leavesQueues = successor !== undefined || (leaveQueues && !core.scope) ? true : undefined;
  const outcome = await core.accounting.execute({
    name: "remove-printer",
    by,
    printer: name,
    ...defined({ leavesQueues, successor }),
  });
  if (isRefusal(outcome)) return outcome;
  const { evidence, countsNothing, calibration, habits } = printer ?? {};
  const sealedSettings = core.secrets.encrypt(
    JSON.stringify({ ...toStoredSettings(printer ?? {}), evidence, countsNothing, calibration, habits }),
  );
  return { ...outcome, kept: sealedSettings };
}

export const describeSnmpProblem = (
  language: Language,
  { name, snmp }: PrinterCondition,
): string | undefined =>
  snmp && say(language, "doctor.printer-snmp", { name, reason: reasonSentence(language, snmp) ?? snmp });

/**
 * When a removed printer is added again at the same address, restores its settings and calibration. They
 * come from the encrypted value that the removal returned.
 */
function restoreRemovedSettings({ secrets }: Core, uri: string, sealed = ""): Omit<Partial<Printer>, "name"> {
  const text = secrets.decrypt(sealed) ?? "";
  const { uri: previousUri, ...settings }: Partial<Printer> = text.startsWith("{") ? JSON.parse(text) : {};
  return previousUri === uri ? settings : {};
}
