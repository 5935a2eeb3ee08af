// Records security events (sign-ins, failed attempts, locks, access denials) in the log, and so in syslog. An
// event has no field for what somebody typed: a login that matches no user may be a misplaced password.
import type { Clock } from "../clock.ts";
import type { Log } from "./log.ts";

/** The kinds of event, each with its level and its fixed phrase in the log. */
export const securityEventKinds = {
  "sign-in": { level: "info", phrase: "signed in" },
  "sign-out": { level: "info", phrase: "signed out" },
  "fresh-proof": { level: "info", phrase: "gave a fresh proof" },
  "lock-lifted": { level: "info", phrase: "lock lifted" },
  /** This box gave a side of the user's document to the terminal of an observer, which `place` names. */
  preview: { level: "info", phrase: "side previewed at an observer" },
  /** Staff have learnt from a card's number that it is the user's. */
  "card-lookup": { level: "info", phrase: "card looked up" },
  "wrong-try": { level: "warn", phrase: "wrong try" },
  "second-factor-failed": { level: "warn", phrase: "wrong second factor" },
  "fresh-proof-failed": { level: "warn", phrase: "wrong fresh proof" },
  /** The credential may have been correct, but the account may not sign in, or a sign-in service's answer was bad. */
  "sign-in-refused": { level: "warn", phrase: "sign-in refused" },
  lock: { level: "warn", phrase: "locked after wrong tries" },
  "try-while-locked": { level: "warn", phrase: "try while locked" },
  "right-refused": { level: "warn", phrase: "right refused" },
} as const;
export type SecurityEventKind = keyof typeof securityEventKinds;

/** Where a request came in. `web` is the pages and the API; `box` is the box acting later for somebody. */
export const securityWays = ["web", "ipp", "lpd", "terminal", "copier", "mail", "socket", "box"] as const;
export type SecurityWay = (typeof securityWays)[number];

/** What somebody showed to prove who they are. */
export const securityProofs = [
  "password",
  "pin",
  "card",
  "code",
  "second-factor",
  "passkey",
  "sign-in-service",
  "link",
  "session",
  "api-key",
  "token",
  "job-pin",
  "title-word",
  "voucher",
  "recovery-code",
  "setup-code",
] as const;
export type SecurityProof = (typeof securityProofs)[number];

export interface SecurityEvent {
  readonly kind: SecurityEventKind;
  readonly way: SecurityWay;
  readonly proof?: SecurityProof | undefined;
  /** The user's own record. Left out if what was typed or shown matches nobody. */
  readonly user?: { readonly id: string; readonly login: string } | undefined;
  /** The client's IP address. */
  readonly address?: string | undefined;
  /** The name of the terminal, reader, printer or box at which it happened. */
  readonly place?: string | undefined;
  /** Who acted, if that is not `user`: the administrator who lifted a lock, or the name of an API key. */
  readonly by?: string | undefined;
  /** The id of the person whose login is `by`. */
  readonly byUser?: string | undefined;
  /** What was asked for or locked, as a fixed name: a route's pattern, a command, "account", "reader". */
  readonly what?: string | undefined;
  /** A refusal's code, or the permission that was missing. */
  readonly reason?: string | undefined;
  /** When a lock ends, in ms since 1970. */
  readonly until?: number | undefined;
}

/** Records one event. Never throws or waits. */
export type RecordSecurityEvent = (event: SecurityEvent) => void;

/** The component's name on every line of a security event, and the MSGID in syslog. */
export const securityLogPart = "security";

const windowMs = 60_000;

/**
 * How many lines one kind of event gets in a minute. Events beyond `linesPerSource` or `lines` are counted
 * instead: equal ones together while there are fewer than `counts` such lines, then by address for
 * `addressCounts` more, then all together. Sign-ins get more room, since a large site has many in a minute.
 */
export const securityLineLimits = {
  info: { linesPerSource: 20, lines: 600, counts: 300, addressCounts: 10 },
  warn: { linesPerSource: 20, lines: 100, counts: 30, addressCounts: 10 },
} as const;

/** Size limit of a value, because some, such as a place, may come from a client. */
const maxValueLength = 120;

