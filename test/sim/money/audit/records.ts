// The auditor's records, shared by all its checks: the settings that administrators made, and the balances
// that the ledger rows add up to.

import type { UserId } from "#domain/ids.ts";
import type { Refill, Share } from "#domain/limits/budget.ts";
import type { PayerSetting } from "#domain/limits/purse.ts";
import type { Quota } from "#domain/limits/quota.ts";
import type { QuotaUse } from "#domain/limits/quota-usage.ts";
import type { GrantPlan } from "#domain/money/grant-plan.ts";
import type { JobRow, MoneyRow, Row } from "#domain/money/ledger.ts";
import type { Command } from "#state/commands.ts";
import {
  type Check,
  type Choice,
  changeOfPurse,
  firstPartOf,
  legOn,
  type Observation,
  type OrderedPaper,
  type Paper,
  type Report,
  type RunQuery,
  refusalOf,
  sum,
} from "./observations.ts";
import { Timeline, Timelines } from "./timeline.ts";

export interface Profile {
  /** The person's own group, followed by the groups that it is in. */
  readonly groups: readonly string[];
  /** The outermost of `groups`. Only such groups have prices, quotas and regular grants. */
  readonly group?: string | undefined;
  readonly department?: string | undefined;
  readonly activities: readonly string[];
}

export interface BudgetTerms {
  readonly pays: boolean;
  readonly unlimited: boolean;
  readonly refill: Refill | null;
  readonly share?: Share | null;
}

/** Time range in which a job may have been checked against its owner's profile and quotas. */
export interface CheckWindow {
  readonly start: number;
  readonly end: number;
  /**
   * The box was cut off from the cluster, so the job may have used quota pages that were lent to the box in
   * an earlier period.
   */
  readonly isCutOff: boolean;
  readonly isQuiet?: boolean;
}

/** The price of a side, and the VAT in it in permille. */
export interface PriceList {
  readonly mono: number;
  readonly color: number;
  readonly vat: number;
}

export const priceOf = (
  { sides, colorSides }: Pick<Paper, "sides" | "colorSides">,
  list: PriceList,
): number => (sides - colorSides) * list.mono + colorSides * list.color;

export const subtractPaper = (whole: Paper, part: Paper | undefined): Paper => ({
  ...whole,
  sides: whole.sides - (part?.sides ?? 0),
  colorSides: whole.colorSides - (part?.colorSides ?? 0),
  sheets: whole.sheets - (part?.sheets ?? 0),
});

export interface Refund {
  readonly at: number;
  readonly amount: number;
  /** Refunded pages; undefined if the request gave only an amount. */
  readonly pages: number | undefined;
  readonly offered: QuotaUse | undefined;
}

/** Returns a job's row as it would be if the payer of this moved charge had paid from the start. */
export function applyMove(ending: JobRow, move: MoneyRow | undefined): JobRow {
  if (!move) return ending;
  const { purse, activity, counted, price } = move;
  const charged = 0 - changeOfPurse(move);
  return { ...ending, charged, purse, price, activity, offered: counted?.offered } as JobRow;
}

