// Queues of a Windows print server: read from its list, set up here, and redirected by a script that runs there.
import { Alert, Anchor, Button, Group, List, NativeSelect, Stack, Text, TextInput } from "@mantine/core";
import { IconDownload } from "@tabler/icons-react";
import { useMutation } from "@tanstack/react-query";
import { useMemo, useState } from "react";
import { Link } from "wouter";
import type { WindowsQueueView } from "../../../daemon/features/print-servers/routes/print-servers.ts";
import type { QueueView } from "../../../daemon/features/printers/routes/queues.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { Copied } from "../../shared/copied.tsx";
import { save } from "../../shared/download.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { type Column, DataTable } from "../../shared/table.tsx";
import { useWords, type Words } from "../../shared/words.tsx";
import { BringList, sendList } from "../parts/bring-list.tsx";
import { modes } from "../printers/queue-form.tsx";

interface Preview {
  readonly queues: readonly WindowsQueueView[];
  readonly lpdPort?: number;
}

/** Two tables in one file: only its port has a printer's address, protocol and number. */
const listing = [
  "@(Get-Printer | Select-Object Name,DriverName,PortName,Location | ConvertTo-Csv) +",
  "@(Get-PrinterPort | Select-Object Name,PrinterHostAddress,Protocol,PortNumber,LprQueueName | ConvertTo-Csv) |",
  "Set-Content printers.csv -Encoding UTF8",
].join(" ");

export function WindowsServer() {
  const { say } = useWords();
  const { mutate, data, error } = useMutation({
    mutationFn: async (list: Blob) =>
      (await sendList("/api/v1/print-servers/windows/preview", list, {})) as Preview,
  });
  return (
    <Stack>
      {!data && (
        <>
          <Text c="dimmed">{say("print-servers.windows.hint")}</Text>
          <Copied label={say("print-servers.command.powershell")} value={listing} />
          <BringList bring={(list) => mutate(list)} accept=".csv,.txt,.json" />
        </>
      )}
      <ProblemNotice error={error} />
      {data && <Choice preview={data} />}
    </Stack>
  );
}

function Choice({ preview: { queues, lpdPort } }: { readonly preview: Preview }) {
  const words = useWords();
  const { say } = words;
  const [selected, select] = useState<ReadonlySet<string>>(
    () => new Set(queues.flatMap(({ name, uri }) => (uri === undefined ? [] : [name]))),
  );
  const [mode, setMode] = useState<QueueView["mode"]>("tracked");
  const [server, setServer] = useState("");
  const trustedComputers = server.split(/[\s,;]+/).filter((address) => address !== "");
  const isServerFit = trustedComputers.every(isIpAddress);
  const columns = useMemo(() => columnsIn(words), [words]);
  const chosen = queues.filter(({ name, uri }) => uri !== undefined && selected.has(name));
  const { mutate, data: scripts, error, isPending } = useAct(() => setUp(chosen, { mode, trustedComputers }));
  return (
    <>
      <DataTable
        name={say("print-servers.windows")}
        columns={columns}
        rows={queues}
        keyOf={({ name }) => name}
        empty={{ title: say("admin.queues.none"), hint: "" }}
        selection={{ selected, select, label: (name) => name }}
      />
      {lpdPort === undefined && (
        <Alert color="yellow">
          {`${say("print-servers.windows.lpd")} `}
          <Anchor component={Link} href="/admin/settings?q=lpd" size="sm" underline="always">
            {say("admin.page.settings")}
          </Anchor>
        </Alert>
      )}
      <Senders />
      <TextInput
        maw={480}
        label={say("print-servers.windows.address")}
        description={say("print-servers.windows.address.hint")}
        placeholder="10.0.0.4"
        value={server}
        onChange={(event) => setServer(event.currentTarget.value)}
        error={isServerFit ? undefined : say("print-servers.windows.address.bad")}
      />
      <Group align="flex-end">
        <NativeSelect
          label={say("admin.queue.mode")}
          description={say(`admin.queue.mode.${mode}`)}
          value={mode}
          data={modes.map((value) => ({ value, label: say(`mode.${value}`) }))}
          onChange={(event) => setMode(modes.find((each) => each === event.currentTarget.value) ?? mode)}
        />
        <Button
          disabled={chosen.length === 0 || lpdPort === undefined || !isServerFit}
          loading={isPending}
          onClick={() => mutate()}
        >
          {say("print-servers.windows.go", { n: chosen.length })}
        </Button>
      </Group>
      <ProblemNotice error={error} />
      {scripts && <Scripts {...scripts} />}
    </>
  );
}

