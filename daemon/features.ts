// The list of all features. Starts each feature with its dependencies, and combines their handlers into the
// API. A feature may use only the features that are started before it here.

import { RepeatedRequests } from "#http/admission/repeated-requests.ts";
import type { OpenLedger } from "./books/ledger-reader.ts";
import { type Contract, contract } from "./contract.ts";
import type { Core, StartupCore } from "./core.ts";
import { defined } from "./domain/defined.ts";
import * as backup from "./features/backup/index.ts";
import * as clusterFeature from "./features/cluster-management/index.ts";
import * as copiers from "./features/copiers/index.ts";
import * as credit from "./features/credit/index.ts";
import * as diagnosis from "./features/diagnosis/index.ts";
import * as directories from "./features/directories/index.ts";
import * as firstRun from "./features/first-run/index.ts";
import * as home from "./features/home/index.ts";
import * as integrations from "./features/integrations/index.ts";
import * as jobs from "./features/jobs/index.ts";
import * as leases from "./features/leases/index.ts";
import * as library from "./features/library/index.ts";
import * as lists from "./features/lists/index.ts";
import * as meters from "./features/meters/index.ts";
import * as network from "./features/network/index.ts";
import * as notifications from "./features/notifications/index.ts";
import * as papers from "./features/papers/index.ts";
import * as payments from "./features/payments/index.ts";
import * as people from "./features/people/index.ts";
import * as printRoom from "./features/print-room/index.ts";
import * as printServers from "./features/print-servers/index.ts";
import * as printers from "./features/printers/index.ts";
import * as privacy from "./features/privacy/index.ts";
import * as recordings from "./features/recordings/index.ts";
import * as reports from "./features/reports/index.ts";
import * as scans from "./features/scans/index.ts";
import * as scim from "./features/scim/index.ts";
import * as search from "./features/search/index.ts";
import * as settings from "./features/settings/index.ts";
import * as signIn from "./features/sign-in/index.ts";
import * as terminals from "./features/terminals/index.ts";
import * as tills from "./features/tills/index.ts";
import * as updates from "./features/updates/index.ts";
import * as vouchers from "./features/vouchers/index.ts";
import * as whoMayWhat from "./features/who-may-what/index.ts";
import { UploadAdmission } from "./http/admission/upload-admission.ts";
import { startApi } from "./http/api-listeners.ts";
import { scheduleApprovedActs } from "./http/approvals/carry-out.ts";
import { type Handlers, withService } from "./http/handler.ts";
import { scheduleInterruptedRequests } from "./http/long-requests/resumable.ts";
import { withPreviewHandlers, withPreviewRoutes } from "./http/preview-routes.ts";
import type { WebApp } from "./http/web-app.ts";
import type { Cluster } from "./membership/cluster.ts";
import type { Engine } from "./membership/engine.ts";
import type { EngineAccess } from "./membership/offline-adapter.ts";
import type { Printing } from "./printing/start.ts";
import type { BoxLog } from "./runtime/logs/box-log.ts";
import type { Addresses } from "./runtime/network/addresses.ts";
import { type ListenAddresses, portsOf } from "./settings/listen-addresses.ts";
import type { UnwatchedRecords } from "./state/consequences/unwatched-records.ts";

