// Printers: their settings, their capabilities, their way of counting.
import { defined } from "../../../domain/defined.ts";
import { trustedCapabilities } from "../../../domain/format-support.ts";
import type { Printer, SnmpReader } from "../../../domain/printing.ts";
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import { addressFrom } from "../../../printing/printers/drivers/registry.ts";
import { readerOf, snmpUser } from "../../../printing/printers/snmp/user.ts";
import { isFault } from "../../../runtime/faults.ts";
import { type Language, say } from "../../../words/index.ts";
import { reasonSentence } from "../../../words/reasons.ts";
import { sentence } from "../../../words/refusals.ts";
import type { PrinterView, printerRoutes } from "../routes/printers.ts";
import type { PrinterCondition } from "../../../printing/printers/printer-monitor.ts";
import type { Handlers } from "../../../http/handler.ts";
import { printerOptionsView } from "../views.ts";
import { readAccounting } from "../printer-accounting.ts";
import { unexplained } from "../unexplained.ts";
import type { PrintersContext } from "../service.ts";
import { knownPrinterGroup } from "../printer-groups.ts";

export const printerHandlers: Handlers<typeof printerRoutes, PrintersContext> = {
  "GET /api/v1/printers": async (deps) => {
    const conditions = deps.printers.conditions();
    return {
      printers: deps.accounting.ask({ name: "printers" }).map((printer) => printerView(printer, conditions)),
    };
  },

  "GET /api/v1/printers/{printer}": async (deps, { params }) => {
    const printer = deps.accounting.ask({ name: "printer", printer: params.printer });
    return printer
      ? printerView(printer, deps.printers.conditions())
      : refuse("no-such-thing", { kind: "printer", name: params.printer });
  },

  "GET /api/v1/printers/{printer}/unexplained": async (deps, { params }) => {
    const printer = deps.accounting.ask({ name: "printer", printer: params.printer });
    if (!printer) return refuse("no-such-thing", { kind: "printer", name: params.printer });
    const days = await unexplained(deps, printer);
    return { counted: days !== undefined, days: [...(days ?? [])] };
  },

  "GET /api/v1/printers/{printer}/ways-in": async (deps, { params }) => {
    const printer = deps.accounting.ask({ name: "printer", printer: params.printer });
    if (!printer) return refuse("no-such-thing", { kind: "printer", name: params.printer });
    return { open: [...(await deps.printers.openPorts(printer))] };
  },

  // A printer that does not answer is kept all the same: it may be switched off until the morning.
  "PUT /api/v1/printers/{printer}": async (deps, { params, body, by, language }) => {
    const refused = deps.printers.refuses(body.uri);
    if (refused) return refused;
    const uri = addressFrom(deps.box, body.uri);
    const { snmp: who, kept, hours, groups: typed, accounting: coded, ...rest } = body;
    // SNMP knows no privacy without authentication.
    if (who?.encryption && who.password === "")
      return refuse("bad-input", { field: "snmp.password", detail: "too-short", n: 8 });
    const snmp: SnmpReader | "none" | undefined =
      who && (who.user === "" ? "none" : readerOf(snmpUser(who), deps.secrets.seal));
    const open = hours === undefined ? {} : { open: { hours, zone: deps.zone } };
    const groups = typed && [...new Set(typed.map((group) => knownPrinterGroup(deps, group) ?? group))];
    const before = deps.accounting.ask({ name: "printer", printer: params.printer })?.accounting;
    const accounting = coded && readAccounting(deps.secrets, coded, { uri, before });
    if (isRefusal(accounting)) return accounting;
    const changed = {
      ...rest,
      ...open,
      uri,
      ...hadBefore(deps, uri, kept),
      ...defined({ groups, accounting }),
    };
    const set = { name: "set-printer", by, printer: params.printer, ...changed } as const;
    const outcome = await deps.accounting.propose(snmp ? { ...set, snmp } : set);
    if (isRefusal(outcome)) return outcome;
    const problem = await deps.printers.probe(params.printer).then(
      (answer) => (isRefusal(answer) ? sentence(language, answer, deps.currency) : undefined),
      (error: unknown) => {
        if (!isFault(error)) throw error;
        return say(language, "doctor.printer-silent", { uri: body.uri });
      },
    );
    const printer = deps.accounting.ask({ name: "printer", printer: params.printer });
    if (!printer) return refuse("no-such-thing", { kind: "printer", name: params.printer });
    const view = printerView(printer, deps.printers.conditions());
    const told = problem ?? unreadable(language, deps.printers.condition(params.printer));
    return { printer: view, reached: problem === undefined, ...defined({ sentence: told }) };
  },

  "DELETE /api/v1/printers/{printer}": async (deps, { params, by }) => {
    const { uri, snmp, accounting, evidence, countsNothing } =
      deps.accounting.ask({ name: "printer", printer: params.printer }) ?? {};
    const usedBy = deps.accounting
      .ask({ name: "queues" })
      .filter((queue) => queue.printers.includes(params.printer))
      .map((queue) => queue.name);
    const outcome = await deps.accounting.propose({
      name: "remove-printer",
      by,
      printer: params.printer,
      usedBy,
    });
    return isRefusal(outcome)
      ? outcome
      : {
          ...outcome,
          kept: deps.secrets.seal(JSON.stringify({ uri, snmp, accounting, evidence, countsNothing })),
        };
  },

  "POST /api/v1/printers/{printer}/test-page": (deps, { params, by }) =>
    deps.accounting.ask({ name: "printer", printer: params.printer })
      ? deps.printers.testPage(params.printer, by)
      : refuse("no-such-thing", { kind: "printer", name: params.printer }),

  "POST /api/v1/printers/{printer}/calibration": async (deps, { params }) => {
    if (!deps.accounting.ask({ name: "printer", printer: params.printer }))
      return refuse("no-such-thing", { kind: "printer", name: params.printer });
    const counting = await deps.printers.calibrate(params.printer);
    if (isRefusal(counting)) return counting;
    const printer = deps.accounting.ask({ name: "printer", printer: params.printer });
    return printer
      ? printerView(printer, deps.printers.conditions())
      : refuse("no-such-thing", { kind: "printer", name: params.printer });
  },
};

