// Shared buttons and layout of the kiosk screens. Each button stands for a keypad key.
import { type ElementProps, Loader, UnstyledButton, type UnstyledButtonProps } from "@mantine/core";
import { type Icon, IconAlertTriangle, IconArrowLeft, IconArrowRight } from "@tabler/icons-react";
import { type ReactNode, useContext, useEffect, useRef } from "react";
import { useWords } from "#shared/languages/words.tsx";
import { HasKeypadContext, usePress } from "./input/keys.ts";
import css from "./kiosk.module.css";
import rail from "./rail.module.css";

interface TouchButtonProps extends UnstyledButtonProps, ElementProps<"button"> {
  /** Set for a key that people press several times in a row, such as a digit. */
  readonly repeats?: boolean;
}

/**
 * A button that does not take the keyboard focus when it is touched. Otherwise a later Enter on a physical
 * keypad would press that button again. It ignores the second half of a double tap, even if the first was on a
 * button that is gone.
 */
export const TouchButton = ({ repeats = false, onClick, ...props }: TouchButtonProps) => (
  <UnstyledButton
    onMouseDown={(event) => event.preventDefault()}
    onClick={(event) => (repeats || event.detail < 2) && onClick?.(event)}
    {...props}
  />
);

interface KeyButtonProps {
  /** The keypad keys that the button sends. Absent if it has no keypad equivalent. */
  readonly keys?: string;
  readonly label: string;
  readonly kind?: "plain" | "main" | "danger";
  readonly icon?: Icon;
  /** An amount, shown beside the label. */
  readonly sum?: string;
  readonly disabled?: boolean;
  /** Click handler for a button that does not simply send keys. */
  readonly act?: () => void;
}

/** Button that sends its keypad keys, or calls `act` if that is given. */
export function KeyButton({
  keys = "",
  label,
  kind = "plain",
  icon: Icon,
  sum,
  disabled = false,
  act,
}: KeyButtonProps) {
  const press = usePress();
  return (
    <TouchButton
      className={rail.act}
      data-kind={kind}
      disabled={disabled}
      onClick={act ?? (() => press(keys))}
    >
      {Icon && <Icon aria-hidden />}
      <span className={rail.lines}>
        <span>{label}</span>
      </span>
      {sum !== undefined && <span className={rail.sum}>{sum}</span>}
      {keys !== "" && <KeyBadge of={keys} />}
    </TouchButton>
  );
}

export function BackButton() {
  const { say } = useWords();
  return <KeyButton keys="*" icon={IconArrowLeft} label={say("kiosk.back")} />;
}

/** The main button of a screen that only informs. */
export function ContinueButton() {
  const { say } = useWords();
  return <KeyButton keys="*" kind="main" icon={IconArrowRight} label={say("kiosk.on")} />;
}

/**
 * Badge that shows which keypad key does the same as the button. Without a keypad it stays empty.
 */
export function KeyBadge({ of }: { readonly of: string }) {
  const hasKeypad = useContext(HasKeypadContext);
  return (
    <kbd className={rail.key} aria-hidden>
      {hasKeypad && (of.length > 2 ? of.at(-1) : of)}
    </kbd>
  );
}

/**
 * Heading of a screen. It takes the focus, so that screen readers announce it and Tab continues from there.
 */
export function Heading({
  children,
  quiet = false,
}: {
  readonly children: ReactNode;
  readonly quiet?: boolean;
}) {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus(), []);
  return (
    <h1 ref={heading} tabIndex={-1} className={quiet ? css.quietTitle : css.title}>
      {children}
    </h1>
  );
}

/** Main area of a screen, above the buttons. */
export const ScreenBody = ({ children }: { readonly children: ReactNode }) => (
  <div className={css.body} data-center>
    {children}
  </div>
);

/** The bar that holds a screen's own buttons, above the three keys. */
export const ButtonBar = ({ children }: { readonly children: ReactNode }) => (
  <div className={rail.rail}>{children}</div>
);

/** The large icon above a screen's heading. */
export const Emblem = ({ icon: Picture }: { readonly icon: Icon }) => (
  <Picture aria-hidden className={css.emblem} data-tone="card" stroke={1.5} />
);

export const WarningEmblem = () => <IconAlertTriangle aria-hidden className={css.emblem} data-tone="needs" />;

export const Spinner = () => <Loader aria-hidden color="var(--k-strong)" size="xl" />;

/** Main area of a kiosk screen that reports a problem: a warning icon and the message. */
export function ProblemBody({ children }: { readonly children: ReactNode }) {
  return (
    <ScreenBody>
      <WarningEmblem />
      <Heading>{children}</Heading>
    </ScreenBody>
  );
}
