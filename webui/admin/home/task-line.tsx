// One line of the home page's list of tasks.
import { Button, Text } from "@mantine/core";
import type { IconBan } from "@tabler/icons-react";
import type { ReactNode } from "react";
import type { Answer } from "#shared/api.ts";
import { useWords, useZone } from "#shared/languages/words.tsx";
import type { Tone } from "#shared/layout/theme.ts";
import { LinkButton } from "#shared/links.tsx";
import { formatRecent } from "#words/recent.ts";
import { Glyph } from "../parts/marks.tsx";
import classes from "./home.module.css";

export type TaskView = Answer<"GET /api/v1/inbox">["tasks"][number];

export interface TaskOf<Kind extends TaskView["kind"]> {
  readonly task: Extract<TaskView, { kind: Kind }>;
}

interface Props {
  readonly tone: Tone;
  readonly icon: typeof IconBan;
  readonly what: string;
  /** The parts of the second line. Empty ones are left out. */
  readonly why: readonly (string | undefined)[];
  /** What opens below the line, such as a form. */
  readonly below?: ReactNode;
  readonly children: ReactNode;
}

export function TaskLine({ tone, icon, what, why, below, children }: Props) {
  const details = why.filter(Boolean).join(" · ");
  return (
    <li className={classes.task}>
      <Glyph Icon={icon} tone={tone} />
      <div className={classes.sentences}>
        <Text fz={14} lh="20px" fw={500}>
          {what}
        </Text>
        {details !== "" && (
          <Text fz={13} lh="20px" c="dimmed" className={classes.why}>
            {details}
          </Text>
        )}
      </div>
      <div className={classes.buttons}>{children}</div>
      {below && <div className={classes.below}>{below}</div>}
    </li>
  );
}

export const TaskButton = (props: { readonly onClick: () => void; readonly children: string }) => (
  <Button variant="default" size="xs" className={classes.fix} {...props} />
);

export const TaskLink = ({ href, children }: { readonly href: string; readonly children: string }) => (
  <LinkButton href={href} size="xs" className={classes.fix}>
    {children}
  </LinkButton>
);

/** Formats a past time as people say it, such as "hier, 16:25". */
export const useRecent = (at: number): string =>
  formatRecent(useWords().language, at, Math.max(at, Date.now()), useZone());
