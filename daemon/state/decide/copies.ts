// Books what was made at a copier: pages that came out already, so that nothing is refused. What a person's credit does not cover is listed.
import { type Account, left, post } from "../../domain/account.ts";
import type { Copier, CopierReview, CopierService } from "../../domain/copier.ts";
import { defined } from "../../domain/defined.ts";
import type { Tally } from "../../domain/document.ts";
import { takenFromGrants } from "../../domain/grant.ts";
import {
  type CopierName,
  copyingOf,
  type JobId,
  type PrinterName,
  type QueueName,
  revenue,
  userAccount,
  type UserId,
} from "../../domain/ids.ts";
import type { JobReport } from "../../domain/ledger.ts";
import { type Money, money, zero } from "../../domain/money.ts";
import { type OwnPrices, type PriceProfile, pricesFor, type Quote, quoteCopies } from "../../domain/price.ts";
import { type CountedUse, noUse, quotaUseOf } from "../../domain/quota-usage.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import { judgeRight, type PrinterFunction } from "../../domain/right.ts";
import { functionOf } from "../../domain/scan.ts";
import { hasChoice } from "../../domain/unit.ts";
import type { User } from "../../domain/user.ts";
import { activityOf } from "../activities.ts";
import { keys } from "../keys.ts";
import type { View } from "../view.ts";
import type { CommandOf, CommandTable } from "./command-table.ts";
import { type CopyVerdict, judgeCopies } from "./copy-rules.ts";
import { endOf, hasEnded } from "./ending.ts";
import { accountNow } from "./grants.ts";
import { contraLeg, customerLeg, whose } from "./legs.ts";
import { defaultPrice } from "./prices.ts";
import { attribute, countUse } from "./quota-counts.ts";
import type { EarlierRows } from "./repeat.ts";
import { settlingOf } from "./settle.ts";
import { taxCharge } from "./vat.ts";

export interface CopyCommands {
  /**
   * Books pages that a copier counted, once for each `job`. Without a `user` they are listed and not charged, for the reason in
   * `review`.
   */
  "book-copies": {
    input: {
      copier: CopierName;
      job: JobId;
      number: number;
      service: CopierService;
      /** The fax went by mail: its right is `ifax`. */
      isInternetFax?: true;
      /** Word for the pages in lists, in the language of the box. */
      title: string;
      sides: Tally;
      user?: UserId;
      /** Activity that the person chose at the terminal. */
      activity?: string;
      review?: CopierReview;
      /** Faxes that came in: counted for no user, without a price, and not listed. */
      received?: true;
      /** Time of the last page, ms since 1970, by which rules about hours are judged. Absent: now. */
      madeAt?: number;
    };
    answer: CopiesAnswer;
  };
}

export interface CopiesAnswer {
  readonly impressions: number;
  readonly charged: Money;
  readonly review?: CopierReview;
  /** True where it was booked before, whatever was charged then. */
  readonly isRepeat?: true;
}

export const copyCommands: CommandTable<CopyCommands> = {
  "book-copies": {
    decide: bookCopies,
    level: 2,
    // A box sees what its copiers count, as it sees what its printers print.
    observer: "nothing",
    permission: "none",
    offline: "never",
    repeat: "by-id",
  },
};

type Command<N extends keyof CopyCommands> = CommandOf<CopyCommands, N>;

/** More than a copier makes between two looks at its counters: a number beyond is no count. */
const mostCopied = 100_000;

