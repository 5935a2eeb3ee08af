// The card of one task of the settings, and the quiet line of one that is off.
import { Text } from "@mantine/core";
import type { Icon } from "@tabler/icons-react";
import { createContext, type ReactNode, use, useId } from "react";
import { PageLink } from "#shared/links.tsx";
import { Glyph } from "./marks.tsx";
import classes from "./task-card.module.css";

const TitleId = createContext("");

interface Props {
  readonly Icon: Icon;
  readonly title: ReactNode;
  /** One sentence that says what the task does, or what is wrong with it. */
  readonly what?: string;
  /** Buttons and {@link TaskLink}s. */
  readonly children: ReactNode;
}

interface CardProps extends Props {
  readonly state?: string;
  readonly badge?: ReactNode;
  readonly facts?: ReactNode;
}

export function TaskCard({ Icon, title, what, state = "ready", badge, facts, children }: CardProps) {
  const id = useId();
  return (
    <article className={classes.card} data-state={state} aria-labelledby={id}>
      <div className={classes.head}>
        <Glyph Icon={Icon} />
        <h2 id={id}>{title}</h2>
        {badge}
      </div>
      <div className={classes.body}>
        <Text c={state === "ready" ? "dimmed" : "inherit"} mb="xs">
          {what}
        </Text>
        {facts}
      </div>
      <div className={classes.foot}>
        <TitleId value={id}>{children}</TitleId>
      </div>
    </article>
  );
}

export function QuietLine({ Icon, title, what, children }: Props) {
  const id = useId();
  return (
    <li>
      <Icon size={16} aria-hidden />
      <h2 id={id}>{title}</h2>
      <Text size="sm" flex={1} visibleFrom="sm">
        {what}
      </Text>
      <TitleId value={id}>{children}</TitleId>
    </li>
  );
}

/** Many tasks have a link of the same name, so a screen reader adds the task's title. */
export const TaskLink = ({ at, label }: { readonly at: string; readonly label: string }) => (
  <PageLink href={at} size="sm" fw={500} aria-describedby={use(TitleId)}>
    {label}
  </PageLink>
);
