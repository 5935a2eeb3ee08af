// Text for the kiosk screens that show documents: page counts, prices, warnings and refusals.

import { useMemo } from "react";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { messageSentence } from "#words/messages.ts";
import { refusedPriceKey } from "#words/money/missing-price.ts";
import { offerSentences, priceOrOfferedText, sumOffered } from "#words/money/offered-pages.ts";
import { describeInk } from "#words/printing/ink.ts";
import { endCausesSentence } from "#words/printing/print-end.ts";
import { restSentences } from "#words/printing/rest.ts";
import { differenceSentences } from "#words/printing/size-change.ts";
import { faultSentence } from "#words/problems/faults.ts";
import { obstacleSentences } from "#words/problems/obstacle-sentences.ts";
import { refusalSentence } from "#words/problems/refusal-sentence.ts";
import { reviewSentence } from "#words/reasons.ts";
import type { EndedJob, ListRow, Problem, ScreenOf } from "../screens.ts";
import { buildWording, sanitizeText, type Wording } from "../wording.ts";

export interface JobWording extends Wording {
  readonly problem: (problem: Problem) => string;
  readonly describeMessage: (message: ScreenOf<"told">["message"]) => string;
  /** Formats the number of pages and copies. Empty while they are unknown. */
  readonly amount: (row: ListRow) => string;
  readonly facts: (row: ListRow) => string;
  /** Says all that keeps a document from printing, unless answers and credit are enough. */
  readonly listObstacles: (row: ListRow) => readonly string[];
  /** Lists the warnings to show before the user confirms printing. */
  readonly listWarnings: (row: ListRow) => readonly string[];
  /** Formats the price, or says why there is none yet. */
  readonly price: (row: ListRow) => string;
  /** Says what a quota offers of these documents together. */
  readonly offer: (...rows: readonly ListRow[]) => readonly string[];
  /** Says why a job did not come out whole or as asked. Empty if there is nothing to say. */
  readonly causes: (ended: EndedJob) => string;
  readonly review: (ended: EndedJob) => string;
}

/**
 * Says whether it is unknown what was printed, because the printer became unreachable or stopped without a
 * count.
 */
export const isOutcomeUnknown = ({ review, waits, impressions = 0 }: EndedJob): boolean =>
  !waits &&
  (review === "printer-lost" ||
    review === "stopped-without-count" ||
    (review === "may-come-out" && impressions === 0));

/** Returns the document formatters for the page's language and currency. */
export function useJobWording(): JobWording {
  const words = useWords();
  return useMemo(() => buildJobWording(words), [words]);
}

function buildJobWording(words: Words): JobWording {
  const { language, say, money, currency } = words;
  const wording = buildWording(words);
  const amount = ({ impressions, copies }: ListRow): string => {
    // Show the pages per copy, if the total divides evenly by the number of copies. Two copies with 6 pages
    // in total are shown as "3 pages × 2", because "6 pages × 2" would read as twelve pages.
    const pagesPerCopy =
      impressions !== undefined && impressions % copies === 0 ? impressions / copies : undefined;
    const pages = impressions === undefined ? "" : say("screen.pages", { n: pagesPerCopy ?? impressions });
    const times =
      copies > 1 && (impressions === undefined || pagesPerCopy !== undefined)
        ? say("screen.copies-times", { n: copies })
        : "";
    return `${pages} ${times}`.trim();
  };
  return {
    ...wording,
    problem: (problem) =>
      "fault" in problem
        ? faultSentence(language, problem.fault)
        : refusalSentence(language, problem, currency),
    describeMessage: (message) =>
      messageSentence(
        language,
        message,
        currency,
        sanitizeText(message.title ?? "") || say("screen.untitled"),
      ),
    listObstacles: ({ obstacles, refusal }) =>
      obstacleSentences(language, obstacles ?? (refusal ? [refusal] : []), currency),
    listWarnings: (row) => {
      const {
        printer: printerId,
        price: localPrice,
        stopped,
        ruled = [],
        ruledActivity,
        nearest,
        sentTwice,
      } = row;
      const printer = words.printerName(printerId ?? "");
      return [
        ...restSentences(words, row.rest),
        ...(sentTwice ? [say("refused.job-sent-twice")] : []),
        ...(row.unverified ? [say("job.unverified.why")] : []),
        ...(stopped ? [say("screen.standing", { printer, reasons: wording.reasons(stopped) })] : []),
        ...differenceSentences(language, printer, row),
        ...(row.colorEstimated ? [say("job.color-estimated")] : []),
        ...ruled.map((change) => say(`rule.becomes.${change}`)),
        ...(ruledActivity === undefined ? [] : [say("rule.becomes.activity", { activity: ruledActivity })]),
        ...(nearest
          ? [
              localPrice !== undefined && !stopped
                ? say("screen.cheaper", {
                    here: money(localPrice),
                    printer: words.printerName(nearest.printer),
                    total: money(nearest.price),
                  })
                : say(nearest.here ? "screen.nearest" : "screen.nearest.elsewhere", {
                    printer: words.printerName(nearest.printer),
                    total: money(nearest.price),
                  }),
            ]
          : []),
      ];
    },
    amount,
    facts: (row) => [amount(row), row.pageSizes, describeInk(language, row)].filter(Boolean).join(" · "),
    offer: (...rows) => offerSentences(words, sumOffered(rows)),
    price: ({ price, offer, refusal, checking, away, lock }) =>
      away
        ? words.away(away)
        : lock
          ? say(`lock.${lock}.short`)
          : price === undefined
            ? say(
                refusal
                  ? refusedPriceKey(refusal, "screen.impossible")
                  : checking
                    ? "screen.examining"
                    : "screen.pricing",
              )
            : priceOrOfferedText(words, { price, offer }),
    causes: ({ printer, reasons }) => endCausesSentence(language, words.printerName(printer), reasons),
    review: ({ review }) => (review === undefined ? "" : (reviewSentence(language, review) ?? "")),
  };
}
