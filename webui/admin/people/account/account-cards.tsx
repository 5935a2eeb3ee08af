// Lists a user's cards by their last characters, with the expiry date of cards on loan.
import { ActionIcon, Button, Group, Stack, Text } from "@mantine/core";
import { IconX } from "@tabler/icons-react";
import { useState } from "react";
import { useSearchParams } from "wouter";
import { EditableFact } from "#admin/parts/facts.tsx";
import { ExpiryInput } from "#admin/parts/inputs/expiry-input.tsx";
import { undoOf } from "#admin/parts/undo.ts";
import type { UserView } from "#features/people/routes/users.ts";
import { useApiAction } from "#shared/actions.ts";
import { CheckboxField } from "#shared/forms/choices.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot, TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { SteadyRows } from "#shared/layout/steady-rows.tsx";
import { minLengthOf } from "#shared/limits.ts";
import { useApi } from "#shared/queries.ts";

export function CardsFact({ user }: { readonly user: UserView }) {
  const { say, when } = useWords();
  const [search] = useSearchParams();
  const params = { login: user.login };
  const { data } = useApi("GET /api/v1/users/{login}/cards", { params, dependsOn: user.cards });
  const { mutate: remove, error } = useApiAction(
    "DELETE /api/v1/users/{login}/cards/{card}",
    (card: string) => ({ params: { ...params, card } }),
    {
      toast: (answer) => ({ sentence: say("admin.card.removed", { name: user.name }), undo: undoOf(answer) }),
    },
  );
  const cards = (data?.cards ?? []).map(({ id, ends, endsAt }) => {
    const end =
      endsAt && say(endsAt > Date.now() ? "admin.card.until" : "admin.card.ended", { at: when(endsAt) });
    const name = ends === undefined ? say("admin.card.unnamed") : say("admin.card.ends", { ends });
    return { id, ends, text: end ? `${name} · ${end}` : name };
  });
  const summary = user.cards === 0 ? say("admin.card.none") : cards.map(({ text }) => text).join(", ");
  return (
    <EditableFact
      name={say("person.cards")}
      value={summary}
      startsOpen={search.get("edit") === "cards"}
      edit={(close) => (
        <Stack gap="xs">
          <SteadyRows>
            {cards.map(({ id, ends = "", text }) => (
              <Group key={id} gap="xs" wrap="nowrap">
                <Text flex={1}>{text}</Text>
                <ActionIcon
                  variant="subtle"
                  aria-label={ends ? say("admin.card.remove", { ends }) : say("admin.card.remove.unnamed")}
                  onClick={() => remove(id)}
                >
                  <IconX size={16} aria-hidden />
                </ActionIcon>
              </Group>
            ))}
          </SteadyRows>
          <ProblemNotice error={error} />
          <AddCardForm login={user.login} cards={user.cards} close={close} />
        </Stack>
      )}
    />
  );
}

interface AddCardProps {
  readonly login: string;
  /** How many cards the person has already. */
  readonly cards: number;
  readonly close: () => void;
}

function AddCardForm({ login, cards, close }: AddCardProps) {
  const { say } = useWords();
  const form = useFields({ number: "", endsAt: 0 });
  const { number, endsAt } = form.values;
  const [choice, setChoice] = useState<boolean>();
  // A card on loan stands in for one that was only left at home.
  const keepsOld = choice ?? endsAt !== 0;
  const replaces = cards > 0 && !keepsOld;
  const add = useApiAction(
    "POST /api/v1/users/{login}/cards",
    {
      params: { login },
      body: {
        number,
        replace: replaces,
        ...(endsAt === 0 ? {} : { endsAt }),
      },
    },
    {
      onSuccess: close,
      toast: () => (replaces ? say("admin.card.replaced", { n: cards }) : say("admin.card.added")),
    },
  );
  const isReady = number.trim().length >= minLengthOf("POST /api/v1/users/{login}/cards", "number");
  return (
    <Form action={add} isReady={isReady} gap="xs">
      <TextField
        label={say("admin.secrets.card")}
        aria-required
        minLength={minLengthOf("POST /api/v1/users/{login}/cards", "number")}
        {...form.bind("number")}
        autoFocus
        spellCheck={false}
      />
      <ExpiryInput label={say("admin.card.end")} change={(end = 0) => form.setFieldValue("endsAt", end)} />
      {cards > 0 && (
        <CheckboxField
          label={say("told.keep-cards", { n: cards })}
          description={say("portal.card.replaces", { n: cards })}
          value={keepsOld}
          change={setChoice}
        />
      )}
      <FormFoot
        label={replaces ? say("admin.card.replace", { n: cards }) : say("admin.secrets.card.give")}
        size="xs"
        row={{ gap: "xs" }}
      >
        <Button variant="subtle" size="xs" onClick={close}>
          {say("page.close")}
        </Button>
      </FormFoot>
    </Form>
  );
}
