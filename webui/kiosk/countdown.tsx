// Countdown shown before an idle session ends. Any touch keeps the session open.
import { useRef, useState } from "react";
import { TouchButton } from "./controls.tsx";
import cover from "./cover.module.css";
import { usePress } from "./keys.ts";
import css from "./kiosk.module.css";
import { useWording } from "./wording.ts";

export function Countdown({ seconds }: { readonly seconds: number }) {
  const { say } = useWording();
  const press = usePress();
  const touched = useRef(false);
  // Screen readers announce only the initial value, not every second.
  const [initialSeconds] = useState(seconds);
  const stay = (): void => {
    // Ignore a second touch, because it would send a key press to the screen underneath the countdown.
    if (touched.current) return;
    touched.current = true;
    press("*");
  };
  return (
    <TouchButton className={`${css.base} ${cover.countdown}`} onClick={stay}>
      <span className={cover.there}>{say("kiosk.countdown.there")}</span>
      <span role="alert" className={css.unseen}>
        {say("kiosk.countdown", { n: initialSeconds })}
      </span>
      <span className={css.figure} aria-hidden>
        {say("kiosk.countdown", { n: seconds })}
      </span>
      <span className={cover.stay}>{say("kiosk.countdown.stay")}</span>
    </TouchButton>
  );
}
