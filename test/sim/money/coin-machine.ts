// The coin slot and the hoppers at a simulated terminal. The auditor is notified of each coin that falls in or out.
import type { CashControls, CashReports, Hopper } from "#devices/index.ts";
import type { BoxId } from "#domain/ids.ts";
import type { Link } from "../boxes/cluster.ts";
import type { RunTools, World } from "./world.ts";

export const coinValues = [10, 20, 50, 100];
/** Money counts hundredths of a cent. */
const perCent = 100;
const coinMs = 300;

type Reports = Omit<CashReports, "lost">;

interface Stock {
  readonly cents: number;
  left: number;
  given: number;
  stopsAt: number;
  /** A hopper notices that it is empty only when it fails to give a coin. */
  isEmpty: boolean;
}

export class SimCoinMachine {
  readonly #site: World;
  readonly #box: { readonly id: BoxId; readonly link: Link };
  /** Every coin that fell in, in cents. The box resumes from its place in this list. */
  readonly #taken: number[] = [];
  readonly #stocks: readonly Stock[];
  #reports: Reports | undefined;
  #reporting: Promise<unknown> = Promise.resolve();
  #isOpen = false;

  constructor(site: World, box: { readonly id: BoxId; readonly link: Link }) {
    this.#site = site;
    this.#box = box;
    this.#stocks = [50, 10].map((cents) => ({
      cents,
      left: site.chance.below(12),
      given: 0,
      stopsAt: 0,
      isEmpty: false,
    }));
  }

  connect(reports: Reports, { clock }: RunTools): void {
    const controls: CashControls = {
      admit: async (isOpen) => {
        await clock.sleep(20);
        this.#isOpen = isOpen;
        await this.#reporting;
      },
      takesMoney: true,
      values: coinValues,
      hoppers: this.#stocks.map((stock) => this.#toHopper(stock, clock)),
      trouble: undefined,
    };
    this.#reports = reports;
    this.#reporting = Promise.resolve();
    void this.#report(reports).then(() => reports.ready(controls));
  }

  /** An acceptor that is no longer polled rejects coins. */
  disconnect(): void {
    this.#reports = undefined;
    this.#isOpen = false;
  }

  /** Returns false if the coin falls through. */
  insert(cents: number): boolean {
    const { auditor, events } = this.#site;
    if (!this.#isOpen || !this.#reports) return false;
    this.#taken.push(cents);
    events.count(this.#box.link.up ? "coin" : "coin at a box that was cut off");
    auditor.observe({ kind: "coin", box: this.#box.id, amount: cents * perCent });
    void this.#report(this.#reports);
    return true;
  }

  pressLever(): void {
    this.#reports?.backAsked();
  }

  #report(reports: Reports): Promise<unknown> {
    this.#reporting = this.#reporting.then(() => {
      const amounts = this.#taken.slice(reports.position()?.["coins"] ?? 0);
      return amounts.length > 0
        ? reports.taken({ position: { coins: this.#taken.length }, amounts })
        : undefined;
    });
    return this.#reporting;
  }

  /** A hopper finishes its order even if the box crashes. */
  #toHopper(stock: Stock, clock: RunTools["clock"]): Hopper {
    const { time, auditor, events } = this.#site;
    const drop = (): void => {
      if (stock.left === 0) {
        if (!stock.isEmpty) events.count("hopper that ran empty");
        stock.isEmpty = true;
        return;
      }
      stock.left -= 1;
      stock.given += 1;
      events.count("change in coins");
      auditor.observe({ kind: "coin", box: this.#box.id, amount: -stock.cents * perCent });
    };
    return {
      name: `hopper-${stock.cents}`,
      cents: stock.cents,
      get canGive() {
        return !stock.isEmpty;
      },
      countDispensed: async () => {
        if (time.now < stock.stopsAt) await clock.sleep(stock.stopsAt - time.now);
        return stock.given;
      },
      give: (coins) => {
        for (let coin = 1; coin <= coins; coin++) time.at(coin * coinMs, drop);
        stock.stopsAt = time.now + (coins + 1) * coinMs;
        return clock.sleep(stock.stopsAt - time.now);
      },
    };
  }
}
