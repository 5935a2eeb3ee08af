// The list of the terminal without scripts, and the page that comes before a print if there is more to read. Pure.

import { money } from "#domain/money/money.ts";
import { sumBy } from "#domain/sum.ts";
import {
  exceedOfferTogether,
  offerSentences,
  priceOrOfferedText,
  sumOffered,
  totalOrOfferedText,
  withPrice,
} from "#words/money/offered-pages.ts";
import { paidBySentence, payerLabel } from "#words/money/purses.ts";
import { hintSentences } from "#words/printing/document-hints.ts";
import { describeInk } from "#words/printing/ink.ts";
import { missingSentence } from "#words/printing/photocopy-sentences.ts";
import { needsBlackKey, wayLabel, whereToPaySentence } from "#words/printing/release-steps.ts";
import { shortAddressText } from "#words/short-address.ts";
import type { OrderView, RowView, ScreenOf } from "../screen.ts";
import {
  costText,
  obstacleTexts,
  outlookTexts,
  printerText,
  problemText,
  titleText,
  usableText,
} from "../viewer.ts";
import { photocopyKey } from "./copier-pages.ts";
import {
  type DocumentRow,
  keypadKey,
  type Optional,
  offerChoices,
  type PanelKey,
  type PanelPage,
  type PanelViewer,
  paginate,
} from "./page.ts";

type ReviewScreen = ScreenOf<"job" | "basket">;

export function listPage(screen: ScreenOf<"list">, viewer: PanelViewer): PanelPage {
  const { say, language, origin } = viewer;
  const rows = screen.allRows ?? screen.rows;
  const others = [
    photocopyKey(screen, viewer),
    screen.coins?.returnable && ({ label: say("kiosk.coins.return"), action: { on: "give-back" } } as const),
  ].filter((key) => typeof key === "object");
  const gap = screen.noPrinter ? "screen.list.no-printer" : screen.cutOff && "screen.list.cut-off";
  if (rows.length === 0)
    return {
      heading: say(screen.noPrinter ? "kiosk.printer.none" : "kiosk.list.none"),
      sentences: [
        gap ? say(gap) : origin && say("screen.list.fetch", { address: shortAddressText(language, origin) }),
        screen.ownerlessCopies && say("photocopy.ownerless.list"),
      ],
      choices: others,
    };
  // The foot has room for one further key. Any other follows the documents, like the count of those left out.
  const unlisted = screen.unlisted > 0 ? [say("screen.list.unlisted", { n: screen.unlisted })] : [];
  const isInFoot = others.length === 1 && !paginate(rows, viewer).more;
  const { shown, more } = paginate<DocumentRow>(
    [
      ...rows.map((row) => toDocumentRow(row, screen, viewer)),
      ...unlisted.map((detail) => ({ title: "", detail, price: "", key: undefined })),
      ...(isInFoot ? [] : others).map((key) => ({ title: "", detail: "", price: "", key })),
    ],
    viewer,
  );
  const printable = rows.filter((row) => isPrintable(row) && !row.sentTwice && !row.unverified);
  const printAll = withPrice(
    say("scriptless.print-all"),
    totalOrOfferedText(viewer, sumPrices(printable), printable),
  );
  return {
    ...(screen.ownerlessCopies && { title: say("photocopy.ownerless.list") }),
    documents: shown,
    middle: more || (isInFoot ? others[0] : printable.length > 0 && countDocuments(printable, viewer)),
    right: printable.length > 0 && printKey(printAll, printable),
  };
}

const isPrintable = ({ price, lock, away }: RowView): boolean => price !== undefined && !lock && !away;

const sumPrices = (rows: readonly RowView[]) => money(sumBy(rows, ({ price = 0 }) => price));

const countDocuments = (rows: readonly RowView[], { say }: PanelViewer): string =>
  [
    say("kiosk.copier.list", { n: rows.length }),
    say("screen.pages", { n: sumBy(rows, ({ impressions = 0 }) => impressions) }),
  ].join("\n");

const listTerms = (rows: readonly RowView[]) =>
  rows.map(({ job, price, printer, impressions, paidBy }) => [
    job,
    price,
    printer,
    impressions,
    paidBy?.purse,
  ]);

const printKey = (label: string, rows: readonly RowView[]): PanelKey => ({
  label,
  action: { on: "documents", jobs: rows.map(({ job }) => job), total: sumPrices(rows) },
  terms: listTerms(rows),
});

function toDocumentRow(row: RowView, { order }: ScreenOf<"list">, viewer: PanelViewer): DocumentRow {
  const { say } = viewer;
  const title = titleText(viewer, row.title);
  if (isPrintable(row))
    return {
      title,
      detail: describeDocument(row, order, viewer),
      price: priceOrOfferedText(viewer, row),
      key: printKey(say("kiosk.print"), [row]),
    };
  const canGoOn = row.lock || (row.refusal && !row.away);
  return {
    title,
    detail: row.refusal && !row.away ? problemText(viewer, row.refusal) : costText(viewer, row),
    price: "",
    key: canGoOn ? { label: say("kiosk.on"), action: { on: "documents", jobs: [row.job] } } : undefined,
  };
}

