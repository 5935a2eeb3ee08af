// State transitions for changing a job's print options at a terminal. Each option has its own keypad key; the
// number of copies and the pages are typed as digits. The job is priced again after each change. Pure.
import {
  layoutOf,
  maxTicketCopies,
  type PageLayout,
  type Sides,
  type Ticket,
  withLayout,
} from "#domain/jobs/document.ts";
import { lockOf } from "#domain/jobs/job.ts";
import { type Finishing, finishings } from "#domain/jobs/options/finishings.ts";
import { withDuplex } from "#domain/limits/print-rule.ts";
import {
  atNextPrinter,
  offerOf,
  type Row,
  rowOf,
  ruledChangesOf,
  type UserSession,
  withTicket,
} from "../job-selection.ts";
import { toListState } from "../list-keys.ts";
import type { StateNamed, TerminalKey } from "../states-and-timeouts.ts";
import { findWayOfKey } from "../ways-out.ts";
import { toActivityQuestion } from "./activity-transitions.ts";
import { listOptionChoices } from "./finishing-transitions.ts";
import { acceptSelection, toDeletingState, toSecretState } from "./job-list-transitions.ts";
import { savePayer, toPayerState } from "./payer-transitions.ts";
import { refreshMoves } from "./refresh-transitions.ts";
import { handleResumeKey, toPagesState } from "./rest-transitions.ts";
import { isDigit } from "./sign-in-transitions.ts";
import type { Transition, TransitionTable } from "./transition.ts";

export const ticketMoves: TransitionTable<"job" | "copies" | "pages"> = {
  job: {
    ...refreshMoves<StateNamed<"job">>(),
    key: (turn, state, { key }) => {
      const { visit, job } = state;
      const row = rowOf(visit, job);
      if (!row || key === "back") return toListState(visit);
      if (key === "enter")
        return lockOf(row.job) ? toSecretState(visit, job, turn.now) : acceptSelection(turn, state, [row]);
      if (key === "5") return { ...state, visit: atNextPrinter(visit, [job], turn.session.printers) };
      if (key === "7" && row.ticket.resumeAt) return toPagesState(visit, row);
      // Someone else's document can only be printed as its owner sent it.
      if (row.job.owner) return state;
      const way = findWayOfKey(row, key);
      if (way && "ticket" in way) return { ...state, visit: applyTicket(turn, visit, row, way.ticket) };
      if (way?.way === "other-payer")
        return savePayer(turn, { name: "payer", visit, jobs: [job], page: 0 }, way.purse);
      if (key === "0") return { ...state, more: !state.more };
      if (key === "1") return { name: "copies", visit, job, digits: "" };
      if (key === "4") return toDeletingState(turn, visit, [job]) ?? state;
      if (key === "7") return hasSeveralPages(row) ? { name: "pages", visit, job, digits: "" } : state;
      if (key === "9")
        return listOptionChoices(row).length > 0
          ? { name: "choices", visit, job, page: 1 }
          : (toPayerState(visit, [row]) ?? toActivityQuestion(turn, visit, row) ?? state);
      const ticket = cycleOption(row, key);
      return ticket ? { ...state, visit: applyTicket(turn, visit, row, ticket) } : state;
    },
  },
  copies: {
    ...refreshMoves<StateNamed<"copies">>(),
    key: (turn, state, { key }) => {
      const { visit, job, digits } = state;
      const row = rowOf(visit, job);
      const typed = editDigits(digits, key, maxTicketCopies);
      if (typed !== undefined) return { ...state, digits: typed };
      const copies = Number(digits);
      if (key === "back" || !row || copies < 1) return { name: "job", visit, job };
      return { name: "job", visit: applyTicket(turn, visit, row, { ...row.ticket, copies }), job };
    },
  },
  pages: {
    ...refreshMoves<StateNamed<"pages">>(),
    key: (turn, state, { key }) => {
      const { visit, job, digits, from } = state;
      const row = rowOf(visit, job);
      const resumed = row && handleResumeKey(turn, state, row, key);
      if (resumed) return resumed;
      const last = row ? pageCountOf(row) : 0;
      const typed = editDigits(digits, key, last);
      if (typed !== undefined) return { ...state, digits: typed };
      if (key === "back")
        return from === undefined ? { name: "job", visit, job } : { name: "pages", visit, job, digits: "" };
      if (!row) return toListState(visit);
      // If nothing is typed, use the number shown; a number beyond the last page means the last page.
      const page = Math.min(
        Math.max(1, Number(digits === "" ? (from === undefined ? 1 : last) : digits)),
        last,
      );
      if (from === undefined) return { name: "pages", visit, job, digits: "", from: page };
      return {
        name: "job",
        visit: applyTicket(turn, visit, row, withPageRange(row.ticket, from, page, last)),
        job,
      };
    },
  },
};

