// Decides one black and one colour A4 page of a person at each kind of printer, and reads from these decisions what
// pages say of that person: where they may print, who pays, which quotas count, and what stops them.

import { defined } from "#domain/defined.ts";
import { sidePrices } from "#domain/jobs/charges/price.ts";
import type { Job } from "#domain/jobs/job.ts";
import { reasonOfRefusal } from "#domain/jobs/release-refusals.ts";
import { isQuestion, missingCreditOf } from "#domain/jobs/release-step.ts";
import { listPriceOf } from "#domain/limits/offered-pages.ts";
import type {
  NextPage,
  Obstacle,
  PagePayer,
  PayerDetail,
  PrintTerms,
  QuotaTerms,
} from "#domain/limits/print-terms.ts";
import { budgetOwnerOf, isSameBudget, type Purse } from "#domain/limits/purse.ts";
import { everyActivity, hasActivityChoice, noActivity } from "#domain/people/organisational-unit.ts";
import type { User } from "#domain/people/user.ts";
import { lacksMoney, type Refusal } from "#domain/refusal.ts";
import { sumBy } from "#domain/sum.ts";
import type { PricedJob } from "../decide/jobs/payer-and-print-checks.ts";
import type { OfferCounter } from "../limits/offering-quotas.ts";
import { type CountedLimit, quotaLimitsFor, shareLimitOf } from "../limits/remaining-quota.ts";
import { activityOf } from "../money/activities.ts";
import { budgetOfPurse, titleOfBudget } from "../money/budgets.ts";
import {
  checkActivityChosen,
  findPresetPurse,
  findPurseOutsideActivities,
  listGainedPurses,
  listOwnPurses,
  type NamedAccount,
  type PurseChoice,
} from "../money/purse-choice.ts";
import { readPurse } from "../money/purse-funds.ts";
import { groupsOf } from "../people/groups.ts";
import { pricesAtMachine } from "../prices/pricing.ts";
import { keys } from "../storage/keys.ts";
import type { StateReader } from "../storage/reader.ts";
import { Rehearsal } from "./release-explanation.ts";
import type { ReleaseFindings } from "./release-steps.ts";
import { anyDepartment, type SamplePrinter, type SampleSite } from "./sample-site.ts";
import { buildTrialJob } from "./trial-job.ts";

type Ink = "black" | "color";

interface Sample extends ReleaseFindings {
  readonly at: SamplePrinter;
}

type AllowedSample = Sample & { readonly priced: PricedJob };

/** Why a black page prints nowhere, whichever payer the person chooses. */
export interface Blocker {
  readonly obstacle: Obstacle;
  /** The least credit that would have to be added for it to print. Infinity if none would help. */
  readonly missing: number;
  /** Set if a budget that refuses it will be refilled. */
  readonly awaitsRefill: boolean;
}

const maxTriedActivities = 20;

const prints = ({ refusal }: Sample): boolean => !refusal || refusal.refused === "rule-approval-needed";
const isFree = ({ quote }: PricedJob): boolean => listPriceOf(quote) === 0;

export class SamplePrints {
  readonly user: User;
  readonly groups: readonly string[];
  /** One printer of each set that the person's rights could tell apart, for any function. */
  readonly printers: readonly SamplePrinter[];
  readonly #standIns: readonly SamplePrinter[];
  readonly #site: SampleSite;
  readonly #state: StateReader;
  readonly #decided: Readonly<Record<Ink, Sample[]>> = { black: [], color: [] };
  #limits: readonly (CountedLimit & { readonly isIdle: boolean })[] | undefined;

  /** `state` is the site's, or one in which the user is made up. */
  constructor(site: SampleSite, user: User, state: StateReader = site.state) {
    this.#site = site;
    this.#state = state;
    this.user = user;
    this.groups = groupsOf(state, user);
    const { printers, standIns } = site.dividePrinters(this.groups);
    this.printers = printers;
    this.#standIns = standIns;
  }