/** One service for each feature whose handlers need more than the shared services in `Core`. */
export interface Services {
  readonly network: network.NetworkService;
  readonly signIn: signIn.SignInService;
  readonly printers: printers.PrintersService;
  readonly whoMayWhat: whoMayWhat.LimitsService;
  readonly credit: credit.CreditService;
  readonly vouchers: vouchers.VouchersService;
  readonly people: people.PeopleService;
  readonly lists: lists.ListsService;
  readonly directories: directories.DirectoriesService;
  readonly scim: scim.ScimService;
  readonly payments: payments.PaymentsService;
  readonly copiers: copiers.CopiersService;
  readonly terminals: terminals.TerminalsService;
  readonly scans: scans.ScansService;
  readonly jobs: jobs.JobsService;
  readonly printServers: printServers.PrintServersService;
  readonly recordings: recordings.RecordingsService;
  readonly reports: reports.ReportsService;
  readonly integrations: integrations.IntegrationsService;
  readonly leases: leases.LeasesService;
  readonly privacy: privacy.PrivacyService;
  readonly backup: backup.BackupService;
  readonly cluster: clusterFeature.ClusterService;
  readonly updates: updates.UpdatesService;
  readonly settings: settings.SettingsService;
  readonly diagnosis: diagnosis.DiagnosisService;
  readonly home: home.HomeService;
  readonly firstRun: firstRun.FirstRunService;
}

/**
 * Low-level parts of a box that are not among the shared services in `Core`, because only a few features need
 * them.
 */
export interface Platform {
  readonly engine: Engine;
  readonly offline: EngineAccess["offline"];
  readonly ledger: OpenLedger;
  readonly printing: Printing;
  readonly cluster: Cluster;
  readonly logFiles: BoxLog;
  readonly listen: ListenAddresses;
  /** Restarts the box a moment later. */
  readonly restart: () => void;
  readonly restoring: Pick<backup.BackupNeeds, "restored" | "prepareRestore" | "restore">;
  readonly moneyMoved: () => boolean;
  /** Tells whether the clock is reliable enough to delete data by its age. */
  readonly isClockRight: () => boolean;
  readonly unwatched: UnwatchedRecords;
}

export interface StartedFeatures {
  readonly addresses: Addresses;
  /** The text for the machine's console while the box has no administrator. */
  readonly notice: string | undefined;
}

/** Starts all features, then the API. The box is ready when this resolves. */
export async function startFeatures(core: StartupCore, platform: Platform): Promise<StartedFeatures> {
  const { listen } = platform;
  const listening: Addresses = { ipp: "", http: "" };
  const services = await startServices(core, platform, listening);
  const app = createWebApp(core, services);
  if (core.role !== "observer")
    core.shutdown.add("large acts", scheduleApprovedActs(core, app.handlers).stop);
  core.shutdown.add("interrupted requests", scheduleInterruptedRequests(core, app.handlers).stop);
  const { tls } = services.network.certificates;
  const addressesKnown = Promise.withResolvers<void>();
  const api = await startApi(core, app, {
    data: core.data,
    heldUntil: addressesKnown.promise,
    http: listen.http,
    ...(listen.https && tls ? { https: { ...listen.https, tls } } : {}),
  });
  core.shutdown.add("api", () => api.stop());
  Object.assign(listening, api.addresses);
  core.guard.addOwnPorts(Object.values(portsOf(listening)));
  addressesKnown.resolve();
  await services.printers.announce();
  // Before the first run, French is only the default, so English follows it.
  const notices = [...new Set([core.config.language, "en" as const])].flatMap(
    (language) => firstRun.buildSetupNotice(services.firstRun, listening, language).text ?? [],
  );
  return { addresses: listening, notice: notices.join("\n") || undefined };
}

/** Opens the parts of extras that features of the core call. Each caller declares its own as optional. */
const openExtraParts = (core: StartupCore, { engine }: Platform) => ({
  ...library.start(core, engine),
  trialLog: recordings.openTrialLog(core),
  pushedSources: scim.pushedSources,
  pushedData: scim.openPushedData(core),
});

