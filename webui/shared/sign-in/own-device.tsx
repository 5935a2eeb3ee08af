// Asks at sign-in whether the device is the person's own. A phone proposes that it is.
import { useState } from "react";
import { isPhoneAgent } from "#words/shared-device.ts";
import { useWords } from "../languages/words.tsx";
import { Hint } from "../layout/states.tsx";
import classes from "./own-device.module.css";

/** The answer outlasts the way through a sign-in service, but not the session. */
const storageKey = "quoin-own-device";

export const isOwnDevice = (): boolean =>
  (sessionStorage.getItem(storageKey) ?? String(isPhoneAgent(navigator.userAgent))) === "true";

export const forgetOwnDevice = (): void => sessionStorage.removeItem(storageKey);

export function OwnDeviceChoice() {
  const { say } = useWords();
  const [isOwn, setOwn] = useState(isOwnDevice);
  const choose = (chosen: boolean): void => {
    sessionStorage.setItem(storageKey, String(chosen));
    setOwn(chosen);
  };
  return (
    <div className={classes.choice}>
      <label>
        <input type="checkbox" checked={isOwn} onChange={({ target }) => choose(target.checked)} />
        {say("sign-in.own-device")}
      </label>
      <Hint>{say(isOwn ? "sign-in.own-device.yes" : "sign-in.own-device.no")}</Hint>
    </div>
  );
}
