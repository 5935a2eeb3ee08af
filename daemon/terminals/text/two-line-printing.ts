// Draws the progress and the result of printing on a display of two lines.

import { say } from "#words/index.ts";
import { delaySentence, isOnlyDelayed } from "#words/printing/progress.ts";
import { restOfferSentences } from "#words/printing/rest.ts";
import { visitorRestSentences } from "#words/printing/visitor-rest.ts";
import type { EndedView, ScreenOf } from "../screen.ts";
import {
  chargedText,
  countUnknownResults,
  endCausesText,
  isResultUnknown,
  knownRefund,
  problemText,
  reasonsText,
  refusedText,
  reviewText,
  titleText,
  type Viewer,
} from "../viewer.ts";
import { wordingOf } from "../walk-up/walk-up-text.ts";
import {
  amountPage,
  copierKeyPages,
  countdownPage,
  creditPages,
  sentencePages,
  type TwoLines,
} from "./two-line-pages.ts";

export const printingPages = (screen: ScreenOf<"releasing" | "stopped">, viewer: Viewer): TwoLines[] => [
  ...progressPages(screen, viewer),
  ...("refused" in screen ? sentencePages(refusedText(viewer, screen)) : []),
];

function progressPages(screen: ScreenOf<"releasing" | "stopped">, viewer: Viewer): TwoLines[] {
  const { language } = viewer;
  const { place, of, impressions: out, expected: n } = screen;
  const first = say(language, "pad.releasing.1", { place, of });
  const count = out === undefined ? undefined : say(language, "pad.releasing.pages", { out, n });
  if (screen.stopping) return [[first, say(language, "pad.releasing.stopping")]];
  if (screen.state === "stopped") {
    const heading = say(language, isOnlyDelayed(screen) ? "pad.delayed" : "pad.stopped");
    const offersStop = screen.mayStop && screen.progress !== "waiting";
    return [
      [heading, say(language, offersStop ? "pad.stopped.offer" : "pad.stopped.leave")],
      ...sentencePages(reasonsText(viewer, screen.reasons)),
      ...(screen.resumable ? [[heading, say(language, "pad.stopped.finish")] as const] : []),
      ...(screen.keeps ? sentencePages(say(language, "pad.stopped.keeps")) : []),
      ...(count === undefined ? [] : [[first, count] as const]),
    ];
  }
  if (screen.progress === "printing") return [[first, count ?? ""]];
  if (screen.progress !== "waiting") return [[first, say(language, "pad.releasing.sending")]];
  const { ahead, reasons } = screen;
  return [
    [
      first,
      ahead === undefined
        ? say(language, "pad.releasing.waiting")
        : say(language, "pad.releasing.ahead", { n: ahead }),
    ],
    ...(reasons.length === 0
      ? []
      : sentencePages(delaySentence(language, { state: "waiting", reasons, ahead }) ?? "")),
  ];
}

export function resultPages(screen: ScreenOf<"result">, viewer: Viewer): TwoLines[] {
  const { language } = viewer;
  const { impressions: n, charged } = screen;
  const refunded = knownRefund(screen.ended);
  const none = n === 0 && charged === 0;
  const unknown = countUnknownResults(screen.ended);
  return [
    ...(none && unknown > 0
      ? sentencePages(say(language, "screen.result.unknown", { n: unknown }))
      : [
          [
            none ? say(language, "pad.result.none") : say(language, "pad.result.printed", { n }),
            chargedText(viewer, charged, screen.offered),
          ] as const,
        ]),
    ...(refunded > 0 ? [amountPage(say(language, "pad.result.refunded"), refunded, viewer)] : []),
    ...screen.ended.flatMap((ended) => endedPages(ended, viewer)),
    ...screen.ended
      .flatMap(({ rest }) => restOfferSentences(viewer, rest))
      .flatMap((sentence) => sentencePages(sentence)),
    ...visitorRestSentences(wordingOf(viewer), screen).flatMap((sentence) => sentencePages(sentence)),
    countdownPage(screen.person, screen.seconds, viewer),
    ...resultKeyPages(screen, viewer),
    ...creditPages(screen, viewer),
  ];
}

function resultKeyPages({ waiting, copier, sealed }: ScreenOf<"result">, viewer: Viewer): TwoLines[] {
  const { language } = viewer;
  if (waiting > 0)
    return [
      [say(language, "pad.list.1", { n: waiting }), say(language, "pad.result.keys")],
      ...copierKeyPages(copier?.key, viewer),
    ];
  if (copier) return copierKeyPages("#", viewer);
  return [[say(language, sealed ? "pad.idle.1" : "pad.list.none"), say(language, "pad.leave")]];
}

/**
 * Returns the display pages about a job that did not print as the terminal had told the user it would. Jobs
 * that printed as expected get no page of their own, and appear only in the total.
 */
function endedPages(ended: EndedView, viewer: Viewer): TwoLines[] {
  const { language } = viewer;
  const title = titleText(viewer, ended.title);
  if (ended.problem)
    return [[title, say(language, "pad.result.kept")], ...sentencePages(problemText(viewer, ended.problem))];
  const causes = endCausesText(viewer, ended);
  const causePages = causes === "" ? [] : sentencePages(causes);
  if (ended.waits) return [[title, say(language, "pad.result.kept")], ...causePages];
  if (isResultUnknown(ended))
    return [
      [title, say(language, "pad.result.unsure")],
      ...causePages,
      ...sentencePages(reviewText(viewer, ended.review)),
    ];
  const short = (ended.impressions ?? 0) < ended.expected;
  return [
    ...(short || causes !== ""
      ? [
          [
            title,
            say(language, "pad.releasing.pages", { out: ended.impressions ?? 0, n: ended.expected }),
          ] as const,
        ]
      : []),
    ...causePages,
    ...(ended.review === undefined ? [] : sentencePages(reviewText(viewer, ended.review))),
  ];
}
