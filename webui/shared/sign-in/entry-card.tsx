// The frame of the steps of a first sign-in: the logo, one card, and the choice of language.
import { Card, Center, Group, Stack } from "@mantine/core";
import type { ReactNode } from "react";
import { LanguageChoice } from "../languages/language-choice.tsx";
import { EstablishmentMark } from "../layout/establishment-mark.tsx";

export function EntryCard({ children }: { readonly children: ReactNode }) {
  return (
    <Center mih="var(--quoin-screen-height)" p="md" component="main">
      <Stack w="100%" maw={380} gap="lg">
        <EstablishmentMark size={56} isStacked as="h1" />
        <Card shadow="sm" p="lg">
          {children}
        </Card>
        <Group justify="center">
          <LanguageChoice />
        </Group>
      </Stack>
    </Center>
  );
}
