// Adds a user with their card, code and opening credit: a login is all that is needed.
import { Button, Group, SimpleGrid, Stack, Switch, Text, TextInput } from "@mantine/core";
import { useRef, useState } from "react";
import { useLocation } from "wouter";
import { useAct } from "../../shared/act.ts";
import { ask, newKey } from "../../shared/api.ts";
import { MoneyInput } from "../../shared/money-input.tsx";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { accountAt } from "../parts/addresses.ts";
import { Aside } from "../parts/aside.tsx";
import { nobody, type Person, PersonFields } from "./person-fields.tsx";

export function AddAccount({ opened, close }: { readonly opened: boolean; readonly close: () => void }) {
  const { say } = useWords();
  return (
    <Aside title={say("admin.accounts.add")} opened={opened} close={close}>
      <Form />
    </Aside>
  );
}

const bodyOf = (login: string, limited: boolean, { name, department, groups, email }: Person) => ({
  login,
  limited,
  groups: [...groups],
  ...(name.trim() === "" ? {} : { name }),
  ...(department.trim() === "" ? {} : { department }),
  ...(email.trim() === "" ? {} : { email: email.trim() }),
});

function Form() {
  const { say } = useWords();
  const [, go] = useLocation();
  const [login, setLogin] = useState("");
  const [person, setPerson] = useState<Person>(nobody);
  const [limited, setLimited] = useState(true);
  const [first, setFirst] = useState<First>({ card: "", code: "" });
  // Login of a user who was added before a later step, such as the card, was refused: the next try goes on from there.
  const [made, setMade] = useState<string>();
  const key = useRef(newKey());
  const add = async (): Promise<string> => {
    const added = made ?? (await ask("POST /api/v1/users", { body: bodyOf(login, limited, person) })).login;
    setMade(added);
    const params = { login: added };
    const { card, code, credit } = first;
    if (card.trim() !== "")
      await ask("POST /api/v1/users/{login}/cards", { params, body: { number: card.trim() } });
    if (code !== "") await ask("PUT /api/v1/users/{login}/code", { params, body: { code } });
    const body = { amount: credit ?? 0, reason: say("admin.accounts.first-credit") };
    if (body.amount > 0) await ask("POST /api/v1/users/{login}/top-ups", { params, body, key: key.current });
    return added;
  };
  const { mutate, error, isPending } = useAct(add, (added) => go(accountAt(added)));
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        mutate();
      }}
    >
      <Stack>
        <TextInput
          label={say("sign-in.login")}
          description={say("admin.account.login.hint")}
          value={login}
          onChange={(event) => setLogin(event.currentTarget.value)}
          autoCapitalize="none"
          autoComplete="off"
          spellCheck={false}
          maxLength={64}
          required
          withAsterisk={false}
          disabled={made !== undefined}
          data-autofocus
        />
        <PersonFields person={person} change={setPerson} disabled={made !== undefined} />
        <FirstKeys {...first} change={setFirst} />
        <Switch
          label={say("admin.account.limited")}
          description={say(limited ? "admin.account.limited.yes" : "admin.account.limited.no")}
          checked={limited}
          onChange={(event) => setLimited(event.currentTarget.checked)}
          disabled={made !== undefined}
        />
        {error && made !== undefined && (
          <Text role="status">{say("admin.accounts.added-partly", { login: made })}</Text>
        )}
        <ProblemNotice error={error} />
        <Group>
          <Button type="submit" loading={isPending}>
            {say("admin.accounts.add")}
          </Button>
        </Group>
      </Stack>
    </form>
  );
}

interface First {
  readonly card: string;
  readonly code: string;
  readonly credit?: number;
}

function FirstKeys({ change, ...first }: First & { readonly change: (first: First) => void }) {
  const { say } = useWords();
  const { credit: _credit, ...keys } = first;
  return (
    <SimpleGrid cols={{ base: 1, xs: 2 }}>
      <TextInput
        label={say("admin.secrets.card")}
        value={first.card}
        onChange={(event) => change({ ...first, card: event.currentTarget.value })}
        maxLength={64}
        autoComplete="off"
        spellCheck={false}
      />
      <TextInput
        label={say("import.field.code")}
        value={first.code}
        onChange={(event) => change({ ...first, code: event.currentTarget.value.replaceAll(/\D/g, "") })}
        inputMode="numeric"
        maxLength={16}
        autoComplete="off"
      />
      <MoneyInput
        label={say("admin.accounts.first-credit")}
        onAmount={(credit) => change(credit === undefined ? keys : { ...first, credit })}
      />
    </SimpleGrid>
  );
}
