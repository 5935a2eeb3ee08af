// Findings of a running box about itself, for `quoin doctor` and the console's home page.
import type { PrinterName } from "../../domain/ids.ts";
import { acmeSentence } from "../network/handlers/certificate.ts";
import { covers } from "../network/certificates/names.ts";
import { isAwaited } from "../../domain/approval.ts";
import { defined } from "../../domain/defined.ts";
import { hasUnprovenCopies } from "../../domain/format-support.ts";
import { codeDigits, codeDigitsToSet } from "../../domain/user.ts";
import { money } from "../../domain/money.ts";
import { isOverdue } from "../../domain/nightly-backup.ts";
import { countingOf, type Printer, type Supply } from "../../domain/printing.ts";
import type { Key } from "../../words/en.ts";
import { backupFailureFacts } from "../../words/backup-failure.ts";
import { formatCount, formatDate, formatMoney } from "../../words/format.ts";
import { fill, type Language } from "../../words/say.ts";
import { standstillSentence } from "../../words/standstill.ts";
import { supplyName } from "../../words/supplies.ts";
import { mistakeFindings } from "../credit/handlers/book-mistakes.ts";
import type { FindingView } from "./routes/status.ts";
import { listOverruns } from "../printers/overruns.ts";
import { printerName, printerTitles } from "../../http/printer-titles.ts";
import { problemSentence } from "../directories/handlers/sources.ts";
import { unexplainedAnywhere } from "../printers/unexplained.ts";
import type { BoxStatus } from "./status.ts";
import type { SystemContext } from "./service.ts";
import { deviceFacts, deviceFinding } from "../terminals/device-finding.ts";

/** Fill of the spool from which it is reported: an administrator has time to act before documents are refused. */
const spoolFullPercent = 90;

/** Levels of a full store. It usually stays far below, so that an administrator has weeks. */
const storeLargePercent = 40;
const storeFullPercent = 80;

/** The keeper takes a thousand every 20 ms: this many waiting means that it cannot follow, whatever a busy morning left. */
const mostRowsBehind = 2_000;

/** Time for which an unreviewed job is a finding; the list keeps it. */
const reviewedForMs = 7 * 24 * 60 * 60_000;

/** Warning time before a certificate ends: an issuer wants a week or two. */
const certificateEndsMs = 30 * 24 * 60 * 60_000;

interface FindingFacts {
  readonly level: FindingView["level"];
  readonly code: string;
  readonly subject?: string;
  readonly facts?: Readonly<Record<string, string | number>>;
  readonly command?: string;
}

/** Lists all findings in the reader's language: the urgent ones, then advice. */
export async function findings(
  deps: SystemContext,
  status: BoxStatus,
  language: Language,
): Promise<FindingView[]> {
  const mistakes = viewed(deps, await mistakeFindings(deps, language), language);
  const advice = viewed(
    deps,
    [
      ...(await reviews(deps)),
      ...debts(deps, language),
      ...(await disk(deps)),
      ...(await beyondJobs(deps, language)),
    ],
    language,
  );
  return [...urgentFindings(deps, status, language), ...mistakes, ...advice];
}

/** Findings that cost no look into the ledger, all urgent ones among them. */
export function urgentFindings(deps: SystemContext, status: BoxStatus, language: Language): FindingView[] {
  const found = [
    ...setUp(deps),
    ...printers(deps, status, language),
    ...queues(deps),
    ...overruns(deps),
    ...codes(deps),
    ...sources(deps, language),
    ...claimedCards(deps),
    ...mail(deps),
    ...approvals(deps),
    ...backups(deps, language),
    ...coins(deps),
    ...payments(deps),
    ...copiers(deps),
    ...devices(status),
    ...truth(status),
    ...storage(deps),
    ...clock(status),
    ...settings(deps),
    ...restored(deps),
    ...halted(deps, status),
    ...damaged(status),
    ...machine(status),
    ...certificate(deps, language),
  ];
  return viewed(deps, found, language);
}

function viewed(deps: SystemContext, found: readonly FindingFacts[], language: Language): FindingView[] {
  const titles = printerTitles(deps);
  return found.map(({ level, code, subject, facts = {}, command }) => ({
    level,
    code,
    ...defined({ subject }),
    // Commands need the name of the printer's address; people know the other one.
    sentence: fill(language, `doctor.${code}` as Key, {
      ...facts,
      ...(code.startsWith("printer-") && subject !== undefined && titles[subject] !== undefined
        ? { name: titles[subject] }
        : {}),
    }),
    remedy: fill(language, `doctor.${code}.remedy` as Key, facts),
    ...defined({ command }),
  }));
}

