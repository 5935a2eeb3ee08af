// Form fields for an LDAP directory's further servers, and for the certificate that the box shows to them.
import { Button, Group, Input, Text } from "@mantine/core";
import { useState } from "react";
import type { SourceView } from "#features/directories/routes/sources.ts";
import { TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { maxItemsOf, maxLengthOf } from "#shared/limits.ts";
import { UploadButton } from "../parts/inputs/file-inputs.tsx";
import { splitList } from "../parts/lists/split-list.ts";

type Directory = NonNullable<SourceView["directory"]>;

interface Props {
  readonly directory: Directory;
  readonly change: (directory: Directory) => void;
}

export function FallbacksField({ directory, change }: Props) {
  const { labelled } = useWords();
  const { fallbacks: before = [], ...rest } = directory;
  const [text, setText] = useState(before.map(({ address }) => address).join(", "));
  const scheme = directory.address.startsWith("ldap://") ? "ldap://" : "ldaps://";
  const type = (typed: string): void => {
    setText(typed);
    const fallbacks = splitList(typed)
      .map((word) => (word.includes("://") ? word : scheme + word))
      .map((address) => before.find((server) => server.address === address) ?? { address });
    change(fallbacks.length > 0 ? { ...rest, fallbacks } : rest);
  };
  return (
    <TextField
      {...labelled("source.fallbacks")}
      value={text}
      change={type}
      maxLength={
        maxLengthOf("PUT /api/v1/sources/{source}", "directory.fallbacks.address") *
        maxItemsOf("PUT /api/v1/sources/{source}", "directory.fallbacks")
      }
      isVerbatim
    />
  );
}

/** Returns the directory with one server's certificate trusted. Without `server`, that is the first one. */
export function withTrustedServer(directory: Directory, fingerprint: string, server?: string): Directory {
  const { address, fallbacks } = directory;
  if (server === undefined || server === address || !fallbacks) return { ...directory, fingerprint };
  return {
    ...directory,
    fallbacks: fallbacks.map((each) => (each.address === server ? { ...each, fingerprint } : each)),
  };
}

export interface ClientKeyProps {
  /** The key that was chosen in this form, or "". */
  readonly clientKey: string;
  readonly setClientKey: (key: string) => void;
  /** The certificate whose key the box has already. */
  readonly savedCertificate: string | undefined;
}

const maxFileBytes = 64_000;
const findBlocks = (text: string, label: string): string =>
  text.match(new RegExp(`-----BEGIN ${label}-----[^-]+(?:-[^-]+)*-----END ${label}-----`, "g"))?.join("\n") ??
  "";

/** Takes a certificate and its key from one file or two, in any order. */
export function ClientCertificateField({
  directory,
  change,
  clientKey,
  setClientKey,
  savedCertificate,
}: Props & ClientKeyProps) {
  const { say, labelled } = useWords();
  const [unknownFile, setUnknownFile] = useState<string>();
  const { clientCertificate, ...without } = directory;
  const hasKey =
    clientKey !== "" || (clientCertificate !== undefined && clientCertificate === savedCertificate);
  const read = async (files: readonly File[]): Promise<void> => {
    setUnknownFile(undefined);
    for (const file of files) {
      const text = await file.slice(0, maxFileBytes).text();
      const [certificate, key] = [
        findBlocks(text, "CERTIFICATE"),
        findBlocks(text, "[A-Z ]{0,12}PRIVATE KEY"),
      ];
      if (certificate !== "") change({ ...directory, clientCertificate: certificate });
      if (key !== "") setClientKey(key);
      if (certificate === "" && key === "") setUnknownFile(file.name);
    }
  };
  const remove = (): void => {
    change(without);
    setClientKey("");
  };
  const state = clientCertificate ? (hasKey ? "ready" : "no-key") : hasKey ? "no-certificate" : undefined;
  return (
    <Input.Wrapper
      {...labelled("source.client")}
      labelElement="div"
      error={unknownFile && say("source.client.unknown", { name: unknownFile })}
    >
      <Group my="xs">
        <UploadButton multiple onChange={(files) => void read(files)}>
          {say("source.client.choose")}
        </UploadButton>
        {state && (
          <>
            <Button variant="subtle" onClick={remove}>
              {say("source.client.remove")}
            </Button>
            <Text size="sm" role="status">
              {say(`source.client.${state}`)}
            </Text>
          </>
        )}
      </Group>
    </Input.Wrapper>
  );
}
