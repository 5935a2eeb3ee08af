// Gives a user access to their scans on all boxes. A scan stays on the box that received it but is reachable
// through any box's web pages.

import type { Accounting } from "#accounting.ts";
import type { Core } from "#core.ts";
import type { BoxId, ScanId, UserId } from "#domain/ids.ts";
import { rightByScanTarget, type ScanTarget } from "#domain/jobs/scans/scan.ts";
import { refuseIfScanWithheld } from "#domain/people/suspension.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { type OtherBoxes, PersonalCalls, type PersonalRoute } from "#printing/jobs/personal-calls.ts";
import type { Clock } from "#runtime/clock.ts";
import { readBodyText } from "#runtime/network/whole-body.ts";
import type { Scan } from "./scan-store.ts";
import { type Scans, unknownScan } from "./scans.ts";

export type ScanAction =
  | { readonly act: "claim" | "keep" | "remove" }
  | { readonly act: "send"; readonly to: ScanTarget; readonly address?: string };

export interface UserScans {
  readonly scans: readonly Scan[];
  /** Scans that have no owner yet and that this user is allowed to claim. */
  readonly unclaimed: readonly Scan[];
  readonly mayWaitAtDesk: boolean;
}

export interface PersonalScansParts extends Pick<Core, "box" | "log"> {
  readonly scans: Pick<
    Scans,
    "of" | "claimable" | "mayWaitAtDesk" | "assign" | "keep" | "removeSoon" | "send" | "targets" | "download"
  >;
  readonly accounting: Pick<Accounting, "query">;
  /** Access to the other boxes. Absent if this box is not in a cluster. */
  readonly others?: OtherBoxes | undefined;
  readonly clock: Pick<Clock, "timeout" | "now">;
}

/** How long a web request waits for another box. */
const timeoutMs = 2_000;
const listRoute: PersonalRoute = { path: "scans", timeoutMs };
const actRoute: PersonalRoute = { path: "scan-act", timeoutMs };
const documentRoute: PersonalRoute = { path: "scan-document", timeoutMs };

export class PersonalScans {
  readonly #parts: PersonalScansParts;
  readonly #calls: PersonalCalls | undefined;

