// Builds what screens show of a user's jobs: the list, a single job and the basket. Pure.
import { defined } from "#domain/defined.ts";
import { layoutOf } from "#domain/jobs/document.ts";
import { isSentTwice } from "#domain/jobs/duplicate-job.ts";
import { hasOnlyTypedName, lockOf } from "#domain/jobs/job.ts";
import { toRestView } from "#domain/jobs/job-rest.ts";
import { formatPageRanges } from "#domain/jobs/options/page-ranges.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal, lacksOnlyColorRight } from "#domain/refusal.ts";
import { sumBy } from "#domain/sum.ts";
import { nameUnusualSizes } from "#words/printing/page-sizes.ts";
import {
  affordableRows,
  chosenRows,
  findAlternativePrinter,
  isChecking,
  missingCreditFor,
  obstaclesOf,
  offerOf,
  type Person,
  pageLength,
  priceOf,
  type Row,
  refusalOf,
  rowsOnPage,
  ruledChangesOf,
  selectableRows,
  shownRows,
  spendableCreditOf,
  stopReasonsOf,
  totalPriceOf,
  type UserSession,
} from "./job-selection.ts";
import { reprintKeyOf } from "./list-keys.ts";
import { activityKey, payerKey, payerKeyInOptions } from "./payer-choice.ts";
import { hasPreview } from "./previewable-job.ts";
import { priceAtPrinter } from "./print-order.ts";
import type { Header, Options, OrderView, RowView, ScreenOf } from "./screen.ts";
import { readingMs, type TerminalSession } from "./states-and-timeouts.ts";
import { sanitizeText } from "./text/cell-text.ts";
import { mayChangeActivity } from "./transitions/activity-transitions.ts";
import { chosenOptions, listOptionChoices } from "./transitions/finishing-transitions.ts";
import { confirmsByCard } from "./transitions/job-list-transitions.ts";
import { payerOfCopies, payerOfRows, sharedPayerOf, toPayerState } from "./transitions/payer-transitions.ts";
import {
  hasColor,
  hasSeveralPages,
  listFinishings,
  mayPrintTwoSided,
  ruledSidesOf,
} from "./transitions/print-option-transitions.ts";
import { waysViewOf } from "./ways-out.ts";

/**
 * Returns a title for a screen that others can see: only its first letter, if the user hides their titles.
 */
export function titleFor({ titlesHidden }: { readonly titlesHidden?: boolean }, title: string): string {
  const [first] = Array.from(sanitizeText(title));
  return titlesHidden && first !== undefined ? `${first}•••` : title;
}

/** Returns a listed job's title. Another user's document has its owner's name in front. */
const titleOf = (person: Person, { job: { owner, title } }: Row): string =>
  owner ? `${owner.name} · ${titleFor(person, title)}` : titleFor(person, title);

const rowView =
  (visit: UserSession) =>
  (row: Row): RowView => ({
    ...rowFacts(row),
    title: titleOf(visit.person, row),
    ...defined({ paidBy: sharedPayerOf(visit, row) }),
  });