function* mail({ mailer }: SystemContext): Iterable<FindingFacts> {
  const n = mailer.pending().filter(({ failedAt }) => failedAt !== undefined).length;
  if (n > 0) yield { level: "advice", code: "mail-failed", facts: { n } };
  const servers = mailer.servers();
  // A single one is known by the mails that wait.
  for (const { server, failure } of servers.length > 1 ? servers : [])
    if (failure) yield { level: "advice", code: "mail-server", subject: server, facts: { server } };
}

function* backups({ accounting, clock }: SystemContext, language: Language): Iterable<FindingFacts> {
  const backup = accounting.ask({ name: "nightly-backup" });
  if (!backup) return;
  const { failure, paused, since, files } = backup;
  const last = formatDate(language, files[0]?.at ?? since);
  if (paused) yield { level: "needs", code: "backup-paused" };
  else if (failure)
    yield { level: "needs", code: "backup-failed", facts: backupFailureFacts(language, failure.problem) };
  else if (isOverdue(backup, clock.now()))
    yield { level: "needs", code: "backup-overdue", facts: { at: last } };
}

/** Originals of which a printer counted more pages than the box. */
function* overruns(deps: SystemContext): Iterable<FindingFacts> {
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

/** Large acts that wait for a second administrator. */
function* approvals({ accounting, clock }: SystemContext): Iterable<FindingFacts> {
  const n = accounting.ask({ name: "large-acts" }).filter((act) => isAwaited(act, clock.now())).length;
  if (n > 0) yield { level: "advice", code: "approvals-wait", facts: { n } };
}

/** Money in coin acceptors whose owner is not known, until a cashier counts it. */
function* coins({ accounting }: SystemContext): Iterable<FindingFacts> {
  for (const { till, state } of accounting.ask({ name: "tills" }))
    if (state?.unclaimed?.length)
      yield {
        level: "advice",
        code: "coins-unclaimed",
        subject: till.name,
        facts: { name: till.title ?? till.name },
      };
}

/** Reports of payment providers that could not be booked, and notifications that wait at this box. */
function* payments({ accounting, payments: online }: SystemContext): Iterable<FindingFacts> {
  const n = accounting.ask({ name: "payment-findings" }).length;
  if (n > 0)
    yield { level: "needs", code: "payments-unbooked", facts: { n }, command: "quoin payment findings" };
  const { overdue, isFull } = online.backlog();
  if (isFull) yield { level: "needs", code: "payments-inbox-full" };
  else if (overdue > 0) yield { level: "advice", code: "payments-waiting", facts: { n: overdue } };
}

/** Copiers whose pages are not charged: their counters are in doubt, or sign-ins at this box do not reach them. And those with a poor profile. */
function* copiers({ accounting, copiers: counted }: SystemContext): Iterable<FindingFacts> {
  for (const { name: subject, title: name = subject } of accounting.ask({ name: "copiers" }))
    if (counted.point(subject)?.record.alarm)
      yield { level: "needs", code: "copier-alarm", subject, facts: { name } };
  for (const { name: subject, title: name = subject, found } of accounting.ask({ name: "copiers" }))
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

/** Cards that one person wanted and another has: often one that changed hands. */
function* claimedCards({ accounting, cardClaims }: SystemContext): Iterable<FindingFacts> {
  for (const { user, index, ends } of cardClaims.recent()) {
    const claimant = accounting.ask({ name: "user", id: user })?.login;
    const owner = accounting.ask({ name: "user-by-card", indexes: [index] })?.login;
    if (claimant === undefined || owner === undefined || claimant === owner) continue;
    yield { level: "advice", code: "card-claimed", subject: owner, facts: { ends, name: claimant, owner } };
  }
}

function* setUp(deps: SystemContext): Iterable<FindingFacts> {
  const prices = deps.accounting.ask({ name: "prices" });
  const all = deps.accounting.ask({ name: "printers" });
  const open = deps.accounting.ask({ name: "queues" });
  if (prices.length === 0) yield { level: "needs", code: "no-price" };
  if (all.length === 0) yield { level: "needs", code: "no-printer" };
  if (open.length === 0) yield { level: "needs", code: "no-queue" };
  else if (!deps.accounting.ask({ name: "default-queue" }))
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

function* printers(deps: SystemContext, status: BoxStatus, language: Language): Iterable<FindingFacts> {
  for (const printer of deps.accounting.ask({ name: "printers" })) {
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

function* queues(deps: SystemContext): Iterable<FindingFacts> {
  const names = deps.accounting.ask({ name: "printers" }).map((printer) => printer.name);
  const open = deps.accounting.ask({ name: "queues" });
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

/** Named in one sentence; the others show when these are done. */
const mostNamed = 5;

function* codes(deps: SystemContext): Iterable<FindingFacts> {
  const people = deps.accounting.ask({ name: "short-codes" });
  if (people.length === 0) return;
  const named = people.slice(0, mostNamed).map((user) => user.login);
  const users = deps.accounting.ask({ name: "user-count" });
  const logins = [...named, ...(people.length > named.length ? ["…"] : [])].join(", ");
  const facts = {
    n: people.length,
    logins,
    login: named[0] ?? "",
    users,
    digits: codeDigits(users),
    asked: codeDigitsToSet(users),
  };
  yield { level: "needs", code: "codes-short", subject: facts.login, facts };
}

/** Directories and lists that wait for a decision, or that cannot be read. */
function* sources({ accounting }: SystemContext, language: Language): Iterable<FindingFacts> {
  for (const { name: subject, title: name = subject, paused } of accounting.ask({ name: "sources" })) {
    const { awaits, problem, detail } = accounting.ask({ name: "run", source: subject }) ?? {};
    if (awaits !== undefined)
      yield { level: "needs", code: "source-awaits", subject, facts: { name, n: awaits } };
    else if (problem !== undefined && !paused)
      yield {
        level: "needs",
        code: "source-problem",
        subject,
        facts: { name, problem: problemSentence(language, problem, detail) },
      };
  }
}

function debts({ accounting, currency }: SystemContext, language: Language): readonly FindingFacts[] {
  const { count: n, total } = accounting.ask({ name: "debtors", all: false, limit: 0 });
  return n > 0
    ? [
        {
          level: "advice",
          code: "debts",
          facts: { n, amount: formatMoney(language, total, currency) },
          command: "quoin debt list",
        },
      ]
    : [];
}

async function reviews({ books, clock }: SystemContext): Promise<readonly FindingFacts[]> {
  const { total } = await books.endedJobs({ review: true, since: clock.now() - reviewedForMs, limit: 1 });
  return total > 0 ? [{ level: "advice", code: "reviews", facts: { n: total } }] : [];
}

/** Without the chip or a stick for its key, an appliance's disk can be read in any computer. */
async function disk({ diskKey }: SystemContext): Promise<readonly FindingFacts[]> {
  const [place, recoveryKey] = await Promise.all([diskKey.place(), diskKey.recoveryKey()]);
  if (place === "disk") return [{ level: "advice", code: "disk-readable" }];
  return recoveryKey === undefined ? [] : [{ level: "advice", code: "recovery-key" }];
}

/** One for all printers: where people copy at the glass, there are some every day. */
async function beyondJobs(deps: SystemContext, language: Language): Promise<readonly FindingFacts[]> {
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

function* devices(status: BoxStatus): Iterable<FindingFacts> {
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

function* restored({ restores: { failure } }: SystemContext): Iterable<FindingFacts> {
  if (failure !== undefined) yield { level: "needs", code: "restore-failed", facts: { problem: failure } };
}

function* halted(
  { accounting, box, cluster, cutOff }: SystemContext,
  status: BoxStatus,
): Iterable<FindingFacts> {
  const halt = cutOff.halt();
  const own =
    halt === undefined ? [] : [{ name: accounting.ask({ name: "box", id: box })?.name ?? status.name, halt }];
  for (const { name, halt } of [...own, ...cluster.halted()])
    yield { level: "needs", code: `box-${halt}`, subject: name, facts: { name } };
}

function* damaged({ damagedKeys, unreadable }: BoxStatus): Iterable<FindingFacts> {
  if (damagedKeys.length > 0)
    yield { level: "needs", code: "keys-damaged", facts: { files: damagedKeys.join(", ") } };
  if (unreadable > 0) yield { level: "needs", code: "documents-unreadable", facts: { n: unreadable } };
}

function* settings({ settings: { undone, waits } }: SystemContext): Iterable<FindingFacts> {
  if (undone !== undefined) yield { level: "needs", code: "settings-undone", facts: { problem: undone } };
  if (waits) yield { level: "advice", code: "settings-wait" };
}

/** Contradictions in the box's own data. */
function* truth({ store, books }: BoxStatus): Iterable<FindingFacts> {
  const [breach] = store.breaches;
  if (breach !== undefined)
    yield { level: "needs", code: "state-contradicts", facts: { n: store.breaches.length, breach } };
  if (books.verified?.ok === false)
    yield { level: "needs", code: "books-unsound", facts: { sentence: books.verified.sentence } };
}

/** Each voter keeps the whole ledger, and the fullest one refuses for all. */
function* storage({ cluster }: SystemContext): Iterable<FindingFacts> {
  const percentOf = ({ file, limit }: { readonly file: number; readonly limit: number }): number =>
    Math.round((file * 100) / limit);
  const fullest = cluster.storage().toSorted((a, b) => percentOf(b) - percentOf(a))[0];
  const percent = fullest ? percentOf(fullest) : 0;
  if (!fullest || percent < storeLargePercent) return;
  const needs = percent >= storeFullPercent;
  yield {
    level: needs ? "needs" : "advice",
    code: needs ? "store-full" : "store-large",
    subject: fullest.name,
    facts: { name: fullest.name, percent },
  };
}

/** Reports a clock that is not trusted. It holds nothing up until a period is due; one that was set is looked at before that. */
function* clock({ clock: trust }: BoxStatus): Iterable<FindingFacts> {
  if (!trust.trusted) yield { level: trust.why === "unset" ? "advice" : "needs", code: `time-${trust.why}` };
}

/** Command that installs a package on Debian, which the appliance is. */
const install = (name: string): string => `apt install ${name}`;

function* machine(status: BoxStatus): Iterable<FindingFacts> {
  const { spool, books } = status;
  const percent = spool.most === 0 ? 0 : Math.round((spool.bytes * 100) / spool.most);
  if (percent >= spoolFullPercent) yield { level: "needs", code: "spool-full", facts: { percent } };
  if (books.problem !== undefined)
    yield { level: "needs", code: "books-stopped", facts: { problem: books.problem, rows: books.behind } };
  else if (books.behind >= mostRowsBehind)
    yield { level: "needs", code: "books-behind", facts: { rows: books.behind } };
  if (status.engines.length === 0)
    yield { level: "needs", code: "no-engine", command: install("poppler-utils") };
  else if (!status.engines.includes("poppler"))
    yield { level: "advice", code: "no-poppler", command: install("poppler-utils") };
  if (status.sandbox === "none")
    yield { level: "advice", code: "sandbox-none", command: install("util-linux") };
  if (status.sandbox === "limits")
    yield { level: "advice", code: "sandbox-limits", command: "sysctl kernel.unprivileged_userns_clone=1" };
  if (status.ipps === undefined || status.https === undefined) yield { level: "advice", code: "no-tls" };
}

/** The box's own renews itself; one that is ordered says so where it cannot be. */
function* certificate({ certificates, clock }: SystemContext, language: Language): Iterable<FindingFacts> {
  const { source, inForce, acme, names, lost } = certificates.state();
  if (lost) yield { level: "needs", code: "certificate-lost" };
  if (acme?.problem)
    yield {
      level: "needs",
      code: "certificate-order",
      facts: { sentence: acmeSentence(language, acme.problem) },
    };
  if (!inForce || source === "own") return;
  const facts = {
    name: inForce.names[0] ?? inForce.subject,
    issuer: inForce.issuer,
    at: formatDate(language, inForce.until),
  };
  const left = inForce.until - clock.now();
  if (left <= 0) yield { level: "needs", code: "certificate-ended", facts };
  else if (left < certificateEndsMs && source === "uploaded")
    yield { level: "needs", code: "certificate-ends", facts };
  if (source === "uploaded" && inForce.end === "open")
    yield { level: "advice", code: "certificate-open", facts };
  const missing = names.filter((name) => !covers(inForce.names, name));
  if (missing.length > 0)
    yield { level: "advice", code: "certificate-names", facts: { names: missing.join(", ") } };
}
