// Gives a user access to their scans on all boxes. A scan stays on the box that received it but is reachable
// through any box's web pages.

import { mayPeerActFor, tokenForPeers } from "#access/peer-proof.ts";
import type { Accounting } from "#accounting.ts";
import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import type { BoxId, ScanId, UserId } from "#domain/ids.ts";
import type { ScanTarget } from "#domain/jobs/scans/scan.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import type { DocumentPeers } from "#printing/jobs/remote-documents.ts";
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
    "of" | "claimable" | "mayWaitAtDesk" | "assign" | "keep" | "removeSoon" | "send" | "read"
  >;
  readonly accounting: Pick<Accounting, "query">;
  /** Access to the other boxes. Absent if this box is not in a cluster. */
  readonly others?:
    | {
        readonly peers: DocumentPeers;
        readonly neighbours: { of(box: string): { readonly silent: boolean } | undefined };
      }
    | undefined;
  readonly clock: Pick<Clock, "timeout" | "now">;
}

type PeerCall = Parameters<Parameters<DocumentPeers["serve"]>[1]>[0];

const listPath = "scans";
const actPath = "scan-act";
const documentPath = "scan-document";
/** How long a web request waits for another box. */
const peerTimeoutMs = 2_000;

export class PersonalScans {
  readonly #parts: PersonalScansParts;

  constructor(parts: PersonalScansParts) {
    this.#parts = parts;
    parts.others?.peers.serve(listPath, async (call) => ({
      body: this.#listHere((await this.#parsePeerRequest(call)).user),
    }));
    parts.others?.peers.serve(actPath, async (call) => {
      const { user, scan, act } = await this.#parsePeerRequest(call);
      return { body: act ? await this.#actHere(user, scan, act) : unknownScan(scan) };
    });
    parts.others?.peers.serve(documentPath, async (call) => {
      const { user, scan } = await this.#parsePeerRequest(call);
      const found = this.#findOwnScan(user, scan);
      return found
        ? { body: parts.scans.read(found.id) }
        : { status: 404, body: { code: "no-scan", problem: "this box has no such scan" } };
    });
  }

  /**
   * Parses a request that another box makes on a user's behalf. Without proof of that user, `user` in the result
   * is empty.
   */
  async #parsePeerRequest({
    node,
    query,
    body,
  }: PeerCall): Promise<{ readonly user: UserId; readonly scan: ScanId; readonly act?: ScanAction }> {
    const { shown, act } = JSON.parse(await readBodyText(body)) as {
      readonly shown: string;
      readonly act?: ScanAction;
    };
    const request = { scan: query.get("scan") as ScanId, ...defined({ act }) };
    const user = query.get("user") as UserId;
    return { user: mayPeerActFor(this.#parts, node, user, shown) ? user : ("" as UserId), ...request };
  }

  /**
   * Lists a user's scans, newest first, omitting those on unreachable boxes. `browserToken` is the user's
   * session token.
   */
  async list(user: UserId, browserToken = ""): Promise<UserScans> {
    const answers = await Promise.all(
      this.#reachableBoxes().map((box) =>
        this.#callPeer<UserScans>(
          box,
          listPath,
          { user },
          { shown: tokenForPeers(this.#parts, browserToken) },
        ).catch((error: unknown): UserScans => {
          this.#parts.log.warn("a box did not tell its scans", { box, error });
          return { scans: [], unclaimed: [], mayWaitAtDesk: false };
        }),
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
      const remoteResult = await this.#callPeer<Scan | Refusal>(
        box,
        actPath,
        { user, scan: id },
        { shown: tokenForPeers(this.#parts, browserToken), act },
      ).catch(() => localResult);
      if (!isRefusal(remoteResult) || remoteResult.refused !== "no-such-thing") return remoteResult;
    }
    return localResult;
  }

  async read(
    user: UserId,
    id: ScanId,
    browserToken = "",
  ): Promise<{ readonly scan: Scan; readonly document: AsyncIterable<Uint8Array> } | Refusal> {
    const scan = (await this.list(user, browserToken)).scans.find((each) => each.id === id);
    if (!scan || scan.arrived) return unknownScan(id);
    // The record is read anew, because the scan may have become a PDF while the other boxes were asked.
    const local = this.#findOwnScan(user, id);
    if (local) return { scan: local, document: this.#parts.scans.read(id) };
    for (const box of this.#reachableBoxes()) {
      const request = {
        query: { user, scan: id },
        body: { shown: tokenForPeers(this.#parts, browserToken) },
        timeoutMs: peerTimeoutMs,
      };
      const response = await this.#parts.others?.peers
        .call(box, documentPath, request)
        .catch(() => undefined);
      if (response) return { scan, document: response.body };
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

  async #callPeer<T>(box: BoxId, path: string, query: Record<string, string>, body: object): Promise<T> {
    const { others, clock } = this.#parts;
    const request = { query, timeoutMs: peerTimeoutMs, signal: clock.timeout(peerTimeoutMs), body };
    const response = await others?.peers.call(box, path, request);
    return JSON.parse(await readBodyText(response?.body ?? (async function* () {})())) as T;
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
