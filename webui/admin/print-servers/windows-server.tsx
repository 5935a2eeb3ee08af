// Takes over a Windows print server's queues. It reads the server's list of printers, creates matching queues
// on the box, and generates a script that redirects the server's queues to the box.

import { Alert, Button, Group, Stack, Text } from "@mantine/core";
import { IconDownload } from "@tabler/icons-react";
import { useState } from "react";
import type { WindowsQueueView } from "#features/print-servers/routes/print-servers.ts";
import type { QueueView } from "#features/printers/routes/queues.ts";
import { useAction } from "#shared/actions.ts";
import { type Answer, callApi } from "#shared/api.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { downloadBlob } from "#shared/download.ts";
import { NativeSelectField } from "#shared/forms/choices.tsx";
import { CopyField } from "#shared/forms/copy-field.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { TextField } from "#shared/forms/form.tsx";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { maxLengthOf } from "#shared/limits.ts";
import { PageLink } from "#shared/links.tsx";
import { type Column, DataTable } from "#shared/tables/table.tsx";
import { useBoxOrigin } from "../parts/box-origin.ts";
import { RefusedRows, UnusedInput } from "../parts/lists/list-preview.tsx";
import { ListUpload, uploadList } from "../parts/lists/list-upload.tsx";
import { SentenceList } from "../parts/lists/sentence-list.tsx";
import { splitList } from "../parts/lists/split-list.ts";
import { queueModes } from "../parts/queue-modes.ts";
import { settingUrl } from "../parts/urls.ts";

type Preview = Answer<"POST /api/v1/print-servers/windows/preview">;

/**
 * PowerShell command that exports both printers and ports to one file, because only the port holds the
 * address, protocol and port number.
 */
const exportCommand = [
  "@(Get-Printer | Select-Object Name,DriverName,PortName,Location | ConvertTo-Csv) +",
  "@(Get-PrinterPort | Select-Object Name,PrinterHostAddress,Protocol,PortNumber,LprQueueName | ConvertTo-Csv) |",
  "Set-Content printers.csv -Encoding UTF8",
].join(" ");

export function WindowsServer() {
  const { say } = useWords();
  const { mutate, data, error } = useAction(
    (list: Blob) => uploadList("POST /api/v1/print-servers/windows/preview", list),
    { refetch: false },
  );
  return (
    <Stack>
      {!data && (
        <>
          <Text c="dimmed">{say("print-servers.windows.hint")}</Text>
          <CopyField label={say("print-servers.command.powershell")} value={exportCommand} />
          <ListUpload bring={(list) => mutate(list)} accept=".csv,.txt,.json" />
        </>
      )}
      <ProblemNotice error={error} />
      <UnusedInput unused={data?.unused} />
      <RefusedRows rows={data?.refused ?? []} />
      {data && <QueueSelection preview={data} />}
    </Stack>
  );
}

function QueueSelection({ preview: { queues, lpdPort } }: { readonly preview: Preview }) {
  const { say, labelled, optionsOf } = useWords();
  const [selected, setSelected] = useState<ReadonlySet<string>>(
    () => new Set(queues.flatMap(({ name, uri }) => (uri === undefined ? [] : [name]))),
  );
  const form = useFields({ mode: "tracked" as QueueView["mode"], server: "" });
  const { mode, server } = form.values;
  const trustedComputers = splitList(server);
  const areAddressesValid = trustedComputers.every(isIpAddress);
  const selectedQueues = queues.filter(({ name, uri }) => uri !== undefined && selected.has(name));
  const { hostname } = new URL(useBoxOrigin());
  const addQueues = useAction(() => importQueues(selectedQueues, { mode, trustedComputers }, hostname));
  const { data: scripts } = addQueues;
  return (
    <>
      <DataTable
        name={say("print-servers.windows")}
        columns={buildColumns}
        rows={queues}
        keyOf={({ name }) => name}
        empty={{ title: say("admin.queues.none"), hint: "" }}
        selection={{ selected, select: setSelected, label: ({ name }) => name }}
      />
      {lpdPort === undefined && (
        <Alert color="yellow">
          {`${say("print-servers.windows.lpd")} `}
          <PageLink href={settingUrl("listen.lpd")} size="sm" underline="always">
            {say("admin.page.settings")}
          </PageLink>
        </Alert>
      )}
      <SenderNotes />
      <TextField
        maw={480}
        {...labelled("print-servers.windows.address")}
        placeholder="10.0.0.4"
        {...form.bind("server")}
        error={areAddressesValid ? undefined : say("print-servers.windows.address.bad")}
      />
      <Group align="flex-end">
        <NativeSelectField
          label={say("admin.queue.mode")}
          description={say(`admin.queue.mode.${mode}`)}
          {...form.bind("mode")}
          data={optionsOf("mode", queueModes)}
        />
        <ActionButton
          action={addQueues}
          variant="filled"
          disabled={selectedQueues.length === 0 || lpdPort === undefined || !areAddressesValid}
        >
          {say("print-servers.windows.go", { n: selectedQueues.length })}
        </ActionButton>
      </Group>
      <ProblemNotice error={addQueues.error} />
      {addQueues.isError && <Text>{say("print-servers.windows.partly")}</Text>}
      {scripts && <ScriptDownloads {...scripts} />}
    </>
  );
}

