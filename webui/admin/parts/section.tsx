// Card with a heading, used for each section of a page.
import { Card, Group, Stack, Title } from "@mantine/core";
import type { ReactNode } from "react";
import { omitUndefined } from "../../shared/omit-undefined.ts";

interface Props {
  readonly title: string;
  /** Element id, so that a URL fragment can link to the section. */
  readonly id?: string;
  readonly aside?: ReactNode;
  readonly children: ReactNode;
}

export function Section({ title, id, aside, children }: Props) {
  return (
    <Card bg="var(--quoin-card)" shadow="sm" p="md" component="section" {...omitUndefined({ id })}>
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
