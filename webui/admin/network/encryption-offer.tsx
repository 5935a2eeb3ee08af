// Offers to turn on the encrypted pages of a box that has none.
import { Stack, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useApiAction } from "#shared/actions.ts";
import { ActionRow } from "#shared/buttons.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { settingsQuery } from "../parts/queries.ts";
import { RestartOffer } from "../parts/settings/restart.tsx";

export function EncryptionOffer() {
  const { say } = useWords();
  const { data } = useQuery(settingsQuery);
  const find = (name: string) => data?.settings.find((setting) => setting.name === name);
  // The encrypted pages listen on the same interface as the plain ones, so that nobody new can reach the box.
  const address = find("listen.http")?.value.replace(/:\d+$/, ":8443");
  const encrypt = useApiAction("PATCH /api/v1/settings", {
    body: { values: { "listen.https": address ?? "" } },
  });
  if (find("listen.https")?.waits) return <RestartOffer />;
  return (
    <Stack gap="sm">
      <Text>{say("admin.certificate.no-tls")}</Text>
      <ActionRow action={encrypt} variant="filled" disabled={!address}>
        {say("admin.fix.encrypt")}
      </ActionRow>
    </Stack>
  );
}
