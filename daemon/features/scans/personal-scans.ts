// Scans of one person on all boxes: a scan stays on the box that took it in, and its owner reaches it from any page.
import type { Accounting } from "../../accounting.ts";
import { defined } from "../../domain/defined.ts";
import type { BoxId, ScanId, UserId } from "../../domain/ids.ts";
import { isRefusal, type Refusal } from "../../domain/refusal.ts";
import { isOfNow, isOver, isPresent } from "../../domain/user.ts";
import { tokenHash } from "../../runtime/secrets.ts";
import type { ScanTarget } from "../../domain/scan.ts";
import { type DocumentPeers, textOf } from "../../printing/jobs/remote-documents.ts";
import type { Clock } from "../../runtime/clock.ts";
import type { Log } from "../../runtime/log.ts";
import type { Scan } from "./scan-store.ts";
import { type Scans, unknownScan } from "./scans.ts";

export type ScanAct =
  | { readonly act: "claim" | "keep" | "remove" }
  | { readonly act: "send"; readonly to: ScanTarget };

export interface ScansOfPerson {
  readonly scans: readonly Scan[];
  /** Unclaimed scans that may be theirs. */
  readonly unclaimed: readonly Scan[];
}

export interface PersonalScansParts {
  readonly scans: Pick<Scans, "of" | "claimable" | "assign" | "keep" | "removeSoon" | "send" | "read">;
  readonly box: BoxId;
  readonly accounting: Pick<Accounting, "query">;
  /** Absent: this box works alone. */
  readonly others?:
    | {
        readonly peers: DocumentPeers;
        readonly neighbours: { of(box: string): { readonly silent: boolean } | undefined };
      }
    | undefined;
  readonly clock: Pick<Clock, "timeout" | "now">;
  readonly log: Log;
}

type PeerCall = Parameters<Parameters<DocumentPeers["serve"]>[1]>[0];

const listPath = "scans";
const actPath = "scan-act";
const documentPath = "scan-document";
/** A page waits for the slowest box no longer than this. */
const patienceMs = 2_000;

export class PersonalScans {
  readonly #parts: PersonalScansParts;

