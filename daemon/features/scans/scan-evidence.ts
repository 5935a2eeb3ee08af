// Gathers what `findScanOwner` decides by. Sign-ins beside scanners and the lags of earlier scans are kept in a
// file, because a restart is what makes scans late.
import { z } from "zod";
import type { Accounting } from "#accounting.ts";
import type { Core } from "#core.ts";
import type { ScannerName, TerminalName, UserId } from "#domain/ids.ts";
import type { Scanner } from "#domain/jobs/scans/scan.ts";
import { maxScanRecipients } from "#domain/jobs/scans/scan-preferences.ts";
import { panelPlaceOf } from "#domain/printers/copier-panel.ts";
import { type BackgroundFile, writeBehind } from "#runtime/files.ts";
import { readDispensableFile, type Stored, storedObject, storedText } from "#runtime/formats/json-file.ts";
import { sessionRetentionMs, type TerminalSessionLog } from "#terminals/terminal-session-log.ts";
import { findScanOwner, type ScannerSession, type ScanVerdict } from "./rules/scan-owner.ts";
import { findSignInBox, isCopierLocked, isUserGone, listScanners, listUsersAt } from "./scanners.ts";
import { type DatedTexts, readStatedTime } from "./stated-time.ts";

interface ScanEvidenceParts extends Pick<Core, "box" | "clock" | "log" | "zone"> {
  readonly accounting: Pick<Accounting, "query">;
  readonly visits: Pick<TerminalSessionLog, "list" | "follow" | "followEnds">;
}

/** What came with a scan. */
export interface ScanClues extends DatedTexts {
  readonly arrivedAt: number;
  /** Mail addresses, in lower case. */
  readonly from?: string | undefined;
  readonly to?: readonly string[];
  /** Set if `to` can only mean people. A mail may also be addressed to an alias of the box's own mailbox. */
  readonly isToPeople?: boolean;
}

export interface ScannerSignIn extends ScannerSession {
  readonly scanner: ScannerName;
}

const savedEvidence = z.object({
  at: z.number(),
  signIns: z.array(storedObject<ScannerSignIn>({ scanner: z.string(), from: z.number() })),
  lags: z.array(z.tuple([storedText<ScannerName>(), z.array(z.number())])).exactOptional(),
});
type SavedEvidence = Stored<typeof savedEvidence>;

/** A clock that was ahead is believed again after this many scans. */
const maxLags = 10;

export class ScanEvidenceLog {
  readonly #parts: ScanEvidenceParts;
  readonly #file: BackgroundFile;
  readonly #lags: Map<ScannerName, readonly number[]>;
  readonly #unfollow: readonly (() => void)[];
  readonly #beforeStart: readonly ScannerSignIn[];
  #saved: readonly ScannerSignIn[];

  private constructor(parts: ScanEvidenceParts, path: string, saved: SavedEvidence | undefined) {
    const { log, visits, accounting } = parts;
    this.#parts = parts;
    this.#file = writeBehind(path, (error) => log.warn("sign-ins at scanners were not saved", { error }));
    this.#lags = new Map(saved?.lags);
    this.#beforeStart = saved?.signIns.map((signIn) => ({ to: saved.at, ...signIn })) ?? [];
    this.#saved = this.#beforeStart;
    const saveIfAtScanner = (place: TerminalName): void => {
      if (
        listScanners(accounting).some(({ name, terminal }) => [terminal, panelPlaceOf(name)].includes(place))
      )
        this.#save();
    };
    this.#unfollow = [visits.follow(saveIfAtScanner), visits.followEnds(saveIfAtScanner)];
  }

  static async open(parts: ScanEvidenceParts, path: string): Promise<ScanEvidenceLog> {
    return new ScanEvidenceLog(parts, path, await readDispensableFile(path, savedEvidence, parts.log));
  }

  async close(): Promise<void> {
    for (const unfollow of this.#unfollow) unfollow();
    if (this.#saved.length > 0) this.#save();
    await this.#file.written();
  }

  /** Says whose a scan is, and notes its lag. */
  judge(name: ScannerName, clues: ScanClues): ScanVerdict {
    const { accounting, box, zone, clock } = this.#parts;
    const { arrivedAt, from, to = [] } = clues;
    const scanner = listScanners(accounting).find((each) => each.name === name) ?? { name };
    const usersAt = (address: string): readonly UserId[] => listUsersAt(accounting, address, clock.now());
    // An address that several people have, or the scanner's own, names nobody.
    const userAt = (address: string | undefined): UserId | undefined => {
      const [user, another] = address ? usersAt(address) : [];
      return another || address === scanner.mail?.toLowerCase() ? undefined : user;
    };
    const sharing = to.flatMap((address) => (userAt(address) ? [] : usersAt(address)));
    const isUnclear = sharing.length > 1 || (clues.isToPeople && to.length > 0);
    const stated = readStatedTime(clues, arrivedAt, zone);
    const lags = this.#lags.get(name) ?? [];
    if (stated) {
      this.#lags.set(name, [...lags, arrivedAt - stated.at].slice(-maxLags));
      this.#save();
    }
    const isSignInHere = (findSignInBox(accounting, scanner, box) ?? box) === box;
    return findScanOwner({
      sender: userAt(from),
      recipients: [...new Set(to.flatMap((address) => userAt(address) ?? []))].slice(0, maxScanRecipients),
      mayBeFor: isUnclear ? sharing.slice(0, maxScanRecipients) : undefined,
      stated,
      arrivedAt,
      lags,
      sessions: isSignInHere ? this.#listSignIns(scanner) : undefined,
    });
  }

  signInsOf(user: UserId): readonly ScannerSignIn[] {
    return this.#saved.filter((signIn) => signIn.user === user);
  }

  /** Takes old sign-ins and erased people out of the file. */
  forgetOld(): void {
    const { accounting } = this.#parts;
    if (this.#saved.some((signIn) => this.#isOld(signIn) || isUserGone(accounting, signIn.user)))
      this.#save();
  }

  #isOld({ to }: ScannerSession): boolean {
    return to !== undefined && this.#parts.clock.now() - to > sessionRetentionMs;
  }

  #listSignIns({ name, terminal }: Scanner): readonly ScannerSignIn[] {
    const { accounting, visits } = this.#parts;
    const atPanel = visits.list(panelPlaceOf(name));
    const isUnguarded = atPanel.length > 0 && !isCopierLocked(accounting, name);
    const sessions: readonly ScannerSession[] = [
      ...this.#beforeStart.filter(({ scanner }) => scanner === name),
      ...atPanel.map((session) => ({ ...session, isUnguarded })),
      ...(terminal === undefined ? [] : visits.list(terminal)),
    ];
    return sessions
      .filter((session) => !this.#isOld(session))
      .map(({ user, ...times }) => ({
        ...times,
        scanner: name,
        ...(user && !isUserGone(accounting, user) ? { user } : {}),
      }));
  }

  #save(): void {
    const { accounting, clock } = this.#parts;
    this.#saved = listScanners(accounting).flatMap((scanner) => this.#listSignIns(scanner));
    const saved: SavedEvidence = { at: clock.now(), signIns: this.#saved, lags: [...this.#lags] };
    this.#file.write(() => JSON.stringify(saved));
  }
}