/** Charges counted pages as far as the credit covers them, and writes their row of the ledger, once for each `job`. */
function bookCopies(
  command: Command<"book-copies">,
  view: View,
  _stamp: unknown,
  past: EarlierRows,
): CopiesAnswer | Refusal {
  const { job, service, sides, by } = command;
  const count = sides.reduce((sum, each) => sum + each.count, 0);
  if (
    !sides.every((each) => Number.isSafeInteger(each.count) && each.count >= 0) ||
    count === 0 ||
    count > mostCopied
  )
    return refuse("bad-input", { field: "pages", detail: "too-many", n: mostCopied });
  // The command is repeated after an answer that was lost.
  if (hasEnded(view, job, past)) return { impressions: count, charged: zero, isRepeat: true };
  const copier = copierNamed(view, command.copier);
  const user = command.user === undefined ? undefined : view.get(keys.user(command.user));
  const own = pricesThere(view, copier, user);
  const whole = quoteCopies(service, sides, own);
  const verdict =
    user && service === "copy"
      ? judgeCopies(view, { copier, user, own, sides, at: command.madeAt ?? view.at })
      : undefined;
  const activity = user && (verdict?.activity ?? activityOf(view, user, command.activity));
  if (
    user &&
    command.activity !== undefined &&
    activity === command.activity &&
    user.lastActivity !== activity &&
    hasChoice(user)
  )
    view.put(keys.user(user.id), { ...user, lastActivity: activity });
  const counted = user && countedUseOf(view, user, activity, service, whole);
  const { quote, charged } = user
    ? charge(view, { command, user, activity, counted, own, whole })
    : { quote: whole, charged: zero };
  const review =
    command.review ??
    reviewOf(view, copier, user, { command, quote, whole, isRuledOut: isRuledOut(verdict, sides) });
  const color = sides.reduce((sum, each) => sum + (each.color ? each.count : 0), 0);
  view.append(endOf(job), {
    kind: "job",
    job,
    number: command.number,
    spoolBox: view.box,
    service,
    by,
    queue: copier.name as string as QueueName,
    printer: copier.printer ?? (copier.name as string as PrinterName),
    ...(user ? { user: user.id, login: user.login } : {}),
    named: "",
    strength: user ? ("proven" as const) : ("none" as const),
    title: command.title,
    ended: "completed" as const,
    impressions: count,
    impressionsColor: color,
    sheets: whole.sheets,
    charged,
    verified: true,
    reservation: copyingOf(job),
    ...defined({
      price: charged < whole.total && !command.received ? whole.total : undefined,
      activity,
      review,
      counted,
    }),
    report: reportOf(user, sides),
  });
  return { impressions: count, charged, ...defined({ review }) };
}

interface Charge {
  readonly command: Command<"book-copies">;
  readonly user: User;
  readonly activity: string | undefined;
  readonly counted: CountedUse | undefined;
  readonly own: OwnPrices;
  readonly whole: Quote;
}

/** Charges as many pages as the credit covers, the cheapest first, and counts all of them in the quotas. */
function charge(
  view: View,
  { command, user, activity, counted, own, whole }: Charge,
): { readonly quote: Quote; readonly charged: Money } {
  const { job, service, sides, by } = command;
  const known = view.get(keys.account(userAccount(user.id)));
  const quotas = counted ? countUse(view, counted) : [];
  const before = known && accountNow(view, user, known);
  const quote = before ? covered(before, service, sides, { own, whole }) : undefined;
  if (!before || !quote || quote.total === 0) return { quote: quote ?? whole, charged: zero };
  const after = post(before, money(-quote.total));
  view.put(keys.account(after.id), after);
  const grants = takenFromGrants(before, after);
  const { vat = 0 } = own;
  view.append(settlingOf(copyingOf(job)), {
    kind: "charge",
    by,
    legs: [customerLeg(after, money(-quote.total)), contraLeg(revenue, money(-quote.total))],
    ...whose(user),
    ...defined({ activity }),
    reservation: copyingOf(job),
    job,
    lines: quote.lines,
    ...(grants.length > 0 ? { grants } : {}),
    ...(quotas.length > 0 ? { quotas } : {}),
    ...taxCharge(view, { before, after, permille: vat }),
  });
  return { quote, charged: quote.total };
}

function covered(
  account: Account,
  service: CopierService,
  sides: Tally,
  { own, whole }: { readonly own: OwnPrices; readonly whole: Quote },
): Quote {
  const credit = Math.max(0, left(account));
  if (!account.limited || whole.total <= credit) return whole;
  let paid: Tally = [];
  const costOf = (each: Tally[number]): number => quoteCopies(service, [{ ...each, count: 1 }], own).total;
  for (const each of sides.toSorted((a, b) => costOf(a) - costOf(b))) {
    // The largest number that is still covered, by halves.
    let fits = 0;
    let beyond = each.count + 1;
    while (beyond - fits > 1) {
      const half = Math.floor((fits + beyond) / 2);
      if (quoteCopies(service, [...paid, { ...each, count: half }], own).total <= credit) fits = half;
      else beyond = half;
    }
    if (fits > 0) paid = [...paid, { ...each, count: fits }];
  }
  return quoteCopies(service, paid, own);
}