type Facts = Readonly<Record<string, string | number | undefined>>;

function toFacts({ kind, way, proof, user, address, place, by, byUser, what, reason }: SecurityEvent): Facts {
  const facts = {
    kind,
    way,
    proof,
    user: user?.id,
    login: user?.login,
    by,
    byUser,
    address,
    place,
    what,
    reason,
  };
  return Object.fromEntries(
    Object.entries(facts).map(([name, value]) => [name, value?.slice(0, maxValueLength)]),
  );
}

/** The events of one kind in the current minute. */
class Tally {
  readonly #limits: (typeof securityLineLimits)["info" | "warn"];
  readonly #linesBySource = new Map<string, number>();
  #lines = 0;
  /** The look-ups that got a line. An open page repeats its search after every change. */
  readonly lookups = new Set<string>();
  /** The events that got no line of their own. */
  readonly counts = new Map<string, { readonly facts: Facts; count: number }>();

  constructor(kind: SecurityEventKind) {
    this.#limits = securityLineLimits[securityEventKinds[kind].level];
  }

  /** Takes a line for an event of this source, if one is left. */
  takeLine(source: string): boolean {
    const lines = this.#linesBySource.get(source) ?? 0;
    if (this.#lines >= this.#limits.lines || lines >= this.#limits.linesPerSource) return false;
    this.#linesBySource.set(source, lines + 1);
    this.#lines += 1;
    return true;
  }

  /** Counts an event, with as many of its facts as there is room for. */
  count(facts: Facts): void {
    const { kind, address } = facts;
    const { counts, addressCounts } = this.#limits;
    const fits = (some: Facts, room: number): boolean =>
      this.counts.size < room || this.counts.has(JSON.stringify(some));
    const byAddress = { kind, address, several: "yes" };
    const kept = fits(facts, counts)
      ? facts
      : fits(byAddress, counts + addressCounts)
        ? byAddress
        : { kind, several: "yes" };
    const key = JSON.stringify(kept);
    this.counts.set(key, { facts: kept, count: (this.counts.get(key)?.count ?? 0) + 1 });
  }
}

/** Who uses up the lines: a person for what succeeded, since many may share an address; else the address. */
function sourceOf({ kind, user, address, place, by }: SecurityEvent): string {
  const person = user?.id ?? by;
  const origin = address ?? place;
  return (securityEventKinds[kind].level === "info" ? (person ?? origin) : (origin ?? person)) ?? "";
}

export interface SecurityEvents {
  readonly record: RecordSecurityEvent;
  /** Writes the counts that are still held back, and begins a new minute. */
  flush(): void;
}

/**
 * Creates the recorder. A flood of events takes bounded memory and lines: what exceeds
 * {@link securityLineLimits} is written at the end of the minute, as lines with a `count`.
 */
export function createSecurityEvents(parts: { readonly log: Log; readonly clock: Clock }): SecurityEvents {
  const log = parts.log.child(securityLogPart);
  const tallies = new Map<SecurityEventKind, Tally>();
  let stopTimer = (): void => undefined;
  const write = (kind: SecurityEventKind, facts: Facts): void => {
    const { level, phrase } = securityEventKinds[kind];
    log[level](phrase, facts);
  };
  const flush = (): void => {
    stopTimer();
    for (const [kind, { counts }] of tallies)
      for (const { facts, count } of counts.values()) write(kind, { ...facts, count });
    tallies.clear();
  };
  const record: RecordSecurityEvent = (event) => {
    if (tallies.size === 0) stopTimer = parts.clock.after(windowMs, flush);
    const tally = tallies.get(event.kind) ?? new Tally(event.kind);
    tallies.set(event.kind, tally);
    const facts = toFacts(event);
    const lookup = event.kind === "card-lookup" ? JSON.stringify(facts) : undefined;
    if (lookup && tally.lookups.has(lookup)) return;
    if (!tally.takeLine(sourceOf(event))) return tally.count(facts);
    if (lookup) tally.lookups.add(lookup);
    write(event.kind, { ...facts, until: event.until });
  };
  return { record, flush };
}
