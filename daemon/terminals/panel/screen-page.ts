// Turns every screen of a session into a page of the terminal without scripts. Pure.
import { unreachable } from "#domain/bug.ts";
import { insertSentence } from "#words/printing/photocopy-sentences.ts";
import type { Screen } from "../screen.ts";
import { changeText, creditText, newPriceText, numberText, saleText } from "../text/text-screen.ts";
import { problemText } from "../viewer.ts";
import { copierPage, copyQuestionPage, receiptPage, walkUpPage } from "./copier-pages.ts";
import { listPage, reviewPage } from "./document-pages.ts";
import { backKey, keypadKey, type PanelPage, type PanelViewer } from "./page.ts";
import { printingPage, resultPage, stoppedPage } from "./printing-pages.ts";
import {
  confirmationPage,
  countdownPage,
  deletingPage,
  messagePage,
  numberPage,
  optionsPage,
  payerPage,
  questionPage,
  secretPage,
} from "./question-pages.ts";
import { pinPage, startPage } from "./sign-in-pages.ts";

export const underCountdown = (screen: Screen): Screen =>
  screen.state === "countdown" ? screen.under : screen;

export function buildPanelPage(screen: Screen, viewer: PanelViewer): PanelPage {
  const shown = underCountdown(screen);
  if (!("person" in shown)) return { title: viewer.place, ...buildBody(screen, viewer) };
  return {
    title: shown.inUse ? viewer.say("kiosk.in-use") : (!shown.visitor && shown.person) || viewer.place,
    corner: creditText(shown, viewer),
    left: { label: viewer.say("kiosk.leave"), action: { on: "leave" } },
    ...buildBody(screen, viewer),
  };
}

function buildBody(screen: Screen, viewer: PanelViewer): PanelPage {
  const { say, money } = viewer;
  switch (screen.state) {
    case "idle":
    case "identify":
    case "code":
    case "message":
      return startPage(screen, viewer);
    case "checking":
      return { heading: say("screen.checking") };
    case "pin":
      return pinPage(screen, viewer);
    case "opening":
      return { heading: say("screen.opening", { person: screen.person }) };
    case "told":
      return messagePage(screen, viewer);
    case "list":
      return screen.forCopies ? copierPage(screen, viewer) : listPage(screen, viewer);
    case "job":
    case "basket":
      return reviewPage(screen, viewer);
    case "copies":
    case "pages":
      return numberPage(numberText(screen, viewer), viewer);
    case "choices":
      return optionsPage(screen, viewer);
    case "secret":
      return secretPage(screen, viewer);
    case "payer":
      return payerPage(screen, viewer);
    case "change":
      return { heading: changeText(screen, viewer) };
    case "card-sale":
      return {
        heading: saleText(screen, viewer),
        sentences: [screen.coins && say("screen.coins", { amount: money(screen.coins.amount) })],
        right: screen.ready && keypadKey(say("kiosk.card-sale.act"), "#"),
      };
    case "paying":
      return { heading: say("screen.paying", { amount: money(screen.amount) }), left: backKey(viewer) };
    case "deleting":
      return deletingPage(screen, viewer);
    case "notice":
      return {
        heading: insertSentence(viewer, screen) ?? problemText(viewer, screen.problem),
        right: keypadKey(say("kiosk.on"), "*"),
      };
    case "releasing":
      return printingPage(screen, viewer);
    case "stopped":
      return stoppedPage(screen, viewer);
    case "price-changed":
      return confirmationPage(newPriceText(screen, viewer), screen.total, viewer);
    case "question":
      return questionPage(screen, viewer);
    case "result":
      return resultPage(screen, viewer);
    case "copy-question":
      return copyQuestionPage(screen, viewer);
    case "copying":
      return walkUpPage(screen, viewer);
    case "receipt":
      return receiptPage(screen, viewer);
    case "countdown":
      return countdownPage(screen, viewer);
    default:
      return unreachable(screen);
  }
}
