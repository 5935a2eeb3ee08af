// Reader of a screen, and the phrases that text and two-line displays share. PURE.
import type { PageLayout } from "../domain/document.ts";
import type { Message } from "../domain/message.ts";
import { type Money, money } from "../domain/money.ts";
import { type AwayBox, awayText } from "../words/away.ts";
import { faultSentence } from "../words/faults.ts";
import { formatMoney, formatTime } from "../words/format.ts";
import { type Language, say } from "../words/index.ts";
import { messageSentence } from "../words/messages.ts";
import { reasonSentence, reviewSentence } from "../words/reasons.ts";
import { sentence } from "../words/refusals.ts";
import { standstillSentence } from "../words/standstill.ts";
import { legible } from "./cell-text.ts";
import type { BackgroundPrint, EndedView, RowView } from "./screen.ts";
import type { Problem } from "./states.ts";

export interface Viewer {
  readonly language: Language;
  readonly currency: string;
  /** The site's, for times; undefined: the box's own. */
  readonly zone?: string;
  /** Names of printers that people read; absent: those of their addresses. */
  readonly printerName?: (printer: string) => string;
}

/** Returns the name of a printer as users read it, made legible. */
export const printerText = ({ printerName }: Viewer, printer = ""): string =>
  legible(printerName?.(printer) ?? printer);

/** Formats an amount in the viewer's language and currency. */
export const price = ({ language, currency }: Viewer, amount: Money): string =>
  formatMoney(language, amount, currency);

/** Text of a problem. At a terminal a card, a code or a PIN was not recognised, where a page speaks of login and password. */
export function problemText({ language, currency, zone }: Viewer, problem: Problem): string {
  if ("fault" in problem) return faultSentence(language, problem.fault);
  return problem.refused === "sign-in-failed"
    ? say(language, "screen.not-recognised")
    : sentence(language, problem, currency, zone);
}

/** Returns the title of a document made legible, or the word for an untitled one. */
export const titleText = ({ language }: Viewer, title: string): string =>
  legible(title) || say(language, "screen.untitled");

/** Returns the sentence of a notification in the viewer's language. */
export const messageText = (reader: Viewer, message: Message): string =>
  messageSentence(reader.language, message, reader.currency, titleText(reader, message.title ?? ""));

/** Names a page layout: the word for a booklet, else the layout's own value. */
export const layoutText = ({ language }: Viewer, layout: PageLayout): string =>
  layout === "booklet" ? say(language, "ticket.layout.booklet") : layout;

/** Dots for typed digits, which are never shown. */
export const dots = (count: number): string => "•".repeat(count);

/** Says why a printer stopped: in words where there is a translation, else by the printer's own keyword. */
export const reasonsText = ({ language }: Viewer, reasons: readonly string[]): string =>
  standstillSentence(language, reasons.map(legible));

/** Reason why nothing came out at a printer, where it has a translation; "" else. */
export function whyText(reader: Viewer, printer: string, reasons: readonly string[] = []): string {
  const { language } = reader;
  const told = new Set(reasons.flatMap((reason) => reasonSentence(language, reason) ?? []));
  return told.size === 0
    ? ""
    : say(language, "screen.result.why", {
        printer: printerText(reader, printer),
        reasons: [...told].join(", "),
      });
}

/** The price, or why there is none. */
export function costText(reader: Viewer, row: RowView): string {
  const { language, zone } = reader;
  if (row.away) return awayText(language, row.away, zone);
  if (row.lock) return say(language, `lock.${row.lock}.short`);
  if (row.price !== undefined)
    return [...(row.sentTwice ? [say(language, "job.twice")] : []), price(reader, row.price)].join(" · ");
  return say(
    language,
    row.refusal ? "screen.impossible" : row.checking ? "screen.examining" : "screen.pricing",
  );
}

/** Warnings about a row's printer before a user confirms: that it has stopped, what it cannot do, and where the row could go instead. */
export function outlookTexts(reader: Viewer, row: RowView): string[] {
  const {
    printer,
    price: here,
    stopped,
    leavesOut = [],
    ruled = [],
    ruledActivity,
    nearest,
    away,
    sentTwice,
  } = row;
  const { language } = reader;
  const other = nearest && {
    printer: printerText(reader, nearest.printer),
    total: price(reader, nearest.price),
  };
  const name = printerText(reader, printer);
  return [
    ...(sentTwice ? [say(language, "job.twice.why")] : []),
    ...(away ? [say(language, "job.away.why", { box: away.box })] : []),
    ...(stopped
      ? [say(language, "screen.standing", { printer: name, reasons: reasonsText(reader, stopped) })]
      : []),
    ...leavesOut.map((what) => say(language, `screen.leaves-out.${what}`, { printer: name })),
    ...ruled.map((change) => say(language, `rule.becomes.${change}`)),
    ...(ruledActivity === undefined
      ? []
      : [say(language, "rule.becomes.activity", { activity: ruledActivity })]),
    ...(nearest && other
      ? [
          here !== undefined && !stopped
            ? say(language, "screen.cheaper", { here: price(reader, here), ...other })
            : say(language, nearest.here ? "screen.nearest" : "screen.nearest.elsewhere", other),
        ]
      : []),
  ];
}

/** Note about prints of users who left, so that the next one knows that they can begin. */
export const behindTexts = (reader: Viewer, behind: readonly BackgroundPrint[] = []): string[] =>
  behind.map(({ printer, impressions: out, expected: n, stopped }) =>
    stopped
      ? say(reader.language, "screen.behind.stopped", { printer: printerText(reader, printer) })
      : say(reader.language, "screen.behind", { printer: printerText(reader, printer), out, n }),
  );

/** Number of jobs whose result is unknown. */
export const unknownOf = (ended: readonly EndedView[]): number => ended.filter(isUnknown).length;

/** Amount refunded for pages that surely did not come out. A job that waits again was never charged. */
export const knownRefund = (ended: readonly EndedView[]): Money =>
  money(ended.reduce((sum, each) => sum + (each.waits || isUnknown(each) ? 0 : (each.refunded ?? 0)), 0));

/** Says whether the box cannot tell what came out of a job that no longer waits. */
export const isUnknown = ({ review, waits, impressions = 0 }: EndedView): boolean =>
  !waits &&
  (review === "printer-lost" ||
    review === "stopped-without-count" ||
    (review === "may-come-out" && impressions === 0));

/** Says why a charge is to be reviewed; "" where it is not, or the reason has no sentence. */
export const reviewText = ({ language }: Viewer, review: string | undefined): string =>
  review === undefined ? "" : (reviewSentence(language, review) ?? "");

/** Text about a missing document, for two lines of sixteen. */
export const awayBriefly = ({ language, zone }: Viewer, { seenAt }: AwayBox): string =>
  seenAt === undefined
    ? say(language, "job.away.never")
    : say(language, "pad.away", { at: formatTime(language, seenAt, zone) });
