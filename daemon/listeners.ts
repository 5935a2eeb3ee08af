// Starts the listeners of a box once everything behind them is ready: IPP for clients that print, the API for the rest. Answers their
// addresses.
import { resolve as resolveName } from "node:dns/promises";
import { join } from "node:path";
import { Clouds } from "./features/jobs/clouds/clouds.ts";
import type { Config, Listen } from "../config/index.ts";
import type { Accounting } from "./accounting.ts";
import { pageAddress } from "./features/printers/address.ts";
import { setupNotice } from "./features/sign-in/handlers/setup.ts";
import type { Deps } from "./deps.ts";
import { startApi } from "./http/api.ts";
import { BookReview, type Books, type Keeper, Reading, type Verifier } from "./books/index.ts";
import type { BoxRecord, BoxRole } from "./domain/box.ts";
import { defined } from "./domain/defined.ts";
import {
  approvalOf,
  type BoxId,
  type CommandId,
  correctionOf,
  refundOf,
  type TerminalName,
} from "./domain/ids.ts";
import type { CutOff } from "./domain/cut-off.ts";
import { listVat, paymentRateAt } from "./domain/vat.ts";
import { Certificates } from "./features/network/certificates/certificates.ts";
import { atName } from "./features/network/certificates/names.ts";
import type { Tls } from "./features/network/certificates/state.ts";
import type { HttpClient } from "./runtime/outgoing/http-client.ts";
import { followServer } from "./features/system/updates/server-updates.ts";
import { selfTestOnTrial } from "./features/system/updates/trial-self-test.ts";
import type { Copiers } from "./features/copiers/copiers.ts";
import type { CardClaims } from "./features/people/card-claims.ts";
import type { CardReading } from "./features/people/card-reading.ts";
import type { Secrets } from "./runtime/secrets.ts";
import { AccountImporter } from "./features/directories/import/account-importer.ts";
import { ImportRecords } from "./features/directories/import/import-records.ts";
import { PeopleImporter } from "./features/directories/import/importer.ts";
import { SchoolYear } from "./features/directories/import/school-year.ts";
import { ListPins } from "./features/directories/list-pins.ts";
import { SourceRuns } from "./features/directories/sources/runs.ts";
import { type FirstRun, openFirstRun } from "./features/system/first-run.ts";
import { SignedInPeople } from "./features/sign-in/signed-in-people.ts";
import { openSetup, type Setup } from "./features/sign-in/setup.ts";
import { RecentProofs } from "./features/sign-in/recent-proofs.ts";
import { faxGateway } from "./features/scans/internet-faxes.ts";
import { fetchMailToPrint, printMail } from "./features/jobs/mail-print.ts";
import { watchAlerts } from "./features/notifications/alerts.ts";
import { sendMailOrders, watchIncidents } from "./features/notifications/mail-orders.ts";
import { carryOutApproved } from "./http/carry-out.ts";
import { closeTills } from "./features/tills/handlers/tills.ts";
import { mailReports } from "./features/reports/handlers/report-mails.ts";
import { mailRules } from "./features/limits/rule-mails.ts";
import { Mailer } from "./runtime/mail/mailer.ts";
import { startSmtpListener } from "./runtime/mail/received/smtp-listener.ts";
import { Registration } from "./features/people/registration.ts";
import { Visits } from "./features/people/visits.ts";
import { refusesReceiver, webhookClient } from "./features/integrations/webhooks/client.ts";
import { WebhookDeliveries } from "./features/integrations/webhooks/deliveries.ts";
import type { SignIn } from "./features/sign-in/sign-in.ts";
import type { Network } from "./features/network/network.ts";
import { Privacy, type PrivacyParts } from "./features/privacy/privacy.ts";
import type { Printing } from "./printing/start.ts";
import type { Clock } from "./runtime/clock.ts";
import type { ClockWatch } from "./runtime/clock-watch.ts";
import type { Log } from "./runtime/log.ts";
import { watchLoop } from "./runtime/loop-watch.ts";
import { giveBackMemory, shrinkWhenQuiet } from "./runtime/memory.ts";
import type { Random } from "./runtime/random.ts";
import type { Shutdown } from "./runtime/shutdown.ts";
import type { TerminalVisits } from "./features/scans/terminal-visits.ts";
import type { BoxSettings } from "./settings.ts";
import { type AdvertisedQueues, advertisedQueues } from "./features/printers/advertised-queues.ts";
import { announce, isOpen } from "./features/printers/announcement.ts";
import { backupsOf, nightlyBackupsOf } from "./features/backup/backups.ts";
import type { BoxDevices } from "./features/terminals/devices.ts";
import { printTestPage } from "./printing/documents/test-page.ts";
import { createSimulation } from "./features/terminals/simulation.ts";
import { type ListenAddresses, portsOf } from "./listen-addresses.ts";
import { type Addresses, jobListeners, portOf } from "./features/jobs/listeners/ipp-listeners.ts";
import { otherWaysIn } from "./printing/printers/open-ports.ts";
import { refusesFolder } from "./runtime/outgoing/guard.ts";
import type { PrintServiceParts } from "./features/jobs/listeners/print-service.ts";
import { type RestoreParts, restoresOf } from "./features/backup/restores.ts";
import { type ScansStart, startScans } from "./features/scans/start-scans.ts";
import { uploadsTo } from "./features/jobs/listeners/uploads.ts";
import { siteDeps, zoneOf } from "./features/system/site.ts";
import { damagedKeys, type StatusParts, statusOf } from "./features/system/status.ts";
import { createCatchUp } from "./http/catch-up.ts";

