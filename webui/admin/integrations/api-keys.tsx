// Page of API keys. Each program gets its own key, which is shown only once.

import { Button, Group, SimpleGrid, Stack } from "@mantine/core";
import type { ApiKeyView } from "#features/integrations/routes/api-keys.ts";
import { useApiAction } from "#shared/actions.ts";
import { CopyField } from "#shared/forms/copy-field.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot, TextField } from "#shared/forms/form.tsx";
import { mistakeOf } from "#shared/forms/mistakes.ts";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { ProblemNotice, SuccessAlert } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { RelativeTime } from "#shared/relative-time.tsx";
import { useSession } from "#shared/sign-in/session.tsx";
import { type Column, DataTable } from "#shared/tables/table.tsx";
import { keyScopes, roleScopes } from "#words/choices.ts";
import { defined } from "#words/defined.ts";
import { PageHead } from "../parts/frame/page-head.tsx";
import { Section } from "../parts/frame/section.tsx";
import { ExpiryInput } from "../parts/inputs/expiry-input.tsx";
import { MultiSelectField } from "../parts/inputs/list-fields.tsx";
import { AtMainBox } from "../parts/main-box.tsx";

type Scope = ApiKeyView["scopes"][number];
const resources = ["read", "people", "jobs", "money", "counting"] as const;

const formatScope = ({ say }: Pick<Words, "say">, scope: Scope): string => {
  const resource = resources.find((each) => each === scope);
  const role = roleScopes.find((each) => each === scope) ?? "operator";
  return resource ? say(`key.scope.${resource}`) : say("key.scope.role", { role: say(`roles.${role}`) });
};

export function ApiKeysPage() {
  const words = useWords();
  const { say } = words;
  const { data, error } = useApi("GET /api/v1/api-keys");
  const revoke = useApiAction("DELETE /api/v1/api-keys/{key}", (key: string) => ({ params: { key } }));

  const takeOver = useApiAction("POST /api/v1/api-keys/{key}/takeover", (key: string) => ({
    params: { key },
  }));

  const { login } = useSession();
  const columns = buildColumns(words, login, { revoke: revoke.mutate, take: takeOver.mutate });
  return (
    <>
      <PageHead hint={say("key.hint")} />
      <Stack>
        <NewKeyForm />
        <ProblemNotice error={revoke.error ?? takeOver.error} />
        <DataTable
          columns={columns}
          rows={data?.keys}
          error={error}
          keyOf={({ name }) => name}
          empty="key.none"
        />
      </Stack>
    </>
  );
}

function buildColumns(
  words: Words,
  login: string,
  { revoke, take }: Readonly<Record<"revoke" | "take", (key: string) => void>>,
): Column<ApiKeyView>[] {
  const { say, date } = words;
  return [
    { key: "name", head: say("key.name") },
    {
      key: "scopes",
      head: say("key.scopes"),
      text: ({ scopes }) => scopes.map((scope) => formatScope(words, scope)).join(", "),
    },
    {
      key: "seen",
      head: say("key.seen"),
      text: ({ seenAt }) => (seenAt === undefined ? say("key.never") : date(seenAt)),
      show: ({ seenAt }) => (seenAt === undefined ? say("key.never") : <RelativeTime at={seenAt} />),
      sort: ({ seenAt = 0 }) => seenAt,
    },
    { key: "end", head: say("key.end"), text: ({ endsAt }) => (endsAt === undefined ? "" : date(endsAt)) },
    {
      key: "maker",
      head: say("key.maker"),
      text: ({ maker = "", makerName = maker, state }) =>
        state === "works" ? makerName : say(`key.state.${state}`),
    },
    {
      key: "remove",
      head: say("key.remove"),
      act: true,
      show: ({ name, maker, state }) => (
        <Group gap="xs" wrap="nowrap" justify="flex-end">
          {state !== "expired" && (maker !== login || state === "ended") && (
            <Button size="xs" variant="default" onClick={() => take(name)}>
              {say("key.take-over")}
            </Button>
          )}
          <Button size="xs" variant="default" c="var(--quoin-danger)" onClick={() => revoke(name)}>
            {say("key.remove")}
          </Button>
        </Group>
      ),
    },
  ];
}

function NewKeyForm() {
  const words = useWords();
  const { say, labelled } = words;
  const form = useFields({ name: "", scopes: ["read"] as Scope[], endsAt: undefined as number | undefined });
  const { name, scopes, endsAt } = form.values;
  const add = useApiAction("POST /api/v1/api-keys", { body: { name, scopes, ...defined({ endsAt }) } }, () =>
    form.setValues({ name: "" }),
  );
  return (
    <Section title={say("key.new")}>
      <Form action={add} isReady={name.trim() !== "" && scopes.length > 0}>
        <AtMainBox act="approval" />
        <SimpleGrid cols={{ base: 1, sm: 3 }} style={{ alignItems: "end" }}>
          <TextField {...labelled("key.name")} aria-required {...form.bind("name")} />
          <MultiSelectField
            label={say("key.scopes")}
            data={keyScopes.map((scope) => ({
              value: scope,
              label: formatScope(words, scope),
            }))}
            {...mistakeOf(scopes.length === 0 && say("mistake.options"))}
            {...form.getInputProps("scopes")}
          />
          <ExpiryInput {...labelled("key.end")} change={form.set("endsAt")} />
        </SimpleGrid>
        <FormFoot label={say("key.add")} />
      </Form>
      {add.data && (
        <SuccessAlert title={say("key.made")}>
          <CopyField label={say("key.made.hint")} value={add.data.token} />
        </SuccessAlert>
      )}
    </Section>
  );
}