function rowFacts(row: Row): Omit<RowView, "title"> {
  const offer = offerOf(row);
  const price = priceOf(row);
  const refusal = refusalOf(row);
  const obstacles = obstaclesOf(row);
  const stopped = stopReasonsOf(row);
  const nearest = findAlternativePrinter(row);
  const leavesOut = offer?.leavesOut;
  const lock = lockOf(row.job);
  const ruled = ruledChangesOf(row);
  const impressions = price?.impressions ?? row.job.document?.facts?.pages.length;
  return {
    job: row.job.id,
    ...(row.job.owner ? { owner: row.job.owner.name } : {}),
    chosen: row.chosen,
    // The sides of a rest are no multiple of its copies.
    copies: row.ticket.resumeAt ? 1 : row.ticket.copies,
    ...defined({ rest: toRestView({ ...row.job, ticket: row.ticket }) }),
    ...defined({ pageSizes: nameUnusualSizes(row.job, row.ticket) }),
    checking: isChecking(row),
    color: price ? price.impressionsColor > 0 : hasColor(row),
    ...defined({ impressions, colorEstimated: price && row.job.document?.facts?.estimated }),
    ...(price?.impressionsColor ? { impressionsColor: price.impressionsColor } : {}),
    ...defined({ reflow: price && row.job.document?.facts?.reflow }),
    ...(offer ? { printer: offer.printer } : {}),
    ...(price ? { price: price.total, ...defined({ offer: price.offered, resized: price.resized }) } : {}),
    ...defined({ refusal, obstacles: obstacles.length > (refusal ? 1 : 0) ? obstacles : undefined }),
    ...(stopped ? { stopped } : {}),
    ...(price && leavesOut && leavesOut.length > 0 ? { leavesOut } : {}),
    ...(offer?.away ? { away: offer.away } : {}),
    ...(ruled.length > 0 ? { ruled } : {}),
    ...defined({ activity: row.job.activityLabel, ruledActivity: priceOf(row)?.ruled?.activity }),
    ...(nearest ? { nearest } : {}),
    ...(isSentTwice(row.job) ? { sentTwice: true } : {}),
    ...(hasOnlyTypedName(row.job) ? { unverified: true } : {}),
    ...(price && price.sheets < price.impressions ? { twoSided: true } : {}),
    ...(lock ? { lock } : {}),
  };
}

export function listView(visit: UserSession, header: Header): ScreenOf<"list"> {
  const chosen = chosenRows(visit);
  const length = pageLength(visit);
  const pages = visit.rows.length > rowsOnPage ? Math.ceil(visit.rows.length / length) : 1;
  const documents = visit.kept?.map(({ id: job, title }) => ({ job, title: titleFor(visit.person, title) }));
  return {
    state: "list",
    rows: shownRows(visit).map(rowView(visit)),
    ...(pages > 1 ? { allRows: visit.rows.map(rowView(visit)) } : {}),
    jobs: visit.rows.length,
    unlisted: visit.unlisted,
    chosen: chosen.length,
    choosable: selectableRows(visit).length,
    total: totalPriceOf(chosen),
    page: Math.floor(visit.from / length) + 1,
    pages,
    ...(spendableCreditOf(visit) !== undefined && !visit.person.guest ? { prepays: true } : {}),
    ...(documents?.[0] ? { kept: { documents, ...defined({ key: reprintKeyOf(visit) }) } } : {}),
    ...payerOfCopies(visit),
    ...header,
  };
}

function findActivityKeys(visit: UserSession, row: Row): string | undefined {
  if (!mayChangeActivity(row)) return undefined;
  return listOptionChoices(row).length > 0 || toPayerState(visit, [row]) ? payerKey + activityKey : payerKey;
}

export function jobView(
  session: TerminalSession,
  visit: UserSession,
  row: Row,
  now: number,
): Omit<ScreenOf<"job">, "state" | keyof Header> {
  const { ticket } = row;
  const price = priceOf(row);
  const missing = price ? missingCreditFor(visit, [row]) : 0;
  const otherColor = visit.otherColor?.offer?.answer;
  return {
    row: rowView(visit)(row),
    ...payerOfRows(visit, [row], listOptionChoices(row).length > 0 ? payerKey + payerKeyInOptions : payerKey),
    ...defined({ activityKeys: findActivityKeys(visit, row) }),
    options: {
      copies: ticket.copies,
      otherPrinter: session.printers.length > 1,
      ...defined({
        sheets: price?.sheets,
        otherColorPrice: isRefusal(otherColor) ? undefined : otherColor?.total,
      }),
      ...(visit.payers?.choices.length === 2 && !row.job.owner ? { payers: visit.payers.choices } : {}),
      ...(row.job.owner ? {} : changeableOptions(row)),
      ...(ticket.resumeAt ? { pages: `${ticket.resumeAt.page}-` } : {}),
    },
    ...(missing > 0 ? { missing: money(missing) } : {}),
    ...waysViewOf(row),
    ...(hasPreview(row) ? { hasPreview: true } : {}),
    ...(price && missing === 0 && confirmsByCard(visit) ? { takesCard: true } : {}),
    repriced: wasRecentlyRepriced(visit, now),
  };
}

