// Answers "would this print, and if not, what would?" by running the decision of `reserve` on a scratch view of
// this box's state. Nothing is stored.

import { findLargest } from "#domain/bisection.ts";
import { defined } from "#domain/defined.ts";
import { type PrinterName, userAccount } from "#domain/ids.ts";
import { computeSettlement } from "#domain/jobs/charges/final-charge.ts";
import { rangesOf, type Ticket } from "#domain/jobs/document.ts";
import type { Job } from "#domain/jobs/job.ts";
import { restIdOf } from "#domain/jobs/job-parts.ts";
import {
  type Explanation,
  missingCreditOf,
  type ReleaseChange,
  type WayOut,
} from "#domain/jobs/release-step.ts";
import { testsQuota, withMonochrome } from "#domain/limits/print-rule.ts";
import { budgetOwnerOf } from "#domain/limits/purse.ts";
import { type Account, fundsOf, openAccount } from "#domain/money/account.ts";
import { money } from "#domain/money/money.ts";
import { isContractOffered } from "#domain/money/payment.ts";
import type { User } from "#domain/people/user.ts";
import { countingOf } from "#domain/printers/printing.ts";
import { isRefusal, isRefusedAs, type Refusal } from "#domain/refusal.ts";
import { decideRelease, listOpenQuestions, type ReleaseRequest } from "../decide/jobs/release-decision.ts";
import { bookSettlement } from "../decide/jobs/settle.ts";
import { quotaLimitsFor } from "../limits/remaining-quota.ts";
import { readRuleBook } from "../limits/rule-books.ts";
import { listAccountsLabeled } from "../money/account-labels.ts";
import { titleOfBudget } from "../money/budgets.ts";
import { listOwnPurses } from "../money/purse-choice.ts";
import { readPurse } from "../money/purse-funds.ts";
import { checkCutOffBound, nameCutOffLimit, toUsableAccount } from "../money/usable-accounts.ts";
import { findStoredUnit } from "../people/units.ts";
import { type Key, keys } from "../storage/keys.ts";
import { spendableBy } from "../storage/plan-room.ts";
import type { StateReader } from "../storage/reader.ts";
import { type Stamp, toTrialStamp, View } from "../storage/transaction-view.ts";
import { findStandIns, renameRefusal } from "./alike-printers.ts";
import { listObstacles } from "./release-obstacles.ts";
import { listSteps, type ReleaseFindings } from "./release-steps.ts";

type PlannedRelease = Pick<ReleaseRequest, "job" | "printer" | "ticket" | "shown">;

/**
 * How much of an explanation is wanted. Each includes the one before. Ways out take up to twenty more decisions, and
 * one for each other payer. `first-ways` ends at the first payer who would do.
 */
export type Depth = "verdict" | "first-ways" | "ways" | "steps";

/** A sentence names only a few of the places where credit is sold. */
const maxNamedTills = 3;

/** The state in which releases are tried. It keeps what the allowed ones would set aside. */
export class Rehearsal {
  readonly #state: StateReader;
  readonly #stamp: Stamp;
  readonly #depth: Depth;
  readonly #held = new Map<string, unknown>();