export interface ListenersParts {
  readonly data: string;
  readonly box: BoxId;
  readonly version: string;
  readonly config: Config;
  readonly listen: ListenAddresses;
  readonly settings: BoxSettings;
  readonly kept: Parameters<typeof startApi>[0]["kept"];
  readonly restart: () => void;
  readonly restored: RestoreParts["restored"];
  readonly prepareRestore: RestoreParts["prepareRestore"];
  readonly restore: RestoreParts["restore"];
  readonly moneyMoved: () => boolean;
  readonly store: StatusParts["store"];
  readonly role: BoxRole;
  readonly cluster: Deps["cluster"];
  readonly cutOff: CutOff;
  readonly accounting: Accounting;
  readonly breaches: readonly string[];
  readonly verifier: Verifier;
  readonly books: Books;
  readonly keeper: Keeper;
  readonly secrets: Secrets;
  readonly upkeep: PrivacyParts["upkeep"];
  readonly signIn: SignIn;
  readonly secondFactors: Deps["secondFactors"];
  readonly providers: Deps["providers"];
  readonly payments: Deps["payments"];
  readonly cardReading: CardReading;
  readonly cardClaims: CardClaims;
  readonly copiers: Copiers;
  readonly printing: Printing;
  readonly devices: BoxDevices;
  readonly network: Network;
  readonly http: HttpClient;
  readonly time: ClockWatch;
  readonly identify: PrintServiceParts["identify"];
  readonly others?: ScansStart["others"];
  readonly visits: TerminalVisits;
  readonly stay: (terminal: TerminalName) => void;
  readonly backup: Deps["backup"];
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
  readonly shutdown: Shutdown;
}

/** Addresses of the listeners, and the text on the machine's console while the box has no administrator. */
export interface Listeners {
  readonly addresses: Addresses;
  readonly notice: string | undefined;
}

