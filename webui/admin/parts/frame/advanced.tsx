// Collapsed section of a form, for settings that few people change.
import { Accordion, Stack } from "@mantine/core";
import type { ReactNode } from "react";
import { useWords } from "#shared/languages/words.tsx";

export function AdvancedSection({
  title,
  children,
}: {
  readonly title?: ReactNode;
  readonly children: ReactNode;
}) {
  const { say } = useWords();
  // An animated section loses the state of its fields when the system's setting for reduced motion changes.
  return (
    <Accordion variant="separated" chevronPosition="left" transitionDuration={0}>
      <Accordion.Item value="advanced">
        <Accordion.Control>{title ?? say("settings.advanced")}</Accordion.Control>
        <Accordion.Panel>
          <Stack>{children}</Stack>
        </Accordion.Panel>
      </Accordion.Item>
    </Accordion>
  );
}
