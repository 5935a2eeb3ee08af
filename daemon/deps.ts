// Interface of the API to the box. `daemon/listeners.ts` hands it over; tests use one of their own.
import type { OpenPort } from "./printing/printers/open-ports.ts";
import type { Printer, Queue } from "./domain/printing.ts";
import type { Readable } from "node:stream";
import type { Accounting } from "./accounting.ts";
import type { BackupResult } from "./features/backup/backup-file.ts";
import type { NightlyBackups } from "./features/backup/nightly-backups.ts";
import type { BookReview, Books as Ledger, Keeper, Searches, Verifier } from "./books/index.ts";
import type { Certificates } from "./features/network/certificates/certificates.ts";
import type { Copiers } from "./features/copiers/copiers.ts";
import type { Clouds } from "./features/jobs/clouds/clouds.ts";
import type { InvitedBox } from "./domain/box.ts";
import type { ClockTrust } from "./domain/clock-trust.ts";
import type { BoxId, JobId, PrinterName, ReservationId, RowId, TerminalName, UserId } from "./domain/ids.ts";
import type { IdentityStrength, Job, JobSource, Lock } from "./domain/job.ts";
import type { Actor } from "./domain/ledger.ts";
import type { Halt, CutOff } from "./domain/cut-off.ts";
import type { CardForm } from "./domain/reader-profile.ts";
import type { Refusal } from "./domain/refusal.ts";
import type { Scanner } from "./domain/scan.ts";
import type { ReservationAnswer } from "./domain/reservation.ts";
import type { Vat } from "./domain/vat.ts";
import type { User } from "./domain/user.ts";
import type { Mailer } from "./runtime/mail/mailer.ts";
import type { HttpClient } from "./runtime/outgoing/http-client.ts";
import type { CardClaims } from "./features/people/card-claims.ts";
import type { CardReading } from "./features/people/card-reading.ts";
import type { Registration } from "./features/people/registration.ts";
import type { Deletions } from "./printing/jobs/deletions.ts";
import type { ProviderSignIn, ReceivedAnswer } from "./features/sign-in/providers/provider-sign-in.ts";
import type { RecentProofs } from "./features/sign-in/recent-proofs.ts";
import type { SecondFactors } from "./features/sign-in/second-factor.ts";
import type { FirstRun } from "./features/system/first-run.ts";
import type { AccountImporter } from "./features/directories/import/account-importer.ts";
import type { PeopleImporter } from "./features/directories/import/importer.ts";
import type { SchoolYear } from "./features/directories/import/school-year.ts";
import type { SignedInPeople } from "./features/sign-in/signed-in-people.ts";
import type { Secrets } from "./runtime/secrets.ts";
import type { Setup } from "./features/sign-in/setup.ts";
import type { SignIn } from "./features/sign-in/sign-in.ts";
import type { Visits } from "./features/people/visits.ts";
import type { ListPins } from "./features/directories/list-pins.ts";
import type { ZoneFinding } from "./features/network/zone-check.ts";
import type { OnlinePayments } from "./features/payments/online-payments.ts";
import type { SourceRuns } from "./features/directories/sources/runs.ts";
import type { Inspection } from "./printing/documents/inspect/inspection.ts";
import type { OnceRequest } from "./printing/jobs/release.ts";
import type { Stops } from "./printing/jobs/stops.ts";
import type { PageCounts } from "./printing/printers/page-counts.ts";
import type { PrinterCondition, PrinterMonitor } from "./printing/printers/printer-monitor.ts";
import type { Pictures } from "./printing/spool/pictures.ts";
import type { Privacy } from "./features/privacy/privacy.ts";
import type { Clock } from "./runtime/clock.ts";
import type { ClockWatch } from "./runtime/clock-watch.ts";
import type { Log } from "./runtime/log.ts";
import type { LogFiles } from "./runtime/log-files.ts";
import type { Random } from "./runtime/random.ts";
import type { PersonalScans } from "./features/scans/personal-scans.ts";
import type { Scans } from "./features/scans/scans.ts";
import type { TerminalScans } from "./features/scans/terminal-scans.ts";
import type { BoxSettings } from "./settings.ts";
import type { Command } from "./state/commands.ts";
import type { AwayBox } from "./words/away.ts";
import type { Language } from "./words/index.ts";
import type { ClusterView } from "./features/cluster/routes/cluster.ts";
import type { DiskKey } from "./features/system/updates/disk-key.ts";
import type { PostWebhook } from "./features/integrations/webhooks/client.ts";
import type { SelfTestState } from "./features/system/updates/trial.ts";
import type { Updates } from "./features/system/updates/updates.ts";
import type { RestoreView } from "./features/backup/routes/restore.ts";
import type { Discovery, LocaleService, SiteNetwork } from "./deps-site.ts";
import type { CatchUp } from "./http/catch-up.ts";

