// Invites many boxes at once: the administrator uploads a list of names and places and downloads a file of
// join tokens. Each token can be revoked.
import { Button, Group, Stack, Text } from "@mantine/core";
import { IconDownload } from "@tabler/icons-react";
import { useAction, useApiAction } from "#shared/actions.ts";
import type { Answer } from "#shared/api.ts";
import { downloadCsv } from "#shared/download.ts";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, ProblemNotice, SuccessAlert } from "#shared/layout/states.tsx";
import { SteadyRows } from "#shared/layout/steady-rows.tsx";
import { useApi } from "#shared/queries.ts";
import { toCsv } from "#shared/tables/csv.ts";
import { toFileName } from "#words/file-name.ts";
import { Section } from "../parts/frame/section.tsx";
import { UploadButton } from "../parts/inputs/file-inputs.tsx";
import { RefusedRows, UnusedInput } from "../parts/lists/list-preview.tsx";
import { uploadList } from "../parts/lists/list-upload.tsx";

type InvitationsResponse = Answer<"POST /api/v1/cluster/invitations">;

/** `prepare` runs before the upload. */
export function InvitationsPanel({ prepare }: { readonly prepare: (() => Promise<void>) | undefined }) {
  const { say, date } = useWords();
  const { data } = useApi("GET /api/v1/cluster/invitations");
  const upload = useAction(async (list: File) => {
    await prepare?.();
    return uploadList("POST /api/v1/cluster/invitations", list);
  });
  const revoke = useApiAction("DELETE /api/v1/cluster/invitations/{name}", (name: string) => ({
    params: { name },
  }));
  return (
    <Section title={say("boxes.invite")}>
      <Text>{say("boxes.invite.what")}</Text>
      <Group>
        <UploadButton
          onChange={(list) => list && upload.mutate(list)}
          accept=".csv,.txt,.tsv,.xlsx,.ods,text/csv"
          variant="default"
          loading={upload.isPending}
        >
          {say("boxes.invite.bring")}
        </UploadButton>
      </Group>
      <ProblemNotice error={upload.error ?? revoke.error} />
      {upload.data && <CreatedInvitations invited={upload.data} />}
      <UnusedInput unused={upload.data?.unused} />
      <RefusedRows rows={upload.data?.refused ?? []} />
      <SteadyRows>
        {data?.boxes.map(({ name, place, site, until }) => (
          <Group key={name} justify="space-between" wrap="nowrap">
            <div>
              <Text fw={550}>{name}</Text>
              <Hint>
                {[place, site, say("boxes.invite.expected", { until: date(until) })]
                  .filter((part) => part !== undefined)
                  .join(" · ")}
              </Hint>
            </div>
            <Button
              variant="subtle"
              color="red"
              flex="none"
              size="compact-sm"
              loading={revoke.isPending && revoke.variables === name}
              onClick={() => revoke.mutate(name)}
            >
              {say("boxes.invite.end")}
            </Button>
          </Group>
        ))}
      </SteadyRows>
    </Section>
  );
}

function CreatedInvitations({ invited: { boxes, until } }: { readonly invited: InvitationsResponse }) {
  const { say, date, language } = useWords();
  const head = [say("admin.name"), say("boxes.invite.place"), say("boxes.invite.token")];
  const buildCsv = (): string =>
    toCsv(language, [head, ...boxes.map(({ name, place = "", token }) => [name, place, token])]);
  return (
    <SuccessAlert>
      <Stack gap="sm" align="flex-start">
        <Text>{say("boxes.invite.made", { n: boxes.length, until: date(until) })}</Text>
        <Button
          leftSection={<IconDownload aria-hidden />}
          onClick={() => downloadCsv(`quoin-${toFileName(say("admin.page.boxes"))}.csv`, buildCsv())}
        >
          {say("boxes.invite.save")}
        </Button>
      </Stack>
    </SuccessAlert>
  );
}
