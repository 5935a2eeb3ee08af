// One seeded simulation of a cluster. Users pay, send and print at all boxes while links are cut, boxes
// crash, messages are lost, delayed and duplicated, and sometimes a disk is copied. Then everything heals,
// and every cent and sheet must be accounted for.
import type { BoxId, CommandId, UserId } from "#domain/ids.ts";
import type { Purse } from "#domain/limits/purse.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal } from "#domain/refusal.ts";
import type { Command, Outcome } from "#state/commands.ts";
import { decideOnKeys } from "#state/decide/on-keys.ts";
import { SimTime } from "../clock.ts";
import { sum } from "../money/audit/observations.ts";
import { simCapabilities } from "../printer.ts";
import { removeQuotaCommands, setQuotaCommands } from "../quotas.ts";
import { Chance } from "../random.ts";
import { type Bug, type BugReplacements, bugs, type PayerBugName, payerBugs } from "./bugs.ts";
import { SimCluster } from "./cluster.ts";
import { desk, SimClusterBox, type SimClusterWorld } from "./cluster-box.ts";
import type { Document } from "./payer-audit.ts";
import { type Member, type PayerPlan, type PayerPlanName, payerPlans } from "./payer-plans.ts";
import { chargedToPeople, hall, pages, price, sidePrice, Wallets } from "./wallets.ts";

export interface ClusterSimulationOptions {
  readonly seed: number;
  readonly bug?: Bug | PayerBugName;
  readonly actions?: number;
  /** If true, one box's disk is copied during the run. */
  readonly copies?: boolean;
  /** Who pays. By default two people do, from their own credit. */
  readonly plan?: PayerPlanName;
}

export interface ClusterSimulationOutcome {
  readonly violations: readonly string[];
  readonly crashes: number;
  readonly cuts: number;
  readonly sides: number;
  readonly jams: number;
  /** What budgets had paid, and the sides that quotas had offered, when the faults ended. */
  readonly fromBudgets: number;
  readonly offered: number;
  /** What was charged to the accounts of people. */
  readonly fromCredit: number;
  /** The value of what people printed during cuts on their own account, within the plan. */
  readonly planned: number;
  /** Number of journal entries that were booked. */
  readonly drained: number;
  /** Number of boxes that were quarantined because a copy of their disk was detected. */
  readonly quarantined: number;
}

const by = { kind: "operator", name: "cli" } as const;
const blackSides = (length: number): boolean[] => Array.from({ length }, () => false);

