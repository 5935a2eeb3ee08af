// Turns the state of a session into a screen. PURE.

import { defined } from "#domain/defined.ts";
import type { PrinterName } from "#domain/ids.ts";
import { lockOf } from "#domain/jobs/job.ts";
import { isRuledAlike, parseEffect, purseOfEffect } from "#domain/limits/rule-effect.ts";
import { creditOf, type UsableAmount } from "#domain/money/account.ts";
import { money } from "#domain/money/money.ts";
import { labelActivity } from "#domain/people/activity.ts";
import { waitsForTrouble } from "#domain/printers/state-reasons.ts";
import { sumAll, sumBy } from "#domain/sum.ts";
import type { CreditView } from "#state/queries/money/credit.ts";
import { basketView, jobView, listView, orderView, titleFor } from "./job-list-views.ts";
import {
  chosenRows,
  type Person,
  priceOf,
  type Row,
  rowOf,
  sumMissingAtCut,
  totalPriceOf,
  type UserSession,
} from "./job-selection.ts";
import { copyKeyOf, isCopierOpen } from "./open-copier.ts";
import {
  isOrdering,
  listDestinations,
  listPrintersForRest,
  listRestPrices,
  rowsToPrint,
} from "./print-order.ts";
import type { BackgroundPrint, EndedView, Header, ProgressView, Screen, ScreenOf } from "./screen.ts";
import type {
  PrintRun,
  RunJobOutcome,
  SignedInState,
  State,
  StateNamed,
  TerminalSession,
} from "./states-and-timeouts.ts";
import { isSaleCovered } from "./transitions/card-sale-transitions.ts";
import { busyStates } from "./transitions/coin-transitions.ts";
import { isQuestionShown } from "./transitions/copy-question-transitions.ts";
import { choicesPage } from "./transitions/finishing-transitions.ts";
import {
  findCopyPayer,
  listCopyPayerKeys,
  payerQuestionView,
  sharedPayerOf,
  standingOf,
} from "./transitions/payer-transitions.ts";
import { pageCountOf } from "./transitions/print-option-transitions.ts";
import { mayStop, resultEndOf } from "./transitions/printing-transitions.ts";
import { resumeQuestionOf } from "./transitions/rest-transitions.ts";
import { findEarlierChoice, mayAsk } from "./transitions/run-questions.ts";
import { withHiddenTitles } from "./untitled-screen.ts";
import { buildWalkUpScreen } from "./walk-up/walk-up-screen.ts";

export function buildScreen(session: TerminalSession, now: number): Screen {
  const { question, state } = session;
  const screen = buildStateScreen(session, state, now);
  if (!question) return screen;
  const { person, pages, payers, chosen } = question;
  const payer = payers.find(({ purse }) => purse === chosen);
  if (payer && screen.state === "idle") return { ...screen, confirmsCopies: { person, pages, payer } };
  if (!isQuestionShown(question, state)) return screen;
  const under = screen.state === "countdown" ? screen.under : screen;
  const beneath =
    "person" in under
      ? defined({ copied: under.copied, inUse: under.inUse })
      : ({ signedOut: true } as const);
  return { state: "copy-question", person, pages, payers, ...beneath };
}

function buildStateScreen(session: TerminalSession, state: State, now: number): Screen {
  switch (state.name) {
    case "idle":
      return {
        state: "idle",
        terminal: session.terminal,
        printers: session.printers,
        ...backgroundPrintsOf(session),
      };
    case "identify":
      return {
        state: "identify",
        queue: state.queue,
        printers: session.printers,
        ...backgroundPrintsOf(session),
      };
    case "code":
      return {
        state: "code",
        digits: state.digits.length,
        ...(state.vouchers && { voucher: money(sumAll(Object.values(state.vouchers))) }),
      };
    case "checking":
    case "checking-pin":
      return { state: "checking" };
    case "pin":
    case "card-secret":
      return {
        state: "pin",
        ...(state.name === "card-secret" ? { takesPassword: true } : {}),
        digits: state.digits.length,
        ...(state.problem ? { problem: state.problem } : {}),
      };
    case "message":
      return { state: "message", problem: state.problem };
    case "countdown":
      return {
        state: "countdown",
        seconds: secondsUntil(state.until, now),
        under: buildStateScreen(session, state.under, now),
      };
    default: {
      const screen = {
        ...buildSignedInScreen(session, state, now),
        ...defined({ inUse: state.visit.inUse }),
      };
      return state.name === "stopped" || state.visit.sealed ? withoutOwner(screen) : screen;
    }
  }
}

const secondsUntil = (until: number, now: number): number => Math.max(0, Math.ceil((until - now) / 1000));

