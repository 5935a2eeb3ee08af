// The idle screen where people photocopy without an account: photocopy, type a code, or send a document.
import { IconId } from "@tabler/icons-react";
import type { ReactNode } from "react";
import QrCode from "#shared/qr-code.tsx";
import { changeSentence, depositSentence, judgeChange } from "#words/printing/photocopy-sentences.ts";
import { TouchButton } from "../controls.tsx";
import keypad from "../drawings/keypad.svg";
import printer from "../drawings/printer.svg";
import phone from "../input/code.module.css";
import { usePress } from "../input/keys.ts";
import css from "../kiosk.module.css";
import type { ScreenOf } from "../screens.ts";
import { useWording } from "../wording.ts";
import look from "./walk-up.module.css";

interface WelcomeProps {
  readonly offer: NonNullable<ScreenOf<"idle">["photocopy"]>;
  readonly portal: string;
  readonly libraryCards: boolean;
  readonly hasReader: boolean;
  readonly showKeypad: () => void;
  readonly buyCard: ReactNode;
  /** Notices about the printers. */
  readonly children: ReactNode;
}

export default function WelcomeScreen({
  offer,
  portal,
  libraryCards,
  hasReader,
  showKeypad,
  buyCard,
  children,
}: WelcomeProps) {
  const wording = useWording();
  const { say, money } = wording;
  const press = usePress();
  const { origin, search } = new URL(portal);
  return (
    <div className={look.welcome}>
      <div className={look.doors}>
        <TouchButton className={look.plate} onClick={() => press("0#")}>
          <img src={printer} alt="" />
          <span className={look.name}>{say("photocopy.title")}</span>{" "}
          <span className={css.text}>{say("photocopy.from", { price: money(offer.mono) })}</span>
        </TouchButton>
        <TouchButton className={look.plate} onClick={showKeypad}>
          <img src={keypad} alt="" />
          <span className={look.name}>{say("photocopy.have-code")}</span>{" "}
          <span className={css.text}>
            {say(libraryCards ? "photocopy.have-code.or-card" : "photocopy.have-code.hint")}
          </span>
        </TouchButton>
        <div className={look.plate} data-bare>
          <QrCode
            className={phone.code}
            text={`${origin}/guest${search}`}
            label={say("kiosk.portal.code", { address: origin })}
          />
          {buyCard || <p className={look.name}>{say("photocopy.no-code")}</p>}
          <p className={`${css.text} ${look.roomy}`}>{say("photocopy.no-code.hint")}</p>
        </div>
      </div>
      {offer.coins && judgeChange(offer) !== "exact" && (
        <p className={css.text}>{changeSentence(wording, offer)}</p>
      )}
      {offer.runsOn > 0 && <p className={css.text}>{depositSentence(wording, offer)}</p>}
      <div className={look.notices}>{children}</div>
      <h1 className={hasReader ? look.cardLine : css.unseen}>
        <IconId aria-hidden /> {say(hasReader ? "photocopy.have-card" : "visit.title")}
      </h1>
    </div>
  );
}
