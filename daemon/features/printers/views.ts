// Printers, queues and prices as the API shows them.

import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import { type PriceProfile, type Prices, pricesAt } from "#domain/jobs/charges/price.ts";
import { listOfferedValues, optionNames } from "#domain/jobs/options/option-choices.ts";
import { zero } from "#domain/money/money.ts";
import { countTestSheets, listOpenQuestions } from "#domain/printers/calibration-record.ts";
import { trustedCapabilities } from "#domain/printers/format-support.ts";
import type { Capabilities } from "#domain/printers/printer-capabilities.ts";
import type { Printer, Queue, SnmpReader } from "#domain/printers/printing.ts";
import { findWayRound } from "#domain/printers/ways-round.ts";
import type { ZoneFinding } from "#features/network/index.ts";
import { markIfShared } from "#http/operator-scope.ts";
import { dayAt } from "#runtime/days.ts";
import { type Addresses, printAddress } from "#runtime/network/addresses.ts";
import { type PlainSetting, pickPlainSettings } from "#state/fields/printer-settings.ts";
import { fill, type Language } from "#words/index.ts";
import { nameModel } from "#words/printing/printer-model.ts";
import { calibrationFailureSentence } from "#words/printing/ways-round.ts";
import { describeHabits } from "./habit-sentences.ts";
import { listCurrentAlerts } from "./printer-alerts.ts";
import type { QueueDriverView } from "./routes/drivers.ts";
import type { PriceView } from "./routes/prices.ts";
import type { ApiSetting, PrinterView } from "./routes/printers.ts";
import type { QueueView } from "./routes/queues.ts";
import type { PrintersContext } from "./service.ts";

/** Describes the options of a printer, and the paper in its trays. */
function printerOptionsView(printer: Capabilities): Pick<PrinterView, "finishes" | "options" | "loaded"> {
  const entries = optionNames
    .map((name) => [name, [...listOfferedValues([printer], name)]] as const)
    .filter(([, values]) => values.length > 0);
  const options: PrinterView["options"] = Object.fromEntries(entries);
  return {
    ...(options.staple || options.punch ? { finishes: true } : {}),
    ...(entries.length > 0 ? { options } : {}),
    ...(printer.loaded ? { loaded: [...printer.loaded] } : {}),
  };
}

const omitSnmpKeys = ({ keys: _, ...reader }: SnmpReader): Omit<SnmpReader, "keys"> => reader;

/** Shows the optional settings, without their secrets. */
function buildSettingsView(printer: Printer): Partial<PrinterView> {
  const { groups, open, snmp, accounting, login } = printer;
  const values = {
    groups: groups && [...groups],
    hours: open?.hours.map(({ days, ...hours }) => ({ ...hours, ...(days ? { days: [...days] } : {}) })),
    snmp: snmp && omitSnmpKeys(snmp),
    accounting: accounting && { make: accounting.make, ...defined({ payers: accounting.payers }) },
    login: login && { user: login.user },
  } satisfies Record<Exclude<ApiSetting, PlainSetting>, unknown>;
  return { ...pickPlainSettings(printer), ...defined(values) };
}

function buildCalibrationView({ calibration }: Printer, language: Language): PrinterView["calibration"] {
  if (!calibration) return undefined;
  const { at, failure: reason, printed } = calibration;
  const failure =
    reason === undefined
      ? undefined
      : { reason, way: findWayRound(reason), sentence: calibrationFailureSentence(language, reason) };
  const questions = [...listOpenQuestions(calibration)];
  return { at, questions, ...defined({ failure, sheets: printed && countTestSheets(printed) }) };
}

