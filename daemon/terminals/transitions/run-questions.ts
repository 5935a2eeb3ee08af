// What a terminal asks about the jobs of a print run. The questions are the refusals to reserve them, so all come
// before the first page. Once a job has begun, its user may have left, and nothing is asked. Pure.
import { defined } from "#domain/defined.ts";
import { budgetOwnerOf, isSameBudget } from "#domain/limits/purse.ts";
import { isRuledAlike, purseOfEffect } from "#domain/limits/rule-effect.ts";
import type { ActivityChoice } from "#domain/people/organisational-unit.ts";
import { isRefusal, isRefusedAs, type Refusal } from "#domain/refusal.ts";
import { placeCharges } from "#words/place-usage.ts";
import type { ActivitySearch } from "../activity-search.ts";
import type { ConfirmedJob, JobAnswer } from "../confirmed-job.ts";
import { withFoundActivities } from "../found-activities.ts";
import {
  type AskedJob,
  choicesOnPage,
  type Input,
  type InputNamed,
  isSignedIn,
  type PrintRun,
  readingMs,
  type State,
  type StateNamed,
  type TerminalKey,
} from "../states-and-timeouts.ts";
import type { Transition } from "./transition.ts";

type QuestionState = StateNamed<"question">;
type AskedAbout = Pick<QuestionState, "visit" | "order" | "refusal">;
type Terms = Pick<StateNamed<"price-changed">, "total" | "effect" | "cutOff">;

/** Takes the job that a release has failed for out of its run. Undefined if the run no longer has it. */
export function findRefusedJob(
  { current, ...run }: PrintRun,
  { job = current?.order.job }: InputNamed<"failed">,
): Omit<AskedJob, "refusal"> | undefined {
  const orders = [...(current ? [current.order] : []), ...run.left];
  const place = orders.findIndex((order) => order.job === job);
  const order = orders[place];
  return order && { run: { ...run, left: orders.toSpliced(place, 1) }, order, place };
}

const putBack = ({ run, order, place }: AskedJob, change: Partial<ConfirmedJob>): PrintRun => ({
  ...run,
  left: run.left.toSpliced(place, 0, { ...order, ...change }),
});

/** Puts a job back into its run, with the new price and rule effect that its user has accepted. */
export const withTerms = (asked: AskedJob, { total, effect }: Terms): PrintRun =>
  putBack(asked, { shown: total, ...defined({ effect }) });

const withAnswer = (asked: AskedJob, answer: JobAnswer): PrintRun =>
  putBack(asked, { jobAnswer: { ...asked.order.jobAnswer, ...answer } });

/** Returns the custom field that is asked for. Without one, a list of choices is about the activity. */
const fieldOf = ({ refusal }: Pick<AskedJob, "refusal">): string | undefined =>
  isRefusedAs(refusal, "job-field-needed") ? refusal.with.field : undefined;

function withChoice(asked: AskedJob, { name }: ActivityChoice): PrintRun {
  const field = fieldOf(asked);
  const fields = asked.order.jobAnswer?.fields;
  return withAnswer(
    asked,
    field === undefined ? { activity: name } : { fields: { ...fields, [field]: name } },
  );
}

/** Each owner has activities of their own, so a choice holds only for the documents of one. */
const topicOf = (asked: Pick<AskedJob, "order" | "refusal">): string =>
  JSON.stringify([asked.order.owner, fieldOf(asked)]);

/** Returns what was chosen when the same was asked about an earlier job of the run. */
export const findEarlierChoice = (asked: AskedJob): NonNullable<PrintRun["choices"]>[string] | undefined =>
  isRefusedAs(asked.refusal, "activity-needed", "job-field-needed")
    ? asked.run.choices?.[topicOf(asked)]
    : undefined;

/** Returns the new price and rule effect, if a release was refused because one of them has changed. */
function changedTermsOf(refusal: Refusal): Terms | undefined {
  if (!isRefusedAs(refusal, "price-changed")) return undefined;
  const { total, effect, cutOff } = refusal.with;
  return { total, ...defined({ effect }), ...(cutOff ? { cutOff: true } : {}) };
}

/** Whether only the payer is new, and it is the activity that the user has just chosen, or nobody is charged. */
function isAgreed(order: ConfirmedJob, { total, effect }: Terms): boolean {
  if (effect === undefined || effect === order.effect || !isRuledAlike(effect, order.effect)) return false;
  if (!placeCharges()) return true;
  const budget = budgetOwnerOf(purseOfEffect(effect));
  const name = order.jobAnswer?.activity ?? "";
  return total === order.shown && budget !== undefined && isSameBudget(budget, { kind: "activity", name });
}

/** Puts a refused job back into its run, if what its user has said so far answers the refusal. */
export function answerByItself(asked: AskedJob): PrintRun | undefined {
  const { order, refusal } = asked;
  const terms = changedTermsOf(refusal);
  if (terms) return isAgreed(order, terms) ? withTerms(asked, terms) : undefined;
  const earlier = findEarlierChoice(asked);
  const field = fieldOf(asked);
  const given = field === undefined ? order.jobAnswer?.activity : order.jobAnswer?.fields?.[field];
  // A job that came with a code of its own may be meant for something else.
  const isOpen = given === undefined && refusal.with?.account === undefined;
  return earlier?.isForAll && isOpen ? withChoice(asked, earlier.choice) : undefined;
}

