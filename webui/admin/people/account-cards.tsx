// Lists a user's cards by their last characters, with the expiry date of cards on loan.
import { ActionIcon, Button, Group, Stack, Text, TextInput } from "@mantine/core";
import { IconId, IconX } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import type { UserView } from "../../../daemon/features/people/routes/users.ts";
import { useAction } from "../../shared/actions.ts";
import { callApi } from "../../shared/api.ts";
import { omitUndefined } from "../../shared/omit-undefined.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { ExpiryInput } from "../parts/expiry-input.tsx";

export function AccountCards({ user }: { readonly user: UserView }) {
  const { say, when } = useWords();
  const params = { login: user.login };
  const { data } = useQuery({
    queryKey: ["user", user.login, "cards", user.cards],
    queryFn: () => callApi("GET /api/v1/users/{login}/cards", { params }),
  });
  const { mutate: remove, error } = useAction((card: string) =>
    callApi("DELETE /api/v1/users/{login}/cards/{card}", { params: { ...params, card } }),
  );
  return (
    <Stack gap="xs">
      {user.cards === 0 && <Text c="dimmed">{say("admin.card.none")}</Text>}
      {data?.cards.map(({ id, ends, endsAt }) => (
        <Group key={id} gap="xs" wrap="nowrap">
          <IconId size={18} aria-hidden />
          <Text flex={1}>
            {ends === undefined ? say("admin.card.unnamed") : say("admin.card.ends", { ends })}
            {endsAt !== undefined && (
              <Text span c="dimmed">
                {` · ${say(endsAt > Date.now() ? "admin.card.until" : "admin.card.ended", { at: when(endsAt) })}`}
              </Text>
            )}
          </Text>
          <ActionIcon
            variant="subtle"
            size={44}
            aria-label={say("admin.card.remove", { ends: ends ?? "" })}
            onClick={() => remove(id)}
          >
            <IconX size={18} aria-hidden />
          </ActionIcon>
        </Group>
      ))}
      <ProblemNotice error={error} />
      <AddCardForm user={user} />
    </Stack>
  );
}

function AddCardForm({ user }: { readonly user: UserView }) {
  const { say } = useWords();
  const [number, setNumber] = useState("");
  const [endsAt, setEndsAt] = useState<number>();
  const [formKey, setFormKey] = useState(0);
  const { mutate, error, isPending } = useAction(
    () =>
      callApi("POST /api/v1/users/{login}/cards", {
        params: { login: user.login },
        body: { number, ...omitUndefined({ endsAt }) },
      }),
    () => {
      setNumber("");
      setEndsAt(undefined);
      setFormKey(formKey + 1);
    },
  );
  const ready = number.trim().length >= 4;
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        if (ready) mutate();
      }}
    >
      <Stack gap={4}>
        <Group align="flex-end" gap="xs">
          <TextInput
            flex="1 1 160px"
            label={say("admin.secrets.card")}
            value={number}
            onChange={(event) => setNumber(event.currentTarget.value)}
            maxLength={64}
            autoComplete="off"
            spellCheck={false}
          />
          {number !== "" && <ExpiryInput key={formKey} label={say("admin.card.end")} change={setEndsAt} />}
          <Button type="submit" variant="default" loading={isPending} disabled={!ready}>
            {say("admin.secrets.card.give")}
          </Button>
        </Group>
        <ProblemNotice error={error} />
      </Stack>
    </form>
  );
}
