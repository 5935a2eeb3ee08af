// Asks at a terminal where the rest of a stopped print begins: in which copy, if there are several, and at which
// page. Pure.
import { chooseResumePoint, toRestView } from "#domain/jobs/job-rest.ts";
import { isRefusal } from "#domain/refusal.ts";
import { type Row, type UserSession, withTicket } from "../job-selection.ts";
import type { ScreenOf } from "../screen.ts";
import type { State, StateNamed, TerminalKey } from "../states-and-timeouts.ts";
import { isDigit } from "./sign-in-transitions.ts";
import type { Transition } from "./transition.ts";

export const toPagesState = (visit: UserSession, { job }: Row): StateNamed<"pages"> => ({
  name: "pages",
  visit,
  job: job.id,
  digits: "",
});

/** Returns the question, and the number that applies if none is typed. Undefined for a job that is no rest. */
export function resumeQuestionOf(
  { from }: StateNamed<"pages">,
  { job, ticket }: Row,
): Required<Pick<ScreenOf<"pages">, "now" | "resume">> | undefined {
  const rest = toRestView({ ...job, ticket });
  if (rest?.page === undefined) return undefined;
  return rest.copy !== undefined && from === undefined
    ? { now: rest.copy, resume: { asks: "copy", rest } }
    : { now: rest.page, resume: { asks: "page", rest } };
}

/** Handles a key for that question. A number that the job does not have is erased. */
export function handleResumeKey(
  turn: Transition,
  state: StateNamed<"pages">,
  row: Row,
  key: TerminalKey,
): State | undefined {
  const question = resumeQuestionOf(state, row);
  if (!question) return undefined;
  const { visit, job, digits, from: copy } = state;
  const asksCopy = question.resume.asks === "copy";
  const last = asksCopy ? row.ticket.copies : (row.job.document?.facts?.pages.length ?? 0);
  if (isDigit(key)) return { ...state, digits: `${digits}${key}`.slice(0, String(last).length) };
  if (key === "back") {
    if (digits !== "") return { ...state, digits: digits.slice(0, -1) };
    return copy === undefined ? { name: "job", visit, job } : toPagesState(visit, row);
  }
  const typed = digits === "" ? question.now : Number(digits);
  if (typed < 1 || typed > last) return { ...state, digits: "" };
  if (asksCopy) return { ...state, digits: "", from: typed };
  const ticket = chooseResumePoint({ ...row.job, ticket: row.ticket }, { page: typed, copy: copy ?? 1 });
  return isRefusal(ticket)
    ? { name: "notice", visit, problem: ticket }
    : { name: "job", visit: turn.price(withTicket(visit, job, ticket)), job };
}
