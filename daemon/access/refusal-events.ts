// Records access denials as security events: those that a request is answered with, and those of commands,
// which may be one item of a bulk action or something that the box does later for somebody.
import { AsyncLocalStorage } from "node:async_hooks";
import { type Actor, signatureOf } from "#domain/access/actor.ts";
import type { RefusalCode } from "#domain/refusal.ts";
import type { RecordSecurityEvent, SecurityEvent } from "#runtime/logs/security-events.ts";
import { refusals } from "#words/problems/refusals.ts";

/** Refusals with the status 403 that ask for something more, or that are recorded as a failed attempt instead. */
const notOfRight: ReadonlySet<string> = new Set<RefusalCode>([
  "account-info-needed",
  "card-unknown",
  "code-wrong",
  "copier-code-missing",
  "pin-needed",
  "proof-needed",
  "provider-other-account",
  "provider-outsider",
  "provider-refused",
  "provider-still-signed-in",
  "provider-unapproved",
  "provider-untrusted",
  "provider-unknown-person",
  "rule-refuses",
  "second-factor-needed",
  "recovery-code-wrong",
  "takeover-unproven",
  "setup-code-wrong",
  "sign-in-failed",
]);

/** Says whether a refusal's code means that the caller has no right to what they asked for. */
export const isRefusalOfRight = (code: string): boolean =>
  Object.hasOwn(refusals, code) && refusals[code as RefusalCode].http === 403 && !notOfRight.has(code);

/** Who sent a request, from where, and what they asked for. */
export type Requester = Omit<SecurityEvent, "kind" | "reason" | "until">;

const currentRequest = new AsyncLocalStorage<WatchedRequest>();

/** A request whose refusals are recorded, each reason once. */
export class WatchedRequest {
  readonly #record: RecordSecurityEvent;
  readonly #requester: Requester;
  readonly #reasons = new Set<string>();
  #isOpen = false;

  constructor(record: RecordSecurityEvent, requester: Requester) {
    this.#record = record;
    this.#requester = requester;
  }

  /** Whether the request is being served. Timers that it started outlive it, and do not act for its sender. */
  get isOpen(): boolean {
    return this.#isOpen;
  }

  get wasRefused(): boolean {
    return this.#reasons.size > 0;
  }

  /** Serves the request. Commands that are refused meanwhile are recorded with its sender and address. */
  async serve<T>(handle: () => Promise<T>): Promise<T> {
    this.#isOpen = true;
    try {
      return await currentRequest.run(this, handle);
    } finally {
      this.#isOpen = false;
    }
  }

  /** `owner` is the person who lacks the right, if the request was to print their document. */
  recordRefusal(reason: string, owner?: Requester["user"]): void {
    if (this.#reasons.has(reason)) return;
    this.#reasons.add(reason);
    const { user, by = user?.login } = this.#requester;
    const onBehalf = owner && owner.id !== user?.id ? { user: owner, by } : {};
    this.#record({ ...this.#requester, ...onBehalf, kind: "right-refused", reason });
  }
}

/** Records a refused command, if it was refused for want of a right. */
export function recordRefusedCommand(
  record: RecordSecurityEvent,
  command: { readonly name: string; readonly by: Actor },
  reason: RefusalCode,
  owner?: Requester["user"],
): void {
  if (!isRefusalOfRight(reason)) return;
  const request = currentRequest.getStore();
  const place = "printer" in command && typeof command.printer === "string" ? command.printer : undefined;
  const by = command.by.kind === "box" ? {} : signatureOf(command.by);
  if (request?.isOpen) request.recordRefusal(reason, owner);
  else record({ kind: "right-refused", way: "box", ...by, place, what: command.name, reason });
}
