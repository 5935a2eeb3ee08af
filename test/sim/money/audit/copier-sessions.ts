// Checks that who came to print never pays for the next person's copies. The screen shows the copier as open only
// for a card with nothing to print, or after a key, a confirmation or a choice of who pays for copies.
// Pages and coins prolong no other session. `copies.ts` checks that only the person for whom it was shown as open pays.
// Nobody is reported for copies to which a screen invited them. No right to copy changes during a life.
import type { UserId } from "#domain/ids.ts";
import type { JobRow } from "#domain/money/ledger.ts";
import type { Answer, Check, Observation, Report, ScreenChange } from "./observations.ts";
import type { Records } from "./records.ts";

/** How long a session outlasts its last sign of life, with its countdown and some seconds for a slow box. */
const idleMs = { shut: 45_000, open: 115_000 };
/** Screens that wait for the box, the printer or the hoppers. */
const waitingStates = ["opening", "releasing", "stopped", "change", "receipt"];

interface Session {
  user: UserId | undefined;
  state: string;
  isOpen: boolean;
  hasAsked: boolean;
  hasPrinted: boolean;
  /** Another person's card was shown. The terminal ignores it for as long as it holds a visitor's coins. */
  isEnding?: boolean;
  activeAt: number;
  /** What a visitor has left. A change of it is a sign of life, since they may have paid on their phone. */
  left?: number | undefined;
}

export class CopierSessionCheck implements Check {
  readonly #sessions = new Map<string, Session>();
  /** Each copier, person and kind of copy to which a screen has made no objection. */
  readonly #invited = new Set<string>();
  readonly #records: Records;
  readonly #report: (text: string) => void;

  constructor(records: Records, report: Report) {
    this.#records = records;
    this.#report = (text) => report("copier-sessions", text);
  }

  observe(observation: Observation): void {
    if (observation.kind === "screen") this.#read(observation);
    if (observation.kind === "screen") this.#noteInvitation(observation);
    if (observation.kind === "booking")
      for (const row of observation.rows) if (row.kind === "job") this.#checkReview(row);
    if (observation.kind === "confirmation") this.#sessionAt(observation.box).hasAsked = true;
    if (observation.kind === "answer") this.#noteChange(observation);
    if (observation.kind !== "input" && observation.kind !== "copy" && observation.kind !== "coin") return;
    const session = this.#sessionAt(observation.box);
    if (observation.kind === "input" || session.isOpen) session.activeAt = this.#records.now();
    if (observation.kind !== "input") return;
    const { input, by } = observation;
    if (input === "card" && session.isOpen && by !== session.user) session.isEnding = true;
    else if (input === "card") session.hasAsked = by === session.user;
    else
      session.hasAsked ||=
        ["9", "photocopy"].includes(input) ||
        (input === "enter" && session.state === "result") ||
        (input === "payer" && session.state === "list" && session.isOpen);
  }

  #noteInvitation({ box, screen, user }: ScreenChange): void {
    if (screen?.state !== "list" || !screen.copied || screen.copied.obstacle) return;
    for (const kind of screen.copied.only ? [screen.copied.only] : ["copy", "copy-color"])
      this.#invited.add(`copier-${box} ${user} ${kind}`);
  }

  #checkReview({ review, printer, user, impressionsColor }: JobRow): void {
    const kind = impressionsColor ? "copy-color" : "copy";
    if (review === "copied-without-right" && this.#invited.has(`${printer} ${user} ${kind}`))
      this.#report(`${user} was invited to ${kind} at ${printer}, and is reported for it`);
  }

  /** At an open copier the time starts again when a request for change ends, even if no coin fell. */
  #noteChange({ box, command }: Answer): void {
    const session = this.#sessionAt(box);
    const isChange = command.name === "pay-out-cash" && command.by.kind === "box";
    if (isChange && command.user === session.user && session.isOpen) session.activeAt = this.#records.now();
  }

  #sessionAt(box: string): Session {
    const none = {
      user: undefined,
      state: "",
      isOpen: false,
      hasAsked: false,
      hasPrinted: false,
      activeAt: 0,
    };
    const session = this.#sessions.get(box) ?? none;
    this.#sessions.set(box, session);
    return session;
  }

  #read({ box, screen, user }: ScreenChange): void {
    const session = this.#sessionAt(box);
    const now = this.#records.now();
    const copied = screen && "copied" in screen ? screen.copied : undefined;
    const isOpen = copied !== undefined;
    const mayStay =
      idleMs[session.isOpen || session.hasAsked || session.state === "copying" ? "open" : "shut"];
    if (
      !session.user ||
      waitingStates.includes(session.state) ||
      session.isOpen !== isOpen ||
      session.left !== copied?.left
    )
      session.activeAt = now;
    if (now - session.activeAt > mayStay)
      this.#report(`${session.user} stays signed in at ${box} without a sign of life`);
    if (session.isEnding && user !== session.user)
      Object.assign(session, { hasAsked: false, isEnding: false });
    Object.assign(session, { user, state: screen?.state ?? "", isOpen, left: copied?.left });
    if (!user) session.hasPrinted = false;
    if (!user && screen?.state !== "checking") session.hasAsked = false;
    if (screen?.state === "releasing") Object.assign(session, { hasAsked: false, hasPrinted: true });
    if (!screen || !copied || session.hasAsked || screen.state === "copying") return;
    if (session.hasPrinted || ("jobs" in screen && screen.jobs > 0))
      this.#report(`the copier at ${box} is open for ${user}, who came to print`);
    session.hasAsked = copied.pages > 0;
  }
}