/**
 * Hides whose print a screen is about, and its title. The owner of a print at a stopped printer has often
 * walked away, and anybody can then read the screen or cancel the print.
 */
function withoutOwner(screen: Screen): Screen {
  if (!("person" in screen)) return withHiddenTitles(screen);
  const { debt: _private, ...shown } = screen;
  return withHiddenTitles({ ...shown, person: "" });
}

/** Lists the prints that continue after their users have left. */
function backgroundPrintsOf({ background }: TerminalSession): {
  readonly behind?: readonly BackgroundPrint[];
} {
  const prints = background.flatMap(({ current }): BackgroundPrint[] => {
    if (!current) return [];
    const { order, progress } = current;
    const stopped = progress?.state === "stopped" || waitsForTrouble(progress ?? {});
    return [
      {
        printer: order.printer,
        impressions: progress?.impressions ?? 0,
        expected: order.impressions,
        stopped,
      },
    ];
  });
  return prints.length === 0 ? {} : { behind: prints };
}

function buildSignedInScreen(session: TerminalSession, state: SignedInState, now: number): Screen {
  const { visit } = state;
  const row = "job" in state ? rowOf(visit, state.job) : undefined;
  const ordered = isOrdering(state) ? rowsToPrint(state) : undefined;
  const order = ordered && orderView(session, visit, ordered, now);
  const coins =
    visit.coins && busyStates.has(state.name) ? { ...visit.coins, returnable: false } : visit.coins;
  const header = {
    ...headerOf(visit, row ? [row] : chosenRows(visit), ordered),
    ...defined({ order, coins }),
  };
  switch (state.name) {
    case "opening":
      return { state: "opening", ...header };
    case "job":
    case "copies":
    case "pages":
    case "choices":
    case "secret":
      return (row && jobScreen(session, state, { row, header }, now)) ?? listView(visit, header);
    case "told":
      return messageView(state, header);
    case "copy-activity":
      return { state: "question", title: "", text: "", copies: true, ...choicesIn(state), ...header };
    case "payer":
      return { ...payerQuestionView(state), ...header };
    case "list":
      return listScreen(state, header);
    case "basket":
      return {
        state: "basket",
        ...basketView(session, visit, now),
        ...defined({ stop: state.stop }),
        ...header,
      };
    case "change":
      return changeView(state, header);
    case "copying":
    case "receipt":
      return buildWalkUpScreen(state, header);
    case "card-sale":
      return { state: "card-sale", ...saleView(state), ...header };
    case "paying":
      return { state: "paying", amount: state.amount, ...header };
    case "deleting":
      return { state: "deleting", ...deletingView(state), ...header };
    case "notice":
      return { state: "notice", problem: state.problem, jobs: visit.rows.length, ...header };
    case "releasing":
      return { state: "releasing", ...releasingView(state), ...header };
    case "stopped":
      return stoppedView(state, header);
    case "price-changed":
      return { state: "price-changed", ...priceChangeView(state), ...header };
    case "question":
      return { state: "question", ...questionView(state), ...header };
    case "result":
      return { state: "result", ...resultView(state, now), ...header };
  }
}

function listScreen(state: StateNamed<"list">, header: Header): ScreenOf<"list"> {
  const { visit } = state;
  return {
    ...listView(visit, header),
    ...defined({ unchosen: state.unchosen }),
    ...(state.forCopies && isCopierOpen(visit)
      ? { forCopies: true, ...defined({ copyPrices: visit.copyPrices }), ...listCopyPayerKeys(visit) }
      : {}),
  };
}

/**
 * Builds the screen for one job in the job list. Returns undefined if the screen would ask for the secret
 * that unlocks the job, and that secret is no longer needed.
 */
function jobScreen(
  session: TerminalSession,
  state: StateNamed<"job" | "copies" | "pages" | "choices" | "secret">,
  { row, header }: { readonly row: Row; readonly header: Header },
  now: number,
): Screen | undefined {
  const { visit } = state;
  const title = titleFor(visit.person, row.job.title);
  switch (state.name) {
    case "job":
      return {
        state: "job",
        ...(state.more ? { more: true } : {}),
        ...jobView(session, visit, row, now),
        ...header,
      };
    case "copies":
      return { state: "copies", title, now: row.ticket.copies, digits: state.digits, ...header };
    case "pages":
      return { ...pagesView(state, row), ...resumeQuestionOf(state, row), ...header };
    case "choices":
      return { ...choicesView(state, row), ...header };
    case "secret": {
      const lock = lockOf(row.job);
      return lock ? { state: "secret", lock, title, ...secretView(state), ...header } : undefined;
    }
  }
}