export class Records implements Check {
  /** VAT rate on payments, in permille; 0 while VAT is charged on prints instead. */
  readonly paymentVat = new Timeline(0);
  readonly prices = new Timeline<PriceList>({ mono: 0, color: 0, vat: 0 });
  /** What each person may spend at a cut-off box beyond what it was lent. */
  readonly cutPlan = new Timeline(0);
  readonly overdrafts = new Timelines(0);
  /** The sum of each account's legs, by the time at which they were booked. */
  readonly balances = new Timelines(0);
  readonly profiles = new Timelines<Profile>({ groups: [], activities: [] });
  /** Terms of each budget, by `kind:name`. */
  readonly budgets = new Timelines<BudgetTerms | undefined>(undefined);
  /** The payer of each group and user, by `kind:name`. */
  readonly payers = new Timelines<PayerSetting | undefined>(undefined);
  /** Quota history, by the owner's `kind:name`. */
  readonly quotas = new Timelines<Quota | undefined>(undefined);
  /** Grant plan history, by group. */
  readonly plans = new Timelines<Omit<GrantPlan, "group"> | undefined>(undefined);
  readonly logins = new Map<UserId, string>();
  /** Times of all changes to quotas, profiles, budgets and payers. */
  readonly changeTimes: number[] = [];
  /** Time of the last reset of each owner's quota. */
  readonly resets = new Map<string, number>();
  readonly guests = new Set<UserId>();
  readonly closed = new Set<UserId>();
  readonly erased = new Set<UserId>();
  readonly rows = new Map<string, Row>();
  /** All that printers and copiers put out, by `outputIdOf`. The user of nobody's copies is "". */
  readonly output = new Map<string, Paper>();
  /** The paper of each part of a job, also of one that was made by hand. */
  readonly paper = new Map<string, Paper>();
  readonly windows = new Map<string, CheckWindow>();
  readonly copies = new Set<string>();
  /** How many sides of each run of copies the site pays, because they followed the lock. */
  readonly runOns = new Map<string, number>();
  readonly choices = new Map<string, Choice>();
  readonly owners = new Map<string, UserId>();
  readonly endings = new Map<string, JobRow>();
  /** What went to suspense of each job's price. */
  readonly unpaid = new Map<string, number>();
  readonly refunds = new Map<string, Refund>();
  /** The charges that moved each job to another payer, oldest first. */
  readonly moves = new Map<string, readonly MoneyRow[]>();
  /** Orders of the print room, by the job of each part. */
  readonly orders = new Map<string, OrderedPaper>();
  readonly finishedByHand = new Set<string>();
  /** Time at which the latest job row was booked. */
  lastEndingAt = 0;
  readonly possibleChoices = new Map<string, readonly Choice[]>();
  readonly #restTimes: number[] = [];
  readonly now: () => number;
  readonly #parents = new Map<string, string | undefined>();
  readonly #report: Report;

  constructor(now: () => number, report: Report) {
    this.now = now;
    this.#report = report;
  }

  balanceOf(user: UserId): number {
    return this.balances.of(`user.${user}`).current;
  }

  /** Returns a job's row with its present payer. */
  billOf(job: string): JobRow | undefined {
    const ending = this.endings.get(job);
    return ending && applyMove(ending, this.moves.get(job)?.at(-1));
  }

  /** Lists what may be a job's choice. A change at a terminal can be lost on its way, or arrive late. */
  listChoices(job: string): readonly Choice[] {
    const first = firstPartOf(job);
    return this.possibleChoices.get(first) ?? [this.choices.get(first) ?? {}];
  }

  /** Finds the paper of a charge, whose id contains that of its job. */
  paperOfCharge(charge: string): Paper | undefined {
    return charge.split(".").flatMap((part) => this.paper.get(part) ?? [])[0];
  }

  /** Returns the id under which a job's paper is counted. Only the rest of a plain print has a price of its own. */
  outputIdOf(job: string): string {
    const first = firstPartOf(job);
    return this.copies.has(first) || this.orders.has(first) ? first : job.replace(/^also-\w+-/, "");
  }

  /** Tells whether a move has replaced this charge by another. */
  wasMoved(charge: string): boolean {
    const latest = this.moves.get(this.paperOfCharge(charge)?.job ?? "")?.at(-1);
    return latest !== undefined && latest.reservation !== charge;
  }

  /** Lists the price lists that may hold for a job, as its owner pays them. */
  listPrices(job: string, user = ""): readonly PriceList[] {
    const { start = 0, end = this.now() } = this.windows.get(job) ?? {};
    const lists = this.prices.during(start, end);
    return this.profiles
      .of(user)
      .during(start, end)
      .flatMap(({ group }) =>
        group === "interns" ? lists.map((list) => ({ ...list, mono: 0, color: 0 })) : lists,
      );
  }

