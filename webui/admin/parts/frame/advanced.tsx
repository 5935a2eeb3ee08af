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
  // No animation: with one, Mantine remounts and so clears the fields when the reduced-motion setting changes.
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
