// Adds, changes and removes printers.
import type { Core } from "../../core.ts";
import type { Actor } from "../../domain/ledger.ts";
import { sentence } from "../../words/refusals.ts";
import { addressFrom } from "../../printing/printers/drivers/registry.ts";
import { readerOf, snmpUser } from "../../printing/printers/snmp/user.ts";
import type { Call } from "../../http/handler.ts";
import type { printerRoutes } from "./routes/printers.ts";
import type { Printer, SnmpReader } from "../../domain/printing.ts";
import { type Language, say } from "../../words/index.ts";
import { reasonSentence } from "../../words/reasons.ts";
import type { PrinterCondition } from "../../printing/printers/printer-monitor.ts";
import type { PrintersContext } from "./service.ts";
import type { PrinterName } from "../../domain/ids.ts";
import { isRefusal, refuse } from "../../domain/refusal.ts";
import { knownPrinterGroup } from "./printer-groups.ts";
import { readAccounting } from "./printer-accounting.ts";
import { defined } from "../../domain/defined.ts";
import { isFault } from "../../runtime/faults.ts";

type PrinterSettings = Call<(typeof printerRoutes)["PUT /api/v1/printers/{printer}"]>["body"];

/** Adds a printer or changes it. Its passwords are sealed before they reach the state. */
export async function savePrinter(
  deps: PrintersContext,
  name: PrinterName,
  settings: PrinterSettings,
  by: Actor,
) {
  const refused = deps.printers.refuses(settings.uri);
  if (refused) return refused;
  const uri = addressFrom(deps.box, settings.uri);
  const { snmp: who, kept, hours, groups: typed, accounting: coded, ...rest } = settings;
  // SNMP knows no privacy without authentication.
  if (who?.encryption && who.password === "")
    return refuse("bad-input", { field: "snmp.password", detail: "too-short", n: 8 });
  const snmp: SnmpReader | "none" | undefined =
    who && (who.user === "" ? "none" : readerOf(snmpUser(who), deps.secrets.seal));
  const open = hours === undefined ? {} : { open: { hours, zone: deps.zone } };
  const groups = typed && [...new Set(typed.map((group) => knownPrinterGroup(deps, group) ?? group))];
  const before = deps.accounting.query({ name: "printer", printer: name })?.accounting;
  const accounting = coded && readAccounting(deps.secrets, coded, { uri, before });
  if (isRefusal(accounting)) return accounting;
  const changed = {
    ...rest,
    ...open,
    uri,
    ...hadBefore(deps, uri, kept),
    ...defined({ groups, accounting }),
  };
  const set = { name: "set-printer", by, printer: name, ...changed } as const;
  return deps.accounting.execute(snmp ? { ...set, snmp } : set);
}

/** Asks a printer for its capabilities. Returns a sentence about the problem, or undefined if it answered. */
export function probePrinter(
  deps: PrintersContext,
  name: PrinterName,
  uri: string,
  language: Language,
): Promise<string | undefined> {
  return deps.printers.probe(name).then(
    (answer) => (isRefusal(answer) ? sentence(language, answer, deps.currency) : undefined),
    (error: unknown) => {
      if (!isFault(error)) throw error;
      return say(language, "doctor.printer-silent", { uri });
    },
  );
}

/** Removes a printer. `kept` holds its passwords and calibration, sealed, so that the removal can be undone. */
export async function removePrinter(core: Core, name: PrinterName, by: Actor) {
  const { uri, snmp, accounting, evidence, countsNothing } =
    core.accounting.query({ name: "printer", printer: name }) ?? {};
  const usedBy = core.accounting
    .query({ name: "queues" })
    .filter((queue) => queue.printers.includes(name))
    .map((queue) => queue.name);
  const outcome = await core.accounting.execute({ name: "remove-printer", by, printer: name, usedBy });
  if (isRefusal(outcome)) return outcome;
  const kept = core.secrets.seal(JSON.stringify({ uri, snmp, accounting, evidence, countsNothing }));
  return { ...outcome, kept };
}

export const unreadable = (language: Language, { name, snmp }: PrinterCondition): string | undefined =>
  snmp && say(language, "doctor.printer-snmp", { name, reason: reasonSentence(language, snmp) ?? snmp });

/**
 * Restores the measurements of a printer that was removed and comes back to the same address: neither its passwords nor its calibration are
 * needed again.
 */
function hadBefore(
  { secrets }: Core,
  uri: string,
  kept = "",
): Pick<Printer, "snmp" | "accounting" | "evidence" | "countsNothing"> {
  const text = secrets.unseal(kept) ?? "";
  const { uri: at, ...had }: Partial<Printer> = text.startsWith("{") ? JSON.parse(text) : {};
  return at === uri ? had : {};
}