/**
 * Applies a digit key or the erase key to the digits typed so far. Returns undefined for a key that means
 * something else.
 */
function editDigits(digits: string, key: TerminalKey, maxValue: number): string | undefined {
  if (isDigit(key)) return `${digits}${key}`.slice(0, String(maxValue).length);
  return key === "back" && digits !== "" ? digits.slice(0, -1) : undefined;
}

/** Limits a ticket to the pages between two numbers, given in either order. */
function withPageRange(
  { pageRanges: _, ...ticket }: Ticket,
  firstTyped: number,
  secondTyped: number,
  last: number,
): Ticket {
  const range = [Math.min(firstTyped, secondTyped), Math.max(firstTyped, secondTyped)] as const;
  return range[0] === 1 && range[1] === last ? ticket : { ...ticket, pageRanges: [range] };
}

/**
 * Each print option has a keypad key that steps through its values. Returns the job's print options (its
 * ticket) after a press of `key`, or undefined if that key changes nothing.
 */
function cycleOption(row: Row, key: TerminalKey): Ticket | undefined {
  const { ticket } = row;
  switch (key) {
    case "2":
      return hasColor(row) ? toggleColor(row) : undefined;
    case "3":
      return mayPrintTwoSided(row)
        ? { ...ticket, sides: nextInCycle(sidesCycle, ruledSidesOf(row)) }
        : undefined;
    case "6":
      return { ...ticket, finishing: nextInCycle(listFinishings(row), ticket.finishing ?? "none") };
    case "8":
      return hasSeveralPages(row)
        ? withLayout(ticket, nextInCycle(layoutCycle, layoutOf(ticket)))
        : undefined;
    default:
      return undefined;
  }
}

/**
 * Toggles a job between black and colour. If a print rule forces the job to black, this instead switches the
 * override of that rule on or off. That works only for a user who is allowed to override the rule.
 */
export function toggleColor(row: Row): Ticket | undefined {
  const { asSent, ...ticket } = row.ticket;
  if (asSent) return ticket;
  if (ruledChangesOf(row).includes("black"))
    return offerOf(row)?.keepsColor ? { ...ticket, asSent: true } : undefined;
  return { ...ticket, color: ticket.color === "monochrome" ? "auto" : "monochrome" };
}

/** Returns the sides that a job asks for, once the print rules have changed them. */
export const ruledSidesOf = (row: Row): Sides =>
  (ruledChangesOf(row).includes("two-sided") ? withDuplex(row.ticket) : row.ticket).sides;

export const sidesCycle: readonly Sides[] = ["one-sided", "two-sided-long-edge", "two-sided-short-edge"];
/**
 * The page layouts that the pages-per-side key cycles through. Sixteen pages a side can be chosen only in the
 * portal.
 */
export const layoutCycle: readonly PageLayout[] = ["1", "2", "4", "booklet"];

/** Returns the next choice in the cycle, or the first if `current` is not in it. */
const nextInCycle = <Choice>(all: readonly Choice[], current: Choice): Choice =>
  all[(all.indexOf(current) + 1) % all.length] ?? current;

/** Counts the pages of a listed job's document; 0 while they are not known. */
export const pageCountOf = (row: Row): number => row.job.document?.facts?.pages.length ?? 0;

/** Says whether the document has several pages, so that a range or a layout can be chosen. */
export const hasSeveralPages = (row: Row): boolean => pageCountOf(row) > 1;

/** Says whether the document has any colour. In the packed page string, colour pages are upper case. */
export const hasColor = (row: Row): boolean => /[A-Z]/.test(row.job.document?.facts?.pages ?? "");

/**
 * Says whether two-sided printing can be chosen: not for a single page, nor for raster documents, which carry
 * their own sides setting.
 */
export const mayPrintTwoSided = (row: Row): boolean =>
  row.job.document?.facts?.sidesInside === undefined && hasSeveralPages(row);

/** Lists the finishings that this terminal's printers offer, plus the one already chosen. */
export const listFinishings = ({
  offers,
  ticket: { finishing: selected = "none" },
}: Row): readonly Finishing[] =>
  finishings.filter(
    (each) =>
      each === "none" || each === selected || offers.some((offer) => offer.finishings?.includes(each)),
  );

const applyTicket = (turn: Transition, visit: UserSession, row: Row, ticket: Ticket): UserSession =>
  turn.price(withTicket(visit, row.job.id, ticket));
