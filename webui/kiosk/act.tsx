// Buttons beside the page: each is a key of the pad, and shows which.
import { UnstyledButton } from "@mantine/core";
import { type Icon, IconAlertTriangle } from "@tabler/icons-react";
import { type MouseEvent, type ReactNode, useEffect, useRef } from "react";
import { usePress } from "./keys.ts";
import css from "./kiosk.module.css";
import rail from "./rail.module.css";

/** A touch leaves the focus where it was: Enter on a keypad must not press again what a finger pressed before. */
export const still = { onMouseDown: (event: MouseEvent) => event.preventDefault() } as const;

interface ActProps {
  /** Empty: no key does the same. */
  readonly keys: string;
  readonly label: string;
  readonly kind?: "plain" | "main" | "danger";
  readonly icon?: Icon;
  /** A second line: the sum, or what comes of it. */
  readonly sum?: string;
  readonly note?: string;
  readonly disabled?: boolean;
  /** Act of a button that has no key on the pad. */
  readonly act?: () => void;
  /** Only where the screen has no room for what it leads to. */
  readonly tight?: boolean;
}

/** Button that presses its keys of the pad, or calls `act` where that is given. */
export function Act({
  keys,
  label,
  kind = "plain",
  icon: Icon,
  sum,
  note,
  disabled = false,
  tight = false,
  act,
}: ActProps) {
  const press = usePress();
  return (
    <UnstyledButton
      {...still}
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
      {keys !== "" && <Key of={keys} />}
    </UnstyledButton>
  );
}

/** The key of the pad that does the same. */
export function Key({ of }: { readonly of: string }) {
  return (
    <kbd className={rail.key} aria-hidden>
      {of.length > 2 ? of.at(-1) : of}
    </kbd>
  );
}

/** The heading of a screen takes the focus: it is read out, and Tab goes on from there. */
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
export const Body = ({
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

/** Strip of a screen that holds its buttons. */
export const Rail = ({ children }: { readonly children: ReactNode }) => (
  <div className={rail.rail}>{children}</div>
);

/** Notice about a problem. */
export function Trouble({ children }: { readonly children: ReactNode }) {
  return (
    <Body center>
      <IconAlertTriangle aria-hidden className={css.emblem} data-tone="needs" />
      <Heading>{children}</Heading>
    </Body>
  );
}