  /** Decides the page at one printer after the other, as far as the caller reads. */
  *decide(ink: Ink): Generator<Sample> {
    const decided = this.#decided[ink];
    for (const [n, at] of this.#standIns.entries()) {
      decided[n] ??= this.#decideAt(at, ink);
      yield decided[n];
    }
  }

  /** The decisions in which rights and rules allow the page, in its own ink. */
  listAllowed(ink: Ink): IteratorObject<AllowedSample> {
    return this.decide(ink).filter(
      (sample): sample is AllowedSample =>
        sample.priced !== undefined && (ink === "black" || sample.priced.quote.impressionsColor > 0),
    );
  }

  /** Lists the prices of a black page at the printers that the person may use, lowest first. */
  listBlackPrices(): number[] {
    return Array.from(this.listAllowed("black"), ({ priced }) => listPriceOf(priced.quote)).sort(
      (a, b) => a - b,
    );
  }

  countPrinters(ink: Ink): number {
    return sumBy([...this.listAllowed(ink)], ({ at }) => (at.isSeen ? at.all.length : 0));
  }

  /** The activity that the page is charged to. */
  get activity(): string | undefined {
    return this.#findUsual("black")?.priced.activity ?? activityOf(this.#state, this.user, undefined);
  }

  /** The purse that pays, or that would if the person were allowed to print. */
  get choice(): PurseChoice {
    return this.#findUsual("black")?.priced.choice ?? findPresetPurse(this.#state, this.user, this.activity);
  }