export async function startListeners(parts: ListenersParts): Promise<Listeners> {
  const { config, listen, shutdown, data } = parts;
  const startedAt = parts.clock.now();
  const addresses: Addresses = { ipp: "", http: "" };
  const { https, ipps } = listen;
  const certificates = await openCertificates(
    parts,
    [https, ipps, config.mailToPrint.listen].some((each) => each !== undefined),
  );
  const { tls } = certificates;
  const present = new SignedInPeople(parts.clock);
  const jobs = await jobListeners({ ...parts, present });
  await jobs.open("ipp", listen.ipp, addresses);
  if (ipps && tls) await jobs.open("ipps", ipps, addresses, tls);
  await jobs.openOld();
  const setup = await openSetup(parts);
  const queues = advertisedQueues({ ...parts, addresses, publicName: () => certificates.publicName });
  const opened = {
    setup,
    firstRun: await openFirstRun(data),
    certificates,
    addresses,
    queues,
    present,
    startedAt,
  };
  const mail = mailOf(parts);
  const deps = apiDeps(parts, opened, { ...mail, scans: await startScans({ ...parts, ...mail }) });
  shutdown.add("incidents", watchIncidents(deps).stop);
  shutdown.add("alerts", watchAlerts(deps).stop);
  if (parts.role !== "observer") {
    shutdown.add("report mails", mailReports(deps).stop);
    shutdown.add("mail orders", sendMailOrders(deps).stop);
    shutdown.add("large acts", carryOutApproved(deps).stop);
    shutdown.add("nightly backup", deps.nightlyBackups.start().stop);
    shutdown.add("webhooks", new WebhookDeliveries(deps).start().stop);
    await receiveMail(parts, deps, tls);
  }
  shutdown.add("mails of rules", mailRules(deps));
  shutdown.add("tills", closeTills(deps).stop);
  shutdown.add(
    "updates",
    followServer({
      ...parts,
      ...deps,
      address: () => parts.settings.wanted.updates.server,
      boxes: () => boxesOf(parts),
    }).stop,
  );
  const api = await startApi(deps, {
    data,
    http: listen.http,
    ...(https && tls ? { https: { ...https, tls } } : {}),
  });
  shutdown.add("api", () => api.stop());
  Object.assign(addresses, api.addresses);
  parts.printing.guard.listens(Object.values(portsOf(addresses)));
  await announceBox(parts, certificates, addresses, queues);
  return { addresses, notice: setupNotice({ setup, certificates }, addresses, config.language).text };
}

/** Boxes that may update: a removed one has no turn. */
const boxesOf = ({ accounting }: Pick<ListenersParts, "accounting">): readonly BoxRecord[] =>
  accounting.ask({ name: "boxes" }).filter(({ removed }) => !removed);

const resolve = (name: string, type: string): Promise<string[]> =>
  resolveName(name, type) as Promise<string[]>;

/** Documents by mail: those that a mail server brings, and those in a mailbox. */
async function receiveMail(
  { config, settings, shutdown, log }: ListenersParts,
  deps: Deps,
  tls: Tls | undefined,
): Promise<void> {
  shutdown.add("mail to print", fetchMailToPrint(deps, resolve).stop);
  const { listen } = config.mailToPrint;
  if (!listen) return;
  const listener = await startSmtpListener(listen, {
    address: () => settings.config.mailToPrint.address,
    take: (raw, origin) => printMail(deps, raw, origin, resolve),
    faxes: faxGateway(deps),
    tls,
    onlyEncrypted: () => settings.config.mailToPrint.onlyEncrypted,
    log: log.child("smtp"),
  });
  shutdown.add("smtp", () => listener.close());
}

async function openCertificates(parts: ListenersParts, tls: boolean): Promise<Certificates> {
  const { config, shutdown } = parts;
  const log = parts.log.child("certificates");
  const names = (): readonly string[] => config.names;
  const isAnnounced = config.listen.announce && isOpen(announcedEndpoint(parts).host);
  const certificates = await Certificates.open({
    ...parts,
    boxName: config.box.name,
    tls,
    announced: isAnnounced,
    names,
    log,
  });
  shutdown.add("certificates", () => certificates.close());
  return certificates;
}

/** The safer of those that show pages. */
function announcedEndpoint({
  config,
  listen,
}: ListenersParts): Listen & { readonly scheme: "http" | "https" } {
  const safe = listen.https ?? config.listen.https;
  return safe ? { ...safe, scheme: "https" } : { ...(listen.http ?? config.listen.http), scheme: "http" };
}

