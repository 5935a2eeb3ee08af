// Small graphics shown beside a text: a person's initials, an icon on a tinted background, a count.
import { Group, Text } from "@mantine/core";
import type { Icon } from "@tabler/icons-react";
import { useWords } from "#shared/languages/words.tsx";
import { toneIcons } from "#shared/layout/states.tsx";
import type { Tone } from "#shared/layout/theme.ts";
import classes from "./marks.module.css";

export function Initials({ name, isLarge }: { readonly name: string; readonly isLarge?: boolean }) {
  const letters = [...name.matchAll(/(?:^|\s)(\p{L})/gu)].map(([, letter]) => letter);
  const initials = `${letters[0] ?? ""}${letters.length > 1 ? letters.at(-1) : ""}`.toUpperCase();
  // The style sheet draws the letters, so that they are no part of the page's text.
  return (
    <span
      className={classes.initials}
      data-initials={initials}
      data-large={isLarge || undefined}
      aria-hidden
    />
  );
}

export function Glyph({ Icon, tone = "held" }: { readonly Icon: Icon; readonly tone?: Tone }) {
  return (
    <span className={classes.glyph} data-tone={tone}>
      <Icon size={16} stroke={1.6} aria-hidden />
    </span>
  );
}

/** Number beside a heading, a tab or a menu entry. Zero is not shown. */
export function Count({ value, isStrong }: { readonly value: number; readonly isStrong?: boolean }) {
  const { count } = useWords();
  if (value === 0) return null;
  return (
    <span className={classes.count} data-strong={isStrong || undefined}>
      {count(value)}
    </span>
  );
}

interface VerdictProps {
  readonly tone: Tone;
  readonly answer: string;
  readonly children?: string;
}

/** The sentence that answers a page's question, followed by a detail. */
export const Verdict = ({ tone, answer, children }: VerdictProps) => (
  <Group gap="xs" wrap="nowrap">
    <Glyph Icon={toneIcons[tone]} tone={tone} />
    <Text fz={16}>
      <b>{answer}</b> <span>{children}</span>
    </Text>
  </Group>
);