  observe(observation: Observation): void {
    if (observation.kind === "paper") {
      this.output.set(observation.job, observation);
      if (!this.finishedByHand.has(observation.job)) this.paper.set(observation.job, observation);
    }
    if (observation.kind === "restore") for (const row of observation.lost) this.#unpost(row);
    if (observation.kind === "linked-night") this.#restTimes.push(this.now());
    if (observation.kind === "order") this.orders.set(observation.job, observation);
    if (observation.kind === "request") this.#openWindow(observation.command, observation.knownAt);
    if (
      observation.kind === "answer" &&
      observation.command.name === "reserve" &&
      !refusalOf(observation.outcome)
    ) {
      const { command, knownAt, isCutOff, isQuiet } = observation;
      const start = Math.min(knownAt, this.windows.get(command.job)?.start ?? knownAt);
      this.windows.set(command.job, { start, end: this.now(), isCutOff, isQuiet });
    }
    if (observation.kind !== "booking") return;
    for (const row of observation.rows)
      if (row.kind === "job" && observation.command.name === "finish-order") this.#addHandMadePaper(row);
    for (const row of observation.rows) if (row.kind === "job") this.#followSecondPrint(row);
    for (const row of observation.rows) this.#post(row, observation.command);
    const at = observation.rows[0]?.at ?? this.now();
    this.#applySetting(observation.command, at);
    this.#applyPayerSetting(observation.command, at);
  }

  /**
   * Returns the end of the last night before `at` in which all boxes were linked. Any credit or quota pages that
   * a box holds were lent to it after that time.
   */
  lastRestBefore(at: number): number {
    return this.#restTimes.findLast((rest) => rest <= at) ?? 0;
  }

  atRest(ask: RunQuery): void {
    for (const user of this.logins.keys()) {
      const shown = ask({ name: "user-credit", user })?.balance ?? 0;
      if (shown !== this.balanceOf(user))
        this.#report("books", `${user} is shown ${shown}, the rows say ${this.balanceOf(user)}`);
    }
  }

  /**
   * Records the start of the time range in which the product could have checked a job against its owner's
   * profile and quotas. For a print room order, the range runs from placing the order to printing it.
   */
  #openWindow(command: Command, knownAt: number): void {
    if (command.name === "accept-job") this.choices.set(command.job.id, command.job);
    if (command.name === "accept-job" && command.job.sender.user)
      this.owners.set(command.job.id, command.job.sender.user);
    if (command.name === "change-job" && (command.purse ?? command.activity)) {
      const job = firstPartOf(command.job);
      const earlier = this.listChoices(job);
      const { purse, activity } = command;
      const change = { ...(purse ? { purse } : {}), ...(activity ? { activity } : {}) };
      this.possibleChoices.set(job, [...earlier, ...earlier.map((each) => ({ ...each, ...change }))]);
    }
    if (command.name === "begin-visit") {
      this.logins.set(command.user, command.login);
      this.guests.add(command.user);
      this.profiles.of(command.user).set(0, { ...this.#groupsAround(command.group), activities: [] });
    }
    if (command.name === "place-order" && !this.windows.has(command.job))
      this.windows.set(command.job, { start: knownAt, end: Number.POSITIVE_INFINITY, isCutOff: false });
  }

  /** Whoever marks an order as printed has made all of it that the ledger did not have. */
  #addHandMadePaper({ job }: JobRow): void {
    const first = firstPartOf(job);
    const order = this.orders.get(first) as OrderedPaper;
    const printed = job === first ? undefined : this.paper.get(first);
    this.paper.set(job, { ...subtractPaper(order, printed), job });
    this.windows.set(job, this.windows.get(first) as CheckWindow);
    this.orders.set(job, order);
    this.finishedByHand.add(first);
  }

