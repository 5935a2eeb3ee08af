// Checks the tills. Each receipt number is used once. Every opening amount of cash (float) and every cash
// count that a cashier entered is recorded. If the opening amount differs from the cash last left in the
// drawer, the difference is booked. The till's record of transactions passes verification.
import type { Row } from "#domain/money/ledger.ts";
import type { Till, TillLine } from "#domain/money/till.ts";
import type { Command } from "#state/commands.ts";
import {
  type Answer,
  type Check,
  commandIdOf,
  legOn,
  type Observation,
  type Report,
  refusalOf,
  sum,
} from "./observations.ts";

type LineRow = Row & { readonly till: TillLine };

interface Content {
  readonly cash: number;
  /** Total of cash, cheques and payment slips in the till. */
  readonly total: number;
}

interface Drawer {
  readonly lines: TillLine[];
  /** The drawer's content, as the sum of all transactions recorded for the till. */
  content: Content;
  /**
   * For each box, other amounts that this box might believe the cash drawer contains. After a till has been
   * moved to another box, a box that is cut off from the cluster can continue from the amount that it last
   * knew.
   */
  readonly byBox: Map<string, readonly Content[]>;
  wasCounted: boolean;
}

const distinct = (contents: readonly Content[]): readonly Content[] => [
  ...new Map(contents.map((each) => [`${each.cash} ${each.total}`, each])).values(),
];
const totalOf = ({ forms = {} }: TillLine): number => sum(Object.values(forms));
const contentAfter = ({ cash, total }: Content, rows: readonly LineRow[]): Content => ({
  cash: cash + sum(rows.map(({ till }) => till.forms?.cash ?? 0)),
  total: total + sum(rows.map(({ till }) => totalOf(till))),
});

export class TillCheck implements Check {
  readonly #drawers = new Map<string, Drawer>();
  readonly #commands = new Map<string, Command>();
  /**
   * Maps the number of each printed receipt to its command id. The map declared next does the same for
   * receipt numbers in the ledger.
   */
  readonly #onPaper = new Map<string, string>();
  readonly #inLedger = new Map<string, string>();
  /**
   * Till openings, deposits and cash counts that were confirmed to a cashier. The set declared next holds
   * those that have a ledger row.
   */
  readonly #confirmed = new Set<string>();
  readonly #booked = new Set<string>();
  readonly #report: Report;

  constructor(report: Report) {
    this.#report = report;
  }

  observe(observation: Observation): void {
    if (observation.kind === "request" && observation.command.id)
      this.#commands.set(observation.command.id, observation.command);
    if (observation.kind === "answer" && !refusalOf(observation.outcome)) this.#noteAnswer(observation);
    if (observation.kind !== "booking") return;
    if (observation.command.name === "set-till") this.#move(observation.command.till);
    const lines = observation.rows.filter((row): row is LineRow => "till" in row && row.till !== undefined);
    // First record all ledger rows of the tills, and only then apply them to the cash drawers, grouped by
    // command. The rows of one command are not always adjacent: a row for a till's closing, which moves no
    // money, can fall between them.
    for (const row of lines) this.#addLine(row);
    for (const [act, rows] of Map.groupBy(lines, commandIdOf)) this.#post(act, rows);
  }

  atRest(): void {
    for (const [receipt, act] of this.#onPaper)
      if (this.#inLedger.get(receipt) !== act)
        this.#report("tills", `receipt ${receipt} was handed out for ${act}, and no row says so`);
    for (const act of this.#confirmed)
      if (!this.#booked.has(act))
        this.#report("tills", `${this.#commands.get(act)?.name} ${act} was confirmed, and is in no line`);
  }

  #noteAnswer({ command: { name, id }, outcome }: Answer): void {
    if (id === undefined) return;
    if (name === "open-till" || name === "empty-till" || name === "close-till") this.#confirmed.add(id);
    const { receipt } = outcome as { receipt?: string };
    if (receipt !== undefined) this.#useNumber(this.#onPaper, receipt, id);
  }

  #useNumber(numbers: Map<string, string>, receipt: string, act: string): void {
    const other = numbers.get(receipt) ?? act;
    if (other !== act) this.#report("tills", `receipt ${receipt} is that of ${other} and of ${act}`);
    numbers.set(receipt, act);
  }

  #drawer(till: string): Drawer {
    const drawer = this.#drawers.get(till) ?? {
      lines: [],
      content: { cash: 0, total: 0 },
      byBox: new Map(),
      wasCounted: false,
    };
    this.#drawers.set(till, drawer);
    return drawer;
  }

