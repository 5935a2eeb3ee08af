// Phrases of the screens that show documents: pages, prices, outlooks and refusals.
import { useContext, useMemo } from "react";
import { faultSentence } from "../../daemon/words/faults.ts";
import { messageSentence } from "../../daemon/words/messages.ts";
import { reviewSentence } from "../../daemon/words/reasons.ts";
import { sentence } from "../../daemon/words/refusals.ts";
import { Currency, useWords, type Words } from "../shared/words.tsx";
import type { EndedJob, Problem, Row, ScreenOf } from "./screens.ts";
import { inWords, legible, type Wording, wordingOf } from "./wording.ts";

export interface JobWording extends Wording {
  readonly problem: (problem: Problem) => string;
  readonly told: (message: ScreenOf<"told">["message"]) => string;
  /** Number of pages and copies; empty while that is not known. */
  readonly amount: (row: Row) => string;
  readonly ink: (row: Row) => string;
  readonly facts: (row: Row) => string;
  /** Warnings about its printer before the user confirms. */
  readonly listWarnings: (row: Row) => readonly string[];
  /** The price, or why there is none yet. */
  readonly price: (row: Row) => string;
  readonly review: (ended: EndedJob) => string;
}

/** Says whether the result is unknown: a printer was lost, or stopped without a count. */
export const isUnknown = ({ review, waits, impressions = 0 }: EndedJob): boolean =>
  !waits &&
  (review === "printer-lost" ||
    review === "stopped-without-count" ||
    (review === "may-come-out" && impressions === 0));

/** Returns the phrases about documents in the page's language and currency. */
export function useJobWording(): JobWording {
  const words = useWords();
  const currency = useContext(Currency);
  return useMemo(() => jobWordingOf(words, currency), [words, currency]);
}

function jobWordingOf(words: Words, currency: string): JobWording {
  const { language, say, money } = words;
  const wording = wordingOf(words);
  const ink = ({ color, impressions }: Row): string =>
    impressions === undefined ? "" : say(color ? "screen.color" : "screen.mono");
  const amount = ({ impressions, copies }: Row): string => {
    // Pages of one copy, where copies come out whole: "6 pages × 2" would read as twelve.
    const each = impressions !== undefined && impressions % copies === 0 ? impressions / copies : undefined;
    const pages = impressions === undefined ? "" : say("screen.pages", { n: each ?? impressions });
    const times =
      copies > 1 && (impressions === undefined || each !== undefined)
        ? say("screen.copies-times", { n: copies })
        : "";
    return `${pages} ${times}`.trim();
  };
  return {
    ...wording,
    problem: (problem) =>
      "fault" in problem ? faultSentence(language, problem.fault) : sentence(language, problem, currency),
    told: (message) =>
      messageSentence(language, message, currency, legible(message.title ?? "") || say("screen.untitled")),
    listWarnings: (row) => {
      const {
        printer: own,
        price: here,
        stopped,
        leavesOut = [],
        ruled = [],
        ruledActivity,
        nearest,
        away,
        sentTwice,
      } = row;
      const printer = words.printerName(own ?? "");
      return [
        ...(sentTwice ? [say("job.twice.why")] : []),
        ...(away ? [say("job.away.why", { box: away.box })] : []),
        ...(stopped ? [say("screen.standing", { printer, reasons: wording.reasons(stopped) })] : []),
        ...leavesOut.map((what) => say(`screen.leaves-out.${what}`, { printer })),
        ...ruled.map((change) => say(`rule.becomes.${change}`)),
        ...(ruledActivity === undefined ? [] : [say("rule.becomes.activity", { activity: ruledActivity })]),
        ...(nearest
          ? [
              here !== undefined && !stopped
                ? say("screen.cheaper", {
                    here: money(here),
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
    ink,
    facts: (row) => [amount(row), ink(row)].filter((text) => text !== "").join(" · "),
    price: ({ price, refusal, checking, away, lock }) =>
      away
        ? words.away(away)
        : lock
          ? say(`lock.${lock}.short`)
          : price === undefined
            ? say(refusal ? "screen.impossible" : checking ? "screen.examining" : "screen.pricing")
            : money(price),
    review: ({ waits, printer, reasons = [], review }) => {
      if (!waits) return review === undefined ? "" : (reviewSentence(language, review) ?? "");
      const told = [...new Set(inWords(language, reasons))];
      return told.length === 0
        ? ""
        : say("screen.result.why", { printer: words.printerName(printer), reasons: told.join(", ") });
    },
  };
}