/**
 * This screen can stay up for minutes, so it does not show the user's credit. It shows the printer and why it
 * stopped, which helps any passer-by.
 */
const stoppedView = (state: StateNamed<"stopped">, { person }: Header): ScreenOf<"stopped"> => ({
  state: "stopped",
  mayStop: mayStop(state.run),
  others: listPrintersForRest(state),
  restPrices: listRestPrices(state),
  ...progressView(state.run),
  person,
});

function priceChangeView({ visit, order, total, effect, cutOff }: StateNamed<"price-changed">) {
  const rules =
    effect === undefined || isRuledAlike(effect, order.effect) ? {} : { effect: parseEffect(effect) };
  const purse = effect === undefined ? undefined : purseOfEffect(effect);
  const paidBy = purse === purseOfEffect(order.effect ?? "") ? undefined : standingOf(visit, purse);
  return {
    job: order.job,
    title: titleFor(visit.person, order.title),
    printer: order.printer,
    before: order.shown ?? total,
    ...defined({ cutOff, paidBy }),
    total,
    ...rules,
  };
}

function questionView(state: StateNamed<"question">) {
  const { visit, order, text, doubt } = state;
  const earlier = findEarlierChoice(state);
  return {
    job: order.job,
    title: titleFor(visit.person, order.title),
    text,
    ...defined({ price: order.shown, doubt, same: earlier && labelActivity(earlier.choice) }),
    ...choicesIn(state),
  };
}

/** The credit is left out, because it is what is being paid back. */
const changeView = (
  { returned, code, amount, problem }: StateNamed<"change">,
  { credit: _credit, usable: _usable, ...header }: Header,
): ScreenOf<"change"> => ({ state: "change", ...defined({ returned, code, amount, problem }), ...header });

function saleView(state: StateNamed<"card-sale">) {
  const { price, waiting, sold } = state;
  const ready = !sold && waiting === undefined && isSaleCovered(state);
  return {
    price,
    ready,
    busy: waiting !== undefined,
    ...defined({ login: sold?.login, balance: sold?.credit }),
  };
}

function choicesIn({
  activities,
}: Pick<StateNamed<"question">, "activities">): Pick<ScreenOf<"question">, "choices" | "total" | "search"> {
  if (!activities) return {};
  const { found, total, search } = activities;
  const choices = found.map(labelActivity);
  return { choices, total, ...(search === "" ? {} : { search }) };
}

const deletingView = ({
  visit,
  jobs,
  waiting,
}: StateNamed<"deleting">): Omit<ScreenOf<"deleting">, "state" | keyof Header> => ({
  titles: jobs.map((job) => titleFor(visit.person, rowOf(visit, job)?.job.title ?? "")),
  busy: waiting.length > 0,
});

const choicesView = (state: StateNamed<"choices">, row: Row): Omit<ScreenOf<"choices">, keyof Header> => ({
  state: "choices",
  ...choicesPage(row, state),
  ...defined({ option: state.option, price: priceOf(row)?.total }),
});

const pagesView = (
  { visit, digits, from }: StateNamed<"pages">,
  row: Row,
): Omit<ScreenOf<"pages">, keyof Header> => ({
  state: "pages",
  title: titleFor(visit.person, row.job.title),
  digits,
  now: from === undefined ? 1 : pageCountOf(row),
  ...defined({ from }),
});

function messageView({ visit, of }: StateNamed<"told">, header: Header): Screen {
  const [message, ...rest] = visit.messages ?? [];
  if (!message) return listView(visit, header);
  const title = message.title === undefined ? {} : { title: titleFor(visit.person, message.title) };
  return {
    state: "told",
    message: { ...message, ...title },
    place: of - rest.length,
    of,
    busy: false,
    jobs: visit.rows.length,
    ...header,
  };
}

const secretView = ({ digits, waiting, problem }: StateNamed<"secret">) => ({
  digits: digits.length,
  busy: waiting !== undefined,
  ...(problem ? { problem } : {}),
});

/**
 * Returns what can be spent here of the user's credit. If offered pages may use that amount up, it is known only
 * for an order that lacks money.
 */
function ownUsableOf(
  { usable, isSharedWithOffer }: CreditView,
  ordered: readonly Row[],
): UsableAmount | undefined {
  const missing = sumMissingAtCut(ordered);
  if (missing === 0 || !(usable || isSharedWithOffer)) return isSharedWithOffer ? undefined : usable;
  return { reason: "cut-off", amount: money(Math.max(0, totalPriceOf(ordered) - missing)) };
}