export function buildPrinterView(
  context: PrintersContext,
  printer: Printer,
  language: Language = context.config.language,
): PrinterView {
  const { capabilities, evidence, countsNothing, identity, formerModel } = printer;
  const condition = context.printers.condition(printer.name);
  const alerts = listCurrentAlerts(context, printer.name);
  const habits = describeHabits(language, printer, context.printers.habitsOf(printer.name));
  return {
    name: printer.name,
    uri: printer.uri,
    price: printer.price,
    ...buildSettingsView(printer),
    version: printer.version ?? 1,
    ...defined({ serial: identity?.serial ?? identity?.snmpSerial, uuid: identity?.uuid, formerModel }),
    ...(capabilities
      ? {
          ...(capabilities.makeModel === ""
            ? {}
            : { makeModel: nameModel(language, capabilities.makeModel) }),
          formats: [...capabilities.formats],
          color: capabilities.color,
          ...defined({ colorUnknown: capabilities.colorUnknown }),
          duplex: capabilities.duplex,
          ...printerOptionsView(capabilities),
          ...(capabilities.passesOn ? { passesOn: true } : {}),
          ...(capabilities.askedAt === 0 ? {} : { askedAt: capabilities.askedAt }),
        }
      : {}),
    ...(evidence ? { evidence } : {}),
    ...(trustedCapabilities(printer)?.singleCopies ? { singleCopies: true } : {}),
    ...(countsNothing ? { countsNothing } : {}),
    ...defined({ calibration: buildCalibrationView(printer, language) }),
    ...(habits.length > 0 ? { habits } : {}),
    state: condition.state,
    reasons: [...condition.reasons, ...(condition.snmp ? [condition.snmp] : [])],
    supplies: (condition.supplies ?? []).map((supply) => ({ ...supply, colors: [...supply.colors] })),
    ...(condition.paperLevels ? { paperLevels: [...condition.paperLevels] } : {}),
    ...(alerts.length > 0 ? { alerts } : {}),
  };
}

export function buildPriceView(core: Core, profile: PriceProfile): PriceView {
  const { clock, zone } = core;
  const now = clock.now();
  const { name, version = 1, ...prices } = pricesAt(profile, now);
  const { next } = profile;
  const upcoming =
    next && next.from > now ? { next: { day: dayAt(next.from, zone), ...toPriceFields(next) } } : {};
  return {
    name,
    version,
    ...toPriceFields(prices),
    ...upcoming,
    ...markIfShared(core, { kind: "price", name }),
  };
}

const toPriceFields = ({
  mono,
  color,
  sizes,
  tariff,
  largeFormat,
  duplex = 1000,
  sheet = zero,
  finishing = zero,
  finishes = {},
  paperTypes = {},
  copier = {},
  groups = {},
  vat = 0,
}: Prices): Omit<PriceView, "name" | "version" | "next"> => ({
  mono,
  color,
  sizes: { ...sizes },
  ...defined({ tariff, largeFormat }),
  duplex,
  sheet,
  finishing,
  finishes: { ...finishes },
  paperTypes: { ...paperTypes },
  copier: { ...copier },
  groups: { ...groups },
  vat,
});

/**
 * Builds the fields of a queue's API view that say whether files from a manufacturer's driver are sent to the
 * printer unconverted.
 */
function buildPassThroughView({ driver, raw, printers }: Queue): { driver?: QueueDriverView; raw?: boolean } {
  if (!driver) return raw ? { raw } : {};
  return {
    driver: {
      ...driver,
      printers: driver.printers.map(({ name }) => name).filter((name) => printers.includes(name)),
    },
  };
}

export function buildQueueView(core: Core, queue: Queue, { ipp, ipps }: Addresses): QueueView {
  return {
    name: queue.name,
    mode: queue.mode,
    printers: queue.printers.filter((name) => core.scope?.includesPrinter(name) ?? true),
    ...markIfShared(core, { kind: "queue", name: queue.name }),
    ...(queue.title ? { title: queue.title } : {}),
    trustedComputers: [...(queue.trustedComputers ?? [])],
    release: queue.release ?? "manual",
    least: queue.leastStrength,
    tell: queue.tell,
    closed: queue.closed ?? false,
    paused: queue.pausedSince !== undefined && queue.pausedSince !== false,
    ...buildPassThroughView(queue),
    default: core.accounting.query({ name: "default-queue" })?.name === queue.name,
    defaults: queue.defaults ?? {},
    uri: printAddress(ipp, queue.name),
    ...(ipps === undefined ? {} : { secureUri: printAddress(ipps, queue.name) }),
    version: queue.version ?? 1,
  };
}

export function zoneFindingView(
  { service, problem, host = "" }: ZoneFinding,
  domain: string,
  language: Language,
) {
  const facts = {
    domain,
    host,
    queue: service?.name ?? "",
    type: service?.type ?? "",
    port: String(service?.port ?? ""),
  };
  const key =
    problem === undefined ? (service ? "zone.found" : "zone.browse.found") : (`zone.${problem}` as const);
  return { ok: problem === undefined, sentence: fill(language, key, facts) };
}
