// Moves of a user who changes how a document is printed: a key for each choice, numbers typed. Each choice is priced anew. PURE.
import {
  laidOut,
  layoutOf,
  mostCopies,
  type PageLayout,
  type Sides,
  type Ticket,
} from "../domain/document.ts";
import { type Finishing, finishings } from "../domain/finishes.ts";
import { lockOf } from "../domain/job.ts";
import { accept, askedFor, asking } from "./list-moves.ts";
import { choicesHere } from "./option-moves.ts";
import { follow } from "./refresh-moves.ts";
import { listed } from "./list-keys.ts";
import { isDigit } from "./sign-in-moves.ts";
import type { StateNamed, TerminalKey } from "./states.ts";
import type { TransitionTable, Transition } from "./transition.ts";
import { atNextPrinter, offerOf, type Row, rowOf, ruledOf, type Visit, withTicket } from "./visit.ts";

export const changingMoves: TransitionTable<"job" | "copies" | "pages"> = {
  job: {
    ...follow<StateNamed<"job">>(),
    key: (turn, state, { key }) => {
      const { visit, job } = state;
      const row = rowOf(visit, job);
      if (!row || key === "back") return listed(visit);
      if (key === "enter")
        return lockOf(row.job) ? askedFor(visit, job, turn.now) : accept(turn, state, [row]);
      if (key === "5") return { ...state, visit: atNextPrinter(visit, [job], turn.session.printers) };
      // Another's document is printed as its owner sent it.
      if (row.job.owner) return state;
      if (key === "0") return { ...state, more: !state.more };
      if (key === "1") return { name: "copies", visit, job, digits: "" };
      if (key === "4") return asking(turn, visit, [job]) ?? state;
      if (key === "7") return hasPages(row) ? { name: "pages", visit, job, digits: "" } : state;
      if (key === "9") return choicesHere(row).length > 0 ? { name: "choices", visit, job, page: 1 } : state;
      const ticket = otherwise(row, key);
      return ticket ? { ...state, visit: rewritten(turn, visit, row, ticket) } : state;
    },
  },
  copies: {
    ...follow<StateNamed<"copies">>(),
    key: (turn, state, { key }) => {
      const { visit, job, digits } = state;
      const row = rowOf(visit, job);
      const typed = typedOn(digits, key, mostCopies);
      if (typed !== undefined) return { ...state, digits: typed };
      const copies = Number(digits);
      if (key === "back" || !row || copies < 1) return { name: "job", visit, job };
      return { name: "job", visit: rewritten(turn, visit, row, { ...row.ticket, copies }), job };
    },
  },
  pages: {
    ...follow<StateNamed<"pages">>(),
    key: (turn, state, { key }) => {
      const { visit, job, digits, from } = state;
      const row = rowOf(visit, job);
      const last = row ? pagesIn(row) : 0;
      const typed = typedOn(digits, key, last);
      if (typed !== undefined) return { ...state, digits: typed };
      if (key === "back")
        return from === undefined ? { name: "job", visit, job } : { name: "pages", visit, job, digits: "" };
      if (!row) return listed(visit);
      // A number that is not typed stays as shown; one beyond the last page is the last page.
      const page = Math.min(
        Math.max(1, Number(digits === "" ? (from === undefined ? 1 : last) : digits)),
        last,
      );
      if (from === undefined) return { name: "pages", visit, job, digits: "", from: page };
      return { name: "job", visit: rewritten(turn, visit, row, only(row.ticket, from, page, last)), job };
    },
  },
};

/** Digits after a digit or an erasing key; undefined: the key means something else. */
function typedOn(digits: string, key: TerminalKey, most: number): string | undefined {
  if (isDigit(key)) return `${digits}${key}`.slice(0, String(most).length);
  return key === "back" && digits !== "" ? digits.slice(0, -1) : undefined;
}

/** Limits a ticket to the pages between two numbers, whichever was typed first. */
function only({ pageRanges: _, ...ticket }: Ticket, one: number, other: number, last: number): Ticket {
  const range = [Math.min(one, other), Math.max(one, other)] as const;
  return range[0] === 1 && range[1] === last ? ticket : { ...ticket, pageRanges: [range] };
}

/** The ticket after a key that turns to the next choice; undefined: it has none. */
function otherwise(row: Row, key: TerminalKey): Ticket | undefined {
  const { ticket } = row;
  switch (key) {
    case "2":
      return hasColor(row) ? otherColors(row) : undefined;
    case "3":
      return hasBacks(row) ? { ...ticket, sides: after(sidesInTurn, ticket.sides) } : undefined;
    case "6":
      return { ...ticket, finishing: after(finishingsHere(row), ticket.finishing ?? "none") };
    case "8":
      return hasPages(row) ? laidOut(ticket, after(layoutsInTurn, layoutOf(ticket))) : undefined;
    default:
      return undefined;
  }
}

/** Black or colours; of a document that a rule prints in black, the colours as it was sent, for those who may have them. */
function otherColors(row: Row): Ticket | undefined {
  const { asSent, ...ticket } = row.ticket;
  if (asSent) return ticket;
  if (ruledOf(row).includes("black"))
    return offerOf(row)?.keepsColor ? { ...ticket, asSent: true } : undefined;
  return { ...ticket, color: ticket.color === "monochrome" ? "auto" : "monochrome" };
}

const sidesInTurn: readonly Sides[] = ["one-sided", "two-sided-long-edge", "two-sided-short-edge"];
/** Layouts in the order of a key; sixteen pages on a side are chosen on the user's own page. */
const layoutsInTurn: readonly PageLayout[] = ["1", "2", "4", "booklet"];

/** The next one; of what is not among them, the first. */
const after = <Choice>(all: readonly Choice[], now: Choice): Choice =>
  all[(all.indexOf(now) + 1) % all.length] ?? now;

/** Counts the pages of a row's document; 0 while they are not known. */
export const pagesIn = (row: Row): number => row.job.document?.facts?.pages.length ?? 0;

/** Says whether there are pages to choose from, or to lay beside each other. */
export const hasPages = (row: Row): boolean => pagesIn(row) > 1;

/** Says whether there is any colour to leave out: packed pages are upper case where there is. */
export const hasColor = (row: Row): boolean => /[A-Z]/.test(row.job.document?.facts?.pages ?? "");

/**
 * Says whether there is a second side to print on, however the pages are laid: raster pages carry their own sides, a single page has none.
 */
export const hasBacks = (row: Row): boolean =>
  row.job.document?.facts?.sidesInside === undefined && hasPages(row);

/** Finishing that the printers here offer, and the one already chosen. */
export const finishingsHere = ({
  offers,
  ticket: { finishing: asked = "none" },
}: Row): readonly Finishing[] =>
  finishings.filter(
    (each) => each === "none" || each === asked || offers.some((offer) => offer.finishings?.includes(each)),
  );

const rewritten = (turn: Transition, visit: Visit, row: Row, ticket: Ticket): Visit =>
  turn.price(withTicket(visit, row.job.id, ticket));
