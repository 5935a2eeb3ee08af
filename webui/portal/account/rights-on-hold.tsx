// Tells a user that some of their rights are on hold, and what they can do about it.
import { Alert, Stack, Text } from "@mantine/core";
import type { MeView } from "#features/people/routes/me.ts";
import { useApiAction } from "#shared/actions.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";

type Kinds = NonNullable<MeView["untrusted"]>;

export function MyRightsOnHold({ untrusted }: { readonly untrusted: Kinds }) {
  const { say } = useWords();
  const confirmRights = useApiAction("POST /api/v1/me/confirmation", {});
  const hasAny = (...kinds: Kinds): boolean => kinds.some((kind) => untrusted.includes(kind));
  // Whoever signs in with such a credential can vouch for nothing.
  const needsAdministrator = hasAny("password", "email", "logins");
  return (
    <Alert color="yellow">
      <Stack gap="xs" align="flex-start">
        <Text size="sm" fw={700}>
          {say("roles.untrusted.title")}
        </Text>
        <Text size="sm">{say("roles.untrusted.mine.still-prints")}</Text>
        {needsAdministrator && <Text size="sm">{say("roles.untrusted.mine.ask")}</Text>}
        {!needsAdministrator && hasAny("pin", "code") && (
          <Text size="sm">{say("roles.untrusted.mine.choose")}</Text>
        )}
        {!needsAdministrator && hasAny("cards", "addresses") && (
          <>
            <Text size="sm">{say("roles.untrusted.mine.confirm")}</Text>
            <ActionButton action={confirmRights} size="md">
              {say("roles.untrusted.confirm")}
            </ActionButton>
          </>
        )}
        <ProblemNotice error={confirmRights.error} />
      </Stack>
    </Alert>
  );
}
