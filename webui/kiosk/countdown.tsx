// The last seconds of a session. It says whose session that is, and only its keys answer a touch.
import { IconArrowRight, IconCopy, IconList } from "@tabler/icons-react";
import { type ReactNode, useState } from "react";
import { payerLabel } from "#words/money/purses.ts";
import { Heading } from "./controls.tsx";
import look from "./countdown.module.css";
import { KeyBar } from "./frame.tsx";
import css from "./kiosk.module.css";
import type { KioskScreen, SessionState } from "./screens.ts";
import tiles from "./tiles.module.css";
import { Tile } from "./tiles.tsx";
import { sanitizeText, useWording } from "./wording.ts";

function useName(screen: KioskScreen): string {
  const { say } = useWording();
  if (!("person" in screen) || screen.state === "copying") return "";
  return screen.visitor ? say("visit.name") : sanitizeText(screen.person);
}

/** Takes the place of a screen that nobody has touched for a while. */
export function Countdown({ seconds, under }: { readonly seconds: number; readonly under: KioskScreen }) {
  const { say } = useWording();
  const isList = under.state === "list";
  const Icon = isList ? IconList : IconArrowRight;
  return (
    <>
      <div className={tiles.body}>
        <Goodbye screen={under} seconds={seconds} />
        <div className={tiles.actions}>
          {isList && <PhotocopyKey screen={under} badge={under.copier?.key} />}
          <Tile
            act={{ on: "stay" }}
            badge="#"
            lead={<Icon aria-hidden />}
            label={say(isList ? "kiosk.result.list" : "kiosk.on")}
          />
        </div>
      </div>
      <KeyBar badge="*" />
    </>
  );
}

interface GoodbyeProps {
  readonly screen: KioskScreen;
  readonly seconds: number;
  /** Stands above the name. */
  readonly children?: ReactNode;
}

export function Goodbye({ screen, seconds, children }: GoodbyeProps) {
  const { say } = useWording();
  const name = useName(screen);
  // Screen readers announce only the initial value, not every second.
  const [initialSeconds] = useState(seconds);
  return (
    <div className={look.goodbye}>
      <div className={look.ring} aria-hidden>
        <svg viewBox="0 0 36 36" aria-hidden>
          <circle cx="18" cy="18" r="16.5" />
          <circle
            cx="18"
            cy="18"
            r="16.5"
            pathLength={initialSeconds}
            strokeDasharray={`${seconds} ${initialSeconds}`}
          />
        </svg>
        {seconds} s
      </div>
      <div>
        {children}
        <Heading>{name ? say("kiosk.goodbye", { name }) : say("kiosk.countdown.there")}</Heading>
        <span role="alert" className={css.unseen}>
          {say("screen.countdown", { n: initialSeconds })}
        </span>
        <p className={`${css.text} ${look.roomy}`}>{say("kiosk.goodbye.hint")}</p>
        {name && <p className={`${css.text} ${look.roomy}`}>{say("kiosk.goodbye.other")}</p>}
      </div>
    </div>
  );
}

/** The key that opens the copier, if there is one. It names who will pay. */
export function PhotocopyKey({
  screen,
  badge,
}: {
  readonly screen: SessionState;
  readonly badge: string | undefined;
}) {
  const { say, language } = useWording();
  const name = useName(screen);
  if (!screen.copier) return null;
  const { pays } = screen.copier;
  const payer = pays && pays.purse !== "credit" ? payerLabel(language, pays) : name;
  return (
    <Tile
      act={{ on: "photocopy" }}
      badge={badge}
      lead={<IconCopy aria-hidden />}
      label={say("photocopy.title")}
      note={say("kiosk.copies.payer", { name: payer })}
    />
  );
}
