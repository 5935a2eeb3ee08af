// The frame of the steps of a first sign-in: the logo, one card, and the choice of language.
import { Card, Group } from "@mantine/core";
import type { ReactNode } from "react";
import { LanguageChoice } from "../languages/language-choice.tsx";
import { EstablishmentMark } from "../layout/establishment-mark.tsx";
import { LoneFrame } from "../layout/lone-frame.tsx";

export function EntryCard({ children }: { readonly children: ReactNode }) {
  return (
    <LoneFrame>
      <EstablishmentMark size={56} isStacked as="h1" />
      <Card shadow="sm" p="lg">
        {children}
      </Card>
      <Group justify="center">
        <LanguageChoice />
      </Group>
    </LoneFrame>
  );
}
