// The pages of the terminal without scripts that ask a signed-in person something. Pure.
import { asksAboutOldCards } from "#domain/reports/user-notification.ts";
import { withPrice } from "#words/money/offered-pages.ts";
import { activityLabel, payerLabel, sameChoiceText } from "#words/money/purses.ts";
import type { ScreenOf } from "../screen.ts";
import { choiceSentences } from "../text/option-text.ts";
import { questionText } from "../text/text-screen.ts";
import { mayLeave, messageText, problemText, titleText } from "../viewer.ts";
import {
  backKey,
  buildEntry,
  keypadKey,
  offerChoices,
  type PanelKey,
  type PanelPage,
  type PanelViewer,
} from "./page.ts";

const numberChoices = (labels: readonly string[]): PanelKey[] =>
  labels.map((label, i) => keypadKey(label, String(i + 1)));

const pagingKeys = ({ page, pages }: ScreenOf<"payer" | "choices">, viewer: PanelViewer): PanelPage => ({
  middle: pages > 1 && keypadKey(viewer.say("kiosk.choices.more", { page, pages }), "0"),
  right: backKey(viewer),
});

export function messagePage(
  { message, place, of, copier }: ScreenOf<"told">,
  viewer: PanelViewer,
): PanelPage {
  const { say } = viewer;
  const needsConfirmation = message.notice === "confirm";
  return {
    heading: messageText(viewer, message),
    sentences: [of > 1 && say("told.of", { place, of })],
    choices: asksAboutOldCards(message)
      ? [keypadKey(say("told.keep-cards", { n: Number(message.facts?.["replaces"]) }), "#")]
      : [],
    middle: needsConfirmation
      ? keypadKey(say("told.later"), "*")
      : copier?.key !== undefined && keypadKey(say("photocopy.title"), copier.key),
    right: {
      label: say(needsConfirmation ? "told.confirm" : "kiosk.on"),
      action: { on: "read", message: message.id },
    },
  };
}

export function payerPage(screen: ScreenOf<"payer">, viewer: PanelViewer): PanelPage {
  const { say, money, language } = viewer;
  return {
    heading: say(screen.copies ? "payer.ask.copies" : "payer.ask"),
    sentences: [screen.hasMore && say(screen.copies ? "payer.more.copies" : "payer.more")],
    choices: numberChoices(screen.choices.map((choice) => payerLabel(language, choice, money))),
    ...pagingKeys(screen, viewer),
  };
}

/** Only a keypad or a touch screen of the same terminal leads here. */
export const optionsPage = (screen: ScreenOf<"choices">, viewer: PanelViewer): PanelPage => ({
  heading: viewer.say("option.title"),
  choices: numberChoices(choiceSentences(screen, viewer.language).map((choice) => choice.join(" · "))),
  ...pagingKeys(screen, viewer),
});

export function secretPage(
  { busy, lock, title, problem }: ScreenOf<"secret">,
  viewer: PanelViewer,
): PanelPage {
  if (busy) return { heading: viewer.say("screen.secret.busy", { title: titleText(viewer, title) }) };
  const label = viewer.say(`lock.${lock}.type`);
  return {
    heading: problem ? problemText(viewer, problem) : label,
    sentences: [titleText(viewer, title), viewer.say("kiosk.help.secret.1")],
    entry: buildEntry(viewer, "secret", { label, isHidden: true }),
    middle: backKey(viewer),
  };
}

/** Asks whether a document should print all the same. */
export const confirmationPage = (
  heading: string,
  price: number | undefined,
  { say, money }: PanelViewer,
): PanelPage => ({
  heading,
  middle: keypadKey(say("kiosk.price.keep"), "*"),
  right: {
    ...keypadKey(withPrice(say("kiosk.print"), price === undefined ? "" : money(price)), "#"),
    terms: heading,
  },
});

export function questionPage(screen: ScreenOf<"question">, viewer: PanelViewer): PanelPage {
  const { say, language } = viewer;
  const { choices, total = 0, search, text, same } = screen;
  const heading = questionText(screen, viewer);
  if (!choices)
    return {
      ...confirmationPage(heading, screen.price, viewer),
      sentences: [titleText(viewer, screen.title)],
    };
  const hasMore = total > choices.length;
  const label = say(text === "" ? "kiosk.activity.search" : "kiosk.field.type");
  const answers = numberChoices(choices.map((choice) => activityLabel(language, choice)));
  const keys = [...answers, hasMore && choices.length > 0 && keypadKey(say("kiosk.activity.more"), "0")];
  const decline = keypadKey(say(screen.copies ? "kiosk.copies.none" : "kiosk.price.keep"), "*");
  // The foot's middle key turns the page if there are several. Its right key is never one that declines.
  const isPaged = offerChoices(keys, viewer).middle !== undefined;
  return {
    isQuestion: true,
    heading,
    sentences: [search !== undefined && choices.length === 0 && say("kiosk.activity.none", { search })],
    entry: (hasMore || search !== undefined) && {
      fields: [{ name: "typed", label }],
      key: { label, action: { on: "search" } },
    },
    middle: decline,
    ...offerChoices([...keys, isPaged && decline], viewer),
    right: same !== undefined && keypadKey(sameChoiceText(language, same), "#"),
  };
}

export const numberPage = (question: string, viewer: PanelViewer): PanelPage => ({
  heading: question,
  entry: buildEntry(viewer, "digits", { label: question }),
  middle: backKey(viewer),
});

/** Only a keypad or a touch screen of the same terminal leads here. */
export function deletingPage({ busy, titles }: ScreenOf<"deleting">, viewer: PanelViewer): PanelPage {
  const { say } = viewer;
  if (busy) return { heading: say("screen.deleting.busy") };
  return {
    heading: say("screen.deleting", { n: titles.length }),
    sentences: [titles.map((title) => titleText(viewer, title)).join(" · ")],
    middle: keypadKey(say("kiosk.delete.keep"), "*"),
    right: keypadKey(say("kiosk.delete"), "#"),
  };
}

export const countdownPage = (
  { seconds, under }: ScreenOf<"countdown">,
  { say }: PanelViewer,
): PanelPage => ({
  heading: say("kiosk.countdown.there"),
  sentences: [
    say("screen.countdown", { n: seconds }),
    under.state === "releasing" && mayLeave(under) && say("kiosk.help.printing.1"),
  ],
  right: { label: say("kiosk.on"), action: { on: "stay" } },
});