const isIpAddress = (text: string): boolean =>
  /^[\da-f:.]+$/i.test(text) &&
  (text.includes(":")
    ? URL.canParse(`http://[${text}]`)
    : URL.canParse(`http://[::ffff:${text}]`) && text.includes("."));

/** Lists what each kind of port tells of the sender. */
function Senders() {
  const { say } = useWords();
  return (
    <div>
      <Text>{say("print-servers.windows.sender")}</Text>
      <List withPadding>
        {(["lpr", "ipp", "raw"] as const).map((port) => (
          <List.Item key={port}>{say(`print-servers.windows.sender.${port}`)}</List.Item>
        ))}
      </List>
    </div>
  );
}

function Scripts({ redirect, undo }: { readonly redirect: string; readonly undo: string }) {
  const { say } = useWords();
  const file = (name: string, text: string) => () =>
    save(name, new Blob([text], { type: "text/plain;charset=utf-8" }));
  return (
    <Alert
      role="status"
      title={say("print-servers.windows.done")}
      styles={{ title: { color: "var(--mantine-color-text)" } }}
    >
      <Stack gap="sm">
        <Text>{say("print-servers.windows.run")}</Text>
        <Group>
          <Button
            leftSection={<IconDownload size={18} aria-hidden />}
            onClick={file("quoin-redirect.ps1", redirect)}
          >
            {say("print-servers.script.redirect")}
          </Button>
          <Button
            variant="default"
            leftSection={<IconDownload size={18} aria-hidden />}
            onClick={file("quoin-undo.ps1", undo)}
          >
            {say("print-servers.script.undo")}
          </Button>
        </Group>
      </Stack>
    </Alert>
  );
}

type QueueSettings = Pick<QueueView, "mode" | "trustedComputers">;

/** Printers that do not answer are each waited for. */
const atOnce = 8;

/** Adds a printer and its queue for each, and answers the scripts for the server. */
async function setUp(queues: readonly WindowsQueueView[], settings: QueueSettings) {
  const next = queues.values();
  const work = async (): Promise<void> => {
    for (const queue of next) await addQueue(queue, settings);
  };
  await Promise.all(Array.from({ length: atOnce }, work));
  const printers = queues.map(({ name, port, suggested }) => ({ name, port, queue: suggested }));
  return ask("POST /api/v1/print-servers/windows/scripts", { body: { host: location.hostname, printers } });
}

async function addQueue(
  { name, uri = "", location: comment, suggested, added }: WindowsQueueView,
  settings: QueueSettings,
): Promise<void> {
  const title = name.slice(0, 64);
  if (added === undefined)
    await ask("PUT /api/v1/printers/{printer}", {
      params: { printer: suggested },
      body: { uri, title, comment },
    });
  await ask("PUT /api/v1/queues/{queue}", {
    params: { queue: suggested },
    body: { ...settings, printers: [added ?? suggested], title },
  });
}

const columnsIn = ({ say }: Words): Column<WindowsQueueView>[] => [
  { key: "name", head: say("admin.name"), text: ({ name }) => name },
  { key: "uri", head: say("admin.printer.uri"), text: ({ uri, sentence = "" }) => uri ?? sentence },
  { key: "driver", head: say("print-servers.driver"), text: ({ driver }) => driver },
  {
    key: "suggested",
    head: say("admin.printer.queue"),
    text: ({ suggested, uri }) => (uri === undefined ? "" : suggested),
  },
];