export interface Deps {
  readonly box: BoxId;
  readonly accounting: Accounting;
  readonly secrets: Pick<
    Secrets,
    | "cardIndex"
    | "cardIndexes"
    | "mac"
    | "codeIndex"
    | "hashSecret"
    | "verifySecret"
    | "seal"
    | "unseal"
    | "newToken"
    | "tokenHash"
  >;
  readonly books: Books;
  /** Waits until job records and ledger hold what this box has acknowledged. The server calls it before every handler. */
  readonly catchUp: CatchUp;
  /** Answers once the reservation is committed; delivery and settling go on by themselves. */
  readonly release: (request: OnceRequest) => Promise<ReservationAnswer | Refusal>;
  readonly stops: Pick<Stops, "stop" | "isPrinting">;
  /** Reason why the document of a job is out of reach now. */
  readonly away: (job: Job) => AwayBox | undefined;
  readonly printers: Printers;
  readonly discovery: Discovery;
  readonly network: SiteNetwork;
  readonly time: Pick<ClockWatch, "trust" | "confirm">;
  readonly terminals: Terminals;
  readonly copiers: Pick<Copiers, "point" | "running" | "propose" | "panel" | "missed">;
  /** Absent: the settings enable no simulated devices. */
  readonly simulation?: Simulation;
  readonly signIn: Pick<SignIn, "byPassword">;
  readonly secondFactors: Pick<SecondFactors, "isOn" | "check" | "draw" | "set">;
  readonly proofs: Pick<RecentProofs, "prove" | "isRecent">;
  /** Says whether people with a role need a second factor. */
  readonly asksSecondFactor: boolean;
  readonly providers: Pick<
    ProviderSignIn,
    "begin" | "stateOf" | "check" | "entryOf" | "trialOf" | "endByProvider" | "signOutAddress"
  >;
  readonly payments: Pick<OnlinePayments, "offers" | "failure" | "act" | "receive" | "records" | "backlog">;
  readonly clouds: Pick<Clouds, "of" | "begin" | "finish" | "list" | "read" | "end">;
  readonly cardReading: Pick<CardReading, "begin" | "of" | "end">;
  readonly cardClaims: Pick<CardClaims, "heard" | "recent">;
  readonly importer: Pick<PeopleImporter, "preview" | "run" | "past" | "undo">;
  readonly schoolYear: Pick<SchoolYear, "preview" | "run" | "undo">;
  readonly accountImporter: Pick<AccountImporter, "preview" | "run">;
  /** PINs out of lists that are still to be set. */
  readonly pins: Pick<ListPins, "waiting">;
  readonly sources: Pick<
    SourceRuns,
    "run" | "preview" | "try" | "keepFile" | "dueCredits" | "progress" | "problems"
  >;
  readonly present: Pick<SignedInPeople, "seen" | "left">;
  readonly deletions: Pick<Deletions, "begin" | "has" | "canUndo" | "undo">;
  readonly privacy: Pick<Privacy, "clearRows" | "applySoon" | "erase" | "fileOf">;
  readonly setup: Pick<Setup, "isOpen" | "check" | "done" | "code">;
  readonly registration: Pick<Registration, "isOpen" | "domains" | "begin" | "finish">;
  readonly visits: Pick<Visits, "isOpen" | "queue" | "begin" | "codeOf">;
  readonly mailer: Pick<Mailer, "isSetUp" | "servers" | "pending" | "attempt" | "retry" | "send">;
  readonly scans: ScanService;
  readonly postWebhook: PostWebhook;
  /** Reason why an address cannot receive events, as far as it is known before its name is looked up. */
  readonly refusesReceiver: (url: string) => "own-address" | "no-receiver" | undefined;
  readonly certificates: Pick<
    Certificates,
    | "state"
    | "authority"
    | "knows"
    | "isVouched"
    | "publicName"
    | "proof"
    | "give"
    | "backToOwn"
    | "order"
    | "orderAgain"
  >;
  readonly firstRun: FirstRun;
  readonly place: LocaleService;
  /** Three sides, one in colour. */
  readonly testDocument: () => AsyncIterable<Uint8Array>;
  /** Lines for a name server, by which other networks find the queues. */
  readonly zoneOfQueues: () => string;
  /** Compares them with the answers of the site's name server. */
  readonly checkZone: (domain: string) => Promise<readonly ZoneFinding[]>;
  /** Secrets that must be typed before a job is printed; wrong tries are counted. */
  readonly locks: {
    of(job: Job): Lock | undefined;
    /** Unlocks a job. `lasts`: says whether its user is still signed in. */
    unlock(
      job: JobId,
      secret: string,
      by: Actor,
      lasts: () => boolean,
    ): Promise<{ readonly done: true } | Refusal>;
  };
  /** Pictures of the first pages of documents that wait here. */
  readonly pictures: Pick<Pictures, "has" | "read">;
  readonly inspect: Inspection["inspect"];
  /** Taken like any other job: durable once this answers. */
  readonly upload: (upload: Upload) => Promise<Job | Refusal>;
  readonly status: () => BoxStatus | Promise<BoxStatus>;
  /** Writes everything a restore needs into one new file; without a passphrase its key is written beside it. */
  readonly backup: (file: string, passphrase?: string) => Promise<BackupResult | Refusal>;
  /** The same to take away; the signal says that its reader is gone. */
  readonly takeBackup: (passphrase: string, signal: AbortSignal) => Promise<Readable | Refusal>;
  readonly nightlyBackups: Pick<NightlyBackups, "start" | "runDue" | "run">;
  readonly restores: Restores;
  readonly updates: Updates;
  readonly diskKey: DiskKey;
  readonly cluster: Cluster;
  readonly cutOff: CutOff;
  /** The data directory. */
  readonly data: string;
  readonly settings: Pick<BoxSettings, "config" | "list" | "revision" | "waits" | "undone" | "change">;
  /** The log, in the data directory. */
  readonly kept: Pick<LogFiles, "newestFirst" | "oldest">;
  /** Stops the box and starts it again, a moment after the answer. */
  readonly restart: () => void;
  readonly clock: Clock;
  readonly http: HttpClient;
  readonly random: Random;
  readonly log: Log;
  readonly currency: string;
  /** The largest document that is taken. */
  readonly documentBytes: number;
  /** Accepted formats, as media types. */
  readonly documentFormats: readonly string[];
  /** Sheets of paper for one tree, and the source of that figure. */
  readonly paper: { readonly sheetsPerTree: number; readonly source: string };
  /** The place's time zone, by its IANA name. */
  readonly zone: string;
  /** Language for people who name none. */
  readonly language: Language;
}

