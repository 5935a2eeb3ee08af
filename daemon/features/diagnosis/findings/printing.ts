// Findings about printers, queues, copiers, the devices of terminals, and jobs.

import type { Core } from "#core.ts";
import type { PrinterName } from "#domain/ids.ts";
import { hasStrength } from "#domain/jobs/job.ts";
import { firstPartOf } from "#domain/jobs/job-parts.ts";
import { money } from "#domain/money/money.ts";
import { listOpenQuestions } from "#domain/printers/calibration-record.ts";
import { hasUnprovenCopies } from "#domain/printers/format-support.ts";
import type { Supply } from "#domain/printers/printer-supply.ts";
import { countingOf, type Printer } from "#domain/printers/printing.ts";
import { sumBy } from "#domain/sum.ts";
import { listOverruns, listUnexplainedTotals } from "#features/printers/index.ts";
import { deviceFacts, deviceFindingCode, listLoneReaders } from "#features/terminals/index.ts";
import { printerDisplayName } from "#http/printer-titles.ts";
import { isMeantWithoutPrinter } from "#settings/terminal-boxes.ts";
import { formatCount, formatMoney } from "#words/format.ts";
import { say } from "#words/index.ts";
import { placeCharges } from "#words/place-usage.ts";
import { lacksTrust } from "#words/printing/queue-trust.ts";
import { standstillSentence } from "#words/printing/standstill.ts";
import { supplyName } from "#words/printing/supplies.ts";
import { isSilence, remedySentence, wayRoundSentence } from "#words/printing/ways-round.ts";
import { fill, type Language } from "#words/say.ts";
import type { DiagnosisContext } from "../service.ts";
import type { BoxStatus } from "../status.ts";
import { buildInstallCommand, type FindingFacts, joinNames, maxNamesShown } from "./finding.ts";

/**
 * How long a job that awaits an administrator's review is listed among the box's problems. It stays in the
 * review list afterwards.
 */
const reviewWindowMs = 7 * 24 * 60 * 60_000;

/**
 * Reports jobs that were sent as the printer driver's original file, and for which the printer counted more
 * pages than the box had reserved credit for. It names the newest; the page of queues lists them all.
 */
export function* checkOverruns(core: Core): Iterable<FindingFacts> {
  for (const { job, login, userName, printer, counted, reserved } of listOverruns(core, maxNamesShown)) {
    const facts = { job, counted, reserved, printer: printerDisplayName(core, printer as PrinterName) };
    if (login === undefined) yield { level: "needs", code: "overrun-unowned", subject: job, facts };
    else
      yield { level: "needs", code: "overrun", subject: job, facts: { ...facts, login: userName ?? login } };
  }
}

/**
 * Reports copiers whose pages are not being charged. Either the box does not trust the copier's page
 * counters, or sign-ins at this box do not reach the copier. Also reports copiers for which there is a better
 * profile for reading their counters.
 */
export function* checkCopiers({
  accounting,
  box,
  panels,
  copiers: counted,
}: DiagnosisContext): Iterable<FindingFacts> {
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
  for (const { name: subject, title: name = subject, ...copier } of accounting.query({ name: "copiers" }))
    if (copier.panel && copier.box === box && panels.problem)
      yield { level: "needs", code: "copier-panel", subject, facts: { name } };
}

/** How long a copier's counters may be unreadable, as while it restarts, before that is a problem. */
const copierSilenceMs = 3 * 60_000;

/** Reports copiers whose counters cannot be read, unless the whole machine is known to be off or out of service. */
export function* checkSilentCopiers(
  { accounting, clock, copiers }: DiagnosisContext,
  status: BoxStatus,
  language: Language,
): Iterable<FindingFacts> {
  for (const copier of accounting.query({ name: "copiers" })) {
    const { name: subject, title: name = subject, printer } = copier;
    const since = copiers.point(subject)?.silentSince;
    if (since === undefined || clock.now() - since < copierSilenceMs) continue;
    if (printer && accounting.query({ name: "printer", printer })?.outOfService) continue;
    if (status.printers.some((each) => each.name === printer && each.state === "unreachable")) continue;
    const remedy =
      copier.interface === "coin-box"
        ? { remedy: say(language, "doctor.copier-silent.remedy.coin-box") }
        : {};
    yield { level: "needs", code: "copier-silent", subject, facts: { name }, ...remedy };
  }
}

export function* checkBasicSetup(core: Core): Iterable<FindingFacts> {
  const prices = core.accounting.query({ name: "prices" });
  const allPrinters = core.accounting.query({ name: "printers" });
  const allQueues = core.accounting.query({ name: "queues" });
  if (prices.length === 0 && placeCharges()) yield { level: "needs", code: "no-price" };
  if (allPrinters.length === 0) yield { level: "needs", code: "no-printer" };
  if (allQueues.length === 0) yield { level: "needs", code: "no-queue" };
  else if (!core.accounting.query({ name: "default-queue" }))
    yield { level: "advice", code: "no-default-queue" };
  for (const printer of prices.length === 0 ? [] : allPrinters) {
    if (!prices.some((price) => price.name === printer.price)) {
      yield {
        level: "needs",
        code: "price-missing",
        subject: printer.name,
        facts: { name: printer.title ?? printer.name, price: printer.price },
      };
    }
  }
}

