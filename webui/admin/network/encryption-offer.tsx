// Offers to turn on the encrypted pages of a box that has none.
import { Button, Group, Stack, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useApiAction } from "../../shared/actions.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { settingsQuery } from "../parts/queries.ts";
import { RestartOffer } from "../parts/restart.tsx";

export function EncryptionOffer() {
  const { say } = useWords();
  const { data } = useQuery(settingsQuery);
  const find = (name: string) => data?.settings.find((setting) => setting.name === name);
  // The encrypted pages listen on the same interface as the plain ones, so that nobody new can reach the box.
  const address = find("listen.http")?.value.replace(/:\d+$/, ":8443");
  const { mutate, error, isPending } = useApiAction("PATCH /api/v1/settings", (value: string) => ({
    body: { values: { "listen.https": value } },
  }));
  if (find("listen.https")?.waits) return <RestartOffer />;
  return (
    <Stack gap="sm">
      <Text>{say("admin.certificate.no-tls")}</Text>
      <Group>
        <Button loading={isPending} disabled={!address} onClick={() => address && mutate(address)}>
          {say("admin.fix.encrypt")}
        </Button>
      </Group>
      <ProblemNotice error={error} />
    </Stack>
  );
}
