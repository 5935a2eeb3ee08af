// Cards of a user: each by its last characters, with the end of those that are lent.
import { ActionIcon, Button, Group, Stack, Text, TextInput } from "@mantine/core";
import { IconId, IconX } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import type { UserView } from "../../../daemon/features/people/routes/users.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { defined } from "../../shared/defined.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { EndInput } from "../parts/end-input.tsx";

export function AccountCards({ user }: { readonly user: UserView }) {
  const { say, when } = useWords();
  const params = { login: user.login };
  const { data } = useQuery({
    queryKey: ["user", user.login, "cards", user.cards],
    queryFn: () => ask("GET /api/v1/users/{login}/cards", { params }),
  });
  const { mutate: remove, error } = useAct((card: string) =>
    ask("DELETE /api/v1/users/{login}/cards/{card}", { params: { ...params, card } }),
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
      <AddCard user={user} />
    </Stack>
  );
}

function AddCard({ user }: { readonly user: UserView }) {
  const { say } = useWords();
  const [number, setNumber] = useState("");
  const [endsAt, setEnd] = useState<number>();
  const [round, setRound] = useState(0);
  const { mutate, error, isPending } = useAct(
    () =>
      ask("POST /api/v1/users/{login}/cards", {
        params: { login: user.login },
        body: { number, ...defined({ endsAt }) },
      }),
    () => {
      setNumber("");
      setEnd(undefined);
      setRound(round + 1);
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
          {number !== "" && <EndInput key={round} label={say("admin.card.end")} change={setEnd} />}
          <Button type="submit" variant="default" loading={isPending} disabled={!ready}>
            {say("admin.secrets.card.give")}
          </Button>
        </Group>
        <ProblemNotice error={error} />
      </Stack>
    </form>
  );
}
