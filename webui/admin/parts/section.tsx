// Card of a page, with its heading.
import { Card, Group, Stack, Title } from "@mantine/core";
import type { ReactNode } from "react";
import { defined } from "../../shared/defined.ts";

interface Props {
  readonly title: string;
  /** Part of the address that leads to it. */
  readonly id?: string;
  readonly aside?: ReactNode;
  readonly children: ReactNode;
}

export function Section({ title, id, aside, children }: Props) {
  return (
    <Card bg="var(--quoin-card)" shadow="sm" p="md" component="section" {...defined({ id })}>
      <Stack gap="sm">
        <Group justify="space-between">
          <Title order={2} size="h4">
            {title}
          </Title>
          {aside}
        </Group>
        {children}
      </Stack>
    </Card>
  );
}
