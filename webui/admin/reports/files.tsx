// Report downloads. A short report downloads at once; a long one is generated in the background and kept for
// a day.

import { Anchor, Button, Group, Menu, Progress, Stack, Text } from "@mantine/core";
import { IconChevronDown, IconDownload } from "@tabler/icons-react";
import { Link } from "wouter";
import type { ReportFileView } from "#features/reports/routes/report-files.ts";
import { useApiAction } from "#shared/actions.ts";
import { useFileLinks } from "#shared/file-links.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { localeOf } from "#words/languages.ts";
import { Section } from "../parts/frame/section.tsx";
import { Allowed } from "../parts/permissions.tsx";
import type { ReportName } from "./report-address.ts";

interface FileProps {
  readonly name: ReportName;
  readonly query: Readonly<Record<string, string>>;
  readonly isLong: boolean;
}

const formats = ["xlsx", "csv", "pdf"] as const;

/** Offers each format as a direct link for a short report, or as a request to generate a long one. */
export function ExportMenu({ name, query, isLong }: FileProps) {
  const { say } = useWords();
  const { linkTo, error, pendingUrl } = useFileLinks();
  const generate = useApiAction("POST /api/v1/report-files", (as: (typeof formats)[number]) => ({
    body: { report: name, as, query },
  }));
  return (
    <>
      <Menu position="bottom-end">
        <Menu.Target>
          <Button
            variant="default"
            loading={generate.isPending || pendingUrl !== undefined}
            leftSection={<IconDownload aria-hidden />}
            rightSection={<IconChevronDown size={16} aria-hidden />}
          >
            {say("report.export")}
          </Button>
        </Menu.Target>
        <Menu.Dropdown>
          {formats.map((as) => {
            const label = say(as === "pdf" && name === "costs" ? "costs.one-page" : `report.file.${as}`);
            return isLong ? (
              <Menu.Item key={as} onClick={() => generate.mutate(as)}>
                {label}
              </Menu.Item>
            ) : (
              <Menu.Item
                key={as}
                component="a"
                {...linkTo(`/api/v1/reports/${name}/file?${new URLSearchParams({ ...query, as })}`)}
              >
                {label}
              </Menu.Item>
            );
          })}
          <Menu.Item onClick={() => window.print()}>{say("report.print")}</Menu.Item>
          {name === "takings" && (
            <Allowed to="ledger.see">
              <Menu.Item component={Link} href="/admin/closed-months">
                {say("report.takings.bookkeeper")}
              </Menu.Item>
            </Allowed>
          )}
        </Menu.Dropdown>
      </Menu>
      <ProblemNotice error={generate.error ?? error} />
    </>
  );
}

const pollMs = 1_000;

/** Lists the requested report files, and polls while one is being generated. */
export function ReportFiles() {
  const { say } = useWords();
  const { data } = useApi("GET /api/v1/report-files", {
    refetchInterval: ({ state }) => (state.data?.files.some(isGenerating) ? pollMs : false),
  });
  if (!data || data.files.length === 0) return null;
  return (
    <Section title={say("report.files")}>
      <Stack gap="xs">
        {data.files.map((file) => (
          <ReportFileRow key={file.id} file={file} />
        ))}
      </Stack>
    </Section>
  );
}

const isGenerating = ({ isReady, sentence }: ReportFileView): boolean => !isReady && sentence === undefined;

function ReportFileRow({ file }: { readonly file: ReportFileView }) {
  const { say, language } = useWords();
  const { id, name, title, part, isReady, sentence } = file;
  if (isReady)
    return (
      <Anchor href={`/api/v1/report-files/${id}`} download={name}>
        {title}: {name}
      </Anchor>
    );
  if (sentence !== undefined) return <Text>{sentence}</Text>;
  const percent = part.toLocaleString(localeOf(language), { style: "percent", maximumFractionDigits: 0 });
  return (
    <Group gap="sm" role="status">
      <Text size="sm">{say("report.file.making", { name, percent })}</Text>
      <Progress value={100 * part} w={160} aria-label={name} />
    </Group>
  );
}