/** Announces the box and its queues on its own network, where it has a name there. */
async function announceBox(
  parts: ListenersParts,
  certificates: Certificates,
  addresses: Addresses,
  queues: AdvertisedQueues,
): Promise<void> {
  const { local } = certificates.state();
  if (local === undefined) return;
  const { scheme, host } = announcedEndpoint(parts);
  const at = addresses[scheme] ?? "";
  const goodbye = await announce({
    local: local.replace(/\.local$/, ""),
    endpoint: { scheme, host, port: portOf(at) },
    renamed: (name) => certificates.renamed(name),
    queues,
    log: parts.log.child("announce"),
  });
  parts.shutdown.add("announcement", goodbye);
}

interface ListenerParts {
  readonly setup: Setup;
  readonly firstRun: FirstRun;
  readonly certificates: Certificates;
  readonly addresses: Addresses;
  readonly queues: AdvertisedQueues;
  readonly present: SignedInPeople;
  readonly startedAt: number;
}

/** Gives pages that listen on every interface the machine's present address: DHCP may answer after the start, or with another address. */
const addressesNow = (atStart: Addresses, { http, https }: ListenersParts["listen"]): Addresses => ({
  ...atStart,
  http: atStart.http && pageAddress(atStart.http, http.host),
  ...defined({ https: atStart.https && https && pageAddress(atStart.https, https.host) }),
});

function statusIn(
  parts: ListenersParts,
  { certificates, addresses, startedAt }: ListenerParts,
  { updates }: Pick<Deps, "updates">,
): ReturnType<typeof statusOf> {
  const { config, devices, printing, clock } = parts;
  // The last long act of starting.
  const loop = watchLoop(clock, giveBackMemory);
  parts.shutdown.add("loop", loop.stop);
  parts.shutdown.add("memory", shrinkWhenQuiet(clock));
  return statusOf({
    ...parts,
    loop,
    spool: printing.spool,
    spoolMost: config.spool.maxBytes,
    damagedKeys: () => damagedKeys(parts),
    unreadable: printing.unreadable,
    selfTest: selfTestOnTrial({ updates, selfTest: printing.selfTest, log: parts.log.child("updates") }),
    monitor: printing.monitor,
    devices: () => devices.conditions(),
    about: {
      box: parts.box,
      get name() {
        return config.box.name;
      },
      version: parts.version,
      startedAt,
    },
    clock: () => parts.time.trust(),
    ready: () => addresses.http !== "",
    addresses: () => told(addressesNow(addresses, parts.listen), certificates.publicName),
  });
}

function apiDeps(
  parts: ListenersParts,
  opened: ListenerParts,
  started: Pick<Deps, "mailer" | "registration" | "scans">,
): Parameters<typeof startApi>[0] {
  const { accounting, secrets, devices, config, printing, clock, random, log } = parts;
  const { setup, firstRun, certificates, queues, present } = opened;
  const site = siteDeps(parts);
  const reading = new Reading(join(parts.data, "books.sqlite"), clock);
  // Reports have a thread of their own: the first one of a large ledger takes a while, and lists must not wait for it.
  const reporting = new Reading(join(parts.data, "books.sqlite"), clock);
  parts.shutdown.add("reading", async () => void (await Promise.all([reading.close(), reporting.close()])));
  return {
    box: parts.box,
    accounting,
    cutOff: parts.cutOff,
    secrets,
    terminals: devices,
    status: statusIn(parts, opened, site),
    clock,
    random,
    log,
    currency: config.currency,
    documentBytes: config.spool.maxDocumentBytes,
    documentFormats: printing.reads,
    paper: config.paper,
    zone: zoneOf(config),
    get language() {
      return config.language;
    },
    books: booksFor(parts, reading, reporting),
    catchUp: createCatchUp([() => printing.arrivals.caughtUp(), () => parts.keeper.caughtUp()], parts.clock),
    privacy: privacyOf(parts, reading, started.scans),
    release: (request) => printing.releases.releaseOnce(request),
    ...documentsOf(printing),
    printers: printersOf(parts),
    ...backupsOf(parts),
    nightlyBackups: nightlyBackupsOf(parts),
    ...restoresOf(parts),
    cluster: parts.cluster,
    settings: parts.settings,
    kept: parts.kept,
    restart: parts.restart,
    signIn: parts.signIn,
    secondFactors: parts.secondFactors,
    proofs: new RecentProofs(clock),
    asksSecondFactor: config.people.secondFactor,
    providers: parts.providers,
    payments: parts.payments,
    clouds: cloudsOf(parts),
    cardReading: parts.cardReading,
    ...importsOf(parts),
    cardClaims: parts.cardClaims,
    copiers: parts.copiers,
    present,
    setup,
    ...started,
    visits: new Visits(parts),
    certificates,
    upload: uploadsTo(printing),
    ...outgoingOf(parts),
    zoneOfQueues: queues.zone,
    checkZone: queues.check,
    ...(printing.simulated
      ? { simulation: createSimulation({ ...parts, ...printing, printers: printing.simulated }) }
      : {}),
    firstRun,
    ...site,
  };
}

