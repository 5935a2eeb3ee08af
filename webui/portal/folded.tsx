// A part of the account page that is folded until the user opens it; what was typed in it stays when it is folded again.
import { Stack, Title } from "@mantine/core";
import { IconChevronDown } from "@tabler/icons-react";
import { type ReactNode, useState } from "react";
import classes from "./folded.module.css";

interface Props {
  readonly title: string;
  /** Open from the start. */
  readonly open?: boolean;
  readonly children: ReactNode;
}

export function Folded({ title, open = false, children }: Props) {
  // The box is asked only for what is looked at.
  const [wasOpen, setWasOpen] = useState(open);
  return (
    <details
      className={classes.part}
      open={open}
      onToggle={(event) => event.currentTarget.open && setWasOpen(true)}
    >
      <summary className={classes.summary}>
        <Title order={2} size="h4">
          {title}
        </Title>
        <IconChevronDown aria-hidden className={classes.arrow} />
      </summary>
      {wasOpen && (
        <Stack className={classes.inside} gap="md">
          {children}
        </Stack>
      )}
    </details>
  );
}
