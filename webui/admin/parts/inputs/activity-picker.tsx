// Picks one of any number of activities. The box searches their codes, names and clients as the text is typed.
import { Group, Highlight, Radio, Stack, Text } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { IconLock, IconSearch } from "@tabler/icons-react";
import { useState } from "react";
import type { UnitView } from "#features/people/routes/units.ts";
import { SearchField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, ProblemNotice } from "#shared/layout/states.tsx";
import { toSearch } from "#shared/limits.ts";
import { useApi } from "#shared/queries.ts";
import { usePermissions } from "../permissions.tsx";
import { unitLabel } from "../unit-kinds.ts";
import classes from "./activity-picker.module.css";

const maxListed = 6;

/** An activity as a picker hands it on. The name "" stands for none. */
export type PickedActivity = Pick<UnitView, "name" | "title" | "code" | "client"> & {
  readonly closed?: boolean;
};

/** Says whether the site has activities that the reader may choose from. Undefined until the box has answered. */
export function useHasActivities(): boolean | undefined {
  const enabled = usePermissions()("people.see");
  const { data, isLoading } = useApi("GET /api/v1/activities", { query: { limit: 1 }, enabled });
  return isLoading ? undefined : (data?.total ?? 0) > 0;
}

/** Returns the label of the activity with this name, or the words for none. */
export function useActivityLabel(name: string | undefined): string {
  const { say } = useWords();
  const enabled = usePermissions()("people.see") && Boolean(name);
  const { data } = useApi("GET /api/v1/activities", { query: { names: name ?? "" }, enabled });
  return name ? unitLabel(data?.units[0] ?? { name }) : say("report.without.activity");
}

interface Props {
  readonly label: string;
  /** The present activity. It is not offered, and having none is offered instead. */
  readonly except: string | undefined;
  readonly chosen: PickedActivity | undefined;
  readonly choose: (activity: PickedActivity) => void;
}

export function ActivityPicker({ label, except, chosen, choose }: Props) {
  const { say } = useWords();
  const [typed, setTyped] = useState("");
  const [search] = useDebouncedValue(toSearch(typed), 150);
  const { data, error } = useApi("GET /api/v1/activities", {
    query: { limit: maxListed, ...(search === "" ? {} : { search }) },
    isAbortable: true,
    keepsPrevious: true,
  });
  const none = except && search === "" ? [{ name: "", title: say("report.without.activity") }] : [];
  const found: readonly PickedActivity[] = [
    ...(data?.units ?? []).filter(({ name }) => name !== except),
    ...none,
  ];
  const listed = !chosen || found.some(({ name }) => name === chosen.name) ? found : [chosen, ...found];
  const more = data ? data.total - data.units.length : 0;
  return (
    <Stack gap={6}>
      <SearchField
        placeholder={say("move.search")}
        leftSection={<IconSearch size={16} aria-hidden />}
        value={typed}
        change={setTyped}
        autoFocus
        data-autofocus
      />
      <div role="radiogroup" aria-label={label}>
        {listed.map((activity) => (
          <Radio
            key={activity.name}
            required
            name="activity"
            classNames={{ root: classes.row ?? "", labelWrapper: classes.label ?? "" }}
            mod={{ chosen: activity.name === chosen?.name }}
            checked={activity.name === chosen?.name}
            onChange={() => choose(activity)}
            label={<ActivityLine activity={activity} search={search} />}
          />
        ))}
      </div>
      {more > 0 && <Hint>{say("move.search.more", { n: more })}</Hint>}
      {data && found.length === 0 && <Hint>{say("job.activity.none")}</Hint>}
      <ProblemNotice error={error} />
    </Stack>
  );
}

function ActivityLine({ activity, search }: { readonly activity: PickedActivity; readonly search: string }) {
  const { say } = useWords();
  // An account and sub-account of an imported list read as the firm wrote them.
  const isNamedByBoth = activity.name === `${activity.code} / ${activity.title}`;
  const marked = {
    highlight: search.split(" "),
    highlightStyles: { all: "unset", fontWeight: 600 },
  } as const;
  return (
    <Group component="span" gap={8} justify="space-between" className="wraps">
      <span>
        <Highlight span size="sm" {...marked}>
          {isNamedByBoth ? activity.name : unitLabel(activity)}
        </Highlight>
        {activity.closed && (
          <Text span size="sm" c="dimmed" ml={8}>
            <IconLock size={13} aria-hidden /> {say("move.closed")}
          </Text>
        )}
      </span>
      {activity.client && (
        <Highlight span size="sm" c="dimmed" {...marked}>
          {activity.client}
        </Highlight>
      )}
    </Group>
  );
}