  constructor(state: StateReader, depth: Depth, at?: number) {
    this.#depth = depth;
    this.#state = state;
    this.#stamp = {
      ...toTrialStamp(state),
      ...(at === undefined ? {} : { at, skew: 0 }),
      accountsLabeled: (label) => listAccountsLabeled(state, label),
      storedGroup: (name) => findStoredUnit(state, "group", name),
    };
  }

  /**
   * Explains the release of a job at each of the printers. Later jobs are explained as if this one had printed at
   * the first printer that allows it. With `isPaid`, that also holds for a job that lacks only credit.
   */
  explain(job: Job, ticket: Ticket, printers: readonly PrinterName[], isPaid = false): Explanation[] {
    const user = this.#ownerOf({ job });
    const credit = user ? this.#findCredit(user) : {};
    let allowed: View | undefined;
    let paid: View | undefined;
    const explainAt = (printer: PrinterName): Explanation => {
      const release = { job, printer, ticket };
      const view = this.#openView();
      let found = this.#decide(view, release);
      const missing = isPaid && user?.limited && missingCreditOf(found.refusal);
      if (missing) {
        const richer = this.#openWithCredit(user, missing);
        const after = this.#decide(richer, release);
        if (!after.refusal) paid ??= richer;
        else if (!missingCreditOf(after.refusal)) found = after;
      }
      const { priced, question, refusal } = found;
      if (!refusal) allowed ??= view;
      const obstacles = listObstacles(this.#state, () => this.#openView(), release, found);
      const isCounted =
        credit.withheld ||
        budgetOwnerOf(priced?.quote.purse) ||
        (priced?.payer && quotaLimitsFor(view, priced.payer, priced.activity)[0]);
      return {
        ...defined({ quote: priced?.quote, question, refusal }),
        ...(obstacles.length > 0 ? { obstacles } : {}),
        ...credit,
        ...(isCounted ? { isCounted: true } : {}),
        steps: this.#listSteps(this.#openView(), user, found, obstacles),
        ways: this.#depth !== "verdict" && refusal ? this.#findWays(release, found) : [],
      };
    };
    // Printers can share only a verdict. A full explanation names its printer in too many places.
    const standIns = this.#depth === "verdict" ? findStandIns(this.#state, [job], printers) : printers;
    const decided = new Map<PrinterName, Explanation>();
    const explanations = printers.map((printer, n): Explanation => {
      const shared = decided.get(standIns[n] as PrinterName);
      const rename = (refusal: Refusal): Refusal => renameRefusal(this.#state, refusal, printer);
      if (shared?.refusal)
        return {
          ...shared,
          refusal: rename(shared.refusal),
          ...defined({ obstacles: shared.obstacles?.map(rename) }),
        };
      if (shared) return shared;
      const explanation = explainAt(printer);
      decided.set(printer, explanation);
      return explanation;
    });
    for (const [key, value] of (allowed ?? paid)?.writes ?? []) this.#held.set(key, value);
    return explanations;
  }

  /** Settles a jammed print after these sides, and returns the job that would then wait. */
  stopAfter(job: Job, impressions: number): Job | undefined {
    const view = this.#openView();
    const reservation = job.reservation && view.get(keys.reservation(job.reservation));
    // What an allowance pays is settled only through its box's journal.
    if (
      !reservation ||
      [...reservation.holds, ...(reservation.quotas ?? [])].some(({ allowance }) => allowance)
    )
      return undefined;
    const settlement = computeSettlement(
      reservation,
      { source: "ipp", final: "canceled", sent: true, interrupted: true, impressions },
      countingOf(view.get(keys.printer(reservation.printer))),
    );
    const { heldAgain } = bookSettlement(view, { reservation, settlement });
    for (const [key, value] of view.writes) this.#held.set(key, value);
    return view.get(keys.job(heldAgain ? job.id : restIdOf(job.id)));
  }

  /** Returns what the decision of one release finds, from which its steps are explained. It sets nothing aside. */
  examine(job: Job, printer: PrinterName): ReleaseFindings {
    return this.#decide(this.#openView(), { job, printer, ticket: job.ticket });
  }

  /** Adds a made-up user without credit to the scratch state. */
  imagine(user: User): void {
    this.#held.set(keys.user(user.id), user);
    this.#held.set(keys.account(userAccount(user.id)), openAccount(userAccount(user.id), true));
  }

  /** Decides another command on the same scratch state. */
  tryCommand(decide: (view: View) => object): Refusal | undefined {
    const outcome = decide(this.#openView());
    return isRefusal(outcome) ? outcome : undefined;
  }

  #listSteps(...decision: Parameters<typeof listSteps>): Explanation["steps"] {
    return this.#depth === "steps" ? listSteps(...decision) : [];
  }

  #findCredit(user: User): Pick<Explanation, "credit" | "withheld"> {
    const view = this.#openView();
    const purse = user.limited && readPurse(view, user.id);
    if (!purse) return {};
    const account = purse.payable;
    const funds = money(fundsOf(account));
    if (account.limited && !account.lent && funds < 0) return { credit: funds };
    const credit = spendableBy(view, user.id, purse);
    return funds > credit ? { credit, withheld: money(funds - credit) } : { credit };
  }

  #openView(): View {
    return new View(
      (key) => ({ value: this.#held.has(key) ? this.#held.get(key) : this.#read(key), revision: 0 }),
      this.#stamp,
    );
  }

  #openWithCredit(user: User | undefined, added: number): View {
    const view = this.#openView();
    const account = user && view.get(keys.account(userAccount(user.id)));
    if (account && added > 0)
      view.put(keys.account(account.id), { ...account, balance: money(account.balance + added) });
    return view;
  }

  #read(key: string): unknown {
    const record = this.#state.get(key as Key);
    return record && key.startsWith("/q/account/") ? toUsableAccount(this.#state, record as Account) : record;
  }

  #ownerOf({ job: { sender } }: Pick<PlannedRelease, "job">): User | undefined {
    return sender.user && this.#openView().get(keys.user(sender.user));
  }

  #decide(view: View, release: PlannedRelease): ReleaseFindings {
    const found: ReleaseFindings = {};
    const outcome = decideRelease(
      view,
      { ...release, engines: this.#state.engines, recalled: true },
      {
        onRuled: (print) => {
          found.print = print;
        },
        checkRequester: (quoted) => {
          found.priced = quoted;
          found.question = listOpenQuestions(view, quoted, release.job)[0];
          return undefined;
        },
        checkFinalPrice: (priced) => {
          found.priced = priced;
          return undefined;
        },
      },
    );
    if (!isRefusal(outcome))
      return { ...found, ...defined({ refusal: checkCutOffBound(this.#state, outcome.priced) }) };
    // A cut keeps offered pages away. The higher price is the one to show, and a release names it.
    if (isRefusedAs(outcome, "price-changed") && release.shown === undefined)
      return this.#decide(view, { ...release, shown: outcome.with.total });
    return { ...found, refusal: nameCutOffLimit(this.#state, outcome, found.priced) };
  }

  /** Returns the change as a way out, if the release is allowed after it. */
  #tryChange(release: PlannedRelease, change: ReleaseChange): WayOut | undefined {
    const user = this.#ownerOf(release);
    const open = (): View => this.#openWithCredit(user, change.way === "add-credit" ? change.missing : 0);
    const job = "purse" in change ? { ...release.job, purse: change.purse } : release.job;
    const found = this.#decide(open(), {
      ...release,
      job,
      ticket: "ticket" in change ? change.ticket : release.ticket,
    });
    if (found.refusal || !found.priced) return undefined;
    const { quote } = found.priced;
    const isOffered = change.way === "other-payer" && quote.total === 0 && quote.offered?.use.pages;
    return {
      ...change,
      ...(isOffered ? { isOffered: true } : {}),
      quote,
      steps: this.#listSteps(open(), user, found),
    };
  }

  /**
   * Yields the other purses that could pay for a refused job. Each purse takes a whole decision, so only a few
   * are tried.
   */
  *#findOtherPayers(release: PlannedRelease, user: User, found: ReleaseFindings): Generator<WayOut> {
    const view = this.#openView();
    if (isRefusedWhoeverPays(view, found)) return;
    for (const purse of listOwnPurses(view, user)) {
      if (purse === found.priced?.choice?.purse) continue;
      const owner = budgetOwnerOf(purse);
      const title = owner && titleOfBudget(view, owner);
      const way = this.#tryChange(release, { way: "other-payer", purse, ...defined({ title }) });
      if (way) yield way;
      if (way && this.#depth === "first-ways") return;
    }
  }

  #findWays(release: PlannedRelease, found: ReleaseFindings): readonly WayOut[] {
    const { print, refusal } = found;
    const { job, ticket } = release;
    const facts = job.document?.facts;
    const user = this.#ownerOf(release);
    if (!facts || !user || !print) return [];
    const attempt = (change: ReleaseChange): WayOut | undefined => this.#tryChange(release, change);
    const missing = missingCreditOf(refusal);
    const ranges = rangesOf(facts, ticket);
    const pageCount = ranges.reduce((sum, [from, to]) => sum + to - from + 1, 0);
    return [
      print.quote.impressionsColor > 0
        ? attempt({ way: "black", ticket: withMonochrome(ticket) })
        : undefined,
      ...this.#findOtherPayers(release, user, found),
      // The first copies and pages of a rest have come out already.
      ticket.resumeAt
        ? undefined
        : (findLargest(ticket.copies - 1, (copies) =>
            attempt({ way: "fewer-copies", copies, ticket: { ...ticket, copies } }),
          ) ??
          findLargest(pageCount - 1, (pages) =>
            attempt({
              way: "fewer-pages",
              pages,
              ticket: { ...ticket, copies: 1, pageRanges: takePages(ranges, pages) },
            }),
          )),
      missing && user.limited
        ? attempt({ way: "add-credit", missing, ...listPlacesToPay(this.#state) })
        : undefined,
    ].filter((way) => way !== undefined);
  }
}

/** Whether a release was refused before its payer was chosen, or by a quota that caps all prints of its owner. */
function isRefusedWhoeverPays(view: View, { priced, refusal }: ReleaseFindings): boolean {
  // A budget implies its activity, whose quota such a rule reads.
  if (readRuleBook(view)?.rules.some(({ when }) => testsQuota(when))) return false;
  if (!priced) return refusal?.refused !== "purse-not-allowed";
  const isOwnQuota = isRefusedAs(refusal, "quota-reached") && refusal.with.owner === "user";
  return isOwnQuota && !priced.planned && !view.isAlone;
}

export function listPlacesToPay(state: StateReader): {
  readonly tills: readonly string[];
  readonly machine?: true;
  readonly online: boolean;
} {
  const all = [...state.scan("/q/till/", { limit: maxNamedTills })];
  const tills = all.filter(({ automatic }) => !automatic).map(({ name, title }) => title ?? name);
  const online = [...state.scan("/q/contract/")].some(
    (contract) => isContractOffered(contract) && contract.mode === "live",
  );
  // A box that is cut off credits no payment from the web, and hears of no other box's till.
  return state.isAlone
    ? { tills: [], online: false }
    : { tills, online, ...(tills.length < all.length && { machine: true }) };
}

type Ranges = NonNullable<Ticket["pageRanges"]>;

/** Keeps the first `count` pages of the ranges. */
function takePages(ranges: Ranges, count: number): Ranges {
  let left = count;
  return ranges.flatMap(([from, to]) => {
    const taken = Math.min(left, to - from + 1);
    left -= taken;
    return taken > 0 ? [[from, from + taken - 1] as const] : [];
  });
}
