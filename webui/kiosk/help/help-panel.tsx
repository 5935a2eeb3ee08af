// Overlay with a few sentences of help, and a QR code that opens the full manual on a phone.
import { IconX } from "@tabler/icons-react";
import { useLinkOrigin } from "#shared/layout/establishment-mark.tsx";
import Code from "#shared/qr-code.tsx";
import { isExternalHost, toFullLanguage } from "#words/index.ts";
import { TouchButton } from "../controls.tsx";
import phone from "../input/code.module.css";
import css from "../kiosk.module.css";
import rail from "../rail.module.css";
import type { KioskScreen } from "../screens.ts";
import { useWording } from "../wording.ts";
import help from "./help.module.css";
import { screenHelpOf } from "./screen-help.ts";

export default function HelpPanel({
  screen,
  close,
}: {
  readonly screen: KioskScreen;
  readonly close: () => void;
}) {
  const { say, language } = useWording();
  const { sentences, place } = screenHelpOf(screen.state);
  const origin = useLinkOrigin();
  const address = `${origin}/help/${toFullLanguage(language)}/${place}`;
  return (
    <div className={`${css.base} ${help.panel}`} role="dialog" aria-modal="true" aria-labelledby="help-title">
      <h2 id="help-title" className={css.title}>
        {say("help.open")}
      </h2>
      <ul className={help.sentences}>
        {sentences
          .filter((key) => say(key) !== "")
          .map((key) => (
            <li key={key}>{say(key)}</li>
          ))}
      </ul>
      <footer className={help.foot}>
        {/* A screen that is attached to the box uses localhost, which leads no phone there. */}
        {isExternalHost(new URL(origin).hostname) && (
          <>
            <Code className={phone.code} text={address} label={say("kiosk.help.code", { address })} />
            <p className={help.phone}>{say("kiosk.help.phone")}</p>
          </>
        )}
        <TouchButton className={`${rail.act} ${help.close}`} onClick={close} autoFocus>
          <IconX aria-hidden />
          {say("kiosk.help.close")}
        </TouchButton>
      </footer>
    </div>
  );
}