/** Says whether the user's credit usually pays, or would pay for a waiting document or for the next copy. */
const needsCredit = ({ payers, rows }: UserSession): boolean =>
  (payers?.choices[0]?.purse ?? "credit") === "credit" ||
  payers?.copies === "credit" ||
  rows.some((row) => !row.job.owner && priceOf(row) !== undefined && !priceOf(row)?.purse);

/**
 * Builds the header for a screen that shows the jobs in `rows`. The user's credit is left out if any of the
 * jobs is paid by someone else: its owner, a budget or the establishment. So is an empty credit that nothing needs.
 */
function headerOf(visit: UserSession, rows: readonly Row[], ordered: readonly Row[] = []): Header {
  const own = visit.userCredit?.limited ? visit.userCredit : undefined;
  const isPaidByOthers = rows.some((row) => row.job.owner || priceOf(row)?.purse);
  const shown = isPaidByOthers || (own && creditOf(own) === 0 && !needsCredit(visit)) ? undefined : own;
  const usable = shown ? ownUsableOf(shown, ordered) : rows[0] && sharedPayerOf(visit, rows[0])?.usable;
  return {
    person: visit.person.name,
    at: listDestinations(visit, rows),
    ...defined({ visitor: visit.person.guest, visitorLanguage: visit.person.visitorLanguage }),
    ...defined({
      credit: shown && creditOf(shown),
      usable,
      debt: own?.debt || undefined,
      // A payment here would go to the wrong person.
      cards: ordered.some(({ job }) => job.owner) ? undefined : visit.cards,
    }),
    ...defined({
      copied: isCopierOpen(visit) ? visit.copied : undefined,
      copier: visit.copier && defined({ key: copyKeyOf(visit), pays: findCopyPayer(visit) }),
    }),
  };
}

function progressView(run: PrintRun): ProgressView {
  const { current } = run;
  const order = current?.order;
  const counted = run.ended.filter((ended) => !("problem" in ended));
  const place = counted.filter((ended) => "settled" in ended).length + 1;
  return {
    title: titleFor(run.person, order?.title ?? ""),
    printer: order?.printer ?? ("" as PrinterName),
    place,
    of: Math.max(place, counted.length + run.left.length + (order ? 1 : 0)),
    expected: order?.impressions ?? 0,
    reasons: current?.progress?.reasons ?? [],
    stopping: current?.stopping ?? false,
    ...defined({ impressions: current?.progress?.impressions }),
    ...(current?.progress ? { progress: current.progress.state } : {}),
    ...defined({ ahead: current?.progress?.ahead, resumable: current?.progress?.resumable }),
    ...(current?.progress?.keeps ? { keeps: true } : {}),
  };
}

function releasingView(state: StateNamed<"releasing">): Omit<ScreenOf<"releasing">, "state" | keyof Header> {
  const { person, ended } = state.run;
  const first = ended.find((each) => "problem" in each);
  return {
    ...progressView(state.run),
    ...(mayAsk(state) ? { preparing: true } : {}),
    ...(first ? { refused: { title: titleFor(person, first.order.title), problem: first.problem } } : {}),
  };
}

function resultView(
  state: StateNamed<"result">,
  now: number,
): Omit<ScreenOf<"result">, "state" | keyof Header> {
  const { run, visit } = state;
  const ended = run.ended.map((outcome) => endedView(run.person, outcome));
  const sum = (of: (view: EndedView) => number | undefined): number => sumBy(ended, (view) => of(view) ?? 0);
  const isOffered = run.ended.some((each) => "settled" in each && each.settled.offered);
  return {
    ended,
    ...(isOffered && sum((view) => view.charged) === 0 ? { offered: true } : {}),
    impressions: sum((view) => view.impressions),
    charged: money(sum((view) => view.charged)),
    refunded: money(sum((view) => view.refunded)),
    waiting: visit.rows.length,
    seconds: secondsUntil(resultEndOf(state), now),
    ...(visit.sealed ? { sealed: true } : {}),
  };
}

function endedView(person: Person, ended: RunJobOutcome): EndedView {
  const { printer, impressions: expected } = ended.order;
  const title = titleFor(person, ended.order.title);
  if ("kept" in ended) return { title, printer, expected, waits: true };
  if ("problem" in ended) return { title, printer, expected, waits: true, problem: ended.problem };
  const { impressions, refunded, heldAgain, review, reasons, rest } = ended.settled;
  const charged = ended.settled.price ?? ended.settled.charged;
  const details = defined({ review, reasons, rest });
  return { title, printer, expected, impressions, charged, refunded, waits: heldAgain, ...details };
}
