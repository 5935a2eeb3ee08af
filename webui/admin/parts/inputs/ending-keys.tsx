// Warns that API keys end with their makers' rights, and offers to take them over.
import { Alert, Stack, Text } from "@mantine/core";
import { IconKey } from "@tabler/icons-react";
import { useAction } from "#shared/actions.ts";
import { callApi } from "#shared/api.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { useSession } from "#shared/sign-in/session.tsx";
import { usePermissions } from "../permissions.tsx";

/** `logins` are the people whose rights may be about to end. Shows nothing if they have made no key. */
export function EndingKeys({ logins }: { readonly logins: readonly string[] }) {
  const { say } = useWords();
  const { login } = useSession();
  const may = usePermissions();
  const { data } = useApi("GET /api/v1/api-keys", { enabled: logins.length > 0 && may("settings.change") });
  const names = (data?.keys ?? []).flatMap(({ name, maker = login, state }) =>
    state === "works" && maker !== login && logins.includes(maker) ? [name] : [],
  );
  const takeOver = useAction(async () => {
    for (const key of names) await callApi("POST /api/v1/api-keys/{key}/takeover", { params: { key } });
  });
  if (names.length === 0) return null;
  const sentence = logins.length === 1 ? "key.ends-with-maker" : "key.ends-with-makers";
  return (
    <Alert color="yellow" icon={<IconKey aria-hidden />} role="note">
      <Stack gap="xs" align="flex-start">
        <Text size="sm">{say(sentence, { n: names.length, names: names.join(", ") })}</Text>
        <ActionButton action={takeOver} size="xs">
          {say("key.take-over")}
        </ActionButton>
        <ProblemNotice error={takeOver.error} />
      </Stack>
    </Alert>
  );
}
