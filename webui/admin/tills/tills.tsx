// Tills of all boxes, and the form that sets one up.

import { Button, Group, SimpleGrid, Stack, Text } from "@mantine/core";
import { useState } from "react";
import { useSearchParams } from "wouter";
import type { TillView } from "#features/tills/routes.ts";
import { useApiAction } from "#shared/actions.ts";
import { ActionButton, ActionRow } from "#shared/buttons.tsx";
import { SwitchField } from "#shared/forms/choices.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot, TextField } from "#shared/forms/form.tsx";
import { MoneyInput } from "#shared/forms/money-input.tsx";
import { SelectField } from "#shared/forms/select-field.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { SteadyRows } from "#shared/layout/steady-rows.tsx";
import { suggestUnusedName } from "#words/index.ts";
import { Aside } from "../parts/frame/drawer.tsx";
import { Section } from "../parts/frame/section.tsx";
import { Allowed } from "../parts/permissions.tsx";

/** Offers the tills if there are several, and keeps the choice in the URL. */
export function TillSelect({
  tills,
  value,
}: {
  readonly tills: readonly TillView[];
  readonly value: string | undefined;
}) {
  const { say } = useWords();
  const [, setSearch] = useSearchParams();
  if (tills.length < 2) return null;
  return (
    <SelectField
      aria-label={say("till.choose")}
      data={tills.map(({ name, title }) => ({ value: name, label: title }))}
      value={value}
      change={(till) => setSearch({ till })}
    />
  );
}

/** A till is counted only at its own box, so that of a removed box has to move first. */
export function MoveTill({ till: { name, version, box } }: { readonly till: TillView }) {
  const { say } = useWords();
  const move = useApiAction("PUT /api/v1/tills/{till}", {
    params: { till: name },
    body: { here: true, version },
  });
  return (
    <Stack gap="xs" w="100%">
      <Text size="sm">{say("refused.till-elsewhere.removed", { removed: box })}</Text>
      <Allowed to="local.change">
        <ActionRow action={move}>{say("till.move")}</ActionRow>
      </Allowed>
    </Stack>
  );
}

/** At the desk, the amounts are left out, since a till is counted without knowing what it should hold. */
export function TillList({
  tills,
  isAtDesk,
}: {
  readonly tills: readonly TillView[];
  readonly isAtDesk?: true;
}) {
  const { say, money } = useWords();
  const [selected, setSelected] = useState<TillView | "new">();
  return (
    <Section
      id="tills"
      title={say("till.all")}
      aside={
        <Allowed to="local.change">
          <Button variant={tills.length === 0 ? "filled" : "default"} onClick={() => setSelected("new")}>
            {say("till.add")}
          </Button>
        </Allowed>
      }
    >
      <SteadyRows>
        {tills.map((till) => (
          <Group key={till.name} justify="space-between">
            <Text size="sm">
              {[
                till.title,
                ...(till.here ? [] : [till.box]),
                ...(isAtDesk
                  ? []
                  : [
                      say("till.holds", {
                        amount: money(till.held.cash + till.held.cheque + till.held.card),
                      }),
                    ]),
              ].join(" · ")}
            </Text>
            <Allowed to="local.change">
              {!till.shared && (
                <Button size="xs" variant="default" onClick={() => setSelected(till)}>
                  {say("till.change")}
                </Button>
              )}
            </Allowed>
            {till.boxRemoved && <MoveTill till={till} />}
          </Group>
        ))}
      </SteadyRows>
      <Aside
        title={say(selected === "new" ? "till.add" : "till.change")}
        close={() => setSelected(undefined)}
      >
        {selected !== undefined && (
          <TillForm
            tills={tills}
            till={selected === "new" ? undefined : selected}
            close={() => setSelected(undefined)}
          />
        )}
      </Aside>
    </Section>
  );
}

/**
 * Derives a new till's name from its title: `Accueil 2` becomes `accueil-2`, whose first receipt is `accueil-2-1`.
 * A title that a till has already gives that till's name, which the box then refuses to add again.
 */
const toTillName = (title: string, tills: readonly TillView[]): string =>
  title &&
  (tills.find((till) => till.title === title)?.name ??
    suggestUnusedName(title, new Set(tills.map(({ name }) => name)), "till"));

interface TillFormProps {
  readonly till: TillView | undefined;
  readonly tills: readonly TillView[];
  readonly close: () => void;
}

function TillForm({ till, tills, close }: TillFormProps) {
  const { say, labelled } = useWords();
  const form = useFields({
    title: till?.title ?? "",
    cashLimit: till?.mostHeld,
    paysOut: till?.paysOut ?? false,
  });
  const { title, cashLimit, paysOut } = form.values;
  const name = till?.name ?? toTillName(title.trim(), tills);
  const version = till?.version ?? 0;
  const save = useApiAction(
    "PUT /api/v1/tills/{till}",
    { params: { till: name }, body: { title: title.trim(), mostHeld: cashLimit ?? 0, paysOut, version } },
    close,
  );
  const remove = useApiAction("DELETE /api/v1/tills/{till}", { params: { till: name } }, close);
  return (
    <Form record={till?.name} action={save} isReady={name !== ""}>
      <TextField
        label={say("till.title")}
        description={name === "" ? undefined : say("till.numbers", { receipt: `${name}-1` })}
        inputWrapperOrder={["label", "input", "description", "error"]}
        aria-required
        {...form.bind("title")}
        data-autofocus
      />
      <SimpleGrid cols={{ base: 1, sm: 2 }} style={{ alignItems: "end" }}>
        <MoneyInput
          {...labelled("till.most")}
          onAmount={form.set("cashLimit")}
          first={till?.mostHeld || undefined}
        />
      </SimpleGrid>
      <SwitchField {...labelled("till.pays-out")} {...form.bind("paysOut")} />
      <FormFoot label={say("page.save")} otherError={remove.error}>
        {till && !till.open && <ActionButton action={remove}>{say("till.remove")}</ActionButton>}
      </FormFoot>
    </Form>
  );
}
