// Findings about printers, queues, copiers, the devices of terminals, and jobs.
import type { Core } from "../../../core.ts";
import type { PrinterName } from "../../../domain/ids.ts";
import { defined } from "../../../domain/defined.ts";
import { hasUnprovenCopies } from "../../../domain/format-support.ts";
import { money } from "../../../domain/money.ts";
import { countingOf, type Printer, type Supply } from "../../../domain/printing.ts";
import { formatCount, formatMoney } from "../../../words/format.ts";
import { fill, type Language } from "../../../words/say.ts";
import { standstillSentence } from "../../../words/standstill.ts";
import { supplyName } from "../../../words/supplies.ts";
import { listOverruns, unexplainedAnywhere } from "../../printers/index.ts";
import { printerName } from "../../../http/printer-titles.ts";
import type { BoxStatus } from "../status.ts";
import type { SystemContext } from "../service.ts";
import { deviceFacts, deviceFinding } from "../../terminals/index.ts";
import { type FindingFacts, install, mostNamed } from "./finding.ts";

/** Time for which an unreviewed job is a finding; the list keeps it. */
const reviewedForMs = 7 * 24 * 60 * 60_000;

/** Originals of which a printer counted more pages than the box. */
export function* overruns(deps: Core): Iterable<FindingFacts> {
  for (const { job, login, printer, counted, reserved } of listOverruns(deps)) {
    const facts = {
      job,
      counted,
      reserved,
      printer: printerName(deps, printer as PrinterName),
      ...defined({ login }),
    };
    yield { level: "needs", code: login === undefined ? "overrun-unowned" : "overrun", subject: job, facts };
  }
}

/** Copiers whose pages are not charged: their counters are in doubt, or sign-ins at this box do not reach them. And those with a poor profile. */
export function* copiers({ accounting, copiers: counted }: SystemContext): Iterable<FindingFacts> {
  for (const { name: subject, title: name = subject } of accounting.query({ name: "copiers" }))
    if (counted.point(subject)?.record.alarm)
      yield { level: "needs", code: "copier-alarm", subject, facts: { name } };
  for (const { name: subject, title: name = subject, found } of accounting.query({ name: "copiers" }))
    if (found?.betterProfile)
      yield {
        level: "advice",
        code: "copier-profile",
        subject,
        facts: { name, profile: found.betterProfile },
      };
  for (const { name: subject, title: name = subject } of counted.missed())
    yield { level: "needs", code: "copier-elsewhere", subject, facts: { name } };
}

export function* setUp(deps: Core): Iterable<FindingFacts> {
  const prices = deps.accounting.query({ name: "prices" });
  const all = deps.accounting.query({ name: "printers" });
  const open = deps.accounting.query({ name: "queues" });
  if (prices.length === 0) yield { level: "needs", code: "no-price" };
  if (all.length === 0) yield { level: "needs", code: "no-printer" };
  if (open.length === 0) yield { level: "needs", code: "no-queue" };
  else if (!deps.accounting.query({ name: "default-queue" }))
    yield { level: "advice", code: "no-default-queue" };
  for (const printer of prices.length === 0 ? [] : all) {
    if (!prices.some((price) => price.name === printer.price)) {
      yield {
        level: "needs",
        code: "price-missing",
        subject: printer.name,
        facts: { name: printer.name, price: printer.price },
      };
    }
  }
}

export function* printers(deps: Core, status: BoxStatus, language: Language): Iterable<FindingFacts> {
  for (const printer of deps.accounting.query({ name: "printers" })) {
    const condition = status.printers.find((one) => one.name === printer.name);
    const facts = { name: printer.name, uri: printer.uri };
    if (condition?.reasons.includes("certificate-changed"))
      yield { level: "needs", code: "printer-certificate", subject: printer.name, facts };
    // Its own box tells how it is.
    else if (condition?.reasons.includes("printer-elsewhere")) continue;
    else if (condition?.state === "unreachable")
      yield { level: "needs", code: "printer-unreachable", subject: printer.name, facts };
    else if (condition?.state === "stopped") {
      yield {
        level: "needs",
        code: "printer-stopped",
        subject: printer.name,
        facts: { ...facts, reasons: standstillSentence(language, condition.reasons) },
      };
    } else if (!printer.capabilities)
      yield { level: "needs", code: "printer-never-asked", subject: printer.name, facts };
    if (printer.capabilities && !isCalibrated(printer)) {
      yield { level: "advice", code: "printer-uncalibrated", subject: printer.name, facts };
    }
    if (hasUnprovenCopies(printer.evidence))
      yield { level: "advice", code: "printer-copies-unproven", subject: printer.name, facts };
    if (condition?.snmp && condition.snmp !== "snmp-locked") {
      const reason = standstillSentence(language, [condition.snmp]);
      yield { level: "advice", code: "printer-snmp", subject: printer.name, facts: { ...facts, reason } };
    }
    if (condition) yield* supplies(condition, language);
  }
}

