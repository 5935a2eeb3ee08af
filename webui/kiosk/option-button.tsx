// The kiosk's button for one option of a document, or for one of its values.
import type { Icon } from "@tabler/icons-react";
import { KeyBadge, TouchButton } from "./controls.tsx";
import { usePress } from "./keys.ts";
import parts from "./parts.module.css";
import rail from "./rail.module.css";

export interface OptionButtonProps {
  readonly keys: string;
  readonly icon: Icon;
  readonly label: string;
  readonly value: string;
  /** In a list of values, marks the selected one. */
  readonly isChosen?: boolean;
}

/** Button for one option, with its keypad key and its current value. */
export function OptionButton({ keys, icon: Icon, label, value, isChosen }: OptionButtonProps) {
  const press = usePress();
  return (
    <TouchButton className={parts.way} aria-pressed={isChosen} onClick={() => press(keys)}>
      <KeyBadge of={keys} />
      <span className={rail.lines}>
        <span className={rail.note}>{label}</span>
        <b>{value}</b>
      </span>
      <Icon aria-hidden className={parts.icon} />
    </TouchButton>
  );
}