export class ClusterSimulation {
  readonly #chance: Chance;
  readonly #time = new SimTime();
  readonly #town: SimClusterWorld;
  readonly #branches: SimClusterBox[];
  readonly #options: ClusterSimulationOptions;
  readonly #plan: PayerPlan;
  readonly #violations: string[] = [];
  readonly #payments: {
    readonly id: CommandId;
    readonly user: UserId;
    readonly amount: number;
    /** The only box that gets this payment, if its sender promises that. */
    readonly onlyAt: SimClusterBox | undefined;
  }[] = [];
  #copied = false;
  #cuts = 0;

  constructor(options: ClusterSimulationOptions) {
    this.#options = options;
    this.#plan = payerPlans[options.plan ?? "own credit"];
    this.#chance = new Chance(options.seed);
    const bug: BugReplacements = options.bug === undefined ? {} : { ...bugs, ...payerBugs }[options.bug];
    const cluster = new SimCluster(this.#time, this.#chance, bug.decide?.(decideOnKeys) ?? decideOnKeys);
    this.#town = {
      time: this.#time,
      chance: this.#chance,
      cluster,
      wallets: new Wallets(this.#plan),
      bug,
      calm: false,
    };
    this.#town.wallets.hasQuotas = options.seed % 2 === 0 && options.plan === undefined;
    this.#town.wallets.payers.cuts.isNothingLent = options.seed % 2 === 1 && this.#plan.cutPlan !== undefined;
    const names = ["north", "south", "west"].slice(0, this.#plan.isCrowded ? 3 : 2 + this.#chance.below(2));
    this.#branches = names.map((name) => new SimClusterBox(this.#town, name as BoxId, name));
  }

  async run(): Promise<ClusterSimulationOutcome> {
    await this.#setUp();
    const { cluster, wallets } = this.#town;
    const { actions = this.#plan.actions ?? 40 } = this.#options;
    for (let i = 0; i < actions && this.#violations.length === 0; i++) {
      this.#nextAction();
      await this.#time.pass(this.#chance.below(2_500));
      this.#check(wallets.checkInvariants(cluster.durable, this.#copied));
    }
    const { payers, people } = wallets;
    const fromBudgets = sum([...this.#plan.budgets.keys()].map((budget) => payers.spentFrom(budget)));
    const offered = sum(people.map((user) => payers.offeredTo(user).pages));
    await this.#heal();
    return {
      fromBudgets,
      offered,
      fromCredit: chargedToPeople(cluster.durable),
      planned: payers.cuts.toleranceFor("credit"),
      jams: wallets.jams,
      violations: this.#violations,
      crashes: this.#branches.reduce((sum, { crashes }) => sum + crashes, 0),
      cuts: this.#cuts,
      sides: wallets.sides,
      drained: this.#drained(),
      quarantined: this.#branches.filter(({ offline }) => offline?.status.quarantine).length,
    };
  }

  async #setUp(): Promise<void> {
    const { cluster, wallets } = this.#town;
    const { people } = wallets;
    const [first] = this.#branches as [SimClusterBox];
    cluster.calm = true;
    const say = (command: Parameters<SimCluster["decide"]>[1]): void =>
      void cluster.decide(first.box, command);
    for (const { box } of this.#branches)
      say({ name: "init-box", by, box, boxName: box, incarnation: "i", currency: "EUR" });
    say({
      name: "set-price",
      by,
      profile: { name: price, mono: money(sidePrice), color: money(2_000), sizes: {} },
    });
    say({ name: "set-printer", by, printer: hall, uri: "sim:hall" });
    say({ name: "report-printer", by, printer: hall, capabilities: simCapabilities });
    const queue = {
      name: pages,
      mode: "pull",
      printers: [hall],
      leastStrength: "named",
      tell: "auto",
    } as const;
    say({ name: "set-queue", by, makeDefault: true, queue });
    // Create a browser session for a cashier. The observer (a box without a vote in the cluster) presents
    // this session to prove that it too is allowed to take payments.
    const observer = this.#branches.at(-1) as SimClusterBox;
    say({ name: "claim-box", by, user: "u-desk" as UserId, login: desk, displayName: desk, password: "-" });
    say({
      name: "open-session",
      by,
      user: "u-desk" as UserId,
      hash: desk,
      address: "",
      agent: "",
      ownDevice: true,
    });
    say({ name: "report-box", by, box: observer.box, role: "observer" });
    for (const user of people)
      say({ name: "add-user", by, user, login: user.slice(2), displayName: user, limited: true });
    if (this.#plan.cutPlan) say({ name: "set-cut-plan", by, each: money(this.#plan.cutPlan) });
    if (wallets.hasQuotas) for (const command of setQuotaCommands(people)) say(command);
    for (const command of [...this.#plan.commands, ...this.#firstPayments()])
      void cluster.decide(first.box, command).then((outcome) => {
        if (isRefusal(outcome)) this.#violations.push(`${command.name} is refused: ${outcome.refused}`);
      });
    await this.#time.pass(200);
    for (const branch of this.#branches) void branch.start();
    await this.#time.pass(2_000);
    // A real box serves nobody before it has its first copy of the state.
    const lacksState = ({ offline, box }: SimClusterBox): boolean => !offline?.replica.get(`/q/epoch/${box}`);
    for (let i = 0; i < 60 && this.#branches.some(lacksState); i++) await this.#time.pass(1_000);
    cluster.calm = false;
  }

  *#firstPayments(): Generator<Command> {
    const { credit } = this.#plan;
    const { wallets } = this.#town;
    if (credit === undefined) return;
    for (const user of wallets.people) {
      const id = `c-first-${user}` as CommandId;
      wallets.asksFor(id, user, credit);
      yield { name: "top-up", by, id, user, amount: money(credit), reason: "cash" };
    }
  }

  #pickDocument(user: UserId): Document {
    const { hasColor, asksFor } = this.#plan;
    const chance = this.#chance;
    const sides = Array.from({ length: 1 + chance.below(5) }, () => hasColor === true && chance.is(0.2));
    return { user, sides, choice: asksFor && chance.is(0.3) ? chance.pick(asksFor) : undefined };
  }

  /** Sends a document to a box and releases it there. Returns the refusal, if any. */
  async #printAt(branch: SimClusterBox, document: Document): Promise<Outcome | undefined> {
    const id = await branch.accept(document);
    await new Promise<void>((resolve) => this.#time.at(700, resolve));
    const job = branch.waiting().find((each) => each.id === id);
    return job && branch.release(job);
  }

  #nextAction(): void {
    const { cluster, wallets } = this.#town;
    const { people } = wallets;
    if (this.#plan.isCrowded)
      for (const each of this.#branches)
        if (this.#chance.is(0.4)) void this.#printAt(each, this.#pickDocument(this.#chance.pick(people)));
    const branch = this.#chance.pick(this.#branches);
    const user = this.#chance.pick(people);
    const which = this.#chance.next();
    if (which < 0.15) this.#pay(branch);
    else if (which < 0.32) void branch.accept(this.#pickDocument(user));
    else if (which < 0.37) void branch.keepCopies();
    else if (which < 0.7) this.#release(branch);
    else if (which < 0.73) this.#cancel(branch);
    else if (which < 0.77) branch.offline?.notePresence(user);
    else if (which < 0.87) {
      branch.link.up = !branch.link.up;
      this.#cuts += branch.link.up ? 0 : 1;
    } else if (which < 0.9) this.#crash(branch);
    else if (which < 0.93) void this.#spendEverywhere();
    else if (which < 0.94 && this.#options.copies && !this.#copied) this.#copy(branch);
    else if (cluster.history.length > 0) this.#backUp(branch);
  }

  /**
   * Tells the cluster that a backup now contains this box's journal of offline events, which lets the box
   * delete those entries.
   */
  #backUp({ box }: SimClusterBox): void {
    const held = this.#chance.below(10);
    this.#town.cluster
      .decide(box, { name: "record-backup", by, boxes: [{ box, held, safe: held }] })
      .catch(() => {});
  }

  #pay(branch: SimClusterBox): void {
    const { wallets } = this.#town;
    // Sometimes repeat a payment with the same id, possibly after a restart.
    const before = this.#payments.filter(({ onlyAt = branch }) => onlyAt === branch);
    const again = before.length > 0 && this.#chance.is(0.3) ? this.#chance.pick(before) : undefined;
    const payment = again ?? {
      id: `c-${this.#payments.length}` as CommandId,
      user: this.#chance.pick(wallets.people),
      amount: sidePrice * (1 + this.#chance.below(5)),
      // In one run of three, some payments come from a client that knows all boxes.
      onlyAt: this.#options.seed % 3 === 1 && this.#chance.is(0.6) ? undefined : branch,
    };
    if (!again) {
      this.#payments.push(payment);
      wallets.asksFor(payment.id, payment.user, payment.amount);
    }
    const { id, user, amount, onlyAt } = payment;
    // A client that gets no answer tries the other boxes, and one of them may be cut off.
    const asked = !onlyAt && this.#chance.is(0.5) ? this.#branches : [branch];
    for (const each of asked) void each.pay(id, user, amount, onlyAt !== undefined);
  }

  #release(branch: SimClusterBox): void {
    const waiting = branch.waiting();
    if (waiting.length === 0) return;
    const job = this.#chance.pick(waiting);
    void branch.release(job);
    if (this.#chance.is(0.1)) void branch.release(job); // release the same job twice
  }

  #cancel(branch: SimClusterBox): void {
    const waiting = branch.waiting();
    if (waiting.length > 0) void branch.cancel(this.#chance.pick(waiting));
  }

  /** Spends from the same account at all boxes at once. */
  async #spendEverywhere(): Promise<void> {
    const user = this.#chance.pick(this.#town.wallets.people);
    for (const branch of this.#branches) {
      await branch.accept({ user, sides: blackSides(3) });
      for (const job of branch.waiting()) if (job.sender.user === user) void branch.release(job);
    }
  }

  #crash(branch: SimClusterBox): void {
    if (!branch.life.alive) return;
    branch.crash();
    this.#time.at(500 + this.#chance.below(20_000), () => void branch.start());
  }

  #copy(branch: SimClusterBox): void {
    this.#copied = true;
    const copy = branch.clone(`${branch.box}-copy`);
    this.#branches.push(copy);
    void copy.start();
  }

  async #heal(): Promise<void> {
    const { cluster, wallets } = this.#town;
    this.#town.calm = true;
    cluster.calm = true;
    for (const { link } of this.#branches) link.up = true;
    await this.#time.pass(180_000);
    this.#check(wallets.atRest(cluster.durable, this.#copied));
    this.#check(this.#checkLinked());
    if (this.#violations.length > 0 || this.#copied) return;
    await (this.#options.plan === undefined ? this.#everybodyPrints() : this.#useUpTheRest());
  }

  /**
   * Checks that each box has handed its offline journal to the cluster and that its replica matches, unless
   * it was quarantined for a copied disk.
   */
  *#checkLinked(): Generator<string> {
    const { durable } = this.#town.cluster;
    for (const { offline, box, link } of this.#branches) {
      if (!offline) yield `${box} never came back`;
      const status = offline?.status;
      if (status?.quarantine && this.#copied) continue;
      if (status?.works !== "everything" || status.undrained > 0)
        yield `${box} is not linked: ${JSON.stringify(status)} ${link.up}`;
      for (const [key, { value }] of durable.keys)
        if (!key.startsWith("/q/account/") && offline?.replica.get(key)?.value !== value)
          yield `${box} shows ${key} as ${offline?.replica.get(key)?.value}`;
      for (const { key } of offline?.replica.scan("") ?? [])
        if (!durable.keys.has(key)) yield `${box} shows ${key}, which is gone`;
    }
  }

  /** Checks that users can spend all their credit, whichever box it was set aside for. */
  async #everybodyPrints(): Promise<void> {
    const { wallets, cluster } = this.#town;
    if (wallets.hasQuotas)
      for (const command of removeQuotaCommands())
        void cluster.decide((this.#branches[0] as SimClusterBox).box, command);
    wallets.hasQuotas = false;
    await this.#time.pass(2_000);
    for (const user of wallets.people) {
      const payment = `c-last-${user}` as CommandId;
      wallets.asksFor(payment, user, 1_500);
      const [first] = this.#branches as [SimClusterBox];
      await this.#waitFor(first.pay(payment, user, 1_500));
      const branch = this.#chance.pick(this.#branches);
      const id = await this.#waitFor(branch.accept({ user, sides: blackSides(3) }));
      const job = branch.waiting().find((one) => one.id === id);
      const before = wallets.sides;
      const refused = job && (await this.#waitFor(branch.release(job)));
      if (wallets.sides !== before + 3 && wallets.sides === before)
        this.#violations.push(`${user} paid and cannot print: ${JSON.stringify(refused)}`);
    }
    await this.#time.pass(20_000);
    this.#check(wallets.atRest(cluster.durable, false));
  }

  /**
   * Checks that each budget and each offer can be used to its last side at any box, whichever box it was lent
   * to, and that the side after that is refused.
   */
  async #useUpTheRest(): Promise<void> {
    const { wallets, cluster } = this.#town;
    const { payers } = wallets;
    const print = (user: UserId, sides: number, choice: Purse): Promise<Outcome | undefined> =>
      this.#waitFor(
        this.#printAt(this.#chance.pick(this.#branches), { user, sides: blackSides(sides), choice }),
      );
    for (const [budget, allocated] of this.#plan.budgets) {
      const { id } = this.#plan.members.find((each) =>
        [each.purse, ...(each.choices ?? [])].includes(budget),
      ) as Member;
      const left = allocated - payers.spentFrom(budget);
      const refused = left > 0 && (await print(id, left / sidePrice, budget));
      if (payers.spentFrom(budget) < allocated)
        this.#violations.push(
          `rule budgets: ${left} of ${budget} cannot be spent: ${JSON.stringify(refused)}`,
        );
      const overBudget = await print(id, 1, budget);
      if (!overBudget || !isRefusal(overBudget) || overBudget.refused !== "budget-reached")
        this.#violations.push(`rule budgets: ${budget} is empty and answers ${JSON.stringify(overBudget)}`);
    }
    for (const { id, offer } of this.#plan.members) {
      if (!offer) continue;
      const left = offer.pages - payers.offeredTo(id).pages;
      const refused = left > 0 && (await print(id, left, "credit"));
      if (payers.offeredTo(id).pages < offer.pages)
        this.#violations.push(
          `rule offered-pages: ${id} cannot use ${left} pages: ${JSON.stringify(refused)}`,
        );
    }
    await this.#time.pass(20_000);
    this.#check(wallets.atRest(cluster.durable, false));
  }

  /** Advances the time until the promise settles. */
  async #waitFor<T>(act: Promise<T>): Promise<T | undefined> {
    let done: { readonly value: T } | undefined;
    void act.then((value) => {
      done = { value };
    });
    for (let i = 0; i < 60 && !done; i++) await this.#time.pass(500);
    return done?.value;
  }

  #drained(): number {
    const { durable } = this.#town.cluster;
    return [...durable.keys]
      .filter(([key]) => key.startsWith("/q/epoch/"))
      .reduce((sum, [, { value }]) => sum + ((JSON.parse(value) as { drained?: number }).drained ?? 0), 0);
  }

  #check(found: Iterable<string>): void {
    for (const each of found) this.#violations.push(each);
  }
}