export function* checkPrinters(core: Core, status: BoxStatus, language: Language): Iterable<FindingFacts> {
  const conditions = new Map(status.printers.map((each) => [each.name, each]));
  for (const printer of core.accounting.query({ name: "printers" })) {
    // The box knows this printer only from a print server's log, and never talks to it.
    if (printer.uri.startsWith("counted:")) continue;
    if (printer.outOfService) continue;
    const condition = conditions.get(printer.name);
    const facts = { name: printer.name, uri: printer.uri };
    if (condition?.reasons.includes("certificate-changed"))
      yield { level: "needs", code: "printer-certificate", subject: printer.name, facts };
    else if (condition?.reasons.includes("printer-replaced"))
      yield { level: "needs", code: "printer-replaced", subject: printer.name, facts };
    // The printer belongs to another box, which reports its condition.
    else if (condition?.reasons.includes("printer-elsewhere")) continue;
    else if (condition?.state === "unreachable" && !isSilence(condition.reasons))
      yield {
        level: "needs",
        code: "printer-unusable",
        subject: printer.name,
        facts: { ...facts, reasons: standstillSentence(language, condition.reasons) },
        remedy: remedySentence(language, condition.reasons),
      };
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
    if (printer.formerModel !== undefined) {
      const models = { former: printer.formerModel, model: printer.capabilities?.makeModel ?? "" };
      yield { level: "needs", code: "printer-model", subject: printer.name, facts: { ...facts, ...models } };
    }
    yield* checkCalibration(printer, language);
    if (hasUnprovenCopies(printer.evidence))
      yield { level: "advice", code: "printer-copies-unproven", subject: printer.name, facts };
    if (condition?.snmp && condition.snmp !== "snmp-locked") {
      const reason = standstillSentence(language, [condition.snmp]);
      yield { level: "advice", code: "printer-snmp", subject: printer.name, facts: { ...facts, reason } };
    }
    if (condition) yield* checkSupplies(condition, language);
  }
}

/** Reports a printer that is not known to print: its calibration failed, is unconfirmed, or was never made. */
function* checkCalibration(printer: Printer, language: Language): Iterable<FindingFacts> {
  const { name, calibration } = printer;
  if (calibration?.failure !== undefined)
    yield {
      level: "needs",
      code: "printer-test-failed",
      subject: name,
      facts: { name, reason: standstillSentence(language, [calibration.failure]) },
      remedy: wayRoundSentence(language, calibration.failure),
    };
  else if (listOpenQuestions(calibration).includes("cameOut"))
    yield { level: "advice", code: "printer-test-unconfirmed", subject: name, facts: { name } };
  else if (printer.capabilities && !isCalibrated(printer))
    yield { level: "advice", code: "printer-uncalibrated", subject: name, facts: { name } };
}

/**
 * Reports low supplies such as toner, from their reported levels or else from the printer's IPP state
 * reasons. A state reason that stopped the printer is left out, because it is already reported as
 * `printer-stopped`.
 */
function* checkSupplies(
  { name, state, reasons, supplies = [] }: BoxStatus["printers"][number],
  language: Language,
): Iterable<FindingFacts> {
  const low = supplies.filter((supply) => supply.low);
  const supplyReasons =
    state === "stopped"
      ? []
      : reasons.filter((reason) => /^(?:toner|marker)-.*(?:low|empty|full)/.test(reason));
  const descriptions =
    low.length > 0
      ? low.map((supply) => describeSupply(language, supply))
      : supplyReasons.map((reason) => standstillSentence(language, [reason]));
  if (descriptions.length === 0) return;
  const isUrgent =
    low.some(({ level, waste }) => level === 0 && !waste) ||
    (low.length === 0 && supplyReasons.some((reason) => reason.includes("empty")));
  const shownNames = descriptions.slice(0, maxNamesShown).join(", ");
  yield {
    level: isUrgent ? "needs" : "advice",
    code: "printer-supply",
    subject: name,
    facts: { name, supplies: shownNames },
  };
}

const describeSupply = (language: Language, { name, level = 0, waste }: Supply): string =>
  fill(language, waste ? "supply.full" : "supply.left", { name: supplyName(language, name), level });

/**
 * Says whether a printer is calibrated (the box has tested how it reports printed pages) or needs no
 * calibration. A folder that stands in for a printer needs none, because its log is exact. A raw port or a
 * print server needs none either, because neither can report what was printed.
 */
const isCalibrated = ({ uri, capabilities, ...printer }: Printer): boolean =>
  countingOf(printer) !== undefined ||
  uri.startsWith("folder:") ||
  uri.includes("takes=RAW") ||
  capabilities?.passesOn === true;

