// A page that stands in place of the console: one card, with the logo and a title.
import { Card, Group, Stack, Title } from "@mantine/core";
import type { ReactNode } from "react";
import { Logo } from "#shared/layout/logo.tsx";
import { LoneFrame } from "#shared/layout/lone-frame.tsx";

export const LonePage = ({ title, children }: { readonly title: string; readonly children: ReactNode }) => (
  <LoneFrame width={480}>
    <Card p="lg">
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
  </LoneFrame>
);
