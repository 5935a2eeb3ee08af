// Sends touches and keypad keys to the box, in order. The box decides what each means.
import { createContext, useContext, useLayoutEffect, useState } from "react";
import { callApi } from "#shared/api.ts";
import { maxLengthOf } from "#shared/limits.ts";
import { defined } from "#words/defined.ts";
import type { KioskTouch } from "../screens.ts";

/** Sends keypad keys, or a touch that names its choice. */
export type Press = (input: string | KioskTouch) => void;

const PressContext = createContext<Press>(() => undefined);
export const PressProvider = PressContext.Provider;
/** Returns the function that sends keypad key presses to the terminal. */
export const usePress = (): Press => useContext(PressContext);

/** Whether people have a keypad or a keyboard at this screen. */
export const HasKeypadContext = createContext(false);

/** The API's limit on key presses per request. */
const maxKeys = maxLengthOf("POST /api/v1/kiosk/keys", "keys");

/**
 * Creates the function that sends keypad presses to the box. It sends one request at a time to keep the
 * presses in order; presses made meanwhile go in the next request. Each request includes the number of card
 * taps that this page has seen, which `cards` returns. On a slow network, a press can arrive after the next
 * card was tapped. The number lets the box recognise such a press, so that it does not act on the new card's
 * screen.
 */
export function createPress(cards: () => number | undefined): Press {
  let queued: (string | KioskTouch)[] = [];
  let cardsAtPress: number | undefined;
  let sending = false;
  const send = async (): Promise<void> => {
    sending = true;
    for (let input = queued.shift(); input !== undefined; input = queued.shift()) {
      const seen = defined({ cards: cardsAtPress });
      const sent =
        typeof input === "string"
          ? callApi("POST /api/v1/kiosk/keys", { body: { keys: input, ...seen } })
          : callApi("POST /api/v1/kiosk/touch", { body: { touch: input, ...seen } });
      // Drop the queued key presses on failure, so that they cannot act later on another screen. The page
      // shows that the connection is lost.
      await sent.catch(() => void (queued = []));
    }
    sending = false;
  };
  return (input) => {
    if (cards() !== cardsAtPress) queued = [];
    cardsAtPress = cards();
    const last = queued.at(-1);
    const joinsLast =
      typeof last === "string" && typeof input === "string" && (last + input).length <= maxKeys;
    queued = joinsLast ? [...queued.slice(0, -1), last + input] : [...queued, input];
    if (!sending) void send();
  };
}

const keypadKeys: Readonly<Record<string, string>> = {
  Enter: "#",
  Backspace: "*",
  Escape: "*",
  Delete: "*",
  "#": "#",
  "*": "*",
};

/**
 * Forwards key presses from a physical keypad or keyboard to the box. They have the same effect as on a print
 * terminal that has a keypad but no screen. Returns true once such a key has been pressed.
 */
export function useKeyboard(press: Press): boolean {
  const [wasUsed, setUsed] = useState(false);
  // Listen before the screen is painted, so that the first key is not lost.
  useLayoutEffect(() => {
    const handleKey = (event: KeyboardEvent): void => {
      if (event.ctrlKey || event.altKey || event.metaKey || event.target instanceof HTMLInputElement) return;
      const key = /^\d$/.test(event.key) ? event.key : keypadKeys[event.key];
      // Leave Enter alone when a button has the focus, so that it presses that button.
      if (key === undefined || (event.key === "Enter" && event.target instanceof HTMLButtonElement)) return;
      event.preventDefault();
      setUsed(true);
      // Ignore auto-repeat, except for Backspace.
      if (!event.repeat || event.key === "Backspace") press(key);
    };
    window.addEventListener("keydown", handleKey);
    return () => window.removeEventListener("keydown", handleKey);
  }, [press]);
  return wasUsed;
}

/** While there is a `take`, a digit of this screen's keyboard goes to it, and not to the box. */
export function useTypedDigit(take: ((digit: string) => void) | undefined): void {
  useLayoutEffect(() => {
    if (!take) return;
    const handleKey = (event: KeyboardEvent): void => {
      if (event.ctrlKey || event.altKey || event.metaKey || !/^\d$/.test(event.key)) return;
      event.preventDefault();
      event.stopPropagation();
      take(event.key);
    };
    window.addEventListener("keydown", handleKey, true);
    return () => window.removeEventListener("keydown", handleKey, true);
  }, [take]);
}
