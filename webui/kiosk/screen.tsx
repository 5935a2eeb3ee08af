// Renders the terminal's current screen: the sign-in screen, or a screen of the user's session.
import { lazyComponent } from "../shared/lazy-component.tsx";
import { isSignInState, type KioskScreen, type KioskView } from "./screens.ts";
import { SignInScreen } from "./start-screen.tsx";

/** Preloaded right after the first view, so that it is ready before anyone presents a card. */
const SessionScreen = lazyComponent(() => import("./session-screen.tsx").then((file) => file.default), {
  early: true,
});
const CopyingScreen = lazyComponent(() => import("./photocopy.tsx").then((file) => file.CopyingScreen));
const CardPaymentScreen = lazyComponent(() => import("./paying.tsx").then((file) => file.CardPaymentScreen));
const ReceiptScreen = lazyComponent(() => import("./receipt.tsx").then((file) => file.ReceiptScreen));

export function CurrentScreen({ screen, view }: { readonly screen: KioskScreen; readonly view: KioskView }) {
  if (screen.state === "countdown") return <CurrentScreen screen={screen.under} view={view} />;
  if (screen.state === "copying") return <CopyingScreen screen={screen} />;
  if (screen.state === "paying" && screen.forCopies) return <CardPaymentScreen screen={screen} />;
  if (screen.state === "receipt") return <ReceiptScreen screen={screen} />;
  return isSignInState(screen) ? (
    <SignInScreen
      libraryCards={view.libraryCards === true}
      hasReader={view.hasReader}
      screen={screen}
      portal={view.portal}
    />
  ) : (
    <SessionScreen screen={screen} view={view} />
  );
}
