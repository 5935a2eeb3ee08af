// One seeded simulation of a single box. Users pay, send, release and cancel while the box crashes, its store
// fails and its printer jams. Then everything heals, the auditor's checks must pass, and paying users must
// get their prints.
import type { BoxId, PriceName } from "#domain/ids.ts";
import type { Row } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import { Auditor, type Evidence } from "./auditor.ts";
import { SimBox, simBox } from "./box.ts";
import { SimTime } from "./clock.ts";
import type { Plant } from "./plants.ts";
import { type Quirk, SimPrinter, simCapabilities } from "./printer.ts";
import { removeQuotaCommands, setQuotaCommands } from "./quotas.ts";
import { Chance } from "./random.ts";
import { priceList, printsAutomatically, queueName, queues } from "./sent.ts";
import type { Disk } from "./spool.ts";
import type { Step, StepName } from "./steps.ts";
import { emptyKeys } from "./store.ts";
import { hall, users, Workload } from "./workload.ts";

export interface Outcome {
  readonly seed: number;
  readonly violations: readonly string[];
  readonly crashes: number;
  readonly releases: number;
  readonly sides: number;
  /**
   * Number of crashes injected at each kind of step, such as a disk write or an exchange with the printer.
   */
  readonly crashedAt: ReadonlyMap<StepName, number>;
}

/** Restart delay after a crash: a minimum, and a maximum random addition. */
const restartDelayMs = { least: 1_000, more: 60_000 };
/** A little more than the quarter of an hour for which a restarted box waits for a silent printer. */
const silentMs = 17 * 60_000;
/** Long enough for a payment to be booked and a job to be priced. */
const shortlyMs = 2_000;
/** Long enough to print all sides of a simulation one after the other. */
const allPrintedMs = 3 * 60_000;
/** Maximum duration of a simulated commit to the store. Another commit may get in first during that time. */
const commitMs = 20;

export interface SimulationOptions {
  readonly seed: number;
  readonly actions?: number;
  /** Crashes once, at exactly this step number; everything else stays random. */
  readonly crashAtStep?: number;
  readonly quirk?: Quirk;
  readonly plant?: Plant;
}

