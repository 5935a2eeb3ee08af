// Boxes that are expected: a list of names and places is brought, and the file with their tokens is kept. Each token can be taken back.
import { Alert, Button, FileButton, Group, Stack, Text } from "@mantine/core";
import { IconCircleCheck, IconDownload, IconUpload } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import type { Contract } from "../../../daemon/contract.ts";
import type { ClientAnswer } from "../../../daemon/http/route.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { csvOf } from "../../shared/csv.ts";
import { download } from "../../shared/download.ts";
import { sendFile } from "../../shared/send-file.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";

type InvitationsAnswer = ClientAnswer<Contract["POST /api/v1/cluster/invitations"]>;

export function Invite() {
  const { say, date } = useWords();
  const { data } = useQuery({
    queryKey: ["cluster", "invitations"],
    queryFn: () => ask("GET /api/v1/cluster/invitations"),
  });
  const bring = useAct(async (list: File) => {
    const type = { "content-type": "application/octet-stream" };
    return (await sendFile(
      new XMLHttpRequest(),
      "/api/v1/cluster/invitations",
      list,
      () => undefined,
      type,
    )) as InvitationsAnswer;
  });
  const end = useAct((name: string) =>
    ask("DELETE /api/v1/cluster/invitations/{name}", { params: { name } }),
  );
  return (
    <Stack>
      <Text>{say("boxes.invite.what")}</Text>
      <Text>{say("boxes.invite.what.token")}</Text>
      <Group>
        <FileButton onChange={(list) => list && bring.mutate(list)} accept=".csv,.txt,.tsv,.xlsx,text/csv">
          {(props) => (
            <Button {...props} leftSection={<IconUpload size={18} aria-hidden />} loading={bring.isPending}>
              {say("boxes.invite.bring")}
            </Button>
          )}
        </FileButton>
      </Group>
      <ProblemNotice error={bring.error ?? end.error} />
      {bring.data && <Made invited={bring.data} />}
      {data?.boxes.map(({ name, place, until }) => (
        <Group key={name} justify="space-between" wrap="nowrap">
          <div>
            <Text fw={550}>{name}</Text>
            <Text size="sm" c="dimmed">
              {[place, say("boxes.invite.expected", { until: date(until) })]
                .filter((part) => part !== undefined)
                .join(" · ")}
            </Text>
          </div>
          <Button
            variant="subtle"
            color="red"
            flex="none"
            size="compact-sm"
            loading={end.isPending && end.variables === name}
            onClick={() => end.mutate(name)}
          >
            {say("boxes.invite.end")}
          </Button>
        </Group>
      ))}
    </Stack>
  );
}

function Made({ invited: { boxes, until } }: { readonly invited: InvitationsAnswer }) {
  const { say, date, language } = useWords();
  const head = [say("admin.name"), say("boxes.invite.place"), say("boxes.invite.token")];
  const file = (): string =>
    csvOf(language, [head, ...boxes.map(({ name, place = "", token }) => [name, place, token])]);
  return (
    <Alert color="green" icon={<IconCircleCheck aria-hidden />} role="status">
      <Stack gap="sm" align="flex-start">
        <Text>{say("boxes.invite.made", { n: boxes.length, until: date(until) })}</Text>
        <Button
          leftSection={<IconDownload size={18} aria-hidden />}
          onClick={() => download("quoin-boxes.csv", file())}
        >
          {say("boxes.invite.save")}
        </Button>
      </Stack>
    </Alert>
  );
}
