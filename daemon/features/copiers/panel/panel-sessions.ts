// Admits or refuses the people who have proved who they are at a panel, and ends their sessions: LDAP has no
// sign-out. A panel cannot be locked again, so the copies after a sign-in that prints are charged to nobody.

import { hasPermission } from "#domain/access/role-permissions.ts";
import type { CopierName, UserId } from "#domain/ids.ts";
import type { User } from "#domain/people/user.ts";
import type { Copier } from "#domain/printers/copier.ts";
import { type PanelOutcome, panelPlaceOf } from "#domain/printers/copier-panel.ts";
import { waitAtMost } from "#runtime/clock.ts";
import type { Log } from "#runtime/logs/log.ts";
import type { TerminalSessionLog } from "#terminals/terminal-session-log.ts";
import { findCopyObstacle } from "../allowed-functions.ts";
import type { Copiers } from "../copiers.ts";
import { toTermsQuery } from "../session-standing.ts";
import { type ReleaseParts, releaseAutomaticJobs } from "./automatic-release.ts";

export interface SessionParts extends ReleaseParts {
  readonly copiers: Pick<Copiers, "visitAtPanel" | "point" | "running" | "queryTerms">;
  readonly terminalSessions: Pick<TerminalSessionLog, "begin">;
  readonly log: Log;
}

/** A session ends after this long without a page. The copier's own log-out has to come sooner. */
export const restMs = 120_000;
/** How long a panel waits for the counters to be read. Lexmark's shortest timeout is five seconds. */
const maxBeginMs = 3_500;

interface Session {
  readonly user: UserId;
  visit?: ReturnType<Copiers["visitAtPanel"]> & { readonly hasPrinted: boolean };
  /** Resolves once the latest sign-in has begun to print, or has opened the copier. */
  begun?: Promise<unknown>;
  readonly ending: AbortController;
  lastPageAt: number;
  isReleasing: boolean;
  cancelRest: () => void;
}

export class PanelSessions {
  readonly #parts: SessionParts;
  readonly #sessions = new Map<CopierName, Session>();
  readonly #trials = new Map<CopierName, () => PanelOutcome>();

  constructor(parts: SessionParts) {
    this.#parts = parts;
  }

  /** A refusal leaves the open session alone: otherwise a refused card would make the rest of a run free. */
  async admit(copier: Copier, user: User, proof: "card" | "password"): Promise<PanelOutcome> {
    const trial = this.#trials.get(copier.name);
    if (trial) return trial();
    const obstacle = await this.#findObstacle(copier, user);
    if (obstacle) return obstacle;
    const open = this.#sessions.get(copier.name);
    const session = open?.user === user.id ? open : this.#begin(copier, user.id);
    this.#prolong(copier.name, session);
    if (!session.isReleasing) session.begun = this.#printOrCopy(copier, user, session, proof);
    await waitAtMost(this.#parts.clock, maxBeginMs, session.begun ?? Promise.resolve());
    return "admitted";
  }

  /** Lets `decide` answer all right sign-ins until the returned function is called. They open and print nothing. */
  divert(name: CopierName, decide: () => PanelOutcome): () => void {
    this.#end(name);
    this.#trials.set(name, decide);
    return () => void this.#trials.delete(name);
  }

  /** Ends the sessions at all other copiers. */
  keepOnly(copiers: readonly Copier[]): void {
    for (const name of this.#sessions.keys())
      if (!copiers.some((each) => each.name === name)) this.#end(name);
  }

  async #findObstacle({ name }: Copier, user: User): Promise<PanelOutcome | undefined> {
    const { copiers } = this.#parts;
    const record = (await copiers.running(name))?.record;
    // Only trial copies end an alarm, so those who make them have to get in.
    if (!record || (record.doubt && !hasPermission(user, "queues.change"))) return "alarm";
    const terms = copiers.queryTerms(toTermsQuery(name, { user: user.id }, record.unbooked));
    const unbooked = record.unbooked.filter((pages) => pages.user === user.id);
    return terms ? findCopyObstacle(terms, unbooked) : "account";
  }

  #begin(copier: Copier, user: UserId): Session {
    const { name } = copier;
    this.#end(name);
    const ending = new AbortController();
    const session: Session = { user, ending, lastPageAt: 0, isReleasing: false, cancelRest: () => undefined };
    ending.signal.addEventListener("abort", () => session.visit?.end());
    ending.signal.addEventListener("abort", this.#parts.terminalSessions.begin(panelPlaceOf(name), user));
    this.#sessions.set(name, session);
    return session;
  }

  /** Other people's prints and received faxes move counters too, but keep no session open. */
  #notePages(name: CopierName): void {
    const session = this.#sessions.get(name);
    const made = this.#parts.copiers.point(name)?.record.unbooked.filter(({ received }) => !received) ?? [];
    const lastPageAt = made.reduce((last, { at }) => Math.max(last, at), 0);
    if (!session || lastPageAt <= session.lastPageAt) return;
    session.lastPageAt = lastPageAt;
    this.#prolong(name, session);
  }

  #prolong(name: CopierName, session: Session): void {
    session.cancelRest();
    if (session.ending.signal.aborted) return;
    session.cancelRest = this.#parts.clock.after(restMs, () => this.#end(name));
  }

  #end(name: CopierName): void {
    const session = this.#sessions.get(name);
    this.#sessions.delete(name);
    session?.cancelRest();
    session?.ending.abort();
  }

  async #printOrCopy(
    copier: Copier,
    user: User,
    session: Session,
    proof: "card" | "password",
  ): Promise<void> {
    const { name } = copier;
    const hasPrinted = await this.#release(copier, user, session, proof);
    if (session.ending.signal.aborted) return;
    if (session.visit?.hasPrinted !== hasPrinted) {
      session.visit?.end();
      const copies = hasPrinted
        ? { scansOnly: true as const, copied: () => undefined }
        : { copied: () => this.#notePages(name) };
      session.visit = { ...this.#parts.copiers.visitAtPanel(name, { user: user.id, ...copies }), hasPrinted };
    }
    await session.visit.begun;
  }

  /** Resolves to true as soon as a document starts printing, and to false if none does. */
  async #release(
    { name, printer }: Copier,
    user: User,
    session: Session,
    proof: "card" | "password",
  ): Promise<boolean> {
    const { accounting, log } = this.#parts;
    if (printer === undefined) return false;
    // A terminal would ask for a PIN before it prints, and a search for a card cannot carry one.
    if (proof === "card" && accounting.query({ name: "printer", printer })?.pinNeeded) return false;
    session.isReleasing = true;
    const { promise, resolve } = Promise.withResolvers<boolean>();
    const onPrint = (): void => resolve(true);
    void releaseAutomaticJobs(this.#parts, {
      user,
      copier: name,
      printer,
      ended: session.ending.signal,
      onPrint,
    })
      .catch((error: unknown) => log.warn("jobs were not released at a panel", { copier: name, error }))
      .finally(() => {
        session.isReleasing = false;
        resolve(false);
      });
    return promise;
  }
}
