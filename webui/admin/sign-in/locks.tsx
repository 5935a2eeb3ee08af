// Lists what failed attempts have locked, and the same for one user on their page.
import { Group, Stack, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import type { LockView } from "#features/sign-in/routes/locks.ts";
import { useAction } from "#shared/actions.ts";
import { callApi } from "#shared/api.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { Hint, ProblemNotice, StatusBadge } from "#shared/layout/states.tsx";
import { apiQuery } from "#shared/queries.ts";
import { type Column, DataTable } from "#shared/tables/table.tsx";
import { Section } from "../parts/frame/section.tsx";
import { accountUrl } from "../parts/urls.ts";

const locksQuery = apiQuery("GET /api/v1/locks", { select: ({ locks }) => locks, refetchInterval: 15_000 });

export function LocksSection() {
  const { say } = useWords();
  const { data: locks, error } = useQuery(locksQuery);
  return (
    <Section title={say("menu.locks")} id="locks">
      <Hint>{say(locks?.length === 0 ? "locks.none" : "locks.hint")}</Hint>
      <ProblemNotice error={error} />
      {locks && locks.length > 0 && (
        <DataTable
          name={say("menu.locks")}
          columns={buildColumns}
          rows={locks}
          keyOf={({ kind, name }) => `${kind} ${name}`}
          empty={{ title: say("locks.none"), hint: null }}
        />
      )}
    </Section>
  );
}

const buildColumns = ({ say, moment }: Words): Column<LockView>[] => [
  {
    key: "name",
    head: say("admin.name"),
    text: ({ name, person = name }) => person,
    link: ({ name, person }) => person && accountUrl(name),
  },
  { key: "kind", head: say("locks.what"), text: ({ kind }) => say(`locks.kind.${kind}`) },
  { key: "until", head: say("locks.until"), text: ({ until }) => moment(until) },
  { key: "lift", head: say("locks.lift"), act: true, show: (lock) => <UnlockButton lock={lock} /> },
];

/** Shows a user's locks, if there are any. */
export function UserLocks({ login }: { readonly login: string }) {
  const { say, moment } = useWords();
  const locks =
    useQuery(locksQuery).data?.filter(({ name, person }) => person !== undefined && name === login) ?? [];
  const [first] = locks;
  if (!first) return null;
  return (
    <Stack gap={4} align="flex-start">
      {locks.map(({ kind, until }) => (
        <Group key={kind} gap="xs">
          <StatusBadge tone="needs">{say("locks.locked-until", { until: moment(until) })}</StatusBadge>
          <Text size="sm">{say(`locks.kind.${kind}`)}</Text>
        </Group>
      ))}
      <UnlockButton lock={first} />
    </Stack>
  );
}

/** Lifts a lock. For a user, it lifts all of theirs. */
function UnlockButton({ lock: { kind, name, person } }: { readonly lock: LockView }) {
  const { say } = useWords();
  const unlock = useAction(() =>
    person === undefined
      ? callApi("DELETE /api/v1/locks/{kind}/{name}", { params: { kind, name } })
      : callApi("DELETE /api/v1/users/{login}/locks", { params: { login: name } }),
  );
  return (
    <>
      <ActionButton action={unlock} aria-label={say("locks.lift.named", { name: person ?? name })}>
        {say("locks.lift")}
      </ActionButton>
      <ProblemNotice error={unlock.error} />
    </>
  );
}
