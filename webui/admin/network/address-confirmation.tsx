// Confirms the box's new network address: a browser has loaded this page there, so the change is kept. The
// token in the URL fragment authorises this, because no session exists at the new address yet.
import { Button, Card, Center, Group, Stack, Text, Title } from "@mantine/core";
import { useMutation } from "@tanstack/react-query";
import { useEffect } from "react";
import { callApi } from "../../shared/api.ts";
import { Logo } from "../../shared/logo.tsx";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";

export function AddressConfirmation() {
  const { say } = useWords();
  const { mutate, data, error, isPending } = useMutation({
    mutationFn: () =>
      callApi("POST /api/v1/network/confirmation", { body: { token: location.hash.slice(1) } }),
  });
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
