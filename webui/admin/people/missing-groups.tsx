// Says that a person is in none of the groups that the rest of their class is in, and adds them with one
// press.
import { Alert, Stack, Text } from "@mantine/core";
import type { UserView } from "../../../daemon/features/people/routes/users.ts";
import { useApiAction } from "../../shared/actions.ts";
import { ActionButton } from "../../shared/buttons.tsx";
import { useApi } from "../../shared/queries.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { usePermissions } from "../parts/permissions.tsx";
import { useSchoolGroups } from "../parts/school-groups.ts";
import { useUnitNames } from "../parts/unit-names.ts";

export function MissingGroups({ user }: { readonly user: UserView }) {
  const { say } = useWords();
  const { login, name, department, version } = user;
  const groupNames = useUnitNames("group");
  const departmentNames = useUnitNames("department");
  const school = useSchoolGroups();
  const params = { login };
  const { data } = useApi("GET /api/v1/users/{login}/missing-groups", {
    params,
    dependsOn: version,
    enabled: department !== undefined && !user.closed,
    meta: { isCostly: () => true },
  });
  // A teacher may be filed under a class without being one of its pupils.
  const isStaff = user.groups.some((group) => group === school?.staff?.group);
  const missing = (data?.groups ?? []).filter((group) => !isStaff || group !== school?.pupils?.group);
  const save = useApiAction("PATCH /api/v1/users/{login}", {
    params,
    body: { groups: [...user.groups, ...missing], version },
  });
  const isSynced = user.sources?.some(({ fields }) => fields.includes("groups"));
  const mayChange = usePermissions()("people.change") && !isSynced;
  if (!school || department === undefined || missing.length === 0) return null;
  const groups = missing.map(groupNames.titleOf).join(", ");
  return (
    <Alert color="yellow" role="status">
      <Stack gap="xs" align="flex-start">
        <Text size="sm">
          {say("person.missing", { name, groups, department: departmentNames.titleOf(department) })}
        </Text>
        {mayChange && <ActionButton action={save}>{say("person.missing.join", { groups })}</ActionButton>}
        <ProblemNotice error={save.error} />
      </Stack>
    </Alert>
  );
}
