// Page that confirms the box's new network address. A browser that loads it at that address proves that the
// address works, so the change is kept. No session exists at the new address yet, so a token in the URL
// fragment authorises the confirmation.
import { Button, Card, Center, Group, Stack, Text, Title } from "@mantine/core";
import { useEffect } from "react";
import { useApiAction } from "../../shared/actions.ts";
import { Logo } from "../../shared/logo.tsx";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";

export function AddressConfirmation() {
  const { say } = useWords();
  const { mutate, data, error, isPending } = useApiAction(
    "POST /api/v1/network/confirmation",
    () => ({ body: { token: location.hash.slice(1) } }),
    { refetch: false },
  );
  useEffect(() => mutate(), [mutate]);
  return (
    <Center mih="100dvh" p="md" component="main">
      <Card bg="var(--quoin-card)" shadow="sm" p="lg" maw={440} w="100%">
        <Stack>
          <Group c="teal">
            <Logo size={36} />
          </Group>
          <Title order={1} size="h3">
            {say("network.moved.title")}
          </Title>
          {isPending && <Text role="status">{say("network.confirming")}</Text>}
          {data && <Text role="status">{say("network.confirmed")}</Text>}
          <ProblemNotice error={error} />
          {!isPending && (
            <Group>
              <Button component="a" href="/admin">
                {say("network.next")}
              </Button>
            </Group>
          )}
        </Stack>
      </Card>
    </Center>
  );
}
