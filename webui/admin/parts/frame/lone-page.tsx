// A page that stands in place of the console: one card, with the logo and a title.
import { Card, Center, Group, Stack, Title } from "@mantine/core";
import type { ReactNode } from "react";
import { Logo } from "#shared/layout/logo.tsx";

export const LonePage = ({ title, children }: { readonly title: string; readonly children: ReactNode }) => (
  <Center mih="100dvh" p="md" component="main">
    <Card p="lg" maw={480} w="100%">
      <Stack>
        <Group c="teal">
          <Logo size={36} />
        </Group>
        <Title order={1} size="h3">
          {title}
        </Title>
        {children}
      </Stack>
    </Card>
  </Center>
);
