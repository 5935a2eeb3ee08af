// Button with the signed-in operator's name. It opens a drawer for managing their second factor.
import { Button } from "@mantine/core";
import { IconUser } from "@tabler/icons-react";
import { useState } from "react";
import { SecondFactor } from "../../shared/second-factor.tsx";
import { useSession } from "../../shared/session.tsx";
import { useWords } from "../../shared/words.tsx";
import { Aside } from "../parts/drawer.tsx";
import { Section } from "../parts/section.tsx";

export function OwnAccountButton() {
  const { say } = useWords();
  const { name } = useSession();
  const [opened, setOpened] = useState(false);
  return (
    <>
      <Button
        variant="subtle"
        color="gray"
        px="xs"
        maw={200}
        leftSection={<IconUser size={18} aria-hidden />}
        onClick={() => setOpened(true)}
        aria-label={say("admin.own-account", { name })}
      >
        {name}
      </Button>
      <Aside title={name} opened={opened} close={() => setOpened(false)}>
        <Section title={say("factor.title")}>
          <SecondFactor />
        </Section>
      </Aside>
    </>
  );
}
