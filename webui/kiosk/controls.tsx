// Shared buttons and layout of the kiosk screens. Each button stands for a keypad key.
import { UnstyledButton } from "@mantine/core";
import { type Icon, IconAlertTriangle } from "@tabler/icons-react";
import { type MouseEvent, type ReactNode, useContext, useEffect, useRef } from "react";
import { HasKeypadContext, usePress } from "./keys.ts";
import css from "./kiosk.module.css";
import rail from "./rail.module.css";

/**
 * Props that keep a button from taking the keyboard focus when it is touched. Otherwise a later Enter on a
 * physical keypad would press that button again.
 */
export const keepFocusProps = { onMouseDown: (event: MouseEvent) => event.preventDefault() } as const;

interface KeyButtonProps {
  /** The keypad keys that the button sends. Empty if it has no keypad equivalent. */
  readonly keys: string;
  readonly label: string;
  readonly kind?: "plain" | "main" | "danger";
  readonly icon?: Icon;
  /** Second line of the button: an amount (`sum`) or a short explanation (`note`). */
  readonly sum?: string;
  readonly note?: string;
  readonly disabled?: boolean;
  /** Click handler for a button that does not simply send keys. */
  readonly act?: () => void;
  /**
   * Show this button only on small screens. It leads to further options, which larger screens display
   * directly.
   */
  readonly tight?: boolean;
}

/** Button that sends its keypad keys, or calls `act` if that is given. */
export function KeyButton({
  keys,
  label,
  kind = "plain",
  icon: Icon,
  sum,
  note,
  disabled = false,
  tight = false,
  act,
}: KeyButtonProps) {
  const press = usePress();
  return (
    <UnstyledButton
      {...keepFocusProps}
      className={rail.act}
      data-kind={kind}
      data-tight={tight}
      disabled={disabled}
      onClick={act ?? (() => press(keys))}
    >
      {Icon && kind === "plain" && <Icon aria-hidden />}
      <span className={rail.lines}>
        <span>{label}</span>
        {note !== undefined && <span className={rail.note}>{note}</span>}
      </span>
      {sum !== undefined && <span className={rail.sum}>{sum}</span>}
      {Icon && kind !== "plain" && sum === undefined && <Icon aria-hidden className={rail.picture} />}
      {keys !== "" && <KeyBadge of={keys} />}
    </UnstyledButton>
  );
}

/**
 * Badge that shows which keypad key does the same as the button. Without a keypad it stays empty, and only
 * holds its place in the grid of a row.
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

/** Main area of a screen, beside the buttons. */
export const ScreenBody = ({
  children,
  center = false,
}: {
  readonly children: ReactNode;
  readonly center?: boolean;
}) => (
  <div className={css.body} data-center={center}>
    {children}
  </div>
);

/** The bar that holds a screen's buttons. */
export const ButtonBar = ({ children }: { readonly children: ReactNode }) => (
  <div className={rail.rail}>{children}</div>
);

/** Main area of a kiosk screen that reports a problem: a warning icon and the message. */
export function ProblemBody({ children }: { readonly children: ReactNode }) {
  return (
    <ScreenBody center>
      <IconAlertTriangle aria-hidden className={css.emblem} data-tone="needs" />
      <Heading>{children}</Heading>
    </ScreenBody>
  );
}
