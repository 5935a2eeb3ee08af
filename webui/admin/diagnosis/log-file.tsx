// Saves all matching log lines as a CSV or text file.
import { Button, Group } from "@mantine/core";
import type { LogLine } from "#features/diagnosis/routes/log.ts";
import { useAction } from "#shared/actions.ts";
import { apiUrl, fetchFromBox, readApiResponse } from "#shared/api.ts";
import { downloadBlob, downloadCsv } from "#shared/download.ts";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { toCsv } from "#shared/tables/csv.ts";
import { toFileName } from "#words/file-name.ts";

/** Filter for log lines. `since` and `before` are in ms since 1970. */
export interface LogFilter {
  readonly level: LogLine["level"];
  readonly part?: string;
  readonly text?: string;
  readonly since?: number;
  readonly before?: number;
}

export function LogExportButtons({ wanted }: { readonly wanted: LogFilter }) {
  const words = useWords();
  const { say } = words;
  const { mutate, error, isPending } = useAction(
    async (format: "csv" | "as-text") => {
      const lines = await fetchAllLines(wanted);
      const name = `quoin-${toFileName(words.say("admin.page.log"))}.${format === "csv" ? "csv" : "txt"}`;
      if (format === "csv") downloadCsv(name, toCsv(words.language, toTable(words, lines)));
      else downloadBlob(name, new Blob([toText(words, lines)], { type: "text/plain;charset=utf-8" }));
    },
    { refetch: false },
  );
  return (
    <>
      <Group gap="xs">
        {(["csv", "as-text"] as const).map((format) => (
          <Button key={format} size="xs" variant="default" loading={isPending} onClick={() => mutate(format)}>
            {say(`log.${format}`)}
          </Button>
        ))}
      </Group>
      <ProblemNotice error={error} />
    </>
  );
}

async function fetchAllLines(filter: LogFilter): Promise<LogLine[]> {
  const response = await fetchFromBox(apiUrl("GET /api/v1/log/lines", {}, { ...filter }));
  if (!response.ok) await readApiResponse(response);
  const text = await response.text();
  return text
    .split("\n")
    .filter((line) => line !== "")
    .map((line) => JSON.parse(line) as LogLine);
}

const formatFacts = ({ facts }: LogLine): string =>
  Object.entries(facts)
    .map(([name, fact]) => `${name}=${fact}`)
    .join(" ");

const toCells = ({ say, date }: Words, line: LogLine): string[] => [
  date(line.at),
  say(`log.level.${line.level}`),
  line.part,
  line.event,
  formatFacts(line),
];

const heads = ["admin.statement.at", "log.level.head", "log.part", "log.event", "log.facts"] as const;
const toTable = (words: Words, lines: readonly LogLine[]): string[][] => [
  heads.map((head) => words.say(head)),
  ...lines.map((line) => toCells(words, line)),
];

/** Formats the log as text, one entry per line, oldest first. */
const toText = (words: Words, lines: readonly LogLine[]): string =>
  lines
    .toReversed()
    .map((line) =>
      toCells(words, line)
        .filter((part) => part !== "")
        .join("  ")
        .replaceAll(/\s*\n\s*/g, " | "),
    )
    .join("\n") + "\n";