export class BoxSimulation {
  readonly #chance: Chance;
  /** Separate random source for ids, so that drawing one more id does not change the rest of the run. */
  readonly #ids: Chance;
  readonly #time = new SimTime();
  readonly #printer: SimPrinter;
  readonly #disk: Disk = {
    keys: emptyKeys(),
    spool: new Map(),
    deliveries: new Map(),
    lastNumber: 0,
    unsynced: [],
  };
  readonly #auditor = new Auditor();
  readonly #workload: Workload;
  readonly #rows: Row[] = [];
  readonly #collected = new Set<string>();
  readonly #violations: string[] = [];
  readonly #crashedAt = new Map<StepName, number>();
  readonly #options: SimulationOptions;
  #box: SimBox;
  #bornAt = 0;
  #steps = 0;
  #calm = true;
  /** Crashes are injected only while this is true. */
  #mayCrash = false;
  #crashes = 0;

  constructor(options: SimulationOptions) {
    const { seed, quirk } = options;
    this.#auditor.hasQuotas = seed % 2 === 0;
    this.#options = options;
    this.#chance = new Chance(seed);
    this.#ids = new Chance(-seed);
    const quirks = ["honest", "honest", "honest", "silent", "zero-at-completed", "forgets"] as const;
    this.#printer = new SimPrinter(this.#time, this.#chance, quirk ?? this.#chance.pick(quirks));
    const chance = this.#chance;
    const time = this.#time;
    const printer = this.#printer;
    const auditor = this.#auditor;
    this.#workload = new Workload({ chance, time, printer, auditor, box: () => this.#box });
    this.#box = this.#born();
  }

  get steps(): number {
    return this.#steps;
  }

  async run(): Promise<Outcome> {
    await this.#setUp();
    this.#mayCrash = true;
    this.#calm = this.#options.crashAtStep !== undefined;
    for (let i = 0; i < (this.#options.actions ?? 24) && this.#violations.length === 0; i++) {
      if (this.#box.life.alive) this.#workload.runRandomAction();
      await this.#time.pass(this.#chance.below(4_000));
      this.#check(this.#auditor.checkInvariants(this.#seen()));
    }
    await this.#heal();
    this.#mayCrash = false;
    if (this.#violations.length === 0) await this.#everybodyPrints();
    return {
      seed: this.#options.seed,
      violations: this.#violations,
      crashes: this.#crashes,
      releases: this.#workload.releases,
      crashedAt: this.#crashedAt,
      sides: [...this.#printer.jobs.values()].reduce((sum, job) => sum + job.out, 0),
    };
  }

  async #setUp(): Promise<void> {
    const by = { kind: "operator", name: "cli" } as const;
    const { accounting } = this.#box;
    void accounting.execute({
      name: "init-box",
      by,
      box: simBox as BoxId,
      boxName: "sim",
      incarnation: "i",
      currency: "EUR",
    });
    const profile = {
      name: "default" as PriceName,
      mono: money(priceList.mono),
      color: money(priceList.color),
      sizes: {},
    };
    void accounting.execute({ name: "set-price", by, profile });
    void accounting.execute({ name: "set-printer", by, printer: hall, uri: "sim:hall" });
    void accounting.execute({ name: "report-printer", by, printer: hall, capabilities: simCapabilities });
    const calibrated = { perCopy: false, countsBlankBacks: false, calibratedAt: 1 };
    if (this.#chance.is(0.7))
      void accounting.execute({ name: "report-printer", by, printer: hall, evidence: calibrated });
    for (const mode of queues) {
      const queue = {
        name: queueName(mode),
        mode,
        printers: [hall],
        leastStrength: "named",
        tell: "auto",
      } as const;
      void accounting.execute({ name: "set-queue", by, makeDefault: mode === "pull", queue });
    }
    for (const user of users)
      void accounting.execute({
        name: "add-user",
        by,
        user,
        login: user.slice(2),
        displayName: user,
        limited: true,
      });
    if (this.#auditor.hasQuotas)
      for (const command of setQuotaCommands(users)) void accounting.execute(command);
    await this.#time.pass(100);
    this.#steps = 0;
  }

  #born(): SimBox {
    const step: Step = async (name) => {
      if (this.#mayCrash) this.#steps += 1;
      const chosen = this.#mayCrash && this.#options.crashAtStep === this.#steps;
      if (chosen || (!this.#calm && this.#chance.is(0.02))) this.#crash(name);
      if (!this.#calm && name === "commit-before" && this.#chance.is(0.02))
        return this.#chance.pick(["unavailable", "ambiguous"] as const);
      if (!this.#calm && name === "commit-after" && this.#chance.is(0.01)) return "ambiguous";
      if (name === "commit-before")
        await new Promise<void>((resolve) => this.#time.at(this.#chance.below(commitMs), resolve));
      return "go";
    };
    const box = new SimBox({
      disk: this.#disk,
      time: this.#time,
      printer: this.#printer,
      chance: this.#ids,
      step,
      plant: this.#options.plant,
    });
    box.accounting.follow((fact) => void (fact.kind === "rows" && this.#collect()));
    void box.start();
    this.#bornAt = this.#time.now;
    return box;
  }

  #crash(name: StepName): void {
    this.#crashes += 1;
    this.#crashedAt.set(name, (this.#crashedAt.get(name) ?? 0) + 1);
    this.#box.crash();
    this.#time.at(restartDelayMs.least + this.#chance.below(restartDelayMs.more), () => {
      this.#box = this.#born();
    });
  }

  /** Collects the committed rows, which serve as the simulation's ledger. */
  #collect(): void {
    for (const [key, { value }] of this.#disk.keys.keys) {
      if (!key.startsWith("/k/row/") || this.#collected.has(key)) continue;
      this.#collected.add(key);
      this.#rows.push(JSON.parse(value));
    }
  }

  #seen(): Evidence {
    this.#collect();
    return { durable: this.#disk.keys, rows: this.#rows, printer: this.#printer };
  }

  async #heal(): Promise<void> {
    this.#calm = true;
    // Sometimes the printer never responds again. The credit reserved for that printer's jobs must then be
    // charged or freed within a quarter of an hour after the box restarts.
    this.#printer.online = !this.#chance.is(0.25);
    await this.#time.pass(120_000);
    if (!this.#printer.online) {
      do await this.#time.pass(silentMs);
      while (!this.#box.life.alive || this.#time.now - this.#bornAt < silentMs);
      this.#check(this.#auditor.nothingReserved(this.#disk.keys));
      this.#printer.online = true;
    }
    this.#printer.clearJams();
    await this.#time.pass(25 * 60_000);
    this.#printer.clearJams();
    await this.#time.pass(10 * 60_000);
    this.#check(this.#auditor.atRest(this.#seen(), users));
  }

  /**
   * Releases all held jobs and sends one more to each queue. With enough credit and a working printer, all of
   * them must print.
   */
  async #everybodyPrints(): Promise<void> {
    this.#printer.sound = true;
    if (!this.#box.life.alive) await this.#time.pass(restartDelayMs.least + restartDelayMs.more);
    if (this.#auditor.hasQuotas)
      for (const command of removeQuotaCommands()) void this.#box.accounting.execute(command);
    this.#auditor.hasQuotas = false;
    this.#workload.payForAll();
    await this.#time.pass(shortlyMs);
    const waiting = this.#workload.waiting().map(({ title }) => title);
    const fresh = queues.map((mode) => this.#workload.send(mode, "proven"));
    await this.#time.pass(shortlyMs);
    const byCard = [
      ...waiting,
      ...fresh.filter((sent) => !printsAutomatically(sent)).map(({ title }) => title),
    ];
    for (const job of this.#workload.priced()) if (byCard.includes(job.title)) this.#workload.release(job);
    await this.#time.pass(allPrintedMs);
    this.#check(this.#auditor.checkPrinted([...waiting, ...fresh.map(({ title }) => title)], this.#seen()));
    this.#check(this.#auditor.atRest(this.#seen(), users));
  }

  #check(breaches: Iterable<string>): void {
    for (const breach of breaches) this.#violations.push(breach);
  }
}
