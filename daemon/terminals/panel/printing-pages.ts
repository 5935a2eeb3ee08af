// The pages of the terminal without scripts during and after a print. Pure.
import { withPrice } from "#words/money/offered-pages.ts";
import { delaySentence, isOnlyDelayed } from "#words/printing/progress.ts";
import { restOfferSentences } from "#words/printing/rest.ts";
import { visitorRestSentences } from "#words/printing/visitor-rest.ts";
import type { EndedView, ScreenOf } from "../screen.ts";
import { outcomeText, resultSentences } from "../text/text-screen.ts";
import {
  endCausesText,
  mayLeave,
  printerText,
  problemText,
  reasonsText,
  refusedText,
  reviewText,
  titleText,
} from "../viewer.ts";
import { photocopyKey } from "./copier-pages.ts";
import {
  keypadKey,
  offerChoices,
  type PanelKey,
  type PanelPage,
  type PanelViewer,
  paginate,
} from "./page.ts";

export function printingPage(screen: ScreenOf<"releasing">, viewer: PanelViewer): PanelPage {
  const { say, language } = viewer;
  const { impressions, expected, place, of, progress } = screen;
  if (screen.preparing) return { heading: say("screen.checking") };
  if (screen.stopping)
    return { heading: say("kiosk.stopping"), sentences: [say("screen.releasing.stopping")] };
  return {
    heading:
      impressions === undefined
        ? say("kiosk.printing")
        : say("kiosk.printing.page", { page: Math.min(impressions + 1, expected), pages: expected }),
    sentences: [
      titleText(viewer, screen.title),
      of > 1 && say("kiosk.printing.place", { place, of }),
      delaySentence(language, { ...screen, state: progress }),
      refusedText(viewer, screen),
    ],
    progress: { done: impressions ?? 0, of: expected },
    middle: { label: say("kiosk.printing.stop"), action: { on: "stop" } },
    right: mayLeave(screen) && say("kiosk.help.printing.1"),
  };
}

export function stoppedPage(screen: ScreenOf<"stopped">, viewer: PanelViewer): PanelPage {
  const { say, money } = viewer;
  const { reasons, impressions, expected, others = [], restPrices, mayStop, resumable, keeps } = screen;
  const elsewhere = others.map((printer): PanelKey => {
    const price = restPrices?.find((each) => each.printer === printer)?.price;
    const label = say("kiosk.finish.at", { printer: printerText(viewer, printer) });
    return {
      label: withPrice(label, price === undefined ? "" : money(price)),
      action: { on: "printer", printer },
    };
  });
  return {
    heading: say(isOnlyDelayed(screen) ? "kiosk.delayed" : "kiosk.stopped"),
    sentences: [
      say("kiosk.stopped.why", {
        printer: printerText(viewer, screen.printer),
        reasons: reasonsText(viewer, reasons),
      }),
      impressions !== undefined && say("screen.releasing.pages", { out: impressions, n: expected }),
      say(keeps ? "screen.stopped.keeps" : "screen.stopped.hint"),
    ],
    ...offerChoices(elsewhere, viewer),
    right: mayStop
      ? keypadKey(say("kiosk.stopped.stop"), "2")
      : resumable && keypadKey(say("rest.finish"), "3"),
  };
}

const isAsAsked = ({ problem, waits, impressions = 0, expected, reasons = [] }: EndedView): boolean =>
  !problem && !waits && impressions >= expected && reasons.length === 0;

export function resultPage(screen: ScreenOf<"result">, viewer: PanelViewer): PanelPage {
  const { say } = viewer;
  const { sealed, waiting, seconds } = screen;
  const [summary, ...refund] = resultSentences(screen, viewer);
  const { shown: failed, more } = paginate(
    screen.ended.filter((each) => !isAsAsked(each)),
    viewer,
  );
  const countdown = say("screen.countdown", { n: seconds });
  const list: PanelKey = { label: say("kiosk.result.list"), action: { on: "stay" } };
  if (sealed || failed.length > 0)
    return {
      heading: summary,
      sentences: [
        ...refund,
        ...failed.map((each) => explainFailure(each, viewer)),
        sealed && say("screen.result.sealed"),
      ],
      middle: !sealed && list,
      right: more || countdown,
    };
  return {
    success: summary,
    heading: screen.visitor ? say("photocopy.thanks") : say("kiosk.goodbye", { name: screen.person }),
    sentences: [
      ...visitorRestSentences(viewer, screen),
      waiting > 0 && say("screen.result.waiting", { n: waiting }),
      countdown,
      say("kiosk.goodbye.other"),
    ],
    middle: list,
    right: photocopyKey(screen, viewer),
  };
}

function explainFailure(ended: EndedView, viewer: PanelViewer): string {
  const rest = restOfferSentences(viewer, ended.rest).join(" ");
  const details = ended.problem
    ? [problemText(viewer, ended.problem)]
    : [outcomeText(ended, viewer), endCausesText(viewer, ended), rest || reviewText(viewer, ended.review)];
  return [titleText(viewer, ended.title), ...details].filter(Boolean).join(" · ");
}
