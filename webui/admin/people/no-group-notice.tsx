// Says that a person is in no group, and adds them to the place's public or its staff with one press.
import { Alert, Group, Text } from "@mantine/core";
import type { UserView } from "#features/people/routes/users.ts";
import { useApiAction } from "#shared/actions.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { usePermissions } from "../parts/permissions.tsx";
import { useSchoolGroups } from "../parts/school-groups.ts";
import { useUnitNames } from "../parts/unit-names.ts";

export function NoGroupNotice({ user }: { readonly user: UserView }) {
  const { say } = useWords();
  const { name, department, groups, inheritedGroups = [], closed, sources } = user;
  const school = useSchoolGroups();
  const isSynced = sources?.some(({ fields }) => fields.includes("groups"));
  const mayChange = usePermissions()("people.change") && !isSynced;
  const choices = [school?.pupils?.group, school?.staff?.group].filter((group) => group !== undefined);
  // Operators and guests, who have no department, need no group either.
  if (closed || department === undefined || choices.length === 0) return null;
  if (groups.length + inheritedGroups.length > 0) return null;
  return (
    <Alert color="yellow" role="status">
      <Group gap="xs">
        <Text size="sm">{say("person.missing", { name })}</Text>
        {mayChange && choices.map((group) => <JoinButton key={group} user={user} group={group} />)}
      </Group>
    </Alert>
  );
}

function JoinButton({
  user: { login, version },
  group,
}: {
  readonly user: UserView;
  readonly group: string;
}) {
  const { say } = useWords();
  const { titleOf } = useUnitNames("group");
  const join = useApiAction("PATCH /api/v1/users/{login}", {
    params: { login },
    body: { groups: [group], version },
  });
  return (
    <>
      <ActionButton action={join}>{say("person.missing.join", { groups: titleOf(group) })}</ActionButton>
      <ProblemNotice error={join.error} />
    </>
  );
}