const unreadable = (language: Language, { name, snmp }: PrinterCondition): string | undefined =>
  snmp && say(language, "doctor.printer-snmp", { name, reason: reasonSentence(language, snmp) ?? snmp });

/**
 * Restores the measurements of a printer that was removed and comes back to the same address: neither its passwords nor its calibration are
 * needed again.
 */
function hadBefore(
  { secrets }: PrintersContext,
  uri: string,
  kept = "",
): Pick<Printer, "snmp" | "accounting" | "evidence" | "countsNothing"> {
  const text = secrets.unseal(kept) ?? "";
  const { uri: at, ...had }: Partial<Printer> = text.startsWith("{") ? JSON.parse(text) : {};
  return at === uri ? had : {};
}

const shown = ({ keys: _, ...reader }: SnmpReader): Omit<SnmpReader, "keys"> => reader;

function printerView(printer: Printer, conditions: readonly PrinterCondition[]): PrinterView {
  const { capabilities, evidence, countsNothing, snmp } = printer;
  const condition = conditions.find((one) => one.name === printer.name);
  return {
    name: printer.name,
    uri: printer.uri,
    price: printer.price,
    ...defined({ title: printer.title, comment: printer.comment, site: printer.site }),
    ...(printer.open
      ? {
          hours: printer.open.hours.map(({ days, ...hours }) => ({
            ...hours,
            ...(days ? { days: [...days] } : {}),
          })),
        }
      : {}),
    ...(printer.cleared ? { cleared: true as const } : {}),
    ...(printer.groups ? { groups: [...printer.groups] } : {}),
    ...(printer.pinNeeded ? { pinNeeded: true as const } : {}),
    ...(printer.accounting
      ? { accounting: { make: printer.accounting.make, ...defined({ payers: printer.accounting.payers }) } }
      : {}),
    version: printer.version ?? 1,
    ...(capabilities
      ? {
          ...(capabilities.makeModel === "" ? {} : { makeModel: capabilities.makeModel }),
          formats: [...capabilities.formats],
          color: capabilities.color,
          duplex: capabilities.duplex,
          ...printerOptionsView(capabilities),
          ...(capabilities.passesOn ? { passesOn: true } : {}),
          ...(capabilities.askedAt === 0 ? {} : { askedAt: capabilities.askedAt }),
        }
      : {}),
    ...(evidence ? { evidence } : {}),
    ...(trustedCapabilities(printer)?.singleCopies ? { singleCopies: true } : {}),
    ...(countsNothing ? { countsNothing } : {}),
    ...(snmp ? { snmp: shown(snmp) } : {}),
    state: condition?.state ?? "unknown",
    reasons: [...(condition?.reasons ?? []), ...(condition?.snmp ? [condition.snmp] : [])],
    supplies: (condition?.supplies ?? []).map((supply) => ({ ...supply, colors: [...supply.colors] })),
    ...(condition?.paperLevels ? { paperLevels: [...condition.paperLevels] } : {}),
  };
}
