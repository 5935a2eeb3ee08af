// The language, currency and time zone of whoever views a screen, and the phrases that text screens and
// two-line displays share. Pure.

import type { PageLayout } from "#domain/jobs/document.ts";
import type { UsableAmount } from "#domain/money/account.ts";
import { type Money, money } from "#domain/money/money.ts";
import type { Message } from "#domain/reports/user-notification.ts";
import { sumBy } from "#domain/sum.ts";
import { type AwayBox, unreachableBoxText } from "#words/away.ts";
import { formatMoney, formatPrice, formatTime } from "#words/format.ts";
import { type Language, say } from "#words/index.ts";
import { messageSentence } from "#words/messages.ts";
import { refusedPriceKey } from "#words/money/missing-price.ts";
import { offerSentences, priceOrOfferedText } from "#words/money/offered-pages.ts";
import { usableSentence } from "#words/money/purses.ts";
import { endCausesSentence } from "#words/printing/print-end.ts";
import { restSentences } from "#words/printing/rest.ts";
import { differenceSentences } from "#words/printing/size-change.ts";
import { standstillSentence } from "#words/printing/standstill.ts";
import { faultSentence } from "#words/problems/faults.ts";
import { obstacleSentences } from "#words/problems/obstacle-sentences.ts";
import { refusalSentence } from "#words/problems/refusal-sentence.ts";
import { reviewSentence } from "#words/reasons.ts";
import type { BackgroundPrint, EndedView, RowView, ScreenOf } from "./screen.ts";
import type { Problem } from "./states-and-timeouts.ts";
import { sanitizeText } from "./text/cell-text.ts";

export interface Viewer {
  readonly language: Language;
  readonly currency: string;
  /** The site's time zone; the box's own if absent. */
  readonly zone?: string;
  /** The origin of the place's pages. */
  readonly origin?: string;
  /** Returns a printer's display name. If absent, the name in the printer's address is shown. */
  readonly printerName?: (printer: string) => string;
}

/** Returns a printer's display name, sanitised. */
export const printerText = ({ printerName }: Viewer, printer = ""): string =>
  sanitizeText(printerName?.(printer) ?? printer);

/** Formats an amount in the viewer's language and currency. */
export const moneyText = ({ language, currency }: Viewer, amount: Money): string =>
  formatMoney(language, amount, currency);

/** Formats a price. Empty where the place charges nothing. */
export const priceText = ({ language, currency }: Viewer, amount: Money): string =>
  formatPrice(language, amount, currency);

/** Returns what prints or copies cost, or the word for offered pages. */
export const chargedText = (viewer: Viewer, charged: Money, offered: true | undefined): string =>
  offered ? say(viewer.language, "offer.price") : priceText(viewer, charged);

/**
 * Returns the text of a problem. A failed sign-in has its own wording here, because a terminal uses a card,
 * code or PIN instead of a login and password.
 */
export function problemText({ language, currency, zone }: Viewer, problem: Problem): string {
  if ("fault" in problem) return faultSentence(language, problem.fault);
  return problem.refused === "sign-in-failed"
    ? say(language, "screen.not-recognised")
    : refusalSentence(language, problem, currency, zone);
}

/** Says all that keeps a document from printing, unless answers and credit are enough. */
export const obstacleTexts = (
  { language, currency, zone }: Viewer,
  { obstacles, refusal }: RowView,
): string[] => obstacleSentences(language, obstacles ?? (refusal ? [refusal] : []), currency, zone);

/** Returns a document's sanitised title, or the word for an untitled one. */
export const titleText = ({ language }: Viewer, title: string): string =>
  sanitizeText(title) || say(language, "screen.untitled");

/** Names the confirmed document that will not print, and says why. Empty if all will. */
export const refusedText = (viewer: Viewer, { refused }: Pick<ScreenOf<"releasing">, "refused">): string =>
  refused
    ? say(viewer.language, "message.refused", {
        title: titleText(viewer, refused.title),
        sentence: problemText(viewer, refused.problem),
      })
    : "";

/** A print has progress only once every question about its run has been asked. */
export const mayLeave = ({ progress, refused }: ScreenOf<"releasing">): boolean =>
  progress !== undefined && !refused;

/** Returns the sentence of a notification in the viewer's language. */
export const messageText = (viewer: Viewer, message: Message): string =>
  messageSentence(viewer.language, message, viewer.currency, titleText(viewer, message.title ?? ""));

/** Names a page layout: the word for a booklet, else the layout's own value. */
export const layoutText = ({ language }: Viewer, layout: PageLayout): string =>
  layout === "booklet" ? say(language, "ticket.layout.booklet") : layout;

/** Dots for typed digits, which are never shown. */
export const dots = (count: number): string => "•".repeat(count);

/** Says why a printer stopped: in words where there is a translation, else by the printer's own keyword. */
export const reasonsText = ({ language }: Viewer, reasons: readonly string[]): string =>
  standstillSentence(language, reasons.map(sanitizeText));