const privacyOf = (parts: ListenersParts, reading: Reading, { personal }: Deps["scans"]): Privacy =>
  new Privacy({
    ...parts,
    reading,
    currency: parts.config.currency,
    zone: zoneOf(parts.config),
    scansOf: async (user) => (await personal.list(user)).scans,
  });

const outgoingOf = ({
  clock,
  http,
  printing: { guard },
}: ListenersParts): Pick<Deps, "http" | "postWebhook" | "refusesReceiver"> => ({
  http,
  postWebhook: webhookClient({ clock, http }),
  refusesReceiver: (url) => refusesReceiver(guard, url),
});

const cloudsOf = ({ accounting, secrets, http, log, config }: ListenersParts): Clouds =>
  new Clouds({
    accounting,
    secrets,
    http,
    log: log.child("clouds"),
    addressOf: (kind) => config.clouds[kind],
  });

/** Lists of people that an operator brings, and sources that are read from now on when they are due. */
function importsOf(
  parts: ListenersParts,
): Pick<Deps, "importer" | "accountImporter" | "schoolYear" | "sources" | "pins"> {
  const { accounting, secrets, box, clock, random, data, config, shutdown } = parts;
  const pins = new ListPins({ accounting, secrets, clock, box, data, log: parts.log.child("people") });
  shutdown.add("PINs of lists", pins.start());
  const records = new ImportRecords(join(data, "imports"));
  const { currency } = config;
  const accountImporter = new AccountImporter({
    accounting,
    currency,
    clock,
    random,
    records,
    zone: zoneOf(config),
  });
  const ledger = {
    isBooked: (id: CommandId) => parts.books.findCommand(id).length > 0,
    caughtUp: () => parts.keeper.caughtUp(),
  };
  const importer = new PeopleImporter({
    accounting,
    secrets,
    clock,
    random,
    pins,
    records,
    currency,
    ...ledger,
  });
  const schoolYear = new SchoolYear({
    accounting,
    importer,
    records,
    zone: zoneOf(config),
    ...ledger,
    now: () => clock.now(),
  });
  const sources = new SourceRuns({
    accounting,
    secrets,
    pins,
    box,
    clock,
    log: parts.log.child("sources"),
    folder: join(data, "lists"),
    mayRead: parts.role !== "observer",
    isBooked: ledger.isBooked,
    currency,
    zone: zoneOf(config),
    language: () => config.language,
  });
  shutdown.add("sources", sources.start());
  return { importer, accountImporter, schoolYear, sources, pins };
}

function mailOf(parts: ListenersParts): Pick<Deps, "mailer" | "registration"> {
  const mailer = new Mailer({ ...parts, directory: join(parts.data, "mail"), log: parts.log.child("mail") });
  parts.shutdown.add("mail", () => mailer.close());
  return { mailer, registration: new Registration({ ...parts, mailer }) };
}

const documentsOf = ({
  away,
  locks,
  deletions,
  stops,
  spool,
  inspect,
}: ListenersParts["printing"]): Pick<
  Deps,
  "away" | "locks" | "deletions" | "stops" | "pictures" | "inspect"
> => ({
  away,
  locks,
  deletions,
  stops,
  inspect,
  pictures: spool.pictures,
});

