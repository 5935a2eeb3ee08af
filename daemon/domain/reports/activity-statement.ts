// What an activity's statement is made of: one entry for each job and each refund, and its items by paper and price.
import type { JobId, UserId } from "../ids.ts";
import type { PriceLine } from "../jobs/charges/price.ts";
import { areaOf, dimensionsOf, type PageSize } from "../jobs/paper/paper-size.ts";
import { listPrintedPapers, type PrintedPaper, toPrintedPaper } from "../jobs/paper/printed-papers.ts";
import type { JobRow, Service } from "../money/ledger.ts";
import { sumBy, totalAmount } from "../sum.ts";
import type { SumsQuery } from "./report.ts";

/**
 * In the order of a statement. `factor` is a discount or a surcharge, and `other` what the ledger does not itemise.
 * The last two have only `ownMoney`: they correct who paid a job of an earlier statement.
 */
const itemKinds = [
  "paper",
  "scan",
  "fax",
  "sheets",
  "finishing",
  "factor",
  "other",
  "refund",
  "to-credit",
  "from-credit",
] as const;

export interface StatementItem {
  readonly kind: (typeof itemKinds)[number];
  /** Set on the kind `paper`. */
  readonly paper?: PageSize & { readonly color: boolean };
  /** Printed pages, as reports count them. Negative for a job that left the activity after its month was closed. */
  readonly pages: number;
  /** The price of one page. Absent if the job has several papers and only their total is known. */
  readonly price?: number;
  readonly amount: number;
  /** The part of `amount` that people paid from their own credit. */
  readonly ownMoney?: number;
  /** The VAT in the prices when the job ended, in permille. Absent if the ledger does not say. */
  readonly vatRate?: number;
}

export interface ActivityEntry {
  readonly activity: string;
  readonly job?: JobId;
  readonly isRefund: boolean;
  /** The date under which reports count it. */
  readonly at: number;
  /** When the job ended. It is earlier than the month for a late move, and may be for a refund. */
  readonly endedAt: number;
  readonly service: Service;
  readonly user?: UserId;
  /** False once the ledger has deleted its owner's login. */
  readonly isNamed: boolean;
  readonly title: string;
  /** The activity under which the job ended, if it is another. */
  readonly movedFrom?: string;
  readonly items: readonly StatementItem[];
}

/** Without `only.activity`, it selects the entries of all activities. `skip` and `maxLines` count entries. */
export type ActivityEntriesQuery = Omit<SumsQuery, "by" | "order" | "keys"> & { readonly maxLines: number };

export const sumItems = (items: readonly StatementItem[]): Pick<StatementItem, "pages" | "amount"> => ({
  pages: sumBy(items, ({ pages }) => pages),
  amount: totalAmount(items),
});

export const sumOwnMoney = (items: readonly StatementItem[]): number =>
  sumBy(items, ({ ownMoney = 0 }) => ownMoney);

export const isPayerCorrection = ({ kind }: StatementItem): boolean =>
  kind === "to-credit" || kind === "from-credit";

/**
 * Divides what a job's owner paid among its items, in proportion to their amounts and without a remainder. If they have
 * no amount, only the job's payer has changed, which is an item of its own.
 */
export function withOwnMoney(items: readonly StatementItem[], paid: number): readonly StatementItem[] {
  const total = totalAmount(items);
  if (paid === 0) return items;
  if (total === 0)
    return [
      ...items.filter(({ pages, amount }) => pages !== 0 || amount !== 0),
      { kind: paid > 0 ? "to-credit" : "from-credit", pages: 0, amount: 0, ownMoney: paid },
    ];
  const shareOfFirst = (n: number): number => Math.round((paid / total) * totalAmount(items.slice(0, n)));
  return items.map((item, i) => ({ ...item, ownMoney: shareOfFirst(i + 1) - shareOfFirst(i) }));
}

/**
 * Rounds a statement's lines to whole coins. Each line carries its remainder on to the next of its VAT rate, so that
 * they add up to that rate's rounded total.
 */
export function roundLines(lines: readonly StatementItem[], coin: number): StatementItem[] {
  const round = (amount: number): number => Math.round(amount / coin) * coin;
  const sums = new Map<number | undefined, { amount: number; ownMoney: number }>();
  return lines.map((line) => {
    const before = sums.get(line.vatRate) ?? { amount: 0, ownMoney: 0 };
    const after = { amount: before.amount + line.amount, ownMoney: before.ownMoney + (line.ownMoney ?? 0) };
    sums.set(line.vatRate, after);
    return {
      ...line,
      amount: round(after.amount) - round(before.amount) || 0,
      ownMoney: round(after.ownMoney) - round(before.ownMoney) || 0,
    };
  });
}

const toPaperItem = ({ pages, ...paper }: PrintedPaper, amount?: number): StatementItem => ({
  kind: "paper",
  paper,
  pages,
  ...(amount === undefined ? { amount: 0 } : { price: Math.round(amount / pages), amount }),
});

function toItem(line: PriceLine): StatementItem {
  if (line.impressions > 0) return toPaperItem(toPrintedPaper(line), line.amount);
  const kind = line.group !== undefined ? "factor" : line.finished !== undefined ? "finishing" : "sheets";
  return { kind, pages: 0, amount: line.amount };
}

/**
 * Divides the pages and the cost that reports count for a job into items, which always add up to both. The lines of
 * its price are used only if they do. Offered pages count at list price, so their deduction is left out.
 */
export function itemizeJob(
  { pages, amount }: Pick<StatementItem, "pages" | "amount">,
  job: Pick<JobRow, "service" | "lines" | "report">,
): StatementItem[] {
  if (pages < 0)
    return itemizeJob({ pages: -pages, amount: 0 - amount }, job).map((item) => ({
      ...item,
      pages: 0 - item.pages,
      amount: 0 - item.amount,
    }));
  const { service, lines = [] } = job;
  if (service === "scan" || service === "fax") return [{ kind: service, pages, amount }];
  const priced = lines.filter(({ offered }) => offered === undefined).map(toItem);
  const listed = sumItems(priced);
  if (listed.pages === pages && listed.amount === amount) return priced;
  const papers = listPrintedPapers(job);
  if (sumBy(papers, (paper) => paper.pages) !== pages || pages === 0)
    return [{ kind: "other", pages, amount }];
  if (papers.length === 1 || amount === 0) return papers.map((paper) => toPaperItem(paper, amount));
  return [...papers.map((paper) => toPaperItem(paper)), { kind: "other", pages: 0, amount }];
}

const areaOfItem = ({ paper }: StatementItem): number => areaOf((paper && dimensionsOf(paper)) ?? [1e6, 1e6]);

/** Small papers come first, and black before colour. */
export const compareItems = (a: StatementItem, b: StatementItem): number =>
  itemKinds.indexOf(a.kind) - itemKinds.indexOf(b.kind) ||
  areaOfItem(a) - areaOfItem(b) ||
  Number(a.paper?.color ?? 0) - Number(b.paper?.color ?? 0) ||
  (a.price ?? 0) - (b.price ?? 0);
