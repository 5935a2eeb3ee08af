// Drawer that adds a user with a card, a code and opening credit. Only the login is required.
import { Button, Group, SimpleGrid, Stack, Switch, Text, TextInput } from "@mantine/core";
import { useForm } from "@mantine/form";
import { useRef, useState } from "react";
import { useLocation } from "wouter";
import { useAction } from "../../shared/actions.ts";
import { callApi, newIdempotencyKey } from "../../shared/api.ts";
import { MoneyInput } from "../../shared/money-input.tsx";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import {
  bookFirstCredit,
  CreditOriginInput,
  type NewCreditOrigin,
  newCreditOrigins,
} from "../parts/credit-origin.tsx";
import { Aside } from "../parts/drawer.tsx";
import { accountUrl } from "../parts/urls.ts";
import { emptyPerson, type Person, PersonFields } from "./person-fields.tsx";

export function AddAccountDrawer({
  opened,
  close,
}: {
  readonly opened: boolean;
  readonly close: () => void;
}) {
  const { say } = useWords();
  return (
    <Aside title={say("admin.accounts.add")} opened={opened} close={close}>
      <AddAccountForm />
    </Aside>
  );
}

const buildUserBody = (login: string, limited: boolean, { name, department, groups, email }: Person) => ({
  login,
  limited,
  groups: [...groups],
  ...(name.trim() === "" ? {} : { name }),
  ...(department.trim() === "" ? {} : { department }),
  ...(email.trim() === "" ? {} : { email: email.trim() }),
});

function AddAccountForm() {
  const { say } = useWords();
  const [, navigate] = useLocation();
  const form = useForm({
    initialValues: {
      login: "",
      person: emptyPerson,
      limited: true,
      initialSetup: { card: "", code: "" } as InitialSetup,
      origin: undefined as NewCreditOrigin | undefined,
    },
  });
  const { login, person, limited, initialSetup, origin } = form.values;
  // Set once the user is created, so that a retry after a later step failed (adding the card, say) does not
  // create the user again.
  const [createdLogin, setCreatedLogin] = useState<string>();
  const key = useRef(newIdempotencyKey());
  const addUser = async (): Promise<string> => {
    const newLogin =
      createdLogin ??
      (await callApi("POST /api/v1/users", { body: buildUserBody(login, limited, person) })).login;
    setCreatedLogin(newLogin);
    const params = { login: newLogin };
    const { card, code, credit } = initialSetup;
    if (card.trim() !== "")
      await callApi("POST /api/v1/users/{login}/cards", { params, body: { number: card.trim() } });
    if (code !== "") await callApi("PUT /api/v1/users/{login}/code", { params, body: { code } });
    const body = { amount: credit ?? 0, reason: say("admin.accounts.first-credit") };
    if (body.amount > 0 && origin) await bookFirstCredit(origin, { params, body, key: key.current });
    return newLogin;
  };
  const { mutate, error, isPending } = useAction(addUser, (newLogin) => navigate(accountUrl(newLogin)));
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
          onChange={(event) => form.setFieldValue("login", event.currentTarget.value)}
          autoCapitalize="none"
          autoComplete="off"
          spellCheck={false}
          maxLength={64}
          required
          withAsterisk={false}
          disabled={createdLogin !== undefined}
          data-autofocus
        />
        <PersonFields
          person={person}
          change={(value) => form.setValues({ person: value })}
          disabled={createdLogin !== undefined}
        />
        <InitialSetupFields {...initialSetup} change={(value) => form.setValues({ initialSetup: value })} />
        {(initialSetup.credit ?? 0) > 0 && (
          <CreditOriginInput
            origins={newCreditOrigins}
            value={origin}
            change={(value) => form.setValues({ origin: value })}
          />
        )}
        <Switch
          label={say("admin.account.limited")}
          description={say(limited ? "admin.account.limited.yes" : "admin.account.limited.no")}
          checked={limited}
          onChange={(event) => form.setFieldValue("limited", event.currentTarget.checked)}
          disabled={createdLogin !== undefined}
        />
        {error && createdLogin !== undefined && (
          <Text role="status">{say("admin.accounts.added-partly", { login: createdLogin })}</Text>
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

interface InitialSetup {
  readonly card: string;
  readonly code: string;
  readonly credit?: number;
}

function InitialSetupFields({
  change,
  ...initialSetup
}: InitialSetup & { readonly change: (initialSetup: InitialSetup) => void }) {
  const { say } = useWords();
  const { credit: _credit, ...withoutCredit } = initialSetup;
  return (
    <SimpleGrid cols={{ base: 1, xs: 2 }}>
      <TextInput
        label={say("admin.secrets.card")}
        value={initialSetup.card}
        onChange={(event) => change({ ...initialSetup, card: event.currentTarget.value })}
        maxLength={64}
        autoComplete="off"
        spellCheck={false}
      />
      <TextInput
        label={say("import.field.code")}
        value={initialSetup.code}
        onChange={(event) =>
          change({ ...initialSetup, code: event.currentTarget.value.replaceAll(/\D/g, "") })
        }
        inputMode="numeric"
        maxLength={16}
        autoComplete="off"
      />
      <MoneyInput
        label={say("admin.accounts.first-credit")}
        onAmount={(credit) => change(credit === undefined ? withoutCredit : { ...initialSetup, credit })}
      />
    </SimpleGrid>
  );
}