const isIpAddress = (text: string): boolean =>
  /^[\da-f:.]+$/i.test(text) &&
  (text.includes(":")
    ? URL.canParse(`http://[${text}]`)
    : URL.canParse(`http://[::ffff:${text}]`) && text.includes("."));

/**
 * Explains, for each kind of Windows printer port (LPR, IPP, raw), what the box can learn about who sent a
 * job.
 */
function SenderNotes() {
  const { say } = useWords();
  return (
    <div>
      <Text>{say("print-servers.windows.sender")}</Text>
      <SentenceList
        withPadding
        items={(["lpr", "ipp", "raw"] as const).map((port) => say(`print-servers.windows.sender.${port}`))}
      />
    </div>
  );
}

function ScriptDownloads({ redirect, undo }: { readonly redirect: string; readonly undo: string }) {
  const { say } = useWords();
  const saveOnClick = (name: string, text: string) => () =>
    downloadBlob(name, new Blob([text], { type: "text/plain;charset=utf-8" }));
  return (
    <Alert role="status" title={say("print-servers.windows.done")}>
      <Stack gap="sm">
        <Text>{say("print-servers.windows.run")}</Text>
        <Group>
          <Button
            leftSection={<IconDownload aria-hidden />}
            onClick={saveOnClick("quoin-redirect.ps1", redirect)}
          >
            {say("print-servers.script.redirect")}
          </Button>
          <Button
            variant="default"
            leftSection={<IconDownload aria-hidden />}
            onClick={saveOnClick("quoin-undo.ps1", undo)}
          >
            {say("print-servers.script.undo")}
          </Button>
        </Group>
      </Stack>
    </Alert>
  );
}

type QueueSettings = Pick<QueueView, "mode" | "trustedComputers">;

/** Add several printers in parallel, because each unreachable one takes a full timeout. */
const concurrency = 8;

/** Adds a printer and a queue for each Windows queue, and returns the scripts to run on the server. */
async function importQueues(queues: readonly WindowsQueueView[], settings: QueueSettings, host: string) {
  const remaining = queues.values();
  const work = async (): Promise<void> => {
    for (const queue of remaining) await addQueue(queue, settings);
  };
  await Promise.all(Array.from({ length: concurrency }, work));
  const printers = queues.map(({ name, port, suggested }) => ({ name, port, queue: suggested }));
  return callApi("POST /api/v1/print-servers/windows/scripts", {
    body: { host, printers },
  });
}

async function addQueue(
  { name, uri = "", location: comment, suggested, added }: WindowsQueueView,
  settings: QueueSettings,
): Promise<void> {
  const title = name.slice(0, maxLengthOf("PUT /api/v1/printers/{printer}", "title"));
  if (added === undefined)
    await callApi("PUT /api/v1/printers/{printer}", {
      params: { printer: suggested },
      body: { uri, title, comment },
    });
  await callApi("PUT /api/v1/queues/{queue}", {
    params: { queue: suggested },
    body: { ...settings, printers: [added ?? suggested], title },
  });
}

const buildColumns = ({ say }: Words): Column<WindowsQueueView>[] => [
  { key: "name", head: say("admin.name") },
  { key: "uri", head: say("admin.printer.uri"), text: ({ uri, sentence = "" }) => uri ?? sentence },
  { key: "driver", head: say("print-servers.driver") },
  {
    key: "suggested",
    head: say("admin.printer.queue"),
    text: ({ suggested, uri }) => (uri === undefined ? "" : suggested),
  },
];