export interface ScanService
  extends Pick<Scans, "all" | "targets" | "assign" | "remove" | "trial" | "take" | "usersAt"> {
  /** A person's own scans, on all boxes. */
  readonly personal: Pick<PersonalScans, "list" | "act" | "read">;
  /** Scans that were started at terminals. */
  readonly terminal: Pick<TerminalScans, "of" | "start" | "stop" | "answer">;
  /** User who is signed in at a terminal now. */
  signedIn(terminal: TerminalName): UserId | undefined;
  /** Scanner that has this network address. */
  scannerAt(address: string): Promise<Scanner | undefined>;
  /** Address at which scanners reach this box by FTP. */
  ftpAddress(): string | undefined;
}

/** The ledger. Searches through many rows run in a thread of their own. */
export interface Books
  extends Omit<Searches, "clearRows" | "personRows">,
    Pick<
      Ledger,
      | "statement"
      | "tillRows"
      | "archive"
      | "archiveRows"
      | "entries"
      | "entry"
      | "jobsByNumber"
      | "rowsAfter"
    > {
  readonly rowCount: number;
  /** Calls when the ledger has the rows up to a revision, a moment after the state told of them. The answer stops the calls. */
  readonly follow: Keeper["follow"];
  /** One JSON row a line, oldest first. */
  dump(): Iterable<string>;
  readonly verify: Verifier["run"];
  readonly mistakes: BookReview["mistakes"];
  /** VAT that a correcting entry added to a row. */
  correctedVat(row: RowId): readonly Vat[];
  /** The verification under way, and the result of the last. */
  verification(): {
    readonly running?: NonNullable<Verifier["running"]>;
    readonly last?: NonNullable<Verifier["last"]>;
  };
  readonly endedJob: Ledger["findJob"];
  /** Says whether an ended job was refunded, or its charge approved. */
  isLookedAt(job: JobId, reservation: ReservationId | undefined): boolean;
  readonly chargesOfJob: Ledger["chargesOfJob"];
}

