// The recent events of a unit or a budget: the changes that people made to it, merged with other events.
import { Text } from "@mantine/core";
import { IconPencil } from "@tabler/icons-react";
import type { ComponentProps } from "react";
import type { UnitView } from "#features/people/routes/units.ts";
import { useWords } from "#shared/languages/words.tsx";
import { useApi } from "#shared/queries.ts";
import { ChangeDetails } from "./change-details.tsx";
import { usePermissions } from "./permissions.tsx";
import { rarely } from "./queries.ts";
import { Timeline, TimelineItem } from "./timeline.tsx";

type UnitEvent = ComponentProps<typeof TimelineItem> & { readonly id: string; readonly at: number };

/** How many events of one kind are fetched. */
export const maxEvents = 20;

/**
 * Returns the latest changes to a unit and its budget. The list is empty for an operator who may not see the
 * audit.
 */
export function useUnitChanges({ kind, name }: Pick<UnitView, "kind" | "name">): UnitEvent[] {
  const { data } = useApi("GET /api/v1/audit/changes", {
    query: { unit: `${kind}:${name}`, limit: maxEvents },
    enabled: usePermissions()("audit.see"),
    // The box searches all changes for these, which is too much work to repeat after every print.
    ...rarely,
  });
  return (data?.entries ?? []).map(({ id, at, sentence, details }) => ({
    id,
    at,
    Icon: IconPencil,
    title: sentence,
    detail: details.length > 0 && <ChangeDetails details={details} render={(shown) => shown.join(" · ")} />,
  }));
}

/** Shows events newest first. Of two with the same id, the later one in the list is shown. */
export function RecentEvents({ events }: { readonly events: readonly UnitEvent[] }) {
  const { say } = useWords();
  if (events.length === 0) return <Text c="dimmed">{say("timeline.none")}</Text>;
  const unique = [...new Map(events.map((event) => [event.id, event])).values()];
  return (
    <Timeline name={say("record.history")}>
      {unique
        .sort((a, b) => b.at - a.at)
        .map(({ id, ...event }) => (
          <TimelineItem key={id} {...event} />
        ))}
    </Timeline>
  );
}
