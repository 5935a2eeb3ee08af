// Page that confirms the box's new network address. A browser that loads it at that address proves that the
// address works, so the change is kept. No session exists at the new address yet, so a token in the URL
// fragment authorises the confirmation.
import { Button, Group, Text } from "@mantine/core";
import { useEffect } from "react";
import { useApiAction } from "#shared/actions.ts";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { LonePage } from "../parts/frame/lone-page.tsx";

export function AddressConfirmation() {
  const { say } = useWords();
  const { mutate, data, error, isPending } = useApiAction(
    "POST /api/v1/network/confirmation",
    () => ({ body: { token: location.hash.slice(1) } }),
    { refetch: false },
  );
  useEffect(() => mutate(), [mutate]);
  return (
    <LonePage title={say("network.moved.title")}>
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
    </LonePage>
  );
}
