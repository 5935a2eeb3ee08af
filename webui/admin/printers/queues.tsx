// Page of queues: the addresses that users print to, and their modes.
import { Anchor, Badge, Button, Group, Stack, Text, TextInput } from "@mantine/core";
import { IconAlertTriangle, IconCircleCheck, IconPlus } from "@tabler/icons-react";
import { useMutation, useQuery } from "@tanstack/react-query";
import { useMemo, useState } from "react";
import { Link } from "wouter";
import type { QueueView } from "../../../daemon/features/printers/routes/queues.ts";
import { ask } from "../../shared/api.ts";
import { Copied } from "../../shared/copied.tsx";
import { ProblemNotice } from "../../shared/states.tsx";
import { type Column, DataTable } from "../../shared/table.tsx";
import { useWords, type Words } from "../../shared/words.tsx";
import { Failed } from "../parts/failed.tsx";
import { Aside, type AsideControls, useBeside } from "../parts/aside.tsx";
import { queuesAsked } from "./queries.ts";
import { Anew } from "../parts/conflict.tsx";
import { PageHead } from "../parts/page-head.tsx";
import { Overruns } from "./queue-driver.tsx";
import { QueueForm } from "./queue-form.tsx";
import { QueueMode } from "./queue-mode.tsx";
import { sendersOf } from "./queue-senders.tsx";

export function Queues() {
  const words = useWords();
  const { say } = words;
  const { data: queues, error, refetch } = useQuery(queuesAsked);
  const beside = useBeside();
  const [zone, setZone] = useState(false);
  const { addressOf } = beside;
  const columns = useMemo(() => columnsIn(words, addressOf), [words, addressOf]);
  const chosen = queues?.find(({ name }) => name === beside.open);
  if (error && !queues) return <Failed error={error} again={() => void refetch()} />;
  return (
    <>
      <PageHead title={say("admin.page.queues")} hint={say("admin.queues.hint")}>
        <Group gap="sm">
          <Button variant="default" onClick={() => setZone(true)}>
            {say("admin.queues.zone")}
          </Button>
          <Button leftSection={<IconPlus size={18} aria-hidden />} onClick={beside.add}>
            {say("admin.queues.add")}
          </Button>
        </Group>
      </PageHead>
      <Overruns />
      <DataTable
        name={say("admin.page.queues")}
        columns={columns}
        rows={queues}
        keyOf={({ name }) => name}
        empty={{ title: say("admin.queues.none"), hint: say("admin.queues.none.hint") }}
      />
      <Aside title={say("admin.queues.zone")} opened={zone} close={() => setZone(false)} size={720}>
        <Zone />
      </Aside>
      <Aside title={say("admin.queues.add")} opened={beside.adding} close={beside.close}>
        {queues && <QueueForm first={queues.length === 0} done={beside.close} />}
      </Aside>
      <Aside title={chosen?.title ?? chosen?.name ?? ""} opened={chosen !== undefined} close={beside.close}>
        {chosen && (
          <Anew key={chosen.name}>
            {(anew) => <QueueForm queue={chosen} done={beside.close} anew={anew} />}
          </Anew>
        )}
      </Aside>
    </>
  );
}

/** Records for name servers, by which devices of other networks find the queues. */
function Zone() {
  const { say } = useWords();
  const { data, error, refetch } = useQuery({
    queryKey: ["queues", "zone"],
    queryFn: () => ask("GET /api/v1/queues/zone"),
  });
  if (error && !data) return <Failed error={error} again={() => void refetch()} />;
  return (
    <Stack>
      <Text>{say("admin.queues.zone.hint")}</Text>
      {data &&
        (data.zone === "" ? (
          <Text>{say("admin.queues.zone.none")}</Text>
        ) : (
          <>
            <Copied label={say("admin.queues.zone.lines")} value={data.zone} long />
            <ZoneCheck />
          </>
        ))}
    </Stack>
  );
}

/** Checks the DNS zone at this network's name server, when the administrator presses its button. */
function ZoneCheck() {
  const { say } = useWords();
  const [domain, setDomain] = useState("");
  const { mutate, data, error, isPending } = useMutation({
    mutationFn: () => ask("POST /api/v1/queues/zone/check", { body: { domain } }),
  });
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        mutate();
      }}
    >
      <Stack gap="sm">
        <Group align="flex-end">
          <TextInput
            flex={1}
            label={say("admin.queues.zone.domain")}
            description={say("admin.queues.zone.domain.hint")}
            value={domain}
            onChange={(event) => setDomain(event.currentTarget.value)}
            autoCapitalize="none"
            spellCheck={false}
          />
          <Button type="submit" variant="default" loading={isPending} disabled={domain.trim() === ""}>
            {say("admin.queues.zone.check")}
          </Button>
        </Group>
        <ProblemNotice error={error} />
        <Stack gap={4} role="status">
          {data?.lines.map(({ ok, sentence }) => (
            <Group key={sentence} gap="xs" wrap="nowrap" align="flex-start">
              {ok ? (
                <IconCircleCheck size={20} color="green" aria-hidden />
              ) : (
                <IconAlertTriangle size={20} color="red" aria-hidden />
              )}
              <Text flex={1}>{sentence}</Text>
            </Group>
          ))}
        </Stack>
      </Stack>
    </form>
  );
}

function columnsIn(words: Words, addressOf: AsideControls["addressOf"]): Column<QueueView>[] {
  const { say, printerName } = words;
  return [
    {
      key: "name",
      head: say("admin.name"),
      text: ({ name, title = name, default: isDefault }) =>
        isDefault ? `${title} (${say("admin.queue.default")})` : title,
      show: ({ name, title = name, default: isDefault, closed, paused }) => (
        <Group gap="xs">
          <Anchor component={Link} href={addressOf(name)} fw={550}>
            {title}
          </Anchor>
          {isDefault && (
            <Badge
              variant="light"
              color="gray"
              miw="max-content"
              c="var(--mantine-color-text)"
              tt="none"
              fw={550}
            >
              {say("admin.queue.default")}
            </Badge>
          )}
          {(closed || paused) && (
            <Badge
              variant="light"
              color="orange"
              miw="max-content"
              c="var(--mantine-color-text)"
              tt="none"
              fw={550}
            >
              {say(closed ? "admin.queue.closed" : "admin.queue.paused")}
            </Badge>
          )}
        </Group>
      ),
    },
    {
      key: "mode",
      head: say("admin.queue.mode"),
      text: ({ mode }) => `${say(`mode.${mode}`)} ${say(`admin.queue.mode.${mode}`)}`,
      show: (queue) => <QueueMode queue={queue} />,
    },
    {
      key: "printers",
      head: say("admin.page.printers"),
      text: ({ printers }) => printers.map(printerName).join(", "),
    },
    { key: "who", head: say("queue.who"), text: (queue) => sendersOf(words, queue) },
    { key: "uri", head: say("admin.queue.uri"), text: ({ uri }) => uri, spare: true },
  ];
}