/** The boxes that share one ledger (boxes/boxes-service.ts). Acts that answer nothing were done, or have begun with the box's next start. */
export interface Cluster {
  /**
   * Signs in with the help of a voter, which checks the proof, too, and opens the session. undefined: this box opens it itself, for it
   * votes, or no voter answers. `token`: a provider's answer was recorded under it; `code`: the second factor.
   */
  signIn(asked: {
    readonly login: string;
    readonly password?: string;
    readonly token?: string;
    readonly code?: string;
    readonly session: Pick<Command<"open-session">, "hash" | "address" | "agent" | "oldest">;
  }): Promise<{ done: true } | Refusal | undefined>;
  /** Lets a voter check what a sign-in service answered. undefined: this box is one, or none answers. */
  checkAnswer(answer: ReceivedAnswer): Promise<{ done: true } | Refusal | undefined>;
  view(language: Language): Promise<ClusterView>;
  /** Files in which voters keep the state, in bytes, as they last reported. */
  storage(): readonly { readonly name: string; readonly file: number; readonly limit: number }[];
  /** Other boxes that print nothing until an administrator lets them go on. */
  halted(): readonly { readonly name: string; readonly halt: Halt }[];
  found(by: Actor): Promise<Refusal | undefined>;
  token(by: Actor, replaces?: string): Promise<{ readonly token: string; readonly until: number } | Refusal>;
  /** Makes a token for each box of a list: all of them, or none where one cannot be expected. */
  invite(
    boxes: readonly InvitedBox[],
    by: Actor,
  ): Promise<{ readonly until: number; readonly tokens: readonly string[] } | Refusal>;
  /** Boxes that are expected and have not come. */
  invitations(): readonly (InvitedBox & { readonly until: number })[];
  /** Takes back the token of a box that is expected. */
  uninvite(name: string, by: Actor): Promise<Refusal | undefined>;
  join(token: string, by: Actor): Promise<Refusal | undefined>;
  /** Leaves the cluster. `forget`: also where no other box hears this one. */
  leave(by: Actor, forget?: boolean): Promise<Refusal | undefined>;
  setRole(box: string, role: "voter" | "observer", by: Actor): Promise<Refusal | undefined>;
  passOver(box: string, by: Actor): Promise<Refusal | undefined>;
  remove(box: string, reason: string, by: Actor): Promise<Refusal | undefined>;
  /** Frees what is set aside for a box, and reserved there, that is not expected back soon. In ten-thousandths. */
  free(box: string, reason: string, by: Actor): Promise<{ readonly freed: number } | Refusal>;
  /** `name`: what was typed for that of this box. */
  recover(name: string, by: Actor): Promise<Refusal | undefined>;
}

/** A backup that is to take the place of the box's data (adapters/restores.ts). */
export interface Restores {
  /** Reason why the last restore failed, in the system's own words: the former data is in force. */
  readonly failure: string | undefined;
  brought(): Promise<RestoreView | undefined>;
  /** Verified beside the data, which is not touched. Another one takes its place. */
  take(document: AsyncIterable<Uint8Array>, passphrase?: string): Promise<RestoreView | Refusal>;
  discard(): Promise<Refusal | undefined>;
  /** `name`: what was typed for that of this box. The box starts with it a moment after the answer. */
  begin(asked: {
    readonly id: string;
    readonly name: string;
    readonly by: Actor;
  }): Promise<Refusal | undefined>;
}

/** A document that a user uploads on a page. */
export interface Upload {
  readonly user: User;
  readonly queue: Queue;
  readonly title: string;
  readonly address: string;
  readonly document: AsyncIterable<Uint8Array>;
  /** Media type that the sender declared. */
  readonly declared: string | undefined;
  /** Strength of a sender who mailed it; absent: the page proves them. */
  readonly mailed?: IdentityStrength;
  /** Absent: mail, or else a page. */
  readonly source?: JobSource;
}

