// First page of the console for a user whose role needs a second factor that they do not have yet.
import { Button, Card, Center, Group, Stack, Text, Title } from "@mantine/core";
import { Mark } from "../../shared/mark.tsx";
import { OwnSecondFactor } from "../../shared/own-second-factor.tsx";
import { useWords } from "../../shared/words.tsx";

export function NeedsSecondFactor() {
  const { say } = useWords();
  return (
    <Center mih="100dvh" p="md" component="main">
      <Card bg="var(--quoin-card)" shadow="sm" p="lg" maw={480}>
        <Stack>
          <Group c="teal">
            <Mark size={36} />
          </Group>
          <Title order={1} size="h3">
            {say("factor.needed")}
          </Title>
          <Text>{say("factor.needed.hint")}</Text>
          <OwnSecondFactor
            done={<Button onClick={() => location.reload()}>{say("factor.continue")}</Button>}
          />
        </Stack>
      </Card>
    </Center>
  );
}