function describeDocument(row: RowView, order: OrderView | undefined, viewer: PanelViewer): string {
  const { say, language } = viewer;
  return [
    row.sentTwice && say("job.twice"),
    row.unverified && say("job.unverified"),
    row.impressions && say("screen.pages", { n: row.impressions }),
    row.pageSizes,
    describeInk(language, row),
    row.twoSided && say("sides.two-sided-long-edge"),
    order && order.printers.length > 1 && printerText(viewer, row.printer),
    row.paidBy && payerLabel(language, row.paidBy),
  ]
    .filter(Boolean)
    .join(" · ");
}

const rowsOf = (screen: ReviewScreen): readonly RowView[] =>
  screen.state === "job" ? [screen.row] : screen.rows;

/** Says whether there is something to read or to choose that the list had no room for. */
export const needsReview = (screen: ReviewScreen, viewer: PanelViewer): boolean =>
  screen.payer?.keys !== undefined || listWarnings(screen, viewer).length > 0;

function listWarnings(screen: ReviewScreen, viewer: PanelViewer): string[] {
  const { say, money, language } = viewer;
  const { missing, usable } = screen;
  const rows = rowsOf(screen);
  const covered = screen.state === "basket" && screen.covered;
  const ways =
    screen.state === "job" && !screen.cards && !screen.slot && !screen.takesCoins ? (screen.ways ?? []) : [];
  const warnings = [
    ...hintSentences(viewer, rows, (row) => obstacleTexts(viewer, row)),
    missing !== undefined && missingSentence(viewer, screen, missing),
    missing !== undefined && usable && usableText(viewer, usable),
    covered && say("screen.covered", { n: covered.count, of: rows.length, total: money(covered.total) }),
    ...ways.map(({ change }) => change.way === "add-credit" && whereToPaySentence(language, change)),
    exceedOfferTogether(rows) && say("offer.together"),
    ...hintSentences(viewer, rows, ({ offer: _, ...row }) => outlookTexts(viewer, row)),
    ...(rows.some(({ offer }) => offer?.beyond) ? offerSentences(viewer, sumOffered(rows)) : []),
    rows.some(({ checking }) => checking) && say("screen.examining.hint"),
  ];
  return [...new Set(warnings.filter((text) => typeof text === "string"))];
}

export function reviewPage(screen: ReviewScreen, viewer: PanelViewer): PanelPage {
  const { say, money, language } = viewer;
  const { order, payer } = screen;
  const rows = rowsOf(screen);
  const warnings = listWarnings(screen, viewer);
  return {
    heading:
      screen.state === "job" ? titleText(viewer, screen.row.title) : say("screen.list", { n: rows.length }),
    sentences: [
      screen.state === "job" && describeDocument(screen.row, order, viewer),
      payer?.pays && paidBySentence(language, payer.pays.purse, payer.pays.title),
      ...warnings,
      order?.repriced && order.count > 0 && say("screen.repriced", { total: money(order.total) }),
    ],
    middle: { label: say("kiosk.result.list"), action: { on: "list" } },
    ...offerChoices(listRemedies(screen, viewer), viewer),
    right: order &&
      order.count > 0 && {
        label: rows.some(({ rest }) => rest?.suggested)
          ? say("rest.choose")
          : withPrice(say("kiosk.print"), totalOrOfferedText(viewer, order.total, rows)),
        action: { on: "print", total: order.total },
        terms: [listTerms(rows), warnings],
      },
  };
}

function listRemedies(screen: ReviewScreen, viewer: PanelViewer): Optional<PanelKey>[] {
  const { say, money, language, currency } = viewer;
  const { payer, missing, cards } = screen;
  const { row, ways = [] } = screen.state === "job" ? screen : {};
  const nearest = rowsOf(screen).find((each) => each.nearest?.here)?.nearest;
  // A way out takes over the keypad key that otherwise asks who pays.
  const payerKeys = ways.some(({ change }) => change.way === "other-payer") ? undefined : payer?.keys;
  return [
    row?.lock && keypadKey(say(`lock.${row.lock}.type`), "#"),
    row?.refusal?.refused === "rule-approval-needed" && keypadKey(say("print-approval.ask"), "#"),
    cards &&
      missing !== undefined && {
        label: withPrice(say("kiosk.by-card"), money(missing)),
        action: { on: "bank-card" },
      },
    screen.state === "job" && needsBlackKey(screen) && keypadKey(say("rule.do.black"), "2"),
    payerKeys !== undefined && keypadKey(say("payer.ask"), payerKeys),
    nearest && {
      label: say("kiosk.job.nearest", { printer: printerText(viewer, nearest.printer) }),
      action: { on: "printer", printer: nearest.printer },
    },
    ...ways.map(
      (way) =>
        way.key &&
        keypadKey(
          withPrice(wayLabel(language, way.change, currency), priceOrOfferedText(viewer, way)),
          way.key,
        ),
    ),
  ];
}
