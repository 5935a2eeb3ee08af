// One line of a rule's sentence. Its variable words are chips, and each opens a palette or a small editor below it.

import { Button, Group, Stack } from "@mantine/core";
import {
  createContext,
  Fragment,
  type KeyboardEvent,
  type ReactNode,
  useContext,
  useEffect,
  useRef,
} from "react";
import type { Bound } from "#shared/forms/form.tsx";
import { mistakeOf } from "#shared/forms/mistakes.ts";
import { useWords } from "#shared/languages/words.tsx";
import type { Clause } from "#words/printing/rule-conditions.ts";
import classes from "./rule.module.css";

/** The name of the chip that is open. A sentence has at most one. */
export const OpenChipContext = createContext<Bound<string | undefined>>({
  value: undefined,
  change: () => {},
});

interface ChipProps {
  readonly name: string;
  readonly className?: string | undefined;
  readonly label?: string;
  readonly isMissing?: boolean;
  readonly children: ReactNode;
}

export function Chip({ name, className = classes.chip, label, isMissing, children }: ChipProps) {
  const { say } = useWords();
  const { value: open, change } = useContext(OpenChipContext);
  const button = useRef<HTMLButtonElement>(null);
  const isOpen = open === name;
  const wasOpen = useRef(false);
  // An editor takes the keyboard's focus away with it.
  useEffect(() => {
    if (wasOpen.current && open === undefined) button.current?.focus();
    wasOpen.current = isOpen;
  }, [open, isOpen]);
  return (
    <button
      ref={button}
      type="button"
      className={className}
      aria-label={label}
      aria-expanded={isOpen}
      data-tone={isMissing ? "waiting" : undefined}
      {...mistakeOf(isMissing && say("rule.incomplete"))}
      onClick={() => change(isOpen ? undefined : name)}
    >
      {children}
    </button>
  );
}

interface ClauseProps {
  readonly clause: Clause;
  /** The names of the clause's chips, in order. */
  readonly chips: readonly string[];
  /** Set if the last chip has no value yet. */
  readonly isMissing: boolean;
}

export function ChipClause({ clause, chips, isMissing }: ClauseProps) {
  const { say } = useWords();
  return chips.map((name, n) => {
    const [before, word, after] = clause.slice(2 * n);
    const lacks = isMissing && n === chips.length - 1;
    return (
      <Fragment key={name}>
        {n === 0 && before}
        {word !== undefined && (
          <Chip name={name} isMissing={lacks}>
            {lacks ? say("rule.missing") : word}
          </Chip>
        )}
        {after}
      </Fragment>
    );
  });
}

const focusFirst = (panel: HTMLElement | null): void =>
  (
    panel?.querySelector<HTMLElement>("[aria-pressed=true]") ?? panel?.querySelector("input, button")
  )?.focus();

interface EditorProps {
  readonly chip: string;
  readonly label: string;
  readonly children: ReactNode;
}

/** The fields behind a chip. They change the sentence at once. */
export function Editor({ chip, label, children }: EditorProps) {
  const { say } = useWords();
  const { value: open, change } = useContext(OpenChipContext);
  if (open !== chip) return null;
  // Enter closes the editor, and must not save the whole rule.
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== "Enter" || event.defaultPrevented || !(event.target instanceof HTMLInputElement))
      return;
    event.preventDefault();
    change(undefined);
  };
  return (
    <Stack
      ref={focusFirst}
      role="group"
      aria-label={label}
      className={classes.editor}
      gap="sm"
      onKeyDown={onKeyDown}
    >
      {children}
      <Group justify="flex-end">
        <Button size="xs" variant="default" onClick={() => change(undefined)}>
          {say("rule.apply")}
        </Button>
      </Group>
    </Stack>
  );
}

interface PaletteProps<Value> {
  readonly chip: string;
  readonly columns: readonly { readonly title?: string; readonly values: readonly Value[] }[];
  readonly labelOf: (value: Value) => string;
  readonly chosen?: Value | undefined;
  /** Called once the palette is closed, so that it can open another chip. */
  readonly choose: (value: Value) => void;
}

/** The choices behind a chip, which one press takes. */
export function Palette<Value>({ chip, columns, labelOf, chosen, choose }: PaletteProps<Value>) {
  const { value: open, change } = useContext(OpenChipContext);
  if (open !== chip) return null;
  return (
    <div ref={focusFirst} className={classes.palette}>
      {columns.map(({ title = "", values }) => (
        <div key={title}>
          {title && values.length > 0 && <p>{title}</p>}
          {values.map((value) => (
            <button
              key={String(value)}
              type="button"
              aria-pressed={value === chosen}
              onClick={() => {
                change(undefined);
                choose(value);
              }}
            >
              {labelOf(value)}
            </button>
          ))}
        </div>
      ))}
    </div>
  );
}