export interface Printers extends Pick<PrinterMonitor, "condition" | "refuses"> {
  /** Other ports at which the printer takes documents from anyone. */
  openPorts(printer: Pick<Printer, "uri">): Promise<readonly OpenPort[]>;
  /** Counter of a device in the last days; undefined: it has none. */
  readonly counted: PageCounts["of"];
  /** Asks the device that was just set up, trusting the certificate it shows now, and records the answer. Throws Fault printer-failed. */
  readonly probe: PrinterMonitor["probeAnew"];
  /** Prints the calibration pages and records how the device counts. */
  calibrate(printer: PrinterName): ReturnType<PrinterMonitor["calibrate"]>;
  /** Prints one free page; answers when the printer has reported its end. */
  testPage(printer: PrinterName, by: Actor): Promise<{ readonly done: true } | Refusal>;
  /** Calls `changed` whenever one of them is not as it was: stopped, out of reach, ready again. The answer stops it. */
  follow(changed: () => void): () => void;
}

/** Rendered in the box, so that every face that shows text shows the same. */
export interface Screen {
  /** The session's state, by its own name. */
  readonly state: string;
  readonly lines: readonly string[];
  readonly twoLines: readonly [string, string];
}

export interface Terminals {
  /** undefined: no such terminal is running. */
  screen(terminal: TerminalName, language: Language): Screen | undefined;
  /** The session as data, for a page to draw; JSON. undefined: no such terminal is running. */
  view(terminal: TerminalName): object | undefined;
  /** Calls `changed` whenever the screen, or a printer, is another; the answer stops it. undefined: no such terminal is running. */
  follow(terminal: TerminalName, changed: () => void): (() => void) | undefined;
  /** Only simulated readers and pads take these; refused where config enables none. Resolves once the session has moved. */
  card(terminal: TerminalName, number: string): Promise<Refusal | undefined>;
  /** Only simulated coin acceptors take these. */
  insert(terminal: TerminalName, cents: number): Promise<Refusal | undefined>;
  /** Gives the coins of the visit back. */
  giveBack(terminal: TerminalName): Refusal | undefined;
  /** `0` to `9`; `#` is enter, `*` is back. */
  keys(terminal: TerminalName, keys: string): Promise<Refusal | undefined>;
  /** Typed on a bound screen: a login, and a password or PIN. Whether they fit, the screen says. */
  signIn(terminal: TerminalName, login: string, secret: string): Promise<Refusal | undefined>;
  /** Typed there too: what opens the job that the screen asks about. */
  unlock(terminal: TerminalName, secret: string): Promise<Refusal | undefined>;
  /** Typed there too: a word of the activity that the screen asks for. */
  searchActivity(terminal: TerminalName, search: string): Promise<Refusal | undefined>;
  /** The message that the screen shows was read. */
  read(terminal: TerminalName, message: string): Promise<Refusal | undefined>;
  /** Takes the next card of its reader from the session; undefined: none came before the signal. */
  nextCard(terminal: TerminalName, signal: AbortSignal): Promise<string | undefined>;
  /** The same, as its reader writes it: how, is being learnt. */
  nextText(terminal: TerminalName, signal: AbortSignal): Promise<string | undefined>;
  /** Forms that make this text a number that is known. */
  formsOf(text: string, isKnown: (number: string) => boolean): readonly CardForm[];
  /** Reason why these rules contradict each other. */
  formProblem(form: CardForm): string | undefined;
  /** Number of cards that were shown there so far. */
  cards(terminal: TerminalName): number;
  /** A bound screen was touched: the same keys, from no keypad. Ignored where a card was shown since the screen that was touched. */
  press(terminal: TerminalName, keys: string, cards?: number): Promise<Refusal | undefined>;
  /** Devices connected there, and when each was last heard. */
  devices(terminal: TerminalName): readonly TerminalDevice[];
  /** Says whether there is a simulated reader, or another device. */
  simulated(terminal: TerminalName, kind?: "reader" | "cash"): boolean;
  /** Plugged in, and named by no setting. */
  unused(): Promise<readonly PluggedInDevice[]>;
}

