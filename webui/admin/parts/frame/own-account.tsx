// Button with the signed-in operator's name. It opens a drawer for managing their second factor.
import { Group, Text, UnstyledButton } from "@mantine/core";
import { useState } from "react";
import { useWords } from "#shared/languages/words.tsx";
import { lazySection } from "#shared/layout/lazy-section.tsx";
import { useSession } from "#shared/sign-in/session.tsx";
import { Initials } from "../marks.tsx";
import { Aside } from "./drawer.tsx";
import { Section } from "./section.tsx";

const SecondFactor = lazySection(() =>
  import("#shared/sign-in/second-factor.tsx").then((file) => file.SecondFactor),
);

export function OwnAccountButton() {
  const { say } = useWords();
  const { name } = useSession();
  const [opened, setOpened] = useState(false);
  return (
    <>
      <UnstyledButton
        flex={1}
        miw={0}
        mih={40}
        px={4}
        onClick={() => setOpened(true)}
        aria-label={say("admin.own-account", { name })}
      >
        <Group gap={10} wrap="nowrap" component="span">
          <Initials name={name} />
          <Text size="sm" fw={600} lh="16px" lineClamp={2} component="span" dir="auto">
            {name}
          </Text>
        </Group>
      </UnstyledButton>
      <Aside title={name} opened={opened} close={() => setOpened(false)}>
        <Section title={say("factor.title")}>
          <SecondFactor />
        </Section>
      </Aside>
    </>
  );
}
