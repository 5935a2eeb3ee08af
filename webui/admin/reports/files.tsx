// Files of a report: a short one comes at once; a long one is made in the background, and waits here for a day.
import { Anchor, Button, Group, Progress, Stack, Text } from "@mantine/core";
import { IconDownload } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import type { ReportFileView } from "../../../daemon/features/reports/routes/report-files.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { Section } from "../parts/section.tsx";
import type { ReportName } from "./report-address.ts";

interface FileProps {
  readonly as: "xlsx" | "csv" | "pdf";
  readonly name: ReportName;
  readonly query: Readonly<Record<string, string>>;
  readonly isLong: boolean;
}

/** Button for a report's file in one format: a link for a short report, an order in the background for a long one. */
export function FileButton({ as, name, query, isLong }: FileProps) {
  const { say } = useWords();
  const make = useAct(() => ask("POST /api/v1/report-files", { body: { report: name, as, query } }));
  const look = { variant: "default", leftSection: <IconDownload size={18} aria-hidden /> } as const;
  if (isLong)
    return (
      <>
        <Button {...look} loading={make.isPending} onClick={() => make.mutate()}>
          {say(`report.file.${as}`)}
        </Button>
        <ProblemNotice error={make.error} />
      </>
    );
  return (
    <Button
      {...look}
      component="a"
      href={`/api/v1/reports/${name}/file?${new URLSearchParams({ ...query, as })}`}
    >
      {say(`report.file.${as}`)}
    </Button>
  );
}

const lookEveryMs = 1_000;

/** Lists the files that were ordered, and asks again while one is being made. */
export function ReportFiles() {
  const { say } = useWords();
  const { data } = useQuery({
    queryKey: ["report-files"],
    queryFn: () => ask("GET /api/v1/report-files"),
    refetchInterval: ({ state }) => (state.data?.files.some(isUnderWay) ? lookEveryMs : false),
  });
  if (!data || data.files.length === 0) return null;
  return (
    <Section title={say("report.files")}>
      <Stack gap="xs">
        {data.files.map((file) => (
          <File key={file.id} file={file} />
        ))}
      </Stack>
    </Section>
  );
}

const isUnderWay = ({ isReady, sentence }: ReportFileView): boolean => !isReady && sentence === undefined;

function File({ file }: { readonly file: ReportFileView }) {
  const { say, language } = useWords();
  const { id, name, title, part, isReady, sentence } = file;
  if (isReady)
    return (
      <Anchor href={`/api/v1/report-files/${id}`} download={name}>
        {title}: {name}
      </Anchor>
    );
  if (sentence !== undefined) return <Text>{sentence}</Text>;
  const percent = part.toLocaleString(language, { style: "percent", maximumFractionDigits: 0 });
  return (
    <Group gap="sm" role="status">
      <Text size="sm">{say("report.file.making", { name, percent })}</Text>
      <Progress value={100 * part} w={160} aria-label={name} />
    </Group>
  );
}