/** Says whether a question about the run may still come. */
export function mayAsk({
  visit,
  run: { current, ended, byCard },
}: StateNamed<"releasing" | "stopped">): boolean {
  const hasBegun = current?.progress !== undefined || ended.some((each) => "settled" in each);
  return !hasBegun && !current?.stopping && !(byCard && visit.isLoneReader);
}

/** Returns the state that asks about a failed release, if an answer would help and can still be expected. */
export function askAbout(
  turn: Transition,
  state: StateNamed<"releasing" | "stopped">,
  input: InputNamed<"failed">,
): State | undefined {
  const refused = findRefusedJob(state.run, input);
  const refusal = input.problem;
  if (!refused || !isRefusal(refusal) || !mayAsk(state)) return undefined;
  const asked = { ...refused, refusal, visit: state.visit, since: turn.now };
  if (answerByItself(asked)) return undefined;
  const terms = changedTermsOf(refusal);
  if (terms && (asked.order.shown !== undefined || terms.cutOff))
    return { name: "price-changed", ...asked, ...terms };
  const question = questionOf(turn, asked);
  return question && { name: "question", ...asked, ...question };
}

/** Returns the question that the document's owner must answer, if that is why a release was refused. */
function questionOf(
  turn: Transition,
  asked: AskedAbout,
): Pick<QuestionState, "text" | "activities" | "doubt"> | undefined {
  const { refusal } = asked;
  if (isRefusedAs(refusal, "rule-asks")) return { text: refusal.with.message ?? "" };
  if (isRefusedAs(refusal, "job-field-needed"))
    return { text: refusal.with.name, activities: searchActivities(turn, asked) };
  if (!isRefusedAs(refusal, "activity-needed")) return undefined;
  const { account, isClosed, ambiguous } = refusal.with ?? {};
  const why = isClosed ? "closed" : ambiguous ? "ambiguous" : "unknown";
  const activities = searchActivities(turn, asked);
  return account === undefined ? { text: "", activities } : { text: "", activities, doubt: { account, why } };
}

type Search = Pick<ActivitySearch, "search" | "from">;

export function searchActivities(
  turn: Transition,
  asked: AskedAbout,
  { search, from }: Search = { search: "", from: 0 },
): ActivitySearch {
  const options = defined({ field: fieldOf(asked), first: asked.visit.firstChoices?.[topicOf(asked)] });
  const id = turn.request({ name: "activities", of: { job: asked.order.job }, search, from, ...options });
  return { found: [], total: 0, search, from, id };
}

/** Shows the choices that were found. The first of a session stays first, whichever is chosen. */
export function withChoices(
  state: QuestionState,
  now: number,
  input: InputNamed<"activities">,
): QuestionState {
  const shown = withFoundActivities(state, now, input);
  const first = shown.activities?.found[0]?.name;
  if (first === undefined) return shown;
  const { visit } = shown;
  return { ...shown, visit: { ...visit, firstChoices: { [topicOf(shown)]: first, ...visit.firstChoices } } };
}

export const withSearch = (turn: Transition, state: QuestionState, search: Search): QuestionState =>
  state.activities ? { ...state, activities: searchActivities(turn, state, search) } : state;

/** Requests the next page of choices, wrapping around to the first. */
export function turnChoices(turn: Transition, state: QuestionState): QuestionState {
  const { search = "", from = 0, total = 0 } = state.activities ?? {};
  if (total <= choicesOnPage) return state;
  return withSearch(turn, state, { search, from: from + choicesOnPage < total ? from + choicesOnPage : 0 });
}

/**
 * Says whether an input is the second half of a double press on an answer, which has met the screen that follows. A
 * further question ignores early keys itself.
 */
export function repeatsAnswer(state: State, input: Input, now: number): boolean {
  const answered = isSignedIn(state) && state.name !== "question" ? state.visit.answered : undefined;
  if (!answered || now >= answered.at + readingMs) return false;
  return input.name === "key"
    ? input.key === answered.key
    : input.name === "touch" && input.touch.on === "stop";
}

/** The # key agrees to a rule's question. In a list, it takes the earlier choice for this job and all that follow. */
export function answerByKey(state: QuestionState, key: TerminalKey): PrintRun | undefined {
  const { activities, run } = state;
  if (!activities) return key === "enter" ? withAnswer(state, { agreed: true }) : undefined;
  const choice = key === "enter" ? findEarlierChoice(state)?.choice : activities.found[Number(key) - 1];
  if (!choice) return undefined;
  const latest = key === "enter" ? ({ choice, isForAll: true } as const) : { choice };
  return { ...withChoice(state, choice), choices: { ...run.choices, [topicOf(state)]: latest } };
}
