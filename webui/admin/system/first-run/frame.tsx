// The frame of the setup wizard, in which the steps take the place of the console's menu.
import { Group, Text } from "@mantine/core";
import type { ReactNode } from "react";
import type { HelpAddress } from "../../../help/chapters.ts";
import { EstablishmentMark } from "../../../shared/establishment-mark.tsx";
import { HelpLink } from "../../../shared/help.tsx";
import { useWords } from "../../../shared/words.tsx";
import classes from "./step.module.css";

interface Props {
  readonly help: HelpAddress;
  readonly steps?: ReactNode;
  /** Controls at the foot of the side, such as the choice of language. */
  readonly controls: ReactNode;
  readonly children: ReactNode;
}

export function WizardFrame({ help, steps, controls, children }: Props) {
  const { say } = useWords();
  return (
    <div className={classes.frame}>
      <header className={classes.side}>
        <EstablishmentMark size={32} />
        <Text size="sm" c="dimmed" px={10} visibleFrom="sm">
          {say("first-run.heading")}
        </Text>
        {steps}
        <Group gap="sm" className={classes.sideFoot}>
          {controls}
          <HelpLink place={help} />
        </Group>
      </header>
      <main className={classes.sheet}>{children}</main>
    </div>
  );
}
