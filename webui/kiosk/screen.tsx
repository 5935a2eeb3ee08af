// Renders the terminal's current screen: the sign-in screen, or a screen of the user's session.
import { lazyComponent } from "#shared/layout/lazy-component.tsx";
import css from "./kiosk.module.css";
import { isSignInState, type KioskScreen, type KioskView } from "./screens.ts";
import { SignInScreen } from "./start/start-screen.tsx";

/** Preloaded right after the first view, so that it is ready before anyone presents a card. */
const SessionScreen = lazyComponent(() => import("./session-screen.tsx").then((file) => file.default), {
  early: true,
});
const Countdown = lazyComponent(() => import("./countdown.tsx").then((file) => file.Countdown), {
  early: true,
});
const CopyingScreen = lazyComponent(() => import("./photocopy.tsx").then((file) => file.CopyingScreen));
const CardPaymentScreen = lazyComponent(() =>
  import("./money/paying.tsx").then((file) => file.CardPaymentScreen),
);
const CopyQuestionScreen = lazyComponent(() =>
  import("./copy-question.tsx").then((file) => file.CopyQuestionScreen),
);
const ReceiptScreen = lazyComponent(() => import("./money/receipt.tsx").then((file) => file.ReceiptScreen));

interface ScreenProps {
  readonly screen: KioskScreen;
  readonly view: KioskView;
}

/** What a countdown hides stays mounted, so that an open panel or a typed text is still there afterwards. */
export function CurrentScreen({ screen, view }: ScreenProps) {
  const isCountingDown = screen.state === "countdown";
  return (
    <>
      <div className={css.main} hidden={isCountingDown}>
        <StateScreen screen={isCountingDown ? screen.under : screen} view={view} />
      </div>
      {isCountingDown && <Countdown seconds={screen.seconds} under={screen.under} />}
    </>
  );
}

function StateScreen({ screen, view }: ScreenProps) {
  if (screen.state === "countdown") return null;
  if (screen.state === "copying") return <CopyingScreen screen={screen} />;
  if (screen.state === "paying" && screen.forCopies) return <CardPaymentScreen screen={screen} />;
  if (screen.state === "copy-question") return <CopyQuestionScreen screen={screen} />;
  if (screen.state === "receipt") return <ReceiptScreen screen={screen} />;
  return isSignInState(screen) ? (
    <SignInScreen
      libraryCards={view.libraryCards === true}
      hasReader={view.hasReader}
      service={view.signInService}
      screen={screen}
      portal={view.portal}
    />
  ) : (
    <SessionScreen screen={screen} view={view} />
  );
}
