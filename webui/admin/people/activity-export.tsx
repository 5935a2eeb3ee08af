// Downloads a month's statements of all activities, or all their jobs.
import { Button, Menu } from "@mantine/core";
import { IconChevronDown, IconDownload } from "@tabler/icons-react";
import type { ActivityFileQuery } from "#features/reports/routes/activity-statements.ts";
import { useFileLinks } from "#shared/file-links.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";

export const activityFileUrl = (query: ActivityFileQuery): string =>
  `/api/v1/activity-statements/file?${new URLSearchParams(query)}`;

const files = [
  { of: "statements", formats: ["pdf", "xlsx", "csv"] },
  { of: "jobs", formats: ["xlsx", "csv"] },
] as const;

export function ActivityExportMenu({ month }: { readonly month: string }) {
  const { say } = useWords();
  const { linkTo, error, pendingUrl } = useFileLinks();
  return (
    <>
      <Menu position="bottom-end" shadow="md">
        <Menu.Target>
          <Button
            variant="default"
            loading={pendingUrl !== undefined}
            leftSection={<IconDownload aria-hidden />}
            rightSection={<IconChevronDown size={16} aria-hidden />}
          >
            {say("report.export")}
          </Button>
        </Menu.Target>
        <Menu.Dropdown>
          {files.flatMap(({ of, formats }) =>
            formats.map((as) => (
              <Menu.Item key={`${of} ${as}`} component="a" {...linkTo(activityFileUrl({ month, of, as }))}>
                {say(`billing.export.${of}`)} ({say(`report.file.${as}`)})
              </Menu.Item>
            )),
          )}
        </Menu.Dropdown>
      </Menu>
      <ProblemNotice error={error} />
    </>
  );
}
