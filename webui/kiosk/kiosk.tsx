// Root of the kiosk, the touch screen beside a printer. It renders its terminal's current screen and sends
// key presses to the box.
import { useQuery } from "@tanstack/react-query";
import { useEffect, useMemo, useRef, useState } from "react";
import {
  CurrencyContext,
  PrinterTitlesContext,
  TimeZoneContext,
  useWords,
} from "#shared/languages/words.tsx";
import { lazyComponent } from "#shared/layout/lazy-component.tsx";
import { confirmationSentence } from "#words/printing/copy-question.ts";
import { ConnectionNotice } from "./connecting-notice.tsx";
import { KioskHeader } from "./header.tsx";
import { useHelp } from "./help/help.tsx";
import { createPress, HasKeypadContext, PressProvider, useKeyboard } from "./input/keys.ts";
import { TerminalPrintersProvider, withAwaitedStates } from "./jobs/printers.tsx";
import css from "./kiosk.module.css";
import { useLiveScreen } from "./live.ts";
import { CurrentScreen } from "./screen.tsx";
import { type KioskScreen, type KioskView, stageOf } from "./screens.ts";
import { Simulation, useSimulation } from "./simulation/simulation.tsx";
import { bindingQuery, isUnbound } from "./start/pairing.ts";
import { sanitizeText, useWording } from "./wording.ts";

const HelpPanel = lazyComponent(() => import("./help/help-panel.tsx").then((file) => file.default));

export function Kiosk() {
  const { say } = useWords();
  const { data, error } = useQuery(bindingQuery);
  if (isUnbound(error))
    return <ConnectionNotice title={say("kiosk.unbound")} hint={say("kiosk.unbound.hint")} />;
  if (data) return <PairedKiosk key={data.terminal} view={data} />;
  if (error) return <ConnectionNotice title={say("kiosk.lost")} hint={say("kiosk.lost.hint")} busy />;
  return <ConnectionNotice title={say("kiosk.connecting")} busy />;
}

function PairedKiosk({ view }: { readonly view: KioskView }) {
  const { say } = useWords();
  const { screen, printers = view.printers, cards, lost } = useLiveScreen();
  const cardsRef = useRef(cards);
  cardsRef.current = cards;
  const press = useMemo(() => createPress(() => cardsRef.current), []);
  const wasKeyboardUsed = useKeyboard(press);
  useLanguageReset(screen);
  useVisitorLanguage(screen);
  if (!screen && lost)
    return <ConnectionNotice title={say("kiosk.lost")} hint={say("kiosk.lost.hint")} busy />;
  if (!screen) return <ConnectionNotice title={say("kiosk.connecting")} busy />;
  return (
    <CurrencyContext value={view.currency}>
      <TimeZoneContext value={view.zone}>
        <PrinterTitlesContext value={view.printerTitles}>
          <PressProvider value={press}>
            <TerminalPrintersProvider value={withAwaitedStates(printers, screen)}>
              <HasKeypadContext value={view.hasKeypad || wasKeyboardUsed}>
                <KioskLayout screen={screen} view={view} lost={lost} />
              </HasKeypadContext>
            </TerminalPrintersProvider>
          </PressProvider>
        </PrinterTitlesContext>
      </TimeZoneContext>
    </CurrencyContext>
  );
}

function KioskLayout({
  screen,
  view,
  lost,
}: {
  readonly screen: KioskScreen;
  readonly view: KioskView;
  readonly lost: boolean;
}) {
  const wording = useWording();
  const { say } = wording;
  const simulation = useSimulation();
  const isCountingDown = screen.state === "countdown";
  const baseScreen = isCountingDown ? screen.under : screen;
  const settling = useSettling(stageOf(screen));
  const help = useHelp(stageOf(baseScreen));
  const isHelpShown = help.open && !isCountingDown && !lost;
  return (
    <>
      {/* Without a connection the next person may have come. The page stays mounted to keep what was typed. */}
      <div className={`${css.base} ${css.page}`} data-settling={settling} hidden={lost} inert={isHelpShown}>
        <div className={css.top}>
          <KioskHeader
            screen={baseScreen}
            view={view}
            simulation={view.simulated ? simulation : undefined}
            help={help}
          />
          {screen.state === "idle" && screen.confirmsCopies && (
            <p className={css.good} role="status">
              {sanitizeText(confirmationSentence(wording, screen.confirmsCopies))}
            </p>
          )}
          {(screen.state === "idle" || screen.state === "list") && screen.ownerlessCopies && (
            <p className={css.warning} role="alert">
              {say(`photocopy.ownerless.${screen.state}`)}
            </p>
          )}
        </div>
        <main className={css.main}>
          <CurrentScreen screen={screen} view={view} />
        </main>
        {view.simulated && simulation.open && <Simulation acted={simulation.toggle} />}
      </div>
      {isHelpShown && <HelpPanel screen={baseScreen} close={help.toggle} />}
      {lost && <ConnectionNotice title={say("kiosk.lost")} hint={say("kiosk.lost.hint")} busy />}
    </>
  );
}

/** A new screen ignores touches for this long, because they were probably meant for the previous one. */
const settlingMs = 350;

function useSettling(stage: string): boolean {
  const [settled, setSettled] = useState(stage);
  useEffect(() => {
    const timer = window.setTimeout(() => setSettled(stage), settlingMs);
    return () => window.clearTimeout(timer);
  }, [stage]);
  return settled !== stage;
}

/** A language chosen on the idle screen is reset after this time. */
const languageTimeoutMs = 30_000;

/** Returns who is signed in. A stopped print's screen hides their name, but is still their session. */
function usePerson(screen: KioskScreen | undefined): string | undefined {
  const shown = screen?.state === "countdown" ? screen.under : screen;
  const named = shown && "person" in shown ? shown.person : undefined;
  const [person, setPerson] = useState(named);
  if (named !== "" && named !== person) setPerson(named);
  return person;
}

/** Resets the language when a session ends. */
function useLanguageReset(screen: KioskScreen | undefined): void {
  const { language, lend } = useWords();
  const state = screen?.state;
  const person = usePerson(screen);
  // The next card can end a session without the idle screen in between.
  useEffect(() => (person === undefined ? undefined : () => lend(undefined)), [person, lend]);
  const previousStateRef = useRef(state);
  useEffect(() => {
    const previousState = previousStateRef.current;
    previousStateRef.current = state;
    // Reset the language when the kiosk returns to its idle screen. The exception is a return from typing a
    // sign-in code: the code was only erased, and the same person is still there.
    if (state === "idle" && previousState !== "idle" && previousState !== "code") lend(undefined);
  }, [state, lend]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a language chosen again starts its time anew
  useEffect(() => {
    if (state !== "idle") return;
    const timer = window.setTimeout(() => lend(undefined), languageTimeoutMs);
    return () => window.clearTimeout(timer);
  }, [state, language, lend]);
}

/** Takes on the language of a visitor's own page when they sign in, if the place offers it. */
function useVisitorLanguage(screen: KioskScreen | undefined): void {
  const { offered, lend } = useWords();
  const shown = screen?.state === "countdown" ? screen.under : screen;
  const wanted = shown && "person" in shown && shown.person !== "" ? shown.visitorLanguage : undefined;
  const language = offered.find((each) => each === wanted);
  useEffect(() => {
    if (language) lend(language);
  }, [language, lend]);
}
