// Lists the site's own certificate authorities that the box trusts, and uploads their certificate files.
import { Button, Group, Text } from "@mantine/core";
import type { NetworkView } from "#features/network/routes/network.ts";
import { useAction } from "#shared/actions.ts";
import { callApi } from "#shared/api.ts";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { Facts } from "../parts/facts.tsx";
import { UploadButton } from "../parts/inputs/file-inputs.tsx";

/**
 * Reads a certificate file as PEM. Windows exports binary DER by default, which starts with the ASN.1
 * sequence tag 0x30.
 */
async function readAsPem(file: File): Promise<string> {
  const bytes = new Uint8Array(await file.slice(0, 60_000).arrayBuffer());
  if (bytes[0] !== 0x30) return new TextDecoder().decode(bytes);
  return `-----BEGIN CERTIFICATE-----\n${btoa(String.fromCharCode(...bytes))}\n-----END CERTIFICATE-----`;
}

export function NetworkAuthority({ network: { authorities = [], now } }: { readonly network: NetworkView }) {
  const { say, date } = useWords();
  const { mutate, error, isPending } = useAction(async (files: readonly File[]) => {
    const pem = files.length === 0 ? null : (await Promise.all(files.map(readAsPem))).join("\n");
    return callApi("PATCH /api/v1/settings", { body: { values: { "network.authority": pem } } });
  });
  return (
    <>
      <Text c="dimmed">{say("network.authority.hint")}</Text>
      <Facts
        facts={authorities.map(({ name, until, isServerOnly }) => [
          name,
          say(
            until < now
              ? "network.authority.expired"
              : `network.authority.${isServerOnly ? "server-only" : "until"}`,
            { date: date(until) },
          ),
        ])}
      />
      <Group>
        <UploadButton
          multiple
          onChange={(files) => files.length > 0 && mutate(files)}
          accept=".pem,.crt,.cer,.der"
          loading={isPending}
        >
          {say(authorities.length === 0 ? "network.authority.choose" : "network.authority.replace")}
        </UploadButton>
        {authorities.length > 0 && (
          <Button variant="subtle" onClick={() => mutate([])}>
            {say("network.authority.remove")}
          </Button>
        )}
      </Group>
      <ProblemNotice error={error} />
    </>
  );
}