/** Supplies that are low by their levels, else by the printer's own reasons; one that stops the printer is reported as that. */
function* supplies(
  { name, state, reasons, supplies = [] }: BoxStatus["printers"][number],
  language: Language,
): Iterable<FindingFacts> {
  const low = supplies.filter((supply) => supply.low);
  const said =
    state === "stopped"
      ? []
      : reasons.filter((reason) => /^(?:toner|marker)-.*(?:low|empty|full)/.test(reason));
  const told =
    low.length > 0
      ? low.map((supply) => supplySentence(language, supply))
      : said.map((reason) => standstillSentence(language, [reason]));
  if (told.length === 0) return;
  const needs =
    low.some(({ level, waste }) => level === 0 && !waste) ||
    (low.length === 0 && said.some((reason) => reason.includes("empty")));
  const named = told.slice(0, mostNamed).join(", ");
  yield {
    level: needs ? "needs" : "advice",
    code: "printer-supply",
    subject: name,
    facts: { name, supplies: named },
  };
}

const supplySentence = (language: Language, { name, level = 0, waste }: Supply): string =>
  fill(language, waste ? "supply.full" : "supply.left", { name: supplyName(language, name), level });

/** Or cannot be: a folder's paper log is exact by itself, and a print server does not know what comes out. */
const isCalibrated = ({ uri, capabilities, ...printer }: Printer): boolean =>
  countingOf(printer) !== undefined ||
  uri.startsWith("folder:") ||
  uri.includes("takes=RAW") ||
  capabilities?.passesOn === true;

export function* queues(deps: Core): Iterable<FindingFacts> {
  const names = deps.accounting.query({ name: "printers" }).map((printer) => printer.name);
  const open = deps.accounting.query({ name: "queues" });
  for (const queue of open) {
    if (!queue.printers.some((name) => names.includes(name)))
      yield {
        level: "needs",
        code: "queue-without-printer",
        subject: queue.name,
        facts: { name: queue.name },
      };
  }
  for (const name of open.length === 0 ? [] : names) {
    if (!open.some(({ printers }) => printers.includes(name)))
      yield { level: "advice", code: "printer-without-queue", subject: name, facts: { name } };
  }
}

export async function reviews({ books, clock }: Core): Promise<readonly FindingFacts[]> {
  const { total } = await books.endedJobs({ review: true, since: clock.now() - reviewedForMs, limit: 1 });
  return total > 0 ? [{ level: "advice", code: "reviews", facts: { n: total } }] : [];
}

/** One for all printers: where people copy at the glass, there are some every day. */
export async function beyondJobs(deps: SystemContext, language: Language): Promise<readonly FindingFacts[]> {
  const found = await unexplainedAnywhere(deps);
  const [most] = found;
  if (most === undefined) return [];
  const sum = (of: "pages" | "amount"): number => found.reduce((total, each) => total + each[of], 0);
  const named = found
    .slice(0, mostNamed)
    .map(({ printer, pages }) => `${printer} ${formatCount(language, pages)}`);
  const names =
    found.length === 1 ? most.printer : [...named, ...(found.length > named.length ? ["…"] : [])].join(", ");
  const amount = formatMoney(language, money(sum("amount")), deps.currency);
  return [
    {
      level: "advice",
      code: "unexplained",
      subject: most.printer,
      facts: { n: sum("pages"), names, name: most.printer, amount },
    },
  ];
}

export function* devices(status: BoxStatus): Iterable<FindingFacts> {
  for (const device of status.devices) {
    if (device.state === "ready") continue;
    const command = device.debianPackage === undefined ? {} : { command: install(device.debianPackage) };
    yield {
      level: "needs",
      code: deviceFinding(device),
      subject: device.name,
      facts: deviceFacts(device),
      ...command,
    };
  }
}