/** Says why a job did not come out whole or as asked, or returns "" if there is nothing to say. */
export const endCausesText = (viewer: Viewer, { printer, reasons }: EndedView): string =>
  endCausesSentence(viewer.language, printerText(viewer, printer), reasons);

/** Returns the text for a listed job's price, or for the reason why the job has no price. */
export function costText(viewer: Viewer, row: RowView): string {
  const { language, zone } = viewer;
  if (row.away) return unreachableBoxText(language, row.away, zone);
  if (row.lock) return say(language, `lock.${row.lock}.short`);
  if (row.price !== undefined)
    return [
      ...(row.sentTwice ? [say(language, "job.twice")] : []),
      ...(row.unverified ? [say(language, "job.unverified")] : []),
      ...(row.rest ? [say(language, "rest.short")] : []),
      priceOrOfferedText(viewer, row),
    ]
      .filter(Boolean)
      .join(" · ");
  return say(
    language,
    row.refusal
      ? refusedPriceKey(row.refusal, "screen.impossible")
      : row.checking
        ? "screen.examining"
        : "screen.pricing",
  );
}

/**
 * Warnings about a job's printer, shown before the user confirms: that the printer has stopped, what it
 * cannot do, and which other printer could print the job.
 */
export function outlookTexts(viewer: Viewer, row: RowView): string[] {
  const { printer, price: here, stopped, ruled = [], ruledActivity, nearest, sentTwice } = row;
  const { language } = viewer;
  const other = nearest && {
    printer: printerText(viewer, nearest.printer),
    total: priceText(viewer, nearest.price),
  };
  const name = printerText(viewer, printer);
  return [
    ...restSentences(viewer, row.rest).map(sanitizeText),
    ...offerSentences(viewer, row),
    ...(sentTwice ? [say(language, "refused.job-sent-twice")] : []),
    ...(row.unverified ? [say(language, "job.unverified.why")] : []),
    ...(stopped
      ? [say(language, "screen.standing", { printer: name, reasons: reasonsText(viewer, stopped) })]
      : []),
    ...differenceSentences(language, name, row),
    ...(row.colorEstimated ? [say(language, "job.color-estimated")] : []),
    ...ruled.map((change) => say(language, `rule.becomes.${change}`)),
    ...(ruledActivity === undefined
      ? []
      : [say(language, "rule.becomes.activity", { activity: ruledActivity })]),
    ...(nearest && other
      ? [
          here !== undefined && !stopped
            ? say(language, "screen.cheaper", { here: priceText(viewer, here), ...other })
            : say(language, nearest.here ? "screen.nearest" : "screen.nearest.elsewhere", other),
        ]
      : []),
  ];
}

/**
 * Notes about prints that continue after their users have left, so that the next user knows that the terminal
 * is free to use.
 */
export const backgroundPrintTexts = (viewer: Viewer, behind: readonly BackgroundPrint[] = []): string[] =>
  behind.map(({ printer, impressions: out, expected: n, stopped }) =>
    stopped
      ? say(viewer.language, "screen.behind.stopped", { printer: printerText(viewer, printer) })
      : say(viewer.language, "screen.behind", { printer: printerText(viewer, printer), out, n }),
  );

/** Number of jobs whose result is unknown. */
export const countUnknownResults = (ended: readonly EndedView[]): number =>
  ended.filter(isResultUnknown).length;

/**
 * Returns the amount refunded for pages that are known not to have printed. Jobs that went back to being held
 * are left out, because they were never charged.
 */
export const knownRefund = (ended: readonly EndedView[]): Money =>
  money(
    sumBy(ended, (each) =>
      each.waits || isResultUnknown(each) || each.impressions === each.expected ? 0 : (each.refunded ?? 0),
    ),
  );

/** Says whether the box cannot tell how much of a finished job came out. */
export const isResultUnknown = ({ review, waits, impressions = 0 }: EndedView): boolean =>
  !waits &&
  (review === "printer-lost" ||
    review === "stopped-without-count" ||
    (review === "may-come-out" && impressions === 0));

/** Says why a charge needs review; returns "" if it does not, or the reason has no translation. */
export const reviewText = ({ language }: Viewer, review: string | undefined): string =>
  review === undefined ? "" : (reviewSentence(language, review) ?? "");

/** A short text for a document whose box is unreachable, for a display with 16 columns. */
export const shortAwayText = ({ language, zone }: Viewer, { seenAt }: AwayBox): string =>
  seenAt === undefined
    ? say(language, "job.away.never")
    : say(language, "pad.away", { at: formatTime(language, seenAt, zone) });

export const usableText = (viewer: Viewer, usable: UsableAmount): string =>
  usableSentence(viewer.language, usable, (amount) => moneyText(viewer, money(amount)));