  /** Moves a job's paper to its second print (`also-…`), unless the print room marked that paper as printed. */
  #followSecondPrint({ job }: JobRow): void {
    const sent = job.replace(/^also-\w+-/, "");
    const paper = this.paper.get(sent);
    if (sent === job || !paper || (this.finishedByHand.has(sent) && paper !== this.output.get(sent))) return;
    this.paper.delete(sent);
    this.paper.set(job, { ...paper, job });
    this.windows.set(job, this.windows.get(sent) as CheckWindow);
    const order = this.orders.get(sent);
    if (order) this.orders.set(job, order);
  }

  #post(row: Row, command: Command): void {
    if (this.rows.has(row.id)) this.#report("books", `row ${row.id} stands twice`);
    this.rows.set(row.id, row);
    if (row.kind === "job") {
      this.endings.set(row.job, row);
      this.lastEndingAt = this.now();
    }
    if (row.kind === "charge" && row.job && row.suspense) this.unpaid.set(row.job, -legOn(row, "suspense"));
    if (row.kind === "charge" && row.job && command.name === "move-charge")
      this.moves.set(row.job, [...(this.moves.get(row.job) ?? []), row]);
    if (row.kind === "refund" && row.job && command.name !== "move-charge")
      this.refunds.set(row.job, {
        at: row.at,
        amount: changeOfPurse(row),
        pages: "pages" in command ? command.pages : undefined,
        offered: row.offered,
      });
    if (!("legs" in row)) return;
    if (sum(row.legs.map(({ amount }) => amount)) !== 0)
      this.#report("books", `row ${row.id} does not sum to zero`);
    for (const { account, amount, balance } of row.legs) {
      const after = this.balances.of(account).current + amount;
      this.balances.of(account).set(this.now(), after);
      if (balance !== undefined && balance !== after)
        this.#report("books", `row ${row.id} shows ${balance} on ${account}, not ${after}`);
    }
  }

  #unpost(row: Row): void {
    this.rows.delete(row.id);
    for (const { account, amount } of "legs" in row ? row.legs : [])
      this.balances.of(account).set(this.now(), this.balances.of(account).current - amount);
  }

  #applySetting(command: Command, at: number): void {
    if (command.name === "set-vat")
      this.paymentVat.set(at, command.vat.due === "payment" ? command.vat.permille : 0);
    if (command.name === "set-cut-plan") this.cutPlan.set(at, command.each);
    if (command.name === "set-price") this.prices.set(at, { ...this.prices.current, ...command.profile });
    if (command.name === "change-user" && command.change.overdraft !== undefined)
      this.overdrafts.of(command.user).set(at, command.change.overdraft);
    if (command.name === "set-quota")
      this.quotas.of(`${command.quota.owner.kind}:${command.quota.owner.name}`).set(at, command.quota);
    if (command.name === "reset-quota") this.resets.set(`${command.owner.kind}:${command.owner.name}`, at);
    if (command.name === "set-quota" || command.name === "change-user") this.changeTimes.push(at);
    if (command.name === "set-grant-plan") this.plans.of(command.group).set(at, command.plan);
    if (command.name === "close-user") this.closed.add(command.user);
    if (command.name === "erase-user") this.erased.add(command.user);
    if (command.name === "add-user") this.logins.set(command.user, command.login);
    if (command.name !== "add-user" && command.name !== "change-user") return;
    const profile = this.profiles.of(command.user);
    const { groups, department, activities } = profile.current;
    const change = command.name === "add-user" ? command : command.change;
    profile.set(at, {
      ...this.#groupsAround(change.groups?.[0] ?? groups[0]),
      department: change.department ?? department,
      activities: change.activities ?? activities,
    });
  }

  #applyPayerSetting(command: Command, at: number): void {
    if (command.name === "set-payer")
      this.payers.of(`${command.owner.kind}:${command.owner.name}`).set(at, command.setting);
    else if (command.name === "set-budget") {
      const terms = this.budgets.of(`${command.owner.kind}:${command.owner.name}`);
      terms.set(at, { pays: false, unlimited: false, refill: null, ...terms.current, ...command.change });
    } else if (command.name === "set-unit") {
      this.#parents.set(command.unit.name, command.unit.parents?.[0]);
      for (const profile of this.profiles.names.map((user) => this.profiles.of(user)))
        if (profile.current.groups.includes(command.unit.name))
          profile.set(at, { ...profile.current, ...this.#groupsAround(profile.current.groups[0]) });
    } else return;
    this.changeTimes.push(at);
  }

  #groupsAround(own: string | undefined): Pick<Profile, "groups" | "group"> {
    const groups: string[] = [];
    for (let group = own; group !== undefined; group = this.#parents.get(group)) groups.push(group);
    return { groups, group: groups.at(-1) };
  }
}
