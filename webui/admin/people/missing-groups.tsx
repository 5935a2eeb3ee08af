// Says that a person is in none of the groups that the rest of their class is in, and adds them with one
// press.
import { Alert, Button, Stack, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import type { UserView } from "../../../daemon/features/people/routes/users.ts";
import { useAction } from "../../shared/actions.ts";
import { callApi } from "../../shared/api.ts";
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
  const { data } = useQuery({
    queryKey: ["user", login, "missing-groups", version],
    queryFn: () => callApi("GET /api/v1/users/{login}/missing-groups", { params }),
    enabled: department !== undefined && !user.closed,
    meta: { isCostly: () => true },
  });
  // A teacher may be filed under a class without being one of its pupils.
  const isStaff = user.groups.some((group) => group === school?.staff?.group);
  const missing = (data?.groups ?? []).filter((group) => !isStaff || group !== school?.pupils?.group);
  const { mutate, error, isPending } = useAction(() =>
    callApi("PATCH /api/v1/users/{login}", {
      params,
      body: { groups: [...user.groups, ...missing], version },
    }),
  );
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
        {mayChange && (
          <Button variant="default" loading={isPending} onClick={() => mutate()}>
            {say("person.missing.join", { groups })}
          </Button>
        )}
        <ProblemNotice error={error} />
      </Stack>
    </Alert>
  );
}
