// On-screen keypad with twelve keys.
import { type Icon, IconArrowLeft, IconBackspace, IconCheck } from "@tabler/icons-react";
import { TouchButton } from "../controls.tsx";
import css from "../kiosk.module.css";
import door from "../start/start-screen.module.css";
import { useWording } from "../wording.ts";
import { usePress } from "./keys.ts";

const digits = ["1", "2", "3", "4", "5", "6", "7", "8", "9"] as const;

interface KeypadProps {
  readonly disabled?: boolean;
  /** At least one digit has been typed, so the keypad's confirm and erase keys are enabled. */
  readonly begun: boolean;
  /** While there is nothing to erase, the * key leads back. */
  readonly goesBack?: boolean;
}

/** Keypad with the digits, * and #. */
export function Keypad({ disabled = false, begun, goesBack = false }: KeypadProps) {
  const { say } = useWording();
  return (
    <fieldset className={door.pad} disabled={disabled} aria-label={say("kiosk.pad")}>
      {digits.map((digit) => (
        <PadKey key={digit} of={digit} />
      ))}
      {goesBack && !begun ? (
        <PadKey of="*" icon={IconArrowLeft} label={say("kiosk.back")} />
      ) : (
        <PadKey of="*" icon={IconBackspace} label={say("kiosk.pad.erase")} disabled={!begun} />
      )}
      <PadKey of="0" />
      <PadKey of="#" icon={IconCheck} label={say("kiosk.pad.confirm")} disabled={!begun} />
    </fieldset>
  );
}

function PadKey({
  of,
  icon: Picture,
  label,
  disabled = false,
}: {
  readonly of: string;
  readonly icon?: Icon;
  readonly label?: string;
  readonly disabled?: boolean;
}) {
  const press = usePress();
  return (
    <TouchButton
      className={door.padKey}
      data-key={of}
      repeats={of !== "#"}
      aria-label={label}
      disabled={disabled}
      onClick={() => press(of)}
    >
      {Picture ? <Picture aria-hidden /> : of}
    </TouchButton>
  );
}

/** Shows one dot per typed digit, to keep the digits secret. */
export function MaskedDigits({ count }: { readonly count: number }) {
  const { say } = useWording();
  return (
    <p className={door.dots} role="status">
      <span className={css.unseen}>{say("kiosk.typed", { n: count })}</span>
      {Array.from({ length: count }, (_, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a dot is nothing but its place
        <i key={index} />
      ))}
    </p>
  );
}