/** The print room's press needs no queue. It is known by its latest print, which was an order. */
function isPress({ accounting, books }: Core, printer: PrinterName): boolean {
  const orders = accounting.query({ name: "orders" });
  const oldest = orders.at(-1);
  const last = oldest && books.printEndsAt(printer, oldest.at)[0]?.job;
  return last !== undefined && orders.some(({ job }) => firstPartOf(job) === firstPartOf(last));
}

/** Reports the queues and terminals that lack a printer, and the printers that lack a queue. */
export function* checkQueues(core: Core): Iterable<FindingFacts> {
  const allPrinters = core.accounting.query({ name: "printers" });
  const names = allPrinters.map((printer) => printer.name);
  const allQueues = core.accounting.query({ name: "queues" });
  for (const queue of allQueues) {
    if (!queue.printers.some((name) => names.includes(name)))
      yield {
        level: "needs",
        code: "queue-without-printer",
        subject: queue.name,
        facts: { name: queue.name },
      };
  }
  for (const { name, printers } of core.accounting.query({ name: "terminals" }))
    if (printers.length === 0 && !isMeantWithoutPrinter(core, name))
      yield { level: "needs", code: "terminal-without-printer", subject: name, facts: { name } };
  const queued = new Set(allQueues.flatMap(({ printers }) => printers));
  for (const { name, uri } of allQueues.length === 0 ? [] : allPrinters) {
    // The box sends nothing to a printer that it knows only from a print log, so that printer needs no queue.
    if (!uri.startsWith("counted:") && !queued.has(name) && !isPress(core, name))
      yield { level: "advice", code: "printer-without-queue", subject: name, facts: { name } };
  }
}

/** Reports the queues and readers that are meant to print without a confirmation, and cannot. */
export function* checkUnconfirmed(core: Core): Iterable<FindingFacts> {
  const queues = core.accounting.query({ name: "queues" });
  const untrusting = queues.filter((queue) => lacksTrust({ ...queue, least: queue.leastStrength }));
  const held = untrusting.length === 0 ? [] : core.accounting.query({ name: "jobs", held: true });
  for (const { name } of untrusting)
    if (held.some(({ queue, sender }) => queue === name && !hasStrength(sender.strength, "bound")))
      yield { level: "advice", code: "queue-untrusting", subject: name, facts: { name } };
  for (const { name, printers } of listLoneReaders(core)) {
    const here = queues.filter(
      (each) => each.mode === "pull" && each.printers.some((one) => printers.includes(one)),
    );
    if (here[0] && here.every((each) => each.release !== "automatic" || untrusting.includes(each)))
      yield {
        level: "advice",
        code: "reader-alone",
        subject: here[0].name,
        facts: { name, queue: here[0].name },
      };
  }
}

export async function checkReviews({ books, clock }: Core): Promise<readonly FindingFacts[]> {
  const { total } = await books.endedJobs({ review: true, since: clock.now() - reviewWindowMs, limit: 1 });
  return total > 0 ? [{ level: "advice", code: "reviews", facts: { n: total } }] : [];
}

/**
 * Reports pages that printers counted but that no job explains. A single problem is reported for all printers
 * together, because sites where people photocopy have such pages every day.
 */
export async function checkUnexplainedPages(
  context: DiagnosisContext,
  language: Language,
): Promise<readonly FindingFacts[]> {
  const found = await listUnexplainedTotals(context);
  const [worst] = found;
  if (worst === undefined) return [];
  const sum = (field: "pages" | "amount"): number => sumBy(found, (each) => each[field]);
  const titleOf = (printer: string): string => printerDisplayName(context, printer as PrinterName);
  const counted = found.map(({ printer, pages }) => `${titleOf(printer)} ${formatCount(language, pages)}`);
  const names = found.length === 1 ? titleOf(worst.printer) : joinNames(counted);
  const amount = formatMoney(language, money(sum("amount")), context.currency);
  return [
    {
      level: "advice",
      code: "unexplained",
      subject: worst.printer,
      facts: { n: sum("pages"), names, name: titleOf(worst.printer), amount },
    },
  ];
}

export function* checkDevices(status: BoxStatus, language: Language): Iterable<FindingFacts> {
  for (const device of status.devices) {
    if (device.state === "ready") continue;
    const command =
      device.debianPackage === undefined ? {} : { command: buildInstallCommand(device.debianPackage) };
    yield {
      level: "needs",
      code: deviceFindingCode(device),
      subject: device.name,
      facts: deviceFacts(device, language),
      ...command,
    };
  }
}

/** Reports that whoever may add a printer can have the box's SNMP community or user sent to any address. */
export function* checkSnmpSecrets({ config }: Core): Iterable<FindingFacts> {
  const { community, password, networks } = config.snmp;
  if ((community !== "public" || password !== "") && networks.length === 0)
    yield { level: "advice", code: "snmp-anywhere" };
}