function printersOf({ data, printing, clock, random, log }: ListenersParts): Deps["printers"] {
  const { monitor, delivery, pages, follow } = printing;
  return {
    refuses: (uri) => monitor.refuses(uri) ?? refusesFolder(uri, data),
    condition: (name) => monitor.condition(name),
    openPorts: (printer) => otherWaysIn(printer, printing.guard, clock),
    counted: (device) => pages.of(device),
    probe: (name) => monitor.probeAnew(name),
    calibrate: (name) => monitor.calibrate(name, delivery),
    testPage: (name, by) => printTestPage({ delivery, clock, random, log: log.child("printers") }, name, by),
    follow,
  };
}

/** Open pages ask again at each change: while one answer is under way, all who ask the same wait for it. */
function oneAtOnce<Given extends readonly unknown[], Answer>(
  ask: (...given: Given) => Promise<Answer>,
): typeof ask {
  const under = new Map<string, Promise<Answer>>();
  return (...given) => {
    const key = JSON.stringify(given);
    const answer = under.get(key) ?? ask(...given).finally(() => under.delete(key));
    under.set(key, answer);
    return answer;
  };
}

function booksFor(
  { books, keeper, verifier, clock, accounting }: ListenersParts,
  reading: Reading,
  reporting: Reading,
): Deps["books"] {
  const rateAt = (at: number): number | undefined => paymentRateAt(accounting.ask({ name: "vat" }), at);
  const review = new BookReview({ books, rateAt, pause: () => clock.sleep(0) });
  return {
    follow: (tell) => keeper.follow(tell),
    dump: () => books.dump(),
    verify: () => verifier.run(),
    mistakes: () => review.mistakes(),
    correctedVat: (row) =>
      books.findCommand(correctionOf(row)).flatMap((entry) => (entry.kind === "audit" ? listVat(entry) : [])),
    verification: () => ({
      ...(verifier.running ? { running: verifier.running } : {}),
      ...(verifier.last ? { last: verifier.last } : {}),
    }),
    statement: (account, how) => books.statement(account, how),
    tillRows: (till, asked) => books.tillRows(till, asked),
    archive: (...given) => books.archive(...given),
    archiveRows: (first, last) => books.archiveRows(first, last),
    use: (...given) => reading.ask("use", ...given),
    report: oneAtOnce((...given) => reporting.ask("report", ...given)),
    transactions: oneAtOnce((...given) => reporting.ask("transactions", ...given)),
    alerts: (...given) => reporting.ask("alerts", ...given),
    deviceAlerts: (...given) => reporting.ask("deviceAlerts", ...given),
    lastPrints: (...given) => reporting.ask("lastPrints", ...given),
    lateJobs: (...given) => reporting.ask("lateJobs", ...given),
    lateMovements: (...given) => reporting.ask("lateMovements", ...given),
    ruleTrial: (...given) => reporting.ask("ruleTrial", ...given),
    takings: (...given) => reading.ask("takings", ...given),
    printed: (...given) => reading.ask("printed", ...given),
    endedJobs: (asked) => reading.ask("endedJobs", asked),
    timeline: (asked) => reading.ask("timeline", asked),
    receiptRows: (...given) => reading.ask("receiptRows", ...given),
    formerPerson: (login) => reading.ask("formerPerson", login),
    entries: (asked) => books.entries(asked),
    entry: (id) => books.entry(id),
    rowsAfter: (seq) => books.rowsAfter(seq),
    get rowCount() {
      return books.rows;
    },
    endedJob: (id) => books.findJob(id),
    jobsByNumber: (box, number) => books.jobsByNumber(box, number),
    isLookedAt: (job, reservation) =>
      [approvalOf(job), ...(reservation ? [refundOf(reservation)] : [])].some(
        (act) => books.findCommand(act as CommandId).length > 0,
      ),
    chargesOfJob: (job) => books.chargesOfJob(job),
  };
}

/** Addresses as people reach them: by the name that all boxes share, where there is one. */
const told = (addresses: Addresses, name: string | undefined): Addresses =>
  name === undefined
    ? addresses
    : (Object.fromEntries(
        Object.entries(addresses).map(([scheme, at]: [string, string]) => [scheme, atName(at, name)]),
      ) as unknown as Addresses);
