// Printing from the site's cloud storage: the user signs in on the cloud's own page, browses folders and
// picks a file.
import { Button, Group, Loader, Skeleton, Stack, Text, UnstyledButton } from "@mantine/core";
import { IconArrowLeft, IconCloud, IconFile, IconFolder } from "@tabler/icons-react";
import { useQuery, useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import { useApiAction } from "#shared/actions.ts";
import { callApi } from "#shared/api.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, ProblemNotice } from "#shared/layout/states.tsx";
import { isolateName } from "#shared/names.ts";
import { derivedKey, refetchAfterChange, useApi } from "#shared/queries.ts";
import { CollapsibleSection } from "../collapsible-section.tsx";

type CloudKind = "nextcloud";
const cloudNames = { nextcloud: "Nextcloud" } as const;

/** Polling interval while the user signs in on the cloud storage service's own page. */
const pollMs = 2_000;

export function CloudFiles() {
  const { say } = useWords();
  const { data } = useApi("GET /api/v1/me/clouds");
  return data?.clouds.map(({ kind, login }) => (
    <CollapsibleSection key={kind} title={say("cloud.title", { cloud: cloudNames[kind] })}>
      {login === undefined ? <CloudSignIn kind={kind} /> : <CloudBrowser kind={kind} login={login} />}
    </CollapsibleSection>
  ));
}

/** `purpose` replaces the sentence that says why the user should sign in. */
export function CloudSignIn({ kind, purpose }: { readonly kind: CloudKind; readonly purpose?: string }) {
  const { say } = useWords();
  const client = useQueryClient();
  const params = { cloud: kind };
  const begin = useApiAction("POST /api/v1/me/clouds/{cloud}/sign-in", { params }, { refetch: false });
  const ticket = begin.data?.ticket;
  const permission = useQuery({
    queryKey: derivedKey("POST /api/v1/me/clouds/{cloud}/permission", ticket),
    queryFn: async () => {
      const response = await callApi("POST /api/v1/me/clouds/{cloud}/permission", {
        params,
        body: { ticket: ticket ?? "" },
      });
      if (response.given) await refetchAfterChange(client, "me");
      return response;
    },
    enabled: ticket !== undefined,
    refetchInterval: ({ state }) => (state.error || state.data?.given ? false : pollMs),
    retry: false,
  });
  return (
    <>
      <Text>{purpose ?? say("cloud.permission", { cloud: cloudNames[kind] })}</Text>
      <ProblemNotice error={begin.error ?? permission.error} />
      <Group>
        {begin.data && !permission.error ? (
          <Button
            component="a"
            href={begin.data.page}
            target="_blank"
            rel="noreferrer"
            leftSection={<IconCloud size={18} aria-hidden />}
          >
            {say("cloud.open", { cloud: cloudNames[kind] })}
          </Button>
        ) : (
          <ActionButton action={begin} variant="filled">
            {say("cloud.sign-in")}
          </ActionButton>
        )}
      </Group>
      <div role="status">
        {begin.data && !permission.error && (
          <Text size="sm">{say("cloud.waits", { cloud: cloudNames[kind] })}</Text>
        )}
      </div>
    </>
  );
}

function CloudBrowser({ kind, login }: { readonly kind: CloudKind; readonly login: string }) {
  const { say, fileSize } = useWords();
  const params = { cloud: kind };
  const [path, setPath] = useState<readonly string[]>([]);
  const { data, error } = useApi("POST /api/v1/me/clouds/{cloud}/folder", {
    params,
    body: { path: [...path] },
    retry: false,
  });
  const send = useApiAction(
    "POST /api/v1/me/clouds/{cloud}/documents",
    (name: string) => ({ params, body: { path: [...path, name] } }),
    { refetch: "after-success" },
  );
  const disconnect = useApiAction(
    "DELETE /api/v1/me/clouds/{cloud}/permission",
    { params },
    { refetch: "after-success" },
  );
  return (
    <>
      {path.length > 0 && (
        <Group gap="xs" wrap="nowrap">
          <Button
            variant="default"
            leftSection={<IconArrowLeft size={18} aria-hidden />}
            onClick={() => setPath(path.slice(0, -1))}
          >
            {say("cloud.back")}
          </Button>
          <Text lineClamp={1}>{path.at(-1)}</Text>
        </Group>
      )}
      <ProblemNotice error={error ?? send.error ?? disconnect.error} />
      <div role="status">
        {send.data && <Text>{say("cloud.sent", { name: isolateName(send.variables ?? "") })}</Text>}
      </div>
      {!data && !error && <Skeleton h={120} />}
      {data?.files.length === 0 && <Text c="dimmed">{say("cloud.empty")}</Text>}
      <Stack
        gap={0}
        mah={420}
        style={{ overflowY: "auto" }}
        tabIndex={0}
        role="group"
        aria-label={path.at(-1) ?? cloudNames[kind]}
      >
        {data?.files.map(({ name, folder, bytes }) => (
          <UnstyledButton
            key={name}
            mih={44}
            disabled={send.isPending}
            onClick={() => (folder ? setPath([...path, name]) : send.mutate(name))}
          >
            <Group gap="sm" wrap="nowrap">
              {folder ? <IconFolder size={20} aria-hidden /> : <IconFile size={20} aria-hidden />}
              <Text flex={1} lineClamp={1} className="wraps">
                {name}
              </Text>
              {bytes !== undefined && <Hint className="figures">{fileSize(bytes)}</Hint>}
              {!folder &&
                (send.isPending && send.variables === name ? (
                  <Loader size="xs" aria-hidden />
                ) : (
                  <Text c="teal">{say("cloud.send")}</Text>
                ))}
            </Group>
          </UnstyledButton>
        ))}
      </Stack>
      <Group justify="space-between">
        <Hint>{say("cloud.account", { login })}</Hint>
        <ActionButton action={disconnect}>{say("cloud.end")}</ActionButton>
      </Group>
    </>
  );
}
