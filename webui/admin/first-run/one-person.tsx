// Adds one user in the setup wizard, with a name, a login, credit, and a card held to the reader.
import { SimpleGrid, Text } from "@mantine/core";
import { IconCircleCheck } from "@tabler/icons-react";
import { useEffect, useRef, useState } from "react";
import { useAction } from "../../shared/actions.ts";
import { callApi, newIdempotencyKey } from "../../shared/api.ts";
import { useFields } from "../../shared/fields.ts";
import { Form, FormFoot, TextField } from "../../shared/form.tsx";
import { MoneyInput } from "../../shared/money-input.tsx";
import { useWords } from "../../shared/words.tsx";
import { maxLengthOf } from "../../shared/limits.ts";
import {
  bookFirstCredit,
  CreditOriginInput,
  type NewCreditOrigin,
  newCreditOrigins,
} from "../parts/credit-origin.tsx";

const defaultCredit = 50_000;

interface Values extends Omit<NewPerson, "login"> {
  /** Undefined until the administrator types a login. Until then, the form derives one from the name. */
  readonly login: string | undefined;
}

export function OnePersonForm({
  reader,
  done,
}: {
  readonly reader: string | undefined;
  readonly done: () => void;
}) {
  const { say } = useWords();
  const form = useFields<Values>(
    { name: "", login: undefined, credit: defaultCredit, origin: "offered", card: "" },
    { validate: { credit: (amount = -1) => (amount >= 0 ? null : say("first-run.amount.wrong")) } },
  );
  const { name, credit, origin, card, login = suggestLogin(name) } = form.values;
  const add = useAddPerson({ ...form.values, login }, done);
  return (
    <Form action={add} onSubmit={form.onSubmit(() => add.mutate())}>
      <SimpleGrid cols={{ base: 1, xs: 2 }}>
        <TextField
          label={say("first-run.person.name")}
          {...form.bind("name")}
          maxLength={maxLengthOf("POST /api/v1/users", "name")}
          autoComplete="off"
          required
          withAsterisk={false}
        />
        <MoneyInput
          label={say("first-run.person.credit")}
          first={defaultCredit}
          onAmount={form.set("credit")}
          error={form.errors["credit"]}
        />
      </SimpleGrid>
      {credit !== 0 && (
        <CreditOriginInput origins={newCreditOrigins} value={origin} change={form.set("origin")} />
      )}
      <TextField
        label={say("first-run.person.login")}
        description={say("first-run.person.login.hint")}
        value={login}
        change={form.set("login")}
        maxLength={maxLengthOf("POST /api/v1/users", "login")}
        isVerbatim
        required
        withAsterisk={false}
      />
      <CardInput reader={reader} card={card} change={form.set("card")} />
      <FormFoot label={say("first-run.person.add")} w="fit-content" row={false} />
    </Form>
  );
}

interface CardProps {
  readonly reader: string | undefined;
  readonly card: string;
  readonly change: (card: string) => void;
}

/** Field for a card's number: typed, or read by the reader while the page is open. */
function CardInput({ reader, card, change }: CardProps) {
  const { say } = useWords();
  const [scannedCard, setScannedCard] = useState<string>();
  useCardReader(reader, (number) => {
    change(number);
    setScannedCard(number);
  });
  const isScanned = scannedCard !== undefined && scannedCard === card;
  return (
    <>
      <TextField
        label={say("first-run.person.card")}
        description={say(reader === undefined ? "first-run.person.card.type" : "first-run.person.card.hint")}
        value={card}
        change={change}
        maxLength={maxLengthOf("POST /api/v1/users/{login}/cards", "number")}
        isVerbatim
        rightSection={
          isScanned ? <IconCircleCheck color="var(--mantine-color-green-text)" aria-hidden /> : undefined
        }
      />
      {isScanned && <Text role="status">{say("first-run.person.card.read")}</Text>}
    </>
  );
}

interface NewPerson {
  readonly name: string;
  readonly login: string;
  readonly credit: number | undefined;
  readonly origin: NewCreditOrigin;
  readonly card: string;
}

/**
 * Adds the user, their credit and their card in three requests. A retry after a failure does not repeat the
 * steps that succeeded.
 */
function useAddPerson({ name, login, credit = 0, origin, card }: NewPerson, done: () => void) {
  const { say } = useWords();
  const key = useRef(newIdempotencyKey());
  const createdLogin = useRef<string>(undefined);
  const params = { login };
  return useAction(async () => {
    if (createdLogin.current !== login) {
      await callApi("POST /api/v1/users", { body: { login, name, limited: true } });
      createdLogin.current = login;
    }
    if (credit > 0)
      await bookFirstCredit(origin, {
        params,
        key: key.current,
        body: { amount: credit, reason: say("first-run.person.reason") },
      });
    if (card.trim() !== "")
      await callApi("POST /api/v1/users/{login}/cards", { params, body: { number: card.trim() } });
  }, done);
}

/** Derives a login from a name: Amélie Brunel → amelie.brunel */
const suggestLogin = (name: string): string =>
  name
    .normalize("NFD")
    .replace(/\p{M}+/gu, "")
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, ".")
    .replace(/^\.+|\.+$/g, "")
    .slice(0, maxLengthOf("POST /api/v1/users", "login"));

/** Long-polls the terminal's reader for cards while the page is open. */
function useCardReader(terminal: string | undefined, onCard: (number: string) => void): void {
  const onCardRef = useRef(onCard);
  onCardRef.current = onCard;
  useEffect(() => {
    if (terminal === undefined) return;
    const controller = new AbortController();
    const listen = async (): Promise<void> => {
      while (!controller.signal.aborted) {
        const { number } = await callApi("POST /api/v1/terminals/{terminal}/card-readings", {
          params: { terminal },
          signal: controller.signal,
        });
        if (number !== undefined && !controller.signal.aborted) onCardRef.current(number);
      }
    };
    // Ignore reader errors, because the number can still be typed.
    void listen().catch(() => undefined);
    return () => controller.abort();
  }, [terminal]);
}
