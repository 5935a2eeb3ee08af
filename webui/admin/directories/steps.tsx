// A list of where to click at another service, which can be folded away.
import { Stack, Text } from "@mantine/core";
import type { ReactNode } from "react";
import { SentenceList } from "../parts/lists/sentence-list.tsx";

interface StepsProps {
  readonly title: string;
  readonly steps: readonly string[];
  readonly isOpen: boolean;
  readonly children?: ReactNode;
}

export function Steps({ title, steps, isOpen, children }: StepsProps) {
  return (
    <details open={isOpen}>
      <Text component="summary" fw={550} style={{ cursor: "pointer" }}>
        {title}
      </Text>
      <Stack gap="xs" mt="xs">
        <SentenceList type="ordered" size="sm" spacing={4} pr="md" items={steps} />
        {children}
      </Stack>
    </details>
  );
}