  #addLine(row: LineRow): void {
    const { name, line, receipt, closing } = row.till;
    const { lines } = this.#drawer(name);
    if (line !== lines.length + 1)
      this.#report("tills", `line ${line} of ${name} follows line ${lines.length}`);
    lines.push(row.till);
    if (receipt !== undefined) this.#useNumber(this.#inLedger, receipt, commandIdOf(row));
    if (legOn(row, `till.${name}`) !== -totalOf(row.till))
      this.#report("tills", `line ${line} of ${name} moves another amount than its row`);
    if (!closing) return;
    const amounts = lines
      .slice(closing.first - 1, closing.last)
      .flatMap((each) => (each.receipt === undefined ? [] : [totalOf(each)]));
    if (closing.receipts !== amounts.length || closing.taken - closing.back !== sum(amounts))
      this.#report("tills", `the closing in line ${line} of ${name} does not have the sums of its lines`);
  }

  #move({ name, box }: Pick<Till, "name" | "box">): void {
    const { content, byBox } = this.#drawer(name);
    const known = [content, ...[...byBox.values()].flat()];
    byBox.set(box, distinct(known));
  }

  #post(act: string, rows: readonly LineRow[]): void {
    const { till, box } = rows[0] as LineRow;
    const drawer = this.#drawer(till.name);
    const command = this.#commands.get(act);
    // The till was moved between boxes. Its former box can report money that the cash count at its current
    // box did not find. That money is booked as missing, in a "difference" ledger row that precedes the row
    // for opening the till.
    const [first, ...rest] = rows;
    if (command?.name === "open-till" && first?.till.act === "difference" && drawer.wasCounted) {
      const after = contentAfter(drawer.content, [first]);
      if (drawer.byBox.get(box)?.some(({ cash, total }) => cash === after.cash && total === after.total)) {
        drawer.content = after;
        return this.#post(act, rest);
      }
    }
    // The till was possibly moved between boxes. If the cash was counted at its former box, an extra ledger
    // row follows the count. That row adjusts the drawer at the current box to the counted amount.
    const counted = rows.findIndex((row) => row.till.act === "counted");
    const own = counted < 0 ? rows : rows.slice(0, counted + 1);
    const add = (before: Content): Content => contentAfter(before, own);
    const surplus = sum(own.map((row) => legOn(row, "till-differences")));
    const fits = (before: Content): boolean => {
      if (command?.name === "close-till")
        return (
          surplus === sum(Object.values(command.counted)) - before.total && add(before).total === command.left
        );
      if (command?.name !== "open-till") return true;
      // The opening cash (float) of a new till or an empty drawer comes from the accountant, so it is not
      // booked as a cash difference.
      const isDifference = drawer.wasCounted && before.cash > 0;
      return add(before).cash === command.float && (!isDifference || surplus === command.float - before.cash);
    };
    const meant = [...(drawer.byBox.get(box) ?? []), drawer.content].filter(fits);
    if (meant.length === 0) {
      const { total } = drawer.content;
      this.#report(
        "tills",
        `${JSON.stringify(command)} takes the till from ${total} to ${add(drawer.content).total}, with a difference of ${surplus}`,
      );
    }
    this.#booked.add(act);
    drawer.byBox.set(box, distinct(meant.map(add)));
    drawer.content = contentAfter(drawer.content, rows);
    drawer.wasCounted ||= command?.name === "close-till";
  }
}