  constructor(parts: PersonalScansParts) {
    this.#parts = parts;
    parts.others?.peers.serve(listPath, async (call) => ({
      body: this.#listHere((await this.#asked(call)).user),
    }));
    parts.others?.peers.serve(actPath, async (call) => {
      const { user, scan, act } = await this.#asked(call);
      return { body: act ? await this.#actHere(user, scan, act) : unknownScan(scan) };
    });
    parts.others?.peers.serve(documentPath, async (call) => {
      const { user, scan } = await this.#asked(call);
      const found = this.#own(user, scan);
      return found
        ? { body: parts.scans.read(found.id) }
        : { status: 404, body: { code: "no-scan", problem: "this box has no such scan" } };
    });
  }

  /**
   * Finds the user for whom another box asks. An observer's disk can be stolen, so an observer must show the user's browser, in a session
   * that a voter opened; without it, the request is for no user.
   */
  async #asked({
    node,
    query,
    body,
  }: PeerCall): Promise<{ readonly user: UserId; readonly scan: ScanId; readonly act?: ScanAct }> {
    const { accounting, clock } = this.#parts;
    const { shown, act } = JSON.parse(await textOf(body)) as {
      readonly shown: string;
      readonly act?: ScanAct;
    };
    const asked = { scan: query.get("scan") as ScanId, ...defined({ act }) };
    const user = query.get("user") as UserId;
    if (accounting.query({ name: "box", id: node as BoxId })?.role !== "observer") return { user, ...asked };
    const person = accounting.query({ name: "user", id: user });
    const session = accounting.query({ name: "session", id: tokenHash(shown) });
    const isShown =
      person !== undefined &&
      session?.user === user &&
      session.onlyAt === undefined &&
      !isOver(session, clock.now()) &&
      isPresent(person, clock.now()) &&
      isOfNow(session, person);
    return { user: isShown ? user : ("" as UserId), ...asked };
  }

  /** Newest first. Those of a box that does not answer are missing until it does. `shown`: the token of the person's browser. */
  async list(user: UserId, shown = ""): Promise<ScansOfPerson> {
    const answers = await Promise.all(
      this.#boxes().map((box) =>
        this.#ask<ScansOfPerson>(box, listPath, { user }, { shown }).catch(
          (error: unknown): ScansOfPerson => {
            this.#parts.log.warn("a box did not tell its scans", { box, error });
            return { scans: [], unclaimed: [] };
          },
        ),
      ),
    );
    const all = [this.#listHere(user), ...answers];
    const merged = (which: keyof ScansOfPerson): readonly Scan[] =>
      all.flatMap((each) => each[which]).sort((a, b) => b.at - a.at);
    return { scans: merged("scans"), unclaimed: merged("unclaimed") };
  }

  async act(user: UserId, id: ScanId, act: ScanAct, shown = ""): Promise<Scan | Refusal> {
    const here = await this.#actHere(user, id, act);
    if (!isRefusal(here) || here.refused !== "no-such-thing") return here;
    for (const box of this.#boxes()) {
      const there = await this.#ask<Scan | Refusal>(box, actPath, { user, scan: id }, { shown, act }).catch(
        () => here,
      );
      if (!isRefusal(there) || there.refused !== "no-such-thing") return there;
    }
    return here;
  }

  async read(
    user: UserId,
    id: ScanId,
    shown = "",
  ): Promise<{ readonly scan: Scan; readonly document: AsyncIterable<Uint8Array> } | Refusal> {
    const scan = (await this.list(user, shown)).scans.find((each) => each.id === id);
    if (!scan || scan.arrived) return unknownScan(id);
    if (this.#own(user, id)) return { scan, document: this.#parts.scans.read(id) };
    for (const box of this.#boxes()) {
      const asked = { query: { user, scan: id }, body: { shown }, timeoutMs: patienceMs };
      const answer = await this.#parts.others?.peers.call(box, documentPath, asked).catch(() => undefined);
      if (answer) return { scan, document: answer.body };
    }
    return unknownScan(id);
  }

  /** Other boxes that answered when they were last asked. */
  #boxes(): readonly BoxId[] {
    const { accounting, box: own, others } = this.#parts;
    if (!others) return [];
    return accounting
      .query({ name: "boxes" })
      .flatMap(({ id, removed }) => (id === own || removed || others.neighbours.of(id)?.silent ? [] : [id]));
  }

  async #ask<T>(box: BoxId, path: string, query: Record<string, string>, body: object): Promise<T> {
    const { others, clock } = this.#parts;
    const asked = { query, timeoutMs: patienceMs, signal: clock.timeout(patienceMs), body };
    const answer = await others?.peers.call(box, path, asked);
    return JSON.parse(await textOf(answer?.body ?? (async function* () {})())) as T;
  }

  #own = (user: UserId, id: ScanId): Scan | undefined =>
    this.#parts.scans.of(user).find((scan) => scan.id === id);

  #listHere(user: UserId): ScansOfPerson {
    const { scans } = this.#parts;
    return {
      scans: scans.of(user).filter(({ leavingSince }) => leavingSince === undefined),
      unclaimed: scans.claimable(user),
    };
  }

  async #actHere(user: UserId, id: ScanId, asked: ScanAct): Promise<Scan | Refusal> {
    const { scans } = this.#parts;
    if (asked.act === "claim")
      return scans.claimable(user).some((scan) => scan.id === id) ? scans.assign(id, user) : unknownScan(id);
    const scan = this.#own(user, id);
    if (!scan) return unknownScan(id);
    if (asked.act === "send") return scans.send(id, asked.to);
    if (asked.act === "keep") return scans.keep(id);
    await scans.removeSoon(id);
    return scan;
  }
}
