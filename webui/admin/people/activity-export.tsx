// Downloads a month's statements or jobs of the activities that the list's search finds.
import { Button, Menu } from "@mantine/core";
import { IconChevronDown, IconDownload } from "@tabler/icons-react";
import type { ActivityFileQuery } from "#features/reports/routes/activity-statements.ts";
import { useFileLinks } from "#shared/file-links.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { toSearch } from "#shared/limits.ts";
import { useTableView } from "#shared/tables/table-view.ts";

export const activityFileUrl = (query: ActivityFileQuery): string =>
  `/api/v1/activity-statements/file?${new URLSearchParams(query)}`;

const files = [
  { of: "statements", formats: ["pdf", "xlsx", "csv"] },
  { of: "jobs", formats: ["xlsx", "csv"] },
] as const;

export function ActivityExportMenu({ month }: { readonly month: string }) {
  const { say } = useWords();
  const { linkTo, error, pendingUrl } = useFileLinks();
  const search = toSearch(useTableView().filter);
  const query = search === "" ? { month } : { month, search };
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
              <Menu.Item key={`${of} ${as}`} component="a" {...linkTo(activityFileUrl({ ...query, of, as }))}>
                {search === "" ? say(`billing.export.${of}`) : say(`billing.export.found.${of}`, { search })}{" "}
                ({say(`report.file.${as}`)})
              </Menu.Item>
            )),
          )}
        </Menu.Dropdown>
      </Menu>
      <ProblemNotice error={error} />
    </>
  );
}
