// Collapsible section of the account page. Its contents stay mounted once opened, so typed text survives
// collapsing it.
import { Stack, Title } from "@mantine/core";
import { IconChevronDown } from "@tabler/icons-react";
import { type ReactNode, useState } from "react";
import classes from "./folded.module.css";

interface Props {
  readonly title: string;
  /** The section is open from the start. */
  readonly open?: boolean;
  readonly children: ReactNode;
}

export function CollapsibleSection({ title, open = false, children }: Props) {
  // Mount the contents only when first opened, so that closed sections fetch nothing.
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
      {wasOpen && <Stack className={classes.inside}>{children}</Stack>}
    </details>
  );
}