/** Starts the features about people, printers and money. */
async function startBaseFeatures(core: StartupCore, platform: Platform, listening: Addresses) {
  const { ledger, printing, cluster, listen } = platform;
  const { clustered } = platform.engine;
  const networkService = await network.start(core, { clustered, listen, listening });
  const { certificates, addresses } = networkService;
  const extraParts = openExtraParts(core, platform);
  const signInService = await signIn.start(core, {
    ...extraParts,
    certificates,
    addresses,
    clustered,
    link: platform.engine.link,
    deriveUserId: directories.deriveUserId,
    directories: directories.createPasswordDirectories({ ...core, log: core.log.child("sign-in") }),
  });
  const printersService = printers.start(core, {
    ...extraParts,
    certificates,
    addresses,
    plainDevices: networkService.plainDevices,
    printing,
    listen,
    listening,
  });
  const peopleService = people.start(core, {
    signIn: signInService,
    printers: printersService.printers,
    documentFormats: printing.reads,
  });
  const creditService = credit.start(core);
  const listsService = lists.start(core, { ledger, clustered, network: networkService });
  return {
    extraParts,
    network: networkService,
    signIn: signInService,
    printers: printersService,
    whoMayWhat: whoMayWhat.start(core, { cluster }),
    credit: creditService,
    vouchers: vouchers.start(core, { addresses }),
    people: peopleService,
    lists: listsService,
    directories: directories.start(core, { ...extraParts, lists: listsService, certificates, addresses }),
    tills: tills.start(core, { visits: peopleService.visits }),
    payments: payments.start(core, { certificates, addresses, ledger, clustered }),
    copiers: copiers.start(core, {
      isBoxSilent: (box) => clustered?.neighbours.of(box)?.silent === true,
      notePresence: (user) => platform.offline?.notePresence(user),
      deductUnbooked: (costOf, book) => platform.offline?.deductUnbooked(costOf, book),
      monitor: printing.monitor,
      nextNumber: () => printing.spool.nextNumber(),
    }),
  };
}

type BaseServices = Awaited<ReturnType<typeof startBaseFeatures>>;

/** Starts the features that take and release documents. */
async function startDocumentFeatures(
  core: StartupCore,
  { engine, printing, listen, ledger }: Platform,
  listening: Addresses,
  base: BaseServices,
) {
  const { certificates, addresses } = base.network;
  const { cardReading, binding, visits } = base.people;
  const shared = {
    certificates,
    addresses,
    printing,
    printers: base.printers.printers,
    signIn: base.signIn.signIn,
  };
  const terminalsService = await terminals.start(core, {
    ...shared,
    ...base.tills,
    ...base.copiers,
    cardReading,
    binding,
    visits,
    deviceBoxes: engine.clustered,
    takesPhones: () => base.payments.payments.offers({}).length > 0,
    ledgerCaughtUp: () => ledger.keeper.caughtUp(),
  });
  const { identify, stay, terminalSessions, terminalService } = terminalsService;
  const copiersService = await copiers.startPanels(core, {
    ...shared,
    ...base.copiers,
    releases: printing.releases,
    terminalService,
    terminalSessions,
  });
  const scansService = await scans.start(core, {
    ...base.copiers,
    printing,
    visits: terminalSessions,
    stay,
    ...defined({ others: engine.clustered }),
  });
  const jobsService = await jobs.start(core, {
    ...shared,
    ...scansService,
    visits,
    plainDevices: base.network.plainDevices,
    mailedVisits: base.people.mailedVisits,
    signedInPeople: base.signIn.signedInPeople,
    documentBoxes: engine.clustered,
    terminals: terminalsService.terminals,
    identify,
    listen,
    listening,
  });
  return {
    terminals: terminalsService,
    copiers: { ...base.extraParts, ...copiersService, pages: printing.pages },
    scans: scansService,
    jobs: jobsService,
    printServers: printServers.start({ certificates, upload: jobsService.upload, inspect: printing.inspect }),
  };
}

type EarlierServices = Omit<BaseServices, "copiers"> &
  Awaited<ReturnType<typeof startDocumentFeatures>> &
  Pick<Services, "backup">;

