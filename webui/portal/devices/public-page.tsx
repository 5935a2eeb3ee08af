// The frame of the pages that set up a device and need no sign-in: a title, the way back, help and the language.
import { Anchor, Center, Group, Stack, Title } from "@mantine/core";
import { IconArrowLeft } from "@tabler/icons-react";
import type { ReactNode } from "react";
import type { HelpAddress } from "#help/chapters.ts";
import { HelpLink } from "#shared/help.tsx";
import { LanguageChoice } from "#shared/languages/language-choice.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { EstablishmentMark } from "#shared/layout/establishment-mark.tsx";

interface Props {
  readonly title: string;
  readonly help: HelpAddress;
  readonly children: ReactNode;
}

export function PublicPage({ title, help, children }: Props) {
  const { say } = useWords();
  return (
    <Center p="md" component="main">
      <Stack w="100%" maw={680} gap="lg">
        <EstablishmentMark size={32} />
        <Title order={1} size="h2">
          {title}
        </Title>
        {children}
        <Group justify="space-between">
          <Anchor href="/">
            <Group gap={4} wrap="nowrap">
              <IconArrowLeft size={18} aria-hidden />
              {say("trust.back")}
            </Group>
          </Anchor>
          <HelpLink place={help} />
          <LanguageChoice />
        </Group>
      </Stack>
    </Center>
  );
}
