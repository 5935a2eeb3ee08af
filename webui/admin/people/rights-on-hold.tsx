// Says which credentials keep some of a user's rights on hold, and confirms their cards and personal addresses.
import { Alert, Stack, Text } from "@mantine/core";
import type { UserView } from "#features/people/routes/users.ts";
import { useApiAction } from "#shared/actions.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { Allowed } from "../parts/permissions.tsx";

export function RightsOnHold({ user: { login, untrusted } }: { readonly user: UserView }) {
  const { say } = useWords();
  const confirm = useApiAction("POST /api/v1/users/{login}/confirmation", { params: { login } });
  if (!untrusted) return null;
  return (
    <Alert color="yellow">
      <Stack gap="xs" align="flex-start">
        <Text size="sm" fw={700}>
          {say("roles.untrusted.title")}
        </Text>
        {untrusted.map((kind) => (
          <Text key={kind} size="sm">
            {say(`roles.untrusted.${kind}`)}
          </Text>
        ))}
        <Text size="sm">{say("roles.untrusted.still-prints")}</Text>
        {(untrusted.includes("cards") || untrusted.includes("addresses")) && (
          <Allowed to="roles.give">
            <ActionButton action={confirm}>{say("roles.untrusted.confirm")}</ActionButton>
          </Allowed>
        )}
        <ProblemNotice error={confirm.error} />
      </Stack>
    </Alert>
  );
}