/** Starts the features about the box itself. */
async function startBoxFeatures(
  core: StartupCore,
  platform: Platform,
  listening: Addresses,
  earlier: EarlierServices,
) {
  const { engine, ledger, cluster, logFiles, printing } = platform;
  const updatesService = updates.start(core, engine);
  const diagnosisService = diagnosis.start(core, {
    ...earlier.extraParts,
    ...updatesService,
    signIn: earlier.signIn,
    printers: earlier.printers.printers,
    cardClaims: earlier.people.cardClaims,
    pins: earlier.lists.pins,
    findInterruptedImport: earlier.lists.findInterruptedImport,
    payments: earlier.payments.payments,
    copiers: earlier.copiers.copiers,
    panels: earlier.copiers.panels,
    terminals: earlier.terminals.terminals,
    backup: earlier.backup,
    network: earlier.network.network,
    demandsTls: earlier.network.demandsTls,
    isHttpsReachable: earlier.network.isHttpsReachable,
    plainDevices: earlier.network.plainDevices,
    sources: earlier.directories.sources,
    scans: earlier.scans.scans,
    cluster,
    ledger,
    engine,
    logFiles,
    printing,
    extraTabs: {
      leases: leases.isInUse,
    },
    isListening: () => listening.http !== "",
  });
  return {
    updates: updatesService,
    settings: settings.start(core, {
      ...platform,
      addresses: earlier.network.addresses,
      shrink: printing.shrink,
    }),
    diagnosis: diagnosisService,
    cluster: clusterFeature.start(core, {
      diskKey: updatesService.diskKey,
      clustered: engine.clustered,
      network: earlier.network,
      cluster,
      takeOver: earlier.backup.takeOver,
      headlineFindings: (language) =>
        diagnosis.listHeadlineFindings({ ...core, ...diagnosisService }, language),
    }),
    home: home.start(core, platform, diagnosisService, [leases.tasks]),
    firstRun: await firstRun.start(core, {
      ...diagnosisService,
      upload: earlier.jobs.upload,
      release: earlier.jobs.release,
    }),
  };
}

/** Starts all features. Those that monitor or administer other features start last. */
async function startServices(core: StartupCore, platform: Platform, listening: Addresses) {
  const { engine, ledger, cluster, logFiles } = platform;
  const base = await startBaseFeatures(core, platform, listening);
  const documents = await startDocumentFeatures(core, platform, listening, base);
  const { certificates, addresses } = base.network;
  const { unreachableBox, deletions } = documents.jobs;
  const printerAccess = base.printers.printers;
  notifications.start(core, { certificates, addresses, printers: printerAccess, cluster });
  meters.start(core, base.printers);
  const backupService = await backup.start(core, {
    ...platform.restoring,
    ledger,
    engine,
    cluster,
    signIn: base.signIn.signIn,
  });
  const services = {
    ...base,
    ...documents,
    reports: reports.start(core, {
      unreachableBox,
      deletions,
      printers: printerAccess,
      cluster,
      securityLog: logFiles.security,
      routes: contract,
    }),
    integrations: integrations.start(core),
    scim: scim.start(core, base.directories),
    leases: leases.start(),
    recordings: recordings.start(core, {
      ...base.extraParts,
      printing: platform.printing,
      openScanner: documents.scans.openScanner,
      clustered: engine.clustered,
    }),
    backup: backupService,
    ...(await startBoxFeatures(core, platform, listening, { ...base, ...documents, backup: backupService })),
  };
  return {
    ...services,
    privacy: await privacy.start(core, {
      ...base.extraParts,
      ledger,
      engine,
      logFiles,
      offline: platform.offline,
      isClockRight: platform.isClockRight,
      scans: documents.scans.scans,
      forgetPasswords: base.signIn.forgetPasswords,
      eraseFromLists: (erased) => base.directories.sources.eraseFromLists(erased),
      loginKeepers: [base.directories.sources, documents.jobs.subscriptions, services.firstRun.firstRun],
    }),
  };
}