/** A reader or keypad as its driver knows it. The ids as settings have them: four hexadecimal digits. */
export interface PluggedInDevice {
  readonly driver: string;
  readonly kind: "reader" | "keypad" | "display" | "cash" | "card-terminal" | "vending" | "dispenser";
  readonly vendorId: string;
  readonly productId: string;
  readonly serialNumber?: string;
  /** Socket or name of a PC/SC reader that nothing else tells from others. */
  readonly port?: string;
  /** Its maker's name for it. */
  readonly name?: string;
  /** A driver knows its ids; else it only seems to be one. */
  readonly known?: true;
  /** Other things that it could be. */
  readonly could?: readonly { readonly driver: string; readonly kind: PluggedInDevice["kind"] }[];
}

/** Devices played by hand, for demonstrations and tests (adapters/simulation.ts). */
export interface Simulation {
  readonly cards: readonly { readonly name: string; readonly number: string }[];
  /** The simulated ones among these. */
  printers(names: readonly PrinterName[]): readonly {
    readonly name: PrinterName;
    readonly trouble?: Trouble;
    readonly sides: readonly { readonly id: string; readonly at: number }[];
  }[];
  /** undefined: it is mended. */
  hinder(printer: PrinterName, trouble: Trouble | undefined): Promise<Refusal | undefined>;
  /** Picture of a side that came out of one of these printers. */
  picture(names: readonly PrinterName[], side: string): Promise<Picture | undefined>;
}

type Trouble = "jam" | "empty" | "off";

export interface Picture {
  readonly type: "image/png" | "image/jpeg";
  /** Base64. */
  readonly data: string;
  /** Printed in black, whatever the document's colours. */
  readonly monochrome?: true;
}

/** Status of a box, its printers and its devices. */
export interface BoxStatus {
  readonly box: string;
  readonly name: string;
  readonly version: string;
  /** ms since 1970. */
  readonly startedAt: number;
  readonly ipp: string;
  readonly ipps?: string;
  readonly http: string;
  readonly https?: string;
  readonly store: {
    readonly engine: string;
    readonly revision: number;
    readonly keys: number;
    readonly bytes: number;
    /** Contradictions in the state when the box started. */
    readonly breaches: readonly string[];
  };
  readonly books: {
    readonly rows: number;
    readonly behind: number;
    /** Reason why the last write failed, in the system's own words. */
    readonly problem?: string;
    /** The last verification, ms since 1970; undefined: not yet. */
    readonly verified?: NonNullable<Verifier["last"]>;
  };
  /** Files below the data directory that are not the keys with which cards, codes, PINs and passwords were stored. */
  readonly damagedKeys: readonly string[];
  /** Documents that wait here and cannot be decrypted. */
  readonly unreadable: number;
  readonly spool: {
    readonly jobs: number;
    readonly bytes: number;
    readonly most: number;
    readonly free: number;
  };
  /** Last known condition of each printer. */
  readonly printers: readonly PrinterCondition[];
  readonly devices: readonly DeviceCondition[];
  /** Programs that look into documents, best first. */
  readonly engines: readonly string[];
  /** Absent: no update is on trial. */
  readonly selfTest?: SelfTestState;
  /** Confinement of helper programs: without a network and within limits, limits only, or none. */
  readonly sandbox: "full" | "limits" | "none";
  readonly memoryBytes: number;
  /** Longest event-loop stall since the start, and the number of noticeable ones. */
  readonly loop: { readonly longestMs: number; readonly long: number };
  readonly clock: ClockTrust;
  /** The store answers and the faces are open. */
  readonly ready: boolean;
}

export interface DeviceCondition {
  readonly name: string;
  readonly kind: string;
  readonly state: "ready" | "absent" | "failed";
  /** Fault of the device, by its code in `devices/faults.ts`. */
  readonly fault?: string;
  /** The path that is meant, or the system's own words. */
  readonly problem?: string;
  /** Package that repairs it. */
  readonly debianPackage?: string;
}

/** Times are ms since 1970, of this life of the box. */
export interface TerminalDevice extends DeviceCondition {
  /** Reader profile that it follows. */
  readonly profile?: string;
  /** Since when it is as it is. */
  readonly changedAt?: number;
  /** A card of ours was read, a key was pressed. */
  readonly heardAt?: number;
  /** Time at which something was read that is no card of ours. */
  readonly droppedAt?: number;
  readonly droppedAs?: "unreadable" | "payment-card" | "random-number" | "no-number";
}