/** All that came out counts, also beyond a limit. A scan and a fax take no paper. */
function countedUseOf(
  view: View,
  user: User,
  activity: string | undefined,
  service: CopierService,
  whole: Quote,
): CountedUse | undefined {
  const { quotas } = attribute(view, user, activity);
  return (
    quotas && { use: service === "copy" ? quotaUseOf(whole) : { ...noUse, amount: whole.total }, quotas }
  );
}

const isRuledOut = (verdict: CopyVerdict | undefined, sides: Tally): boolean =>
  verdict !== undefined &&
  !(sides.some(({ color, count }) => color && count > 0) ? verdict.allowsColor : verdict.allowed);

interface CopyReview {
  readonly command: Command<"book-copies">;
  readonly quote: Quote;
  readonly whole: Quote;
  /** A rule of the place refuses these copies. */
  readonly isRuledOut: boolean;
}

function reviewOf(
  view: View,
  copier: Copier,
  user: User | undefined,
  { command: { service, sides, received, isInternetFax }, quote, whole, isRuledOut }: CopyReview,
): CopierReview | undefined {
  if (!user) return received ? undefined : "copied-by-nobody";
  const hasColor = service === "copy" && sides.some(({ color, count }) => color && count > 0);
  const isAllowed =
    service === "scan"
      ? mayScan(view, copier, user)
      : mayUse(view, copier, user, isInternetFax ? "ifax" : service);
  if (isRuledOut || !isAllowed || (hasColor && !mayUse(view, copier, user, "copy-color")))
    return "copied-without-right";
  return quote.impressions < whole.impressions ? "copied-beyond-credit" : undefined;
}

type Reads = Pick<View, "get" | "at">;

/** Says whether a group of the person may use this function of the copier: by the ticks of the printer that is the same machine. */
export function mayUse(
  view: Pick<Reads, "get">,
  copier: Copier,
  { groups = [] }: User,
  wanted: PrinterFunction,
): boolean {
  const rights = view.get(keys.rights);
  return rights === undefined || judgeRight(rights, groups, wanted, machineOf(view, copier)).allowed;
}

/** Says whether a person may scan to any destination: a counter does not tell where a scan went. */
export const mayScan = (view: Pick<Reads, "get">, copier: Copier, user: User): boolean =>
  Object.values(functionOf).some((each) => mayUse(view, copier, user, each));

/** Copier of this name; for a scanner that is no copier, one without an interface. */
export const copierNamed = (view: Pick<Reads, "get">, name: CopierName): Copier =>
  view.get(keys.copier(name)) ?? { name, address: "", interface: "none" };

const machineOf = (view: Pick<Reads, "get">, { name, printer }: Copier) =>
  (printer === undefined ? undefined : view.get(keys.printer(printer))) ?? {
    name: name as string as PrinterName,
  };

/** Prices of a person at a copier: its own profile, else that of its printer. */
export function pricesThere(view: Reads, copier: Copier, user: User | undefined): OwnPrices {
  const name =
    copier.price ??
    (copier.printer === undefined ? undefined : view.get(keys.printer(copier.printer))?.price) ??
    defaultPrice;
  const profile: PriceProfile = view.get(keys.price(name)) ?? { name, mono: zero, color: zero, sizes: {} };
  const own = pricesFor(profile, view.at, user?.groups);
  const isFree =
    user !== undefined && view.get(keys.rights) !== undefined && mayUse(view, copier, user, "free");
  return isFree ? { ...own, group: { name: "free", permille: 0 } } : own;
}

function reportOf(owner: User | undefined, tally: Tally): JobReport {
  const sides: Record<string, [number, number]> = {};
  for (const { size, color, count } of tally) {
    const [mono, colored] = sides[size] ?? [0, 0];
    sides[size] = color ? [mono, colored + count] : [mono + count, colored];
  }
  return {
    ...defined({ department: owner?.department }),
    groups: owner?.groups ?? [],
    ...(owner?.visit === undefined ? {} : { visit: true as const }),
    sides,
    twoSided: 0,
  };
}
