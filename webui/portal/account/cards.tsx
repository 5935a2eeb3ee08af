// Section for the user's cards. The user can remove a lost card or add a card by its number. A card can also
// be added by presenting it at a terminal and then confirming it here.
import { Alert, Button, Group, Select, Stack, Text } from "@mantine/core";
import { IconCreditCard, IconNfc } from "@tabler/icons-react";
import { type ReactNode, useState } from "react";
import { useAction } from "#shared/actions.ts";
import { type Answer, callApi } from "#shared/api.ts";
import { CheckboxField } from "#shared/forms/choices.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { Form, SubmitButton, TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, ProblemNotice } from "#shared/layout/states.tsx";
import { SteadyRows } from "#shared/layout/steady-rows.tsx";
import { maxLengthOf, minLengthOf } from "#shared/limits.ts";
import { useApi } from "#shared/queries.ts";
import { CollapsibleSection } from "../collapsible-section.tsx";

/**
 * Polling interval while the user is presenting a new card at a reader. Polling is needed because an unknown
 * card triggers no live event.
 */
const pollMs = 1_000;

type CardChange =
  | { readonly add: string }
  | { readonly remove: string }
  | { readonly wait: string }
  | { readonly is: "mine" | "not-mine" };

const sendCardChange = (change: CardChange, replace: boolean): Promise<unknown> => {
  if ("add" in change) return callApi("POST /api/v1/me/cards", { body: { number: change.add, replace } });
  if ("remove" in change)
    return callApi("DELETE /api/v1/me/cards/{card}", { params: { card: change.remove } });
  if ("wait" in change) return callApi("POST /api/v1/me/cards/reading", { body: { terminal: change.wait } });
  return change.is === "mine"
    ? callApi("POST /api/v1/me/cards", { body: { replace } })
    : callApi("DELETE /api/v1/me/cards/reading");
};

export function MyCards() {
  const { say } = useWords();
  const { data } = useApi("GET /api/v1/me/cards", {
    refetchInterval: ({ state }) => (state.data?.reading ? pollMs : false),
  });
  const form = useFields({ number: "" });
  const { number } = form.values;
  const [keepsOld, setKeepsOld] = useState(false);
  const cards = data?.cards.length ?? 0;
  const question = cards > 0 && (
    <CheckboxField
      label={say("told.keep-cards", { n: cards })}
      description={say("portal.card.replaces", { n: cards })}
      value={keepsOld}
      change={setKeepsOld}
    />
  );
  const changeCards = useAction((change: CardChange) => sendCardChange(change, cards > 0 && !keepsOld), {
    onSuccess: () => form.setFieldValue("number", ""),
    refetch: "awaited",
  });
  return (
    <CollapsibleSection title={say("portal.cards")}>
      <Hint>{say(data?.cards.length === 0 ? "portal.cards.none" : "portal.cards.hint")}</Hint>
      <SteadyRows>
        {data?.cards.map((card) => (
          <CardRow key={card.id} card={card} remove={() => changeCards.mutate({ remove: card.id })} />
        ))}
      </SteadyRows>
      <Form
        action={changeCards}
        isReady={number.trim().length >= minLengthOf("POST /api/v1/me/cards", "number")}
        onSubmit={() => changeCards.mutate({ add: number.trim() })}
      >
        <Group align="flex-end">
          <TextField
            flex={1}
            label={say("portal.card.add")}
            placeholder={say("portal.card.number")}
            aria-required
            minLength={minLengthOf("POST /api/v1/me/cards", "number")}
            {...form.bind("number")}
            maxLength={maxLengthOf("POST /api/v1/me/cards", "number")}
            autoCapitalize="characters"
            spellCheck={false}
          />
          <SubmitButton variant="default">{say("portal.card.add-it")}</SubmitButton>
        </Group>
        {number.trim() !== "" && question}
      </Form>
      {data && data.terminals.length > 0 && (
        <CardEnrolment data={data} act={changeCards.mutate} question={question} />
      )}
      <ProblemNotice error={changeCards.error} />
    </CollapsibleSection>
  );
}

type Cards = Answer<"GET /api/v1/me/cards">;

interface CardRowProps {
  readonly card: Cards["cards"][number];
  readonly remove: () => void;
}

/**
 * One card with its remove button. Removing asks for confirmation, because the user needs the physical card
 * to add it again.
 */
function CardRow({ card: { ends, addedAt }, remove }: CardRowProps) {
  const { say, when } = useWords();
  const [isConfirming, setConfirming] = useState(false);
  return (
    <Group justify="space-between">
      <Group gap="sm" wrap="nowrap">
        <IconCreditCard aria-hidden />
        <div>
          <Text className="figures">
            {ends === undefined ? say("portal.card.plain") : say("portal.card", { ends })}
          </Text>
          {addedAt !== undefined && <Hint>{say("portal.card.since", { date: when(addedAt) })}</Hint>}
        </div>
      </Group>
      {isConfirming ? (
        <Group gap="xs">
          <Button variant="default" onClick={() => setConfirming(false)}>
            {say("portal.card.keep")}
          </Button>
          <Button color="red" onClick={remove}>
            {say("portal.card.sure")}
          </Button>
        </Group>
      ) : (
        <Button variant="default" onClick={() => setConfirming(true)}>
          {say("portal.card.remove")}
        </Button>
      )}
    </Group>
  );
}

interface CardEnrolmentProps {
  readonly data: Cards;
  readonly act: (change: CardChange) => void;
  /** Asks whether the user keeps their old cards. */
  readonly question: ReactNode;
}

function CardEnrolment({ data: { terminals, reading }, act: applyChange, question }: CardEnrolmentProps) {
  const { say } = useWords();
  const [selectedTerminal, setSelectedTerminal] = useState<string | null>(null);
  const terminal = selectedTerminal ?? terminals[0] ?? "";
  if (!reading)
    return (
      <Group align="flex-end">
        <Select
          flex={1}
          label={say("portal.card.or-show")}
          aria-label={say("portal.card.reader")}
          value={terminal}
          allowDeselect={false}
          onChange={setSelectedTerminal}
          data={[...terminals]}
          searchable={terminals.length > 20}
          limit={50}
        />
        <Button variant="default" onClick={() => applyChange({ wait: terminal })}>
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
        {ends !== undefined && question}
        <Group gap="xs">
          {ends !== undefined && (
            <Button onClick={() => applyChange({ is: "mine" })}>{say("portal.card.mine")}</Button>
          )}
          <Button variant="default" onClick={() => applyChange({ is: "not-mine" })}>
            {say(ends === undefined ? "portal.card.stop" : "portal.card.not-mine")}
          </Button>
        </Group>
      </Stack>
    </Alert>
  );
}
