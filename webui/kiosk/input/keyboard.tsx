// On-screen keyboard for letters and symbols, with ten keys per row, or seven on the smallest screen.
import { IconBackspace } from "@tabler/icons-react";
import { type ReactNode, useState } from "react";
import { toFullLanguage } from "#words/index.ts";
import { TouchButton } from "../controls.tsx";
import css from "../start/login.module.css";
import { useWording } from "../wording.ts";

const digits = "1234567890";

/**
 * Full keyboard layouts: three rows of ten keys, then a short row that leaves room for three control keys.
 */
const fullLayouts = {
  fr: [`${digits}azertyuiopqsdfghjklm`, "wxcvbn."],
  en: [`${digits}qwertyuiopasdfghjkl.`, "zxcvbnm"],
  signs: [`${digits}@.-_+'"!?,;:/\\()[]{}`, "#$%&*=~"],
} as const;

/**
 * Character sets between which the keyboard switches on the smallest screen. Each has at most 26 keys, to
 * leave room for two control keys.
 */
const compactLayers = ["abcdefghijklmnopqrstuvwxyz", `${digits}.-_@+'"!?,;:/&#*`, "\\()[]{}$%=~"] as const;

/** The smallest screen has room for only this many letters, so it shows half of the keyboard at a time. */
const keysInHalf = 18;
const halvedLayers = [`${compactLayers[0]}${digits}`, compactLayers.slice(1).join("").replace(digits, "")];

interface KeyboardProps {
  readonly type: EditText;
  readonly few: boolean;
  readonly isHalved: boolean;
}

type EditText = (change: (text: string) => string) => void;

/** On-screen keyboard with layers and a shift key. `few` selects the layout for the smallest screen. */
export function Keyboard({ type, few, isHalved }: KeyboardProps) {
  const { say, language } = useWording();
  const [capitals, setCapitals] = useState(false);
  const [layer, setLayer] = useState(0);
  const layers: readonly (readonly [string, string])[] = few
    ? (isHalved ? halvedLayers : compactLayers).map((keys) => [keys, ""])
    : [fullLayouts[toFullLanguage(language)], fullLayouts.signs];
  const [isTurned, setTurned] = useState(false);
  const [all, last] = layers[layer] ?? ["", ""];
  const halves = isHalved ? [all.slice(0, keysInHalf), all.slice(keysInHalf)] : [all];
  const [first = "", hidden] = isTurned ? halves.reverse() : halves;
  const next = (layer + 1) % layers.length;
  const renderKey = (letter: string): ReactNode => {
    const character = capitals && layer === 0 ? letter.toUpperCase() : letter;
    return (
      <TouchButton
        repeats
        key={letter}
        className={css.key}
        onClick={() => {
          type((text) => text + character);
          setCapitals(false);
        }}
      >
        {character}
      </TouchButton>
    );
  };
  return (
    // biome-ignore lint/a11y/useSemanticElements: older Chromium gives the rows of a fieldset a wrong height
    <div role="group" className={css.keyboard} aria-label={say("kiosk.login.keyboard")}>
      {[...first].map(renderKey)}
      {hidden && (
        <TouchButton
          repeats
          className={css.key}
          onClick={() => setTurned(!isTurned)}
        >{`${hidden[0]}…${hidden.at(-1)}`}</TouchButton>
      )}
      <TouchButton
        repeats
        className={css.key}
        aria-pressed={capitals}
        aria-label={say("kiosk.login.shift")}
        onClick={() => setCapitals(!capitals)}
      >
        ⇧
      </TouchButton>
      {[...last].map(renderKey)}
      <TouchButton
        repeats
        className={css.key}
        aria-label={say(next === 0 ? "kiosk.login.letters" : "kiosk.login.signs")}
        onClick={() => {
          setLayer(next);
          setTurned(false);
        }}
      >
        {next === 0 ? "abc" : "#+="}
      </TouchButton>
      {!few && <BackspaceKey type={type} className={css.key} />}
    </div>
  );
}

/** Key that erases the last character. */
export function BackspaceKey({
  type,
  className,
}: {
  readonly type: EditText;
  readonly className: string | undefined;
}) {
  const { say } = useWording();
  return (
    <TouchButton
      repeats
      className={className}
      aria-label={say("kiosk.pad.erase")}
      onClick={() => type((text) => text.slice(0, -1))}
    >
      <IconBackspace aria-hidden />
    </TouchButton>
  );
}
