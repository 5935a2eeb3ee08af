// Counts what servers and computers print by themselves: a log that is brought here, or one that a script sends.
import { Button, Code, Group, Stack, Text, Title } from "@mantine/core";
import { IconDownload } from "@tabler/icons-react";
import type { PrintLogAnswer } from "../../../daemon/features/print-servers/routes/print-servers.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { Copied } from "../../shared/copied.tsx";
import { save } from "../../shared/download.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { BringList, sendList } from "../parts/bring-list.tsx";

/** Debian leaves this setting empty, which turns the log off. */
const pageLogFormat =
  "PageLogFormat %p %u %j %T %P %C %{job-billing} %{job-originating-host-name} %{job-name} %{media} %{sides}";

/** Upload of a log, and the scripts that send theirs. */
export function CountedPrints() {
  const { say } = useWords();
  const { mutate, data, error } = useAct(
    async (log: Blob) => (await sendList("/api/v1/print-logs", log, {})) as PrintLogAnswer,
  );
  const script = useAct(
    (_system: "windows" | "linux") =>
      ask("POST /api/v1/print-logs/script", { body: { address: location.origin } }),
    (answer, system) =>
      save(
        system === "windows" ? "quoin-count.ps1" : "quoin-count.sh",
        new Blob([answer[system]], { type: "text/plain;charset=utf-8" }),
      ),
  );
  return (
    <Stack>
      {/* Any file: page_log has no extension. */}
      <BringList bring={(log) => mutate(log)} accept="" drop={say("print-servers.counted.drop")} />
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
      <Copied label={say("print-servers.counted.format")} value={pageLogFormat} />
      <Text>{say("print-servers.script.count.hint", { scope: say("key.scope.counting") })}</Text>
      <Group>
        {(["windows", "linux"] as const).map((system) => (
          <Button
            key={system}
            variant="default"
            leftSection={<IconDownload size={18} aria-hidden />}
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

/** Lines of the log that were not counted, under their reason. */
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
