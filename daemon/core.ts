// The core of a box: the services that every feature may use. A feature declares anything else that it needs
// in its own `service.ts`, and `daemon/features.ts` supplies it.

import type { Config } from "#config/index.ts";
import type { Accounting, BoxAccounting } from "./accounting.ts";
import type { LedgerReader } from "./books/ledger-reader.ts";
import type { BoxRole } from "./domain/boxes/box.ts";
import type { CutOff } from "./domain/boxes/offline-status.ts";
import type { BoxId, UserId } from "./domain/ids.ts";
import type { CatchUp } from "./runtime/catch-up.ts";
import type { Clock } from "./runtime/clock.ts";
import type { ClockWatch } from "./runtime/clock-watch.ts";
import type { Secrets } from "./runtime/crypto/secrets.ts";
import type { Log } from "./runtime/logs/log.ts";
import type { RecordSecurityEvent } from "./runtime/logs/security-events.ts";
import type { Mailer } from "./runtime/mail/outgoing-mail-queue.ts";
import type { WatchedMailbox } from "./runtime/mail/received/watched-mailbox.ts";
import type { ProxyWatch } from "./runtime/network/proxy-watch.ts";
import type { Guard } from "./runtime/outgoing/address-guard.ts";
import type { HttpClient } from "./runtime/outgoing/http-client.ts";
import type { Random } from "./runtime/random.ts";
import type { Shutdown } from "./runtime/shutdown.ts";
import type { VoterActs } from "./runtime/voter-act.ts";
import type { BoxSettings } from "./settings/layered-settings.ts";
import type { SharedSettings } from "./settings/shared-settings.ts";
import type { OperatorScope } from "./state/queries/query-table.ts";

/**
 * The box's shared services, which a request handler gets with each request in addition to the service of its
 * own feature.
 */
export interface Core {
  readonly box: BoxId;
  readonly version: string;
  /** When this box was last started, in ms since 1970. */
  readonly startedAt: number;
  /** The data directory. */
  readonly data: string;
  /** The current settings. A setting that needs no restart is updated in this object when it changes. */
  readonly config: Config;
  readonly settings: Pick<
    BoxSettings,
    "config" | "list" | "writtenValue" | "revision" | "waits" | "undone" | "change"
  >;
  /** The settings of the site and of the other boxes. */
  readonly sharedSettings: Pick<
    SharedSettings,
    "state" | "of" | "choose" | "listDifferences" | "isOverridden"
  >;
  readonly currency: string;
  /** The site's time zone, by its IANA name. */
  readonly zone: string;
  /**
   * The replicated state. If the request comes from an operator whose rights are limited to a scope, this
   * shows only the data within that scope.
   */
  readonly accounting: Accounting;
  /**
   * The ledger. If the request comes from an operator whose rights are limited to a scope, this shows only
   * the data within that scope.
   */
  readonly books: LedgerReader;
  /**
   * Set for a request of an operator whose rights are limited to sites or departments. A handler needs it for
   * what it reads from a feature's service, which `accounting` and `books` do not limit.
   */
  readonly scope?: OperatorScope;
  /**
   * Set for a request of a caller who may not read everybody's titles of documents. `accounting` and `books` hide
   * them already; a handler needs it for titles that it reads from a feature's service.
   */
  readonly hidesTitlesOf?: (owner: UserId | undefined) => boolean;
  /** Set for a request on many items, which reports here how many it has handled. Throws to stop the request. */
  readonly onProgress?: (done: number, total: number) => void;
  /**
   * Waits until the job records and the ledger reflect everything that this box has already confirmed to
   * clients. The HTTP server calls it before every handler.
   */
  readonly catchUp: CatchUp;
  /**
   * Resolves once the people are indexed after a start. A query that comes earlier finishes that without
   * yielding.
   */
  readonly indexed: Promise<void>;
  /** Tells whether this box is cut off from its cluster. */
  readonly cutOff: CutOff;
  /** Has a voter do what an observer may not. Absent at a box that works alone. */
  readonly voterActs?: VoterActs;
  readonly secrets: Pick<
    Secrets,
    | "cardIndex"
    | "cardIndexes"
    | "mac"
    | "codeIndex"
    | "hashSecret"
    | "verifySecret"
    | "encrypt"
    | "decrypt"
    | "newToken"
    | "tokenHash"
  >;
  readonly clock: Clock;
  /** Tells whether the clock can be trusted. */
  readonly time: Pick<ClockWatch, "trust" | "confirm">;
  readonly random: Random;
  /** Notices reverse proxies that the settings do not name, or that do not name their clients. */
  readonly proxyWatch: ProxyWatch;
  /** The id of each caller's last change at this box, if it can be undone. */
  readonly lastActs: Map<string, string>;
  /** The assertions that decisions of this box have broken since it started. */
  readonly brokenAssertions: ReadonlySet<string>;
  readonly log: Log;
  /** Records a sign-in, a failed attempt, a lock or an access denial in the log and in syslog. */
  readonly recordSecurityEvent: RecordSecurityEvent;
  /** The client for all requests to web servers. */
  readonly http: HttpClient;
  readonly mailer: Pick<
    Mailer,
    | "isSetUp"
    | "isFull"
    | "turnedAway"
    | "followAddresses"
    | "servers"
    | "pending"
    | "attempt"
    | "retry"
    | "send"
    | "outlook"
    | "withdraw"
  >;
  /** The mailbox from which documents are fetched. */
  readonly mailbox: Pick<WatchedMailbox, "state" | "read">;
}

/**
 * The shared services as passed to a feature's `start`. Unlike handlers, it gets all secret keys, all
 * settings and the shutdown list.
 */
export interface StartupCore extends Core {
  readonly role: BoxRole;
  /**
   * Set if this start found data from before the previous release. Nothing may convert it yet, because the old
   * version may come back. The box starts again once it is raised.
   */
  readonly isDataOlder: boolean;
  readonly accounting: BoxAccounting;
  readonly settings: BoxSettings;
  readonly sharedSettings: SharedSettings;
  readonly secrets: Secrets;
  readonly time: ClockWatch;
  readonly mailer: Mailer;
  /** Decides which addresses the box may connect to. */
  readonly guard: Guard;
  readonly newId: () => string;
  /** Features register their timers and listeners here, to be stopped in reverse order at shutdown. */
  readonly shutdown: Shutdown;
}
