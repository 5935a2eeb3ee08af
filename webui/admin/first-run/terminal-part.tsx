// The card that shows one part of the first terminal: its state, its picture and what to do next.
import { Text, Title } from "@mantine/core";
import type { ReactNode } from "react";
import { StatusBadge } from "#shared/layout/states.tsx";
import type { Tone } from "#shared/layout/theme.ts";
import classes from "./terminal.module.css";

interface Props {
  readonly title: string;
  /** `unknown` also fades the picture. */
  readonly tone: Tone;
  readonly state: string;
  readonly picture: ReactNode;
  readonly headline?: string;
  readonly children: ReactNode;
}

export function TerminalPart({ title, tone, state, picture, headline, children }: Props) {
  return (
    <section className={classes.part} aria-label={title}>
      <div className={classes.head}>
        <Title order={2} fz={16}>
          {title}
        </Title>
        <span role="status">
          <StatusBadge tone={tone}>{state}</StatusBadge>
        </span>
      </div>
      <div className={classes.picture} data-absent={tone === "unknown" || undefined}>
        {picture}
      </div>
      <div className={classes.words}>
        {headline && (
          <Text fz={16} fw={600}>
            {headline}
          </Text>
        )}
        {children}
      </div>
    </section>
  );
}