/** Joins the handlers of all features. The build fails if a route of the contract has no handler. */
export const joinHandlers = (services: Services): Handlers<Contract> => ({
  ...withService(network.handlers, services.network),
  ...withService(signIn.handlers, services.signIn),
  ...withService(printers.handlers, services.printers),
  ...withService(whoMayWhat.handlers, services.whoMayWhat),
  ...withService(credit.handlers, services.credit),
  ...withService(vouchers.handlers, services.vouchers),
  ...withService(people.handlers, services.people),
  ...withService(lists.handlers, services.lists),
  ...withService(directories.handlers, services.directories),
  ...withService(scim.handlers, services.scim),
  ...withService(tills.handlers, services.terminals),
  ...withService(payments.handlers, services.payments),
  ...withService(printRoom.handlers, services.jobs),
  ...withService(copiers.handlers, services.copiers),
  ...meters.handlers,
  ...withService(terminals.handlers, services.terminals),
  ...withService(scans.handlers, services.scans),
  ...withService(jobs.handlers, services.jobs),
  ...withService(printServers.handlers, services.printServers),
  ...notifications.handlers,
  ...search.handlers,
  ...withService(reports.handlers, services.reports),
  ...withService(integrations.handlers, services.integrations),
  ...withService(leases.handlers, services.leases),
  ...withService(recordings.handlers, services.recordings),
  ...withService(privacy.handlers, services.privacy),
  ...withService(papers.handlers, services.network),
  ...withService(backup.handlers, services.backup),
  ...withService(clusterFeature.handlers, services.cluster),
  ...withService(updates.handlers, services.updates),
  ...withService(settings.handlers, services.settings),
  ...withService(diagnosis.handlers, services.diagnosis),
  ...withService(home.handlers, services.home),
  ...withService(firstRun.handlers, services.firstRun),
});

/** Everything that the features give to the HTTP server. */
export function createWebApp(core: Core, services: Services): WebApp {
  return {
    routes: withPreviewRoutes(contract),
    handlers: withPreviewHandlers(contract, joinHandlers(services)),
    sessions: services.signIn,
    probes: diagnosis.createProbes({ ...core, ...services.diagnosis }),
    uploads: new UploadAdmission(core.clock),
    repeats: new RepeatedRequests(core.clock),
    demandsTls: services.network.demandsTls,
    findEncryptedOrigin: (asked) => network.findEncryptedOrigin({ ...core, ...services.network }, asked),
    isOwnName: (name) => services.network.certificates.isOwnName(name) || network.isPublicHost(core, name),
    isNew: () => services.firstRun.setup.isOpen() && core.accounting.query({ name: "user-count" }) === 0,
    followPrinters: (changed) => services.printers.printers.follow(changed),
    addSmallWindow: (user, address) =>
      services.jobs.windows.add(user, () => jobs.mayReleaseWithoutCode(core, address)),
    takesForeignOrigin: (request) =>
      signIn.isSignInServiceMessage(request) || payments.isPaymentCallback(request),
    addOtherAddresses(server, languageFor) {
      network.addHstsHeader(server, { ...core, ...services.network });
      network.addSecurityTxt(server, { ...core, ...services.network });
      network.addTrustRoutes(server, { ...core, ...services.network });
      printers.addInstallers(server, { ...core, ...services.printers }, languageFor);
      signIn.addSignInServices(server, { ...core, ...services.signIn });
      scim.addScimServer(server, { ...core, ...services.scim }, languageFor);
      terminals.addPanelPages(server, { ...core, ...services.terminals });
      payments.addPaymentCallbacks(server, { ...core, ...services.payments });
    },
  };
}

// Re-exported for `daemon/box.ts`, which needs these before any feature starts.
export {
  abortRestore,
  completeRestore,
  keepRevocations,
  prepareRestore,
  type RestoreState,
  recordRestore,
  restoreBox,
  runPendingRestore,
} from "./features/backup/index.ts";

export { listDeviceProblems } from "./features/terminals/index.ts";
export { isOnTrial } from "./features/updates/index.ts";
