// Counts jobs that servers and computers print without going through the box. The jobs come from a print log
// that is uploaded here or sent by a script.

import { Button, Code, Group, Stack, Text, Title } from "@mantine/core";
import { IconDownload } from "@tabler/icons-react";
import type { PrintLogAnswer } from "#features/print-servers/routes/print-servers.ts";
import { useAction, useApiAction } from "#shared/actions.ts";
import { downloadBlob } from "#shared/download.ts";
import { CopyField } from "#shared/forms/copy-field.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { useBoxOrigin } from "../parts/box-origin.ts";
import { ListUpload, uploadList } from "../parts/lists/list-upload.tsx";

/** The page log format to set in CUPS. Debian leaves this setting empty, which turns the page log off. */
const pageLogFormat =
  "PageLogFormat %p %u %j %T %P %C %{job-billing} %{job-originating-host-name} %{job-name} %{media} %{sides}";

const scriptFiles = { windows: "quoin-count.ps1", macos: "quoin-count-macos.sh", linux: "quoin-count.sh" };

/**
 * Uploads a log of jobs that were printed without going through the box, so that they are counted. Also
 * offers scripts that send such logs automatically.
 */
export function CountedPrints() {
  const { say } = useWords();
  const { mutate, data, error } = useAction((log: Blob) => uploadList("POST /api/v1/print-logs", log));
  const address = useBoxOrigin();
  const script = useApiAction(
    "POST /api/v1/print-logs/script",
    (_system: keyof typeof scriptFiles) => ({ body: { address } }),
    (scripts, system) =>
      downloadBlob(scriptFiles[system], new Blob([scripts[system]], { type: "text/plain;charset=utf-8" })),
  );
  return (
    <Stack>
      {/* Accept any file, because CUPS's page_log has no extension. */}
      <ListUpload bring={(log) => mutate(log)} accept="" drop={say("print-servers.counted.drop")} />
      <ProblemNotice error={error} />
      {data && (
        <Text role="status">
          {data.found === 0
            ? say("print-servers.counted.none")
            : say("print-servers.counted.done", {
                n: data.counted,
                found: data.found,
                pages: data.impressions,
              })}
        </Text>
      )}
      {data && data.skipped.length > 0 && <SkippedLines skipped={data.skipped} />}
      <CopyField label={say("print-servers.counted.format")} value={pageLogFormat} />
      <Text>{say("print-servers.script.count.hint", { scope: say("key.scope.counting") })}</Text>
      <Group>
        {(["windows", "macos", "linux"] as const).map((system) => (
          <Button
            key={system}
            variant="default"
            leftSection={<IconDownload aria-hidden />}
            loading={script.isPending && script.variables === system}
            onClick={() => script.mutate(system)}
          >
            {say(`print-servers.script.count.${system}`)}
          </Button>
        ))}
      </Group>
      <ProblemNotice error={script.error} />
    </Stack>
  );
}

/** Lists the log lines that were not counted, grouped by reason. */
function SkippedLines({ skipped }: Pick<PrintLogAnswer, "skipped">) {
  const { say } = useWords();
  return (
    <Stack component="section" gap="xs" aria-label={say("print-log.skipped")}>
      <Title order={3} size="h5">
        {say("print-log.skipped")}
      </Title>
      {skipped.map(({ reason, count, sentence, lines }) => (
        <details key={reason} open={reason === "not-understood"}>
          <summary>{sentence}</summary>
          <Code block mt="xs" style={{ whiteSpace: "pre-wrap", overflowWrap: "anywhere" }}>
            {[
              ...lines.map(({ line, text }) => `${line}: ${text}`),
              ...(count > lines.length ? ["…"] : []),
            ].join("\n")}
          </Code>
        </details>
      ))}
    </Stack>
  );
}
