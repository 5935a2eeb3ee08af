// State transitions for a touch screen. They lead to the same states as the keypad's keys. Pure.
import { defined } from "#domain/defined.ts";
import { maxTicketCopies, type Ticket, withLayout } from "#domain/jobs/document.ts";
import {
  affordableRows,
  offerOf,
  priceOf,
  type Row,
  rowOf,
  ruledChangesOf,
  selectRows,
  toggleRow,
  totalPriceOf,
  type UserSession,
  withTicket,
} from "../job-selection.ts";
import { reprint, toListState } from "../list-keys.ts";
import { atPrinter, isOrdering, listPrintersForRest, rowsToPrint } from "../print-order.ts";
import type { Input, SignedInState, State, StateName, StateNamed } from "../states-and-timeouts.ts";
import type { Touch } from "../touch.ts";
import { afterWayOut } from "../ways-out.ts";
import { signOutWithChange } from "./coin-change-transitions.ts";
import { openCopier } from "./copier-transitions.ts";
import { acceptSelection } from "./job-list-transitions.ts";
import { askCopyPayer, payCopiesBy, savePayer } from "./payer-transitions.ts";
import {
  hasColor,
  hasSeveralPages,
  layoutCycle,
  listFinishings,
  mayPrintTwoSided,
  sidesCycle,
  toggleColor,
} from "./print-option-transitions.ts";
import { showList, stopPrinting } from "./printing-transitions.ts";
import type { Transition } from "./transition.ts";

/** The states in which the keypad's * key does not sign out at once, or only goes back one step. */
const innerStates: ReadonlySet<StateName> = new Set<StateName>([
  "opening",
  "told",
  "copy-activity",
  "list",
  "job",
  "copies",
  "pages",
  "choices",
  "secret",
  "basket",
  "payer",
  "deleting",
  "notice",
  "price-changed",
  "question",
]);

/** Says whether a touch means what the * key does in this state. */
export const isBackKey = (state: State, { on }: Touch): boolean =>
  on === "leave" && !innerStates.has(state.name);

/** Applies a touch. One that does not fit the state changes nothing. */
export function applyTouch(turn: Transition, state: SignedInState, touch: Touch): State {
  if (touch.on === "leave") return signOutWithChange(turn, state);
  if (state.name === "list" || (state.name === "result" && !state.visit.sealed)) {
    if (touch.on === "photocopy") return openCopier(turn, state.visit) ?? state;
    if (touch.on === "stay")
      return state.name === "list" ? toListState(state.visit) : showList(turn, state.visit);
  }
  if (state.name === "list" && touch.on === "payer")
    return payCopiesBy(turn, state.visit, touch.purse) ?? state;
  if (state.name === "list" && touch.on === "other-payer") return askCopyPayer(state.visit) ?? state;
  if (state.name === "releasing")
    return touch.on === "stop" ? { ...state, run: turn.stop(state.run) } : state;
  if (state.name === "stopped")
    return touch.on === "printer" ? finishElsewhere(turn, state, touch.printer) : state;
  if (!isOrdering(state)) return state;
  switch (touch.on) {
    case "document":
    case "options": {
      const row = state.visit.rows.find(({ job }) => job.id === touch.job);
      if (!row) return reprint(turn, state.visit, touch.job) ?? state;
      return touch.on === "options"
        ? openJob(state.visit, row)
        : toListState(toggleRow(state.visit, row.job.id));
    }
    case "printer": {
      const printer = turn.session.printers.find((each) => each === touch.printer);
      return printer ? { ...state, visit: atPrinter(state.visit, printer) } : state;
    }
    case "bank-card":
      return acceptSelection(turn, state, rowsToPrint(state), { paysRest: true });
    case "print": {
      const rows = rowsToPrint(state).flatMap((row) =>
        touch.remedy === undefined ? row : (afterWayOut(row, touch.remedy) ?? []),
      );
      const isAsShown = rows.length > 0 && totalPriceOf(affordableRows(state.visit, rows)) === touch.total;
      return isAsShown ? acceptSelection(turn, state, rows) : state;
    }
    default:
      return state.name === "job" ? changeJob(turn, state, touch) : state;
  }
}

function openJob(visit: UserSession, opened: Row): State {
  const selected = selectRows(visit, (row) => row.chosen || (row === opened && priceOf(row) !== undefined));
  return { name: "job", visit: { ...selected, otherColor: {} }, job: opened.job.id };
}

function finishElsewhere(turn: Transition, state: StateNamed<"stopped">, printer: string): State {
  const finishAt = listPrintersForRest(state).find((each) => each === printer);
  return finishAt ? stopPrinting(turn, { ...state, run: { ...state.run, finishAt } }) : state;
}

function changeJob(turn: Transition, state: StateNamed<"job">, touch: Touch): State {
  const { visit, job } = state;
  const row = rowOf(visit, job);
  if (!row || row.job.owner) return state;
  if (touch.on === "payer") {
    const payer = visit.payers?.choices.find(({ purse }) => purse === touch.purse);
    return payer ? savePayer(turn, { name: "payer", visit, jobs: [job], page: 0 }, payer.purse) : state;
  }
  const ticket = changeTicket(row, touch);
  return ticket ? { ...state, visit: turn.price(withTicket(visit, job, ticket)) } : state;
}

function changeTicket(row: Row, touch: Touch): Ticket | undefined {
  const { ticket } = row;
  switch (touch.on) {
    case "copies":
      return { ...ticket, copies: Math.min(Math.max(1, ticket.copies + touch.by), maxTicketCopies) };
    case "color": {
      const isBlack = ticket.color === "monochrome" || ruledChangesOf(row).includes("black");
      return hasColor(row) && touch.value === (isBlack ? "color" : "monochrome")
        ? toggleColor(row)
        : undefined;
    }
    case "sides": {
      const sides = sidesCycle.find((each) => each === touch.value);
      return sides && mayPrintTwoSided(row) ? { ...ticket, sides } : undefined;
    }
    case "finishing": {
      const finishing = listFinishings(row).find((each) => each === touch.value);
      return finishing && { ...ticket, finishing };
    }
    case "layout": {
      const layout = layoutCycle.find((each) => each === touch.value);
      return layout && hasSeveralPages(row) ? withLayout(ticket, layout) : undefined;
    }
    default:
      return undefined;
  }
}

/** Has a job that a touch opened priced in its other colour too, each time that its own price has arrived. */
export function priceOtherColor(turn: Transition, state: State, input: Input): State {
  if (state.name !== "job" || !state.visit.otherColor) return state;
  const { visit, job } = state;
  if (input.name === "priced" && input.id === visit.otherColor?.id)
    return { ...state, visit: { ...visit, otherColor: defined({ offer: input.prices[0] }) } };
  const isDue = input.name === "priced" ? input.id === visit.pricing : ["touch", "key"].includes(input.name);
  if (!isDue || turn.effects.some(({ name }) => name === "price")) return state;
  const row = rowOf(visit, job);
  const ticket = row && hasColor(row) ? toggleColor(row) : undefined;
  const printer = row && offerOf(row)?.printer;
  const id = ticket && printer && turn.request({ name: "price", asks: [{ job, printer, ticket }] });
  return { ...state, visit: { ...visit, otherColor: defined({ id }) } };
}
