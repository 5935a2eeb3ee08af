// The pages of the terminal without scripts on which nobody is signed in. Pure.
import { nameLanguage } from "#words/language-name.ts";
import { withPrice } from "#words/money/offered-pages.ts";
import { confirmationSentence } from "#words/printing/copy-question.ts";
import type { Screen, ScreenOf } from "../screen.ts";
import { backgroundPrintTexts, problemText } from "../viewer.ts";
import {
  buildEntry,
  keypadKey,
  navigationKey,
  type Optional,
  type PanelKey,
  type PanelPage,
  type PanelViewer,
} from "./page.ts";

type StartScreen = ScreenOf<"idle" | "identify" | "code" | "message">;

export const isStartScreen = (screen: Screen): screen is StartScreen =>
  ["idle", "identify", "code", "message"].includes(screen.state);

export function startPage(screen: StartScreen, viewer: PanelViewer): PanelPage {
  if (viewer.view === "languages") return { choices: viewer.languages.map(languageKey) };
  const page = viewer.view === "login" ? loginPage(viewer) : codeOrCardPage(screen, viewer);
  return {
    ...page,
    ...(screen.state === "message" && { heading: problemText(viewer, screen.problem) }),
    corner: offerLanguages(viewer),
  };
}

/** A page must reload to notice a card, which would wipe a field. So beside a reader, the field has a page of its own. */
function codeOrCardPage(screen: StartScreen, viewer: PanelViewer): PanelPage {
  const { say, hasReader, view } = viewer;
  const notes = listNotes(screen, viewer);
  const choices = listOffers(screen, viewer).filter((key) => typeof key === "object");
  if (hasReader && view !== "code")
    return {
      heading: say("kiosk.card"),
      sentences: notes,
      choices,
      right: navigationKey(say("photocopy.type-code"), { view: "code" }),
    };
  return {
    heading: say("photocopy.type-code"),
    sentences: notes.some(Boolean) ? notes : [say("scriptless.keyboard")],
    entry: buildEntry(viewer, "digits", { label: say("kiosk.code"), isHidden: true }),
    choices,
    left: hasReader && navigationKey(say("scriptless.card"), {}),
    right: navigationKey(say("scriptless.no-code"), { view: "login" }),
  };
}

const loginPage = ({ say, signInService }: PanelViewer): PanelPage => ({
  heading: say("kiosk.login"),
  sentences: [signInService && say("kiosk.login.service", { service: signInService })],
  entry: {
    fields: [
      { name: "login", label: say("kiosk.login.name") },
      { name: "typed", label: say("kiosk.login.secret"), isHidden: true },
    ],
    key: { label: say("kiosk.login.in"), action: { on: "login" } },
  },
  left: navigationKey(say("kiosk.back"), {}),
});

function listNotes(screen: StartScreen, viewer: PanelViewer): Optional<string>[] {
  const { say, money, hasReader, view } = viewer;
  if (screen.state === "identify") return [say("kiosk.queue", { queue: screen.queue })];
  if (screen.state === "code" && screen.voucher)
    return [say("photocopy.voucher", { amount: money(screen.voucher) }), say("photocopy.voucher.print")];
  if (screen.state !== "idle") return [];
  return [
    screen.confirmsCopies && confirmationSentence(viewer, screen.confirmsCopies),
    screen.ownerlessCopies && say("photocopy.ownerless.idle"),
    screen.cutOff && say(screen.photocopySuspended ? "photocopy.suspended" : "screen.idle.cut-off"),
    // On a page that does not reload, a count of pages would stay long after the print.
    ...(hasReader && !view ? backgroundPrintTexts(viewer, screen.behind) : []),
  ];
}

/** Like a keypad, these pages show no QR code, and so do not offer what only a phone can pay. */
function listOffers(screen: StartScreen, { say, money }: PanelViewer): Optional<PanelKey>[] {
  if (screen.state === "code")
    return [screen.copies && screen.digits === 0 && keypadKey(say("photocopy.title"), "#")];
  if (screen.state !== "idle" || screen.confirmsCopies) return [];
  const { photocopy, sellsCards } = screen;
  return [
    (photocopy?.coins || photocopy?.cards) &&
      keypadKey(withPrice(say("photocopy.title"), money(photocopy.mono)), "0#"),
    sellsCards !== undefined && keypadKey(withPrice(say("kiosk.buy-card"), money(sellsCards)), "#"),
  ];
}

const languageKey = (language: string): PanelKey => navigationKey(nameLanguage(language), { language });

function offerLanguages({ language, languages }: PanelViewer): Optional<PanelKey> {
  const [other, ...more] = languages.filter((each) => each !== language);
  if (other === undefined) return undefined;
  if (more.length === 0) return languageKey(other);
  return navigationKey(`${nameLanguage(other)}…`, { view: "languages" });
}

export function pinPage({ problem, takesPassword, digits }: ScreenOf<"pin">, viewer: PanelViewer): PanelPage {
  const label = viewer.say(takesPassword ? "kiosk.login.secret" : "kiosk.pin");
  return {
    heading: label,
    sentences: [problem ? problemText(viewer, problem) : viewer.say("scriptless.keyboard")],
    entry: buildEntry(viewer, takesPassword ? "secret" : "digits", { label, isHidden: true }),
    left: keypadKey(viewer.say("kiosk.leave"), "*".repeat(digits + 1)),
  };
}