/**
 * Returns the colour choices for a listed job. There are none if a rule forces black and the user may not
 * override that rule.
 */
function colorsOf(row: Row): Pick<Options, "color" | "offers"> {
  if (!hasColor(row)) return {};
  if (ruledChangesOf(row).includes("black"))
    return offerOf(row)?.keepsColor ? { color: "monochrome", offers: "color" } : {};
  const refusal = refusalOf(row);
  return { color: row.ticket.color, ...(refusal && lacksOnlyColorRight(refusal) ? { offers: "black" } : {}) };
}

/** Returns the colour and the sides as they will print, whatever the ticket asks for. */
function printedOptionsOf(row: Row): Pick<Options, "color" | "offers" | "sides" | "imposed"> {
  const { leavesOut = [] } = offerOf(row) ?? {};
  const colors = colorsOf(row);
  const lacksColor = colors.color !== undefined && leavesOut.includes("color");
  const sides = leavesOut.includes("sides") ? "one-sided" : ruledSidesOf(row);
  const imposed = [lacksColor && ("color" as const), sides !== row.ticket.sides && ("sides" as const)].filter(
    (each) => each !== false,
  );
  return {
    ...(lacksColor ? { color: "monochrome" } : colors),
    ...(mayPrintTwoSided(row) ? { sides } : {}),
    ...(imposed.length > 0 ? { imposed } : {}),
  };
}

const changeableOptions = (row: Row): Partial<Options> => ({
  ...printedOptionsOf(row),
  ...(listFinishings(row).length > 1
    ? { finishing: row.ticket.finishing ?? "none", finishings: listFinishings(row) }
    : {}),
  ...(hasSeveralPages(row)
    ? { pages: formatPageRanges(row.ticket.pageRanges), layout: layoutOf(row.ticket) }
    : {}),
  ...(listOptionChoices(row).length > 0 ? { printOptions: chosenOptions(row) } : {}),
});

export function basketView(
  session: TerminalSession,
  visit: UserSession,
  now: number,
): Omit<ScreenOf<"basket">, "state" | keyof Header> {
  const rows = chosenRows(visit);
  const total = totalPriceOf(rows);
  const missing = missingCreditFor(visit, rows);
  const payable = affordableRows(visit, rows);
  return {
    rows: rows.map(rowView(visit)),
    ...payerOfRows(visit, rows, confirmsByCard(visit) ? undefined : payerKey),
    total,
    impressions: totalImpressions(rows),
    otherPrinter: session.printers.length > 1 && !confirmsByCard(visit),
    ...(confirmsByCard(visit) ? { digitsChoose: true } : {}),
    repriced: wasRecentlyRepriced(visit, now),
    ...(missing > 0 ? { missing } : {}),
    ...(payable.length > 0 && confirmsByCard(visit) ? { takesCard: true } : {}),
    ...(missing > 0 && payable.length > 0
      ? {
          covered: {
            count: payable.length,
            impressions: totalImpressions(payable),
            total: totalPriceOf(payable),
          },
        }
      : {}),
  };
}

export function orderView(
  { printers }: TerminalSession,
  visit: UserSession,
  rows: readonly Row[],
  now: number,
): OrderView {
  const payable = affordableRows(visit, rows);
  const missing = missingCreditFor(visit, rows);
  const compared = rows.length > 0 ? rows : visit.rows;
  return {
    rows: rows.map(rowView(visit)),
    count: payable.length,
    impressions: totalImpressions(payable),
    total: totalPriceOf(payable),
    ...(missing > 0 ? { missing } : {}),
    repriced: wasRecentlyRepriced(visit, now),
    printers: printers.map((printer) => priceAtPrinter(compared, printer)),
  };
}

const totalImpressions = (rows: readonly Row[]): number =>
  sumBy(rows, (row) => priceOf(row)?.impressions ?? 0);

/** Says whether to show the "price changed" note. It is shown for longer than confirmation is blocked. */
const wasRecentlyRepriced = (visit: UserSession, now: number): boolean =>
  visit.repricedAt !== undefined && now < visit.repricedAt + 10 * readingMs;
