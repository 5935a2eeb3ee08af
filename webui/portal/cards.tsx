// Cards of a user: removed when lost, added by number, or read at a terminal and confirmed here.
import { Alert, Button, Group, Select, Stack, Text, TextInput } from "@mantine/core";
import { IconCreditCard, IconNfc } from "@tabler/icons-react";
import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import { ask } from "../shared/api.ts";
import { ProblemNotice } from "../shared/states.tsx";
import { useWords } from "../shared/words.tsx";
import { Folded } from "./folded.tsx";

/** Refresh interval while a user waits at a reader: an unknown card sends no news. */
const readEveryMs = 1_000;

type CardChange =
  | { readonly add: string }
  | { readonly remove: string }
  | { readonly wait: string }
  | { readonly is: "mine" | "not-mine" };

const act = (change: CardChange): Promise<unknown> => {
  if ("add" in change) return ask("POST /api/v1/me/cards", { body: { number: change.add } });
  if ("remove" in change) return ask("DELETE /api/v1/me/cards/{card}", { params: { card: change.remove } });
  if ("wait" in change) return ask("POST /api/v1/me/cards/reading", { body: { terminal: change.wait } });
  return change.is === "mine"
    ? ask("POST /api/v1/me/cards", { body: {} })
    : ask("DELETE /api/v1/me/cards/reading");
};

export function Cards() {
  const { say } = useWords();
  const client = useQueryClient();
  const { data } = useQuery({
    queryKey: ["me", "cards"],
    queryFn: () => ask("GET /api/v1/me/cards"),
    refetchInterval: ({ state }) => (state.data?.reading ? readEveryMs : false),
  });
  const [number, setNumber] = useState("");
  const { mutate, error, isPending } = useMutation({
    mutationFn: act,
    onSuccess: () => setNumber(""),
    onSettled: () => client.invalidateQueries({ queryKey: ["me", "cards"] }),
  });
  return (
    <Folded title={say("portal.cards")}>
      <Text size="sm" c="dimmed">
        {say(data?.cards.length === 0 ? "portal.cards.none" : "portal.cards.hint")}
      </Text>
      {data?.cards.map((card) => (
        <One key={card.id} card={card} remove={() => mutate({ remove: card.id })} />
      ))}
      <form
        onSubmit={(event) => {
          event.preventDefault();
          mutate({ add: number.trim() });
        }}
      >
        <Group align="flex-end">
          <TextInput
            flex={1}
            label={say("portal.card.add")}
            placeholder={say("portal.card.number")}
            value={number}
            onChange={(event) => setNumber(event.currentTarget.value)}
            maxLength={64}
            autoComplete="off"
            autoCapitalize="characters"
            spellCheck={false}
          />
          <Button type="submit" variant="default" loading={isPending} disabled={number.trim().length < 4}>
            {say("portal.card.add-it")}
          </Button>
        </Group>
      </form>
      {data && data.terminals.length > 0 && <Reader data={data} act={mutate} />}
      <ProblemNotice error={error} />
    </Folded>
  );
}

interface OneProps {
  readonly card: { readonly ends?: string; readonly addedAt?: number };
  readonly remove: () => void;
}

/** Removal of a card, which cannot be undone without it, so it is confirmed. */
function One({ card: { ends, addedAt }, remove }: OneProps) {
  const { say, when } = useWords();
  const [asked, setAsked] = useState(false);
  return (
    <Group justify="space-between">
      <Group gap="sm" wrap="nowrap">
        <IconCreditCard aria-hidden />
        <div>
          <Text className="figures">
            {ends === undefined ? say("portal.card.plain") : say("portal.card", { ends })}
          </Text>
          {addedAt !== undefined && (
            <Text size="sm" c="dimmed">
              {say("portal.card.since", { date: when(addedAt) })}
            </Text>
          )}
        </div>
      </Group>
      {asked ? (
        <Group gap="xs">
          <Button variant="default" onClick={() => setAsked(false)}>
            {say("portal.card.keep")}
          </Button>
          <Button color="red" onClick={remove}>
            {say("portal.card.sure")}
          </Button>
        </Group>
      ) : (
        <Button variant="default" onClick={() => setAsked(true)}>
          {say("portal.card.remove")}
        </Button>
      )}
    </Group>
  );
}

interface ReaderProps {
  readonly data: {
    readonly terminals: readonly string[];
    readonly reading?: { readonly terminal: string; readonly ends?: string };
  };
  readonly act: (change: CardChange) => void;
}

function Reader({ data: { terminals, reading }, act: go }: ReaderProps) {
  const { say } = useWords();
  const [chosen, setChosen] = useState<string | null>(null);
  const terminal = chosen ?? terminals[0] ?? "";
  if (!reading)
    return (
      <Group align="flex-end">
        <Select
          flex={1}
          label={say("portal.card.or-show")}
          aria-label={say("portal.card.reader")}
          value={terminal}
          allowDeselect={false}
          onChange={setChosen}
          data={[...terminals]}
        />
        <Button variant="default" onClick={() => go({ wait: terminal })}>
          {say("portal.card.show")}
        </Button>
      </Group>
    );
  const { ends } = reading;
  return (
    <Alert color="teal" icon={<IconNfc aria-hidden />} role="status">
      <Stack align="flex-start" gap="sm">
        {ends === undefined
          ? say("portal.card.waiting", { terminal: reading.terminal })
          : say("portal.card.read", { terminal: reading.terminal, ends })}
        <Group gap="xs">
          {ends !== undefined && (
            <Button onClick={() => go({ is: "mine" })}>{say("portal.card.mine")}</Button>
          )}
          <Button variant="default" onClick={() => go({ is: "not-mine" })}>
            {say(ends === undefined ? "portal.card.stop" : "portal.card.not-mine")}
          </Button>
        </Group>
      </Stack>
    </Alert>
  );
}