  constructor(parts: PersonalScansParts) {
    this.#parts = parts;
    this.#calls = parts.others && new PersonalCalls(parts, parts.others);
    this.#calls?.serve(listRoute, async ({ user }) => ({ body: this.#listHere(user) }));
    this.#calls?.serve<{ readonly act?: ScanAction }>(actRoute, async ({ user, query, body: { act } }) => {
      const scan = query["scan"] as ScanId;
      return { body: act ? await this.#actHere(user, scan, act) : unknownScan(scan) };
    });
    this.#calls?.serve(documentRoute, async ({ user, query }) => {
      const found = this.#findOwnScan(user, query["scan"] as ScanId);
      return found
        ? { body: parts.scans.download(found.id) }
        : { status: 404, body: { code: "no-scan", problem: "this box has no such scan" } };
    });
  }

  /**
   * Lists a user's scans, newest first, omitting those on unreachable boxes. `browserToken` is the user's
   * session token.
   */
  async list(user: UserId, browserToken = ""): Promise<UserScans> {
    const answers = await Promise.all(
      this.#reachableBoxes().map((box) =>
        this.#callPeer<UserScans>(box, listRoute, { user, query: {}, body: {} }, browserToken).catch(
          (error: unknown): UserScans => {
            this.#parts.log.warn("a box did not tell its scans", { box, error });
            return { scans: [], unclaimed: [], mayWaitAtDesk: false };
          },
        ),
      ),
    );
    const all = [this.#listHere(user), ...answers];
    const merged = (field: "scans" | "unclaimed"): readonly Scan[] =>
      all.flatMap((each) => each[field]).sort((a, b) => b.at - a.at);
    return {
      scans: merged("scans"),
      unclaimed: merged("unclaimed"),
      mayWaitAtDesk: all.some((each) => each.mayWaitAtDesk),
    };
  }

  async act(user: UserId, id: ScanId, act: ScanAction, browserToken = ""): Promise<Scan | Refusal> {
    const localResult = await this.#actHere(user, id, act);
    if (!isRefusal(localResult) || localResult.refused !== "no-such-thing") return localResult;
    for (const box of this.#reachableBoxes()) {
      const question = { user, query: { scan: id }, body: { act } };
      const remoteResult = await this.#callPeer<Scan | Refusal>(box, actRoute, question, browserToken).catch(
        (error: unknown) => {
          this.#parts.log.warn("a box did not act on a scan", { box, error });
          return localResult;
        },
      );
      if (!isRefusal(remoteResult) || remoteResult.refused !== "no-such-thing") return remoteResult;
    }
    return localResult;
  }

  /** Opens a user's scan for download, if they may receive scans from its scanner in the portal. */
  async read(
    user: UserId,
    id: ScanId,
    browserToken = "",
  ): Promise<{ readonly scan: Scan; readonly document: AsyncIterable<Uint8Array> } | Refusal> {
    const scan = (await this.list(user, browserToken)).scans.find((each) => each.id === id);
    if (!scan || scan.arrived) return unknownScan(id);
    // Another box sends the document at once and marks it as fetched, so the right is checked first.
    if (!this.#parts.scans.targets(user, scan.scanner).includes("portal"))
      return refuse("right-missing", { function: rightByScanTarget.portal, name: scan.scanner });
    const { accounting, clock } = this.#parts;
    const withheld = refuseIfScanWithheld(accounting.query({ name: "user", id: user }), scan.at, clock.now());
    if (withheld) return withheld;
    // The record is read anew, because the scan may have become a PDF while the other boxes were asked.
    const local = this.#findOwnScan(user, id);
    if (local) return { scan: local, document: this.#parts.scans.download(id) };
    for (const box of this.#reachableBoxes()) {
      const document = await this.#calls
        ?.call(box, documentRoute, { user, query: { scan: id }, body: {} }, browserToken)
        .catch((error: unknown) => void this.#parts.log.info("a box did not give a scan", { box, error }));
      if (document) return { scan, document };
    }
    return unknownScan(id);
  }

  /** The other boxes that responded when last contacted. */
  #reachableBoxes(): readonly BoxId[] {
    const { accounting, box: own, others } = this.#parts;
    if (!others) return [];
    return accounting
      .query({ name: "boxes" })
      .flatMap(({ id, removed }) => (id === own || removed || others.neighbours.of(id)?.silent ? [] : [id]));
  }

  async #callPeer<T>(...[box, route, question, token]: Parameters<PersonalCalls["call"]>): Promise<T> {
    const signal = this.#parts.clock.timeout(timeoutMs);
    const answer = await this.#calls?.call(box, route, { ...question, signal }, token);
    return JSON.parse(answer ? await readBodyText(answer) : "") as T;
  }

  #findOwnScan = (user: UserId, id: ScanId): Scan | undefined =>
    this.#parts.scans.of(user).find((scan) => scan.id === id);

  #listHere(user: UserId): UserScans {
    const { scans } = this.#parts;
    return {
      scans: scans.of(user).filter(({ leavingSince }) => leavingSince === undefined),
      unclaimed: scans.claimable(user),
      mayWaitAtDesk: scans.mayWaitAtDesk(user),
    };
  }

  async #actHere(user: UserId, id: ScanId, request: ScanAction): Promise<Scan | Refusal> {
    const { scans } = this.#parts;
    if (request.act === "claim")
      return scans.claimable(user).some((scan) => scan.id === id) ? scans.assign(id, user) : unknownScan(id);
    const scan = this.#findOwnScan(user, id);
    if (!scan) return unknownScan(id);
    if (request.act === "send") return scans.send(id, request.to, request.address);
    if (request.act === "keep") return scans.keep(id);
    await scans.removeSoon(id);
    return scan;
  }
}
