// Sign-in screen: explains how to print here and takes a card or a code. The keypad stays in place from the
// first digit to the PIN.
import { IconArrowLeft, IconArrowRight, IconCoins, IconId, IconKeyboard } from "@tabler/icons-react";
import { useEffect, useState } from "react";
import { lazyComponent } from "#shared/layout/lazy-component.tsx";
import { Emblem, KeyButton, Spinner, TouchButton, WarningEmblem } from "../controls.tsx";
import { Keypad, MaskedDigits } from "../input/pad.tsx";
import { StoppedPrinters } from "../jobs/printers.tsx";
import css from "../kiosk.module.css";
import { PortalCode } from "../portal-code.tsx";
import rail from "../rail.module.css";
import type { Problem, ScreenOf, SignInState } from "../screens.ts";
import { sanitizeText, useWording } from "../wording.ts";
import { EstablishmentName } from "./establishment.tsx";
import door from "./start-screen.module.css";

const ProblemText = lazyComponent(() => import("../problem-text.tsx").then((file) => file.default), {
  early: true,
});
const LoginScreen = lazyComponent(() => import("./login.tsx").then((file) => file.default));
const WelcomeScreen = lazyComponent(() => import("./welcome.tsx").then((file) => file.default));

/** The keypad gives way to the welcome screen again when nobody has typed for this long. */
const keypadMs = 20_000;

interface PromptProps {
  readonly screen: SignInState;
  /** Whether the keypad also takes the number of a library card. */
  readonly libraryCards: boolean;
  readonly hasReader: boolean;
  /** The sign-in service whose passwords do not work here. */
  readonly service?: string | undefined;
}

export function SignInScreen({ screen, portal, ...ways }: PromptProps & { readonly portal: string }) {
  const { state } = screen;
  const { say } = useWording();
  const [isTypingLogin, setTypingLogin] = useState(false);
  const isWaitingForUser = state === "idle" || state === "identify";
  const afterCard = screen.state === "pin" && screen.takesPassword === true;
  const typing = isWaitingForUser ? "login" : afterCard ? "password" : undefined;
  // Close the form if a card or a code is entered meanwhile.
  const [typedBefore, setTypedBefore] = useState(typing);
  if (typedBefore !== typing) {
    setTypedBefore(typing);
    setTypingLogin(false);
  }
  const [wantsKeypad, setWantsKeypad] = useState(false);
  useEffect(() => {
    if (!wantsKeypad || isTypingLogin || state !== "idle") return;
    const timer = window.setTimeout(() => setWantsKeypad(false), keypadMs);
    return () => window.clearTimeout(timer);
  }, [wantsKeypad, isTypingLogin, state]);
  const buyCard = state === "idle" && screen.sellsCards !== undefined && (
    <KeyButton keys="#" icon={IconCoins} label={say("kiosk.buy-card")} />
  );
  if (typing && isTypingLogin)
    return (
      <LoginScreen
        key={typing}
        afterCard={afterCard}
        service={ways.service}
        done={() => setTypingLogin(false)}
      />
    );
  if (state === "idle" && screen.photocopy && !wantsKeypad)
    return (
      <WelcomeScreen
        offer={screen.photocopy}
        portal={portal}
        {...ways}
        buyCard={buyCard}
        showKeypad={() => setWantsKeypad(true)}
      >
        {screen.behind && <BackgroundJobs behind={screen.behind} />}
        <StoppedPrinters />
      </WelcomeScreen>
    );
  return (
    <div className={door.door}>
      <div className={door.aside}>
        {wantsKeypad && state === "idle" ? (
          <CodeInvitation {...ways} />
        ) : (
          <SignInPrompt screen={screen} {...ways} />
        )}
        {!wantsKeypad && buyCard}
        {typing && <LoginButton label={say(`kiosk.${typing}`)} act={() => setTypingLogin(true)} />}
        {isWaitingForUser &&
          (wantsKeypad ? (
            <KeyButton icon={IconArrowLeft} label={say("kiosk.back")} act={() => setWantsKeypad(false)} />
          ) : (
            <PortalLink portal={portal} />
          ))}
      </div>
      <Keypad
        disabled={state === "checking"}
        goesBack={state === "pin" || state === "code"}
        begun={(state === "code" || state === "pin") && screen.digits > 0}
      />
    </div>
  );
}