  /** All limits of the person. One that offers pages is idle while a budget or the establishment pays. */
  listLimits(): readonly (CountedLimit & { readonly isIdle: boolean })[] {
    const isPaidFor = this.choice.purse !== "credit";
    this.#limits ??= quotaLimitsFor(this.#state, this.user, this.activity).map((limit) => ({
      ...limit,
      isIdle: isPaidFor && limit.quota.offered !== undefined,
    }));
    return this.#limits;
  }

  describeTerms(): PrintTerms {
    const { purse, allowsCredit } = this.choice;
    const [black = this.describePurse(purse), color = black] = (["black", "color"] as const).map((ink) => {
      const priced = this.#findUsual(ink)?.priced;
      return priced && this.#describePayer(priced);
    });
    const isOnly = !allowsCredit && purse !== "credit" && black.pays !== "free";
    const isColorAlike = color.pays === black.pays && color.title === black.title;
    return {
      payer: { ...black, ...(isOnly ? { isOnly } : {}), ...(isColorAlike ? {} : { color }) },
      quotas: this.#describeQuotas(),
      printers: this.countPrinters("black"),
    };
  }

  /** Lists the budgets that pay for the page only if the person chooses them. `activity:*` is every activity's. */
  listOtherBudgets(): Purse[] {
    const at = this.#findUsual("black")?.at;
    const preset = this.choice.purse;
    return listGainedPurses(this.#state, undefined, this.user).filter((purse) => {
      const name = budgetOwnerOf(purse)?.name ?? anyDepartment;
      if (!at || name === anyDepartment || purse === preset) return false;
      if (readPurse(this.#state, this.user.id, purse)?.stopped) return false;
      return name === everyActivity || this.#decideAt(at, "black", { purse }).priced?.choice?.purse === purse;
    });
  }

  /** `others` are the budgets that the person may choose. */
  describeDetails(others: readonly Purse[]): PayerDetail[] {
    const { id } = this.user;
    const share = shareLimitOf(this.#state, id, this.choice.purse);
    const gift = readPurse(this.#state, id)?.plan;
    const describeBudget = (purse: Purse): PayerDetail => {
      if (budgetOwnerOf(purse)?.kind === "activity") return { about: "activity" };
      const { pays, title } = this.describePurse(purse);
      return pays === "department" ? { about: pays } : { about: "budget", ...defined({ title }) };
    };
    return [
      ...(share ? [{ about: "share", amount: share.limit, span: share.quota.span } as const] : []),
      ...(gift ? [{ about: "gift", amount: gift.amount, span: gift.span } as const] : []),
      ...others.map(describeBudget),
    ];
  }

  /** Returns undefined if rights or rules allow such a page nowhere. */
  describeNextPage(ink: Ink): NextPage | undefined {
    const usual = this.#findUsual(ink);
    if (!usual) return undefined;
    const other = prints(usual) ? undefined : this.#tryOtherPayers(usual.at, ink).find(prints)?.priced;
    return {
      ...this.#describePage(usual.priced),
      ...defined({ wayOut: other && this.#describePage(other) }),
    };
  }

  /** Lists the prices of a side and a sheet by printer. Where a page is refused, no rule changes its price. */
  listPrices(): Map<string, ReturnType<typeof sidePrices>> {
    const [black, color] = [[...this.decide("black")], [...this.decide("color")]];
    const prices = new Map<string, ReturnType<typeof sidePrices>>();
    for (const [n, { printer, all }] of this.#standIns.entries()) {
      const read = (sample: Sample | undefined) =>
        sidePrices(sample?.priced?.profile ?? pricesAtMachine(this.#state, this.user, printer));
      const found = { ...read(black[n]), color: read(color[n]).color };
      for (const { name } of all) prices.set(name, found);
    }
    return prices;
  }

  findBlocker(): Blocker | undefined {
    const decide = () => this.decide("black").filter(({ at }) => at.isReachable);
    if (decide().some(prints)) return undefined;
    const preset = [...decide()];
    const allowed = preset.filter(({ priced }) => priced);
    const all = [...allowed, ...allowed.flatMap(({ at }) => [...this.#tryOtherPayers(at, "black")])];
    if (all.some(prints)) return undefined;
    const code = (allowed[0] ?? preset[0])?.refusal?.refused;
    return {
      obstacle: code ? reasonOfRefusal(code).obstacle : "right",
      missing: Math.min(...all.flatMap(({ refusal }) => missingCreditOf(refusal) ?? [])),
      awaitsRefill: all.some(
        ({ refusal, priced }) =>
          refusal?.refused === "budget-reached" && budgetOfPurse(this.#state, priced?.quote.purse)?.refill,
      ),
    };
  }

  /** Lists all that keeps a black page from the printer at which the least does. Empty unless it prints nowhere. */
  listObstacles(): readonly Refusal[] {
    if (!this.findBlocker()) return [];
    const lists = [...this.decide("black")]
      .filter(({ at }) => at.isReachable)
      .map(({ at }) =>
        this.#listObstaclesOf(this.#buildJob(at, "black"), at).filter((each) => !isQuestion(each)),
      );
    return lists.toSorted((a, b) => a.length - b.length)[0] ?? [];
  }

  describePurse(purse: Purse = "credit"): PagePayer {
    const owner = budgetOwnerOf(purse);
    if (!owner) return { pays: purse === "credit" ? "credit" : "establishment" };
    const { department: name } = this.user;
    const isOwn = name !== undefined && isSameBudget(owner, { kind: "department", name });
    const title = titleOfBudget(this.#state, owner);
    return { pays: isOwn ? "department" : "budget", ...(title ? { title } : {}) };
  }

  #describePayer(priced: PricedJob): PagePayer {
    return isFree(priced) ? { pays: "free" } : this.describePurse(priced.quote.purse);
  }

  #describePage(priced: PricedJob): NextPage {
    const { offered } = priced.quote;
    if (!offered || isFree(priced)) return this.#describePayer(priced);
    if (offered.beyond === "refuse") return { pays: "offered", beyond: "refuse" };
    if (priced.quote.total > 0) return this.#describePayer(priced);
    // The offer that runs out first says what follows.
    const countPages = ({ unused, measure }: OfferCounter): number =>
      Math.floor(unused / offered.use[measure]);
    const counters = priced.planned?.counters.filter(({ measure }) => offered.use[measure] > 0) ?? [];
    const fewest = Math.min(...counters.map(countPages));
    const refuses = counters.some(
      (each) => countPages(each) === fewest && each.limit.quota.offered?.beyond === "refuse",
    );
    return { pays: "offered", beyond: refuses ? "refuse" : "credit" };
  }

  #describeQuotas(): QuotaTerms[] {
    const quotas = new Map<string, QuotaTerms>();
    for (const { unit, limit, quota, isIdle } of this.listLimits()) {
      if (isIdle) continue;
      const {
        owner: { kind, name },
        span,
        sheets = false,
        offered,
      } = quota;
      const title = kind === "user" ? undefined : (this.#state.get(keys.unit(kind, name))?.title ?? name);
      const key = `${kind} ${offered?.beyond} ${name}`;
      quotas.set(key, {
        kind,
        span,
        sheets,
        ...offered,
        ...defined({ title }),
        ...quotas.get(key),
        [unit]: limit,
      });
    }
    return [...quotas.values()];
  }

  /** The decision at the most usual printer that charges for the page. So a page is free only if it is everywhere. */
  #findUsual(ink: Ink): AllowedSample | undefined {
    const listReachable = () => this.listAllowed(ink).filter(({ at }) => at.isReachable);
    return listReachable().find(({ priced }) => !isFree(priced)) ?? listReachable().find(() => true);
  }

  #listActivities(): readonly string[] {
    const own = hasActivityChoice(this.user) ? (this.user.activities ?? []) : [];
    return own.filter((name) => name !== everyActivity).slice(0, maxTriedActivities);
  }

  *#tryOtherPayers(at: SamplePrinter, ink: Ink): Generator<Sample> {
    const purses = listOwnPurses(this.#state, this.user);
    const preset = this.choice.purse;
    for (const purse of purses) if (purse !== preset) yield this.#decideAt(at, ink, { purse });
    for (const activity of this.#listActivities())
      for (const purse of purses.filter((each) => budgetOwnerOf(each)?.kind !== "activity"))
        yield this.#decideAt(at, ink, { activity, purse });
  }

  /** Somebody who is asked for an activity answers "none" if they may, and else with their first. */
  #answerActivity(): string | undefined {
    if (!checkActivityChosen(this.#state, this.user, {})) return undefined;
    return findPurseOutsideActivities(this.#state, this.user) ? noActivity : this.#listActivities()[0];
  }

  #decideAt(at: SamplePrinter, ink: Ink, named: NamedAccount = {}): Sample {
    const job = this.#buildJob(at, ink, named);
    const found = new Rehearsal(this.#state, "verdict").examine(job, at.printer.name);
    // An approval can be had, so what counts is the credit that is checked after it.
    const credit =
      found.refusal?.refused === "rule-approval-needed"
        ? this.#listObstaclesOf(job, at).find(lacksMoney)
        : undefined;
    return { at, ...found, ...defined({ refusal: credit }) };
  }

  #listObstaclesOf(job: Job, { printer }: SamplePrinter): readonly Refusal[] {
    return new Rehearsal(this.#state, "verdict").explain(job, job.ticket, [printer.name])[0]?.obstacles ?? [];
  }

  /** Makes up the page, and opens its printer whatever the hour. */
  #buildJob(at: SamplePrinter, ink: Ink, named: NamedAccount = {}): Job {
    const { purse, activity = this.#answerActivity() } = named;
    const job = buildTrialJob(this.user.id, at.queue.name, {
      pages: 1,
      colorPages: ink === "color" ? 1 : 0,
      size: this.#state.get(keys.establishment)?.paper ?? "a4",
      sides: "one-sided",
      copies: 1,
      ...defined({ purse, activity }),
    });
    this.#site.open(at);
    return job;
  }
}
