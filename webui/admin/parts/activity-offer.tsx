// Says that people with several activities are not asked which one pays, and offers to have them asked.
import { Alert, Group } from "@mantine/core";
import type { UserView } from "#features/people/routes/users.ts";
import { useAction } from "#shared/actions.ts";
import { callApi } from "#shared/api.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { describeOutcome } from "./lists/bulk-result.ts";
import { Allowed } from "./permissions.tsx";

interface Props {
  /** Without `user` or `activity`, the offer is for everybody. */
  readonly user?: UserView;
  readonly activity?: string;
}

export function ActivityOffer({ user, ...unit }: Props) {
  const words = useWords();
  const { say } = words;
  const query = { ...unit, activityUnasked: true };
  const { data } = useApi("GET /api/v1/users", { query: { ...query, limit: 1 }, enabled: !user });
  const ask = useAction(
    async (_, key) => {
      const { all = [] } = user
        ? { all: [user] }
        : await callApi("GET /api/v1/users", { query: { ...query, limit: 1, all: true } });
      if (all.length === 0) return { done: [], failed: [] };
      const what = { act: "ask-activity", asks: true } as const;
      return callApi("POST /api/v1/users/acts", { body: { users: all.map(({ id }) => id), what }, key });
    },
    { toast: (result) => describeOutcome(words, result, (n) => say("activity.asked", { n })) },
  );
  const first = user ?? data?.users[0];
  if (!first?.activityUnasked) return null;
  return (
    <Alert color="gray" role="note" mb="sm" py="xs">
      <Group justify="space-between" gap="xs">
        {say("activity.unasked", { name: first.name, n: user ? 1 : (data?.total ?? 1) })}
        <Allowed to="people.change">
          <ActionButton action={ask} size="xs">
            {say("activity.ask")}
          </ActionButton>
        </Allowed>
      </Group>
      <ProblemNotice error={ask.error} />
    </Alert>
  );
}