function SignInPrompt({ screen, ...ways }: PromptProps) {
  const { say } = useWording();
  switch (screen.state) {
    case "idle":
      return <Invitation screen={screen} {...ways} />;
    case "identify":
      return (
        <Invitation
          screen={screen}
          {...ways}
          notice={say("kiosk.queue", { queue: sanitizeText(screen.queue) })}
        />
      );
    case "code":
      if (screen.voucher && screen.digits === 0)
        return <TypedVoucher amount={screen.voucher} copies={screen.copies} />;
      return <DigitEntry title={say("kiosk.code")} digits={screen.digits} />;
    case "pin":
      return <DigitEntry title={say("kiosk.pin")} digits={screen.digits} problem={screen.problem} />;
    case "checking":
      return (
        <div className={door.said} role="status">
          <Spinner />
          <h1 className={css.title}>{say("screen.checking")}</h1>
        </div>
      );
    case "message":
      return (
        <div className={door.said}>
          <WarningEmblem />
          <div role="alert">
            <h1 className={css.quietTitle}>
              <ProblemText problem={screen.problem} />
            </h1>
          </div>
          <KeyButton keys="*" icon={IconArrowRight} label={say("kiosk.on")} />
        </div>
      );
    default:
      return screen satisfies never;
  }
}

/** Somebody who says that they have a code is asked for it, not for a card. */
function CodeInvitation({ libraryCards }: Pick<PromptProps, "libraryCards">) {
  const { say } = useWording();
  return (
    <div className={door.said}>
      <h1 className={css.title}>{say("photocopy.type-code")}</h1>
      {libraryCards && <p className={css.text}>{say("photocopy.have-code.or-card")}</p>}
    </div>
  );
}

function TypedVoucher({ amount, copies }: { readonly amount: number; readonly copies: true | undefined }) {
  const { say, money } = useWording();
  return (
    <div className={door.said}>
      <h1 className={css.title}>{say("photocopy.voucher", { amount: money(amount) })}</h1>
      <p className={css.text}>{say("photocopy.voucher.print")}</p>
      {copies && <KeyButton keys="#" icon={IconArrowRight} label={say("photocopy.title")} />}
    </div>
  );
}

function LoginButton({ label, act }: { readonly label: string; readonly act: () => void }) {
  return (
    <TouchButton className={`${rail.act} ${door.login}`} onClick={act}>
      <IconKeyboard aria-hidden /> {label}
    </TouchButton>
  );
}

function Invitation({
  screen,
  libraryCards,
  hasReader,
  notice,
}: PromptProps & {
  readonly screen: ScreenOf<"idle" | "identify">;
  readonly notice?: string;
}) {
  const { say } = useWording();
  return (
    <div className={`${door.said} ${door.invites}`}>
      <Emblem icon={hasReader ? IconId : IconKeyboard} />
      <EstablishmentName />
      <h1 className={door.invitation}>
        {say(hasReader ? "kiosk.card" : "photocopy.type-code")}{" "}
        {hasReader && <small>{say(libraryCards ? "kiosk.card.or-number" : "kiosk.card.or")}</small>}
        {!hasReader && libraryCards && <small>{say("photocopy.have-code.or-card")}</small>}
      </h1>
      {notice !== undefined && <p className={css.text}>{notice}</p>}
      {screen.state === "idle" && screen.cutOff && (
        <p className={css.text}>
          {say(screen.photocopySuspended ? "photocopy.suspended" : "screen.idle.cut-off")}
        </p>
      )}
      <BackgroundJobs behind={screen.behind} />
      <StoppedPrinters />
    </div>
  );
}

/** Notice that a previous user's pages are still printing. The next user can already sign in. */
function BackgroundJobs({ behind = [] }: { readonly behind: ScreenOf<"idle">["behind"] }) {
  const { say, count, printerName } = useWording();
  return (
    <div role="status">
      {behind.map(({ printer, impressions: printed, expected: n, stopped }, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: two may print at one printer, one after the other
        <p key={index} className={css.text}>
          {stopped
            ? say("screen.behind.stopped", { printer: printerName(printer) })
            : say("screen.behind", { printer: printerName(printer), out: count(printed), n })}
        </p>
      ))}
    </div>
  );
}

interface DigitEntryProps {
  readonly title: string;
  readonly digits: number;
  readonly problem?: Problem | undefined;
}

function DigitEntry({ title, digits, problem }: DigitEntryProps) {
  const { say } = useWording();
  const isPrompt = problem && "refused" in problem && problem.refused === "patron-needs-pin";
  return (
    <div className={door.said}>
      {problem !== undefined && (
        <p className={isPrompt ? css.text : css.warning} role="alert">
          <ProblemText problem={problem} />
        </p>
      )}
      <h1 className={css.title}>{title}</h1>
      <MaskedDigits count={digits} />
      <p className={css.text}>{say("kiosk.typed.hint")}</p>
    </div>
  );
}

/** Shows the portal's URL as text and as a QR code. The QR code also preselects this printer. */
function PortalLink({ portal }: { readonly portal: string }) {
  const { say } = useWording();
  const address = new URL(portal).origin;
  return (
    <section className={door.send}>
      <PortalCode portal={portal} />
      <div>
        <h2 className={door.sendTitle}>{say("kiosk.portal")}</h2>
        <p className={door.sendHint}>{say("kiosk.portal.hint")}</p>
        <p className={door.uri}>{address.replace(/^https?:\/\//, "")}</p>
      </div>
    </section>
  );
}
