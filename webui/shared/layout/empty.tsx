// Notice for an empty list.
import { Card, Stack, Text } from "@mantine/core";
import type { ReactNode } from "react";

/** Shows a title, and a hint on what to do about the empty list. */
export function EmptyState({ title, children }: { readonly title: string; readonly children?: ReactNode }) {
  return (
    <Card bg="var(--quoin-wash)" p="xl" withBorder>
      <Stack gap={4} align="center" ta="center">
        <Text fw={600}>{title}</Text>
        <Text c="dimmed" maw={440}>
          {children}
        </Text>
      </Stack>
    </Card>
  );
}
