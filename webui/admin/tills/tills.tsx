// Tills of all boxes, and the form that sets one up.
import { Button, Group, SimpleGrid, Stack, Switch, Text, TextInput } from "@mantine/core";
import { useState } from "react";
import type { TillView } from "../../../daemon/features/tills/routes.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { MoneyInput } from "../../shared/money-input.tsx";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { Aside } from "../parts/aside.tsx";
import { Section } from "../parts/section.tsx";

export function Tills({ tills }: { readonly tills: readonly TillView[] }) {
  const { say, money } = useWords();
  const [chosen, choose] = useState<TillView | "new">();
  return (
    <Section
      title={say("till.all")}
      aside={
        <Button variant={tills.length === 0 ? "filled" : "default"} onClick={() => choose("new")}>
          {say("till.add")}
        </Button>
      }
    >
      {tills.map((till) => (
        <Group key={till.name} justify="space-between">
          <Text size="sm">
            {[
              till.title,
              till.box,
              say("till.holds", { amount: money(till.held.cash + till.held.cheque + till.held.card) }),
            ].join(" · ")}
          </Text>
          <Button size="xs" variant="default" onClick={() => choose(till)}>
            {say("till.change")}
          </Button>
        </Group>
      ))}
      <Aside
        title={say(chosen === "new" ? "till.add" : "till.change")}
        opened={chosen !== undefined}
        close={() => choose(undefined)}
      >
        {chosen !== undefined && (
          <TillForm till={chosen === "new" ? undefined : chosen} close={() => choose(undefined)} />
        )}
      </Aside>
    </Section>
  );
}

/** `Accueil 2` is the till `accueil-2`, whose receipts are numbered `accueil-2-1`. */
const nameOf = (title: string): string =>
  title
    .normalize("NFKD")
    .toLowerCase()
    .replaceAll(/[^a-z0-9]+/g, " ")
    .trim()
    .replaceAll(" ", "-")
    .slice(0, 32);

function TillForm({ till, close }: { readonly till: TillView | undefined; readonly close: () => void }) {
  const { say } = useWords();
  const [title, setTitle] = useState(till?.title ?? "");
  const [mostHeld, setMost] = useState<number | undefined>(till?.mostHeld);
  const [paysOut, setPaysOut] = useState(till?.paysOut ?? false);
  const name = till?.name ?? nameOf(title);
  const version = till?.version ?? 0;
  const save = useAct(
    () =>
      ask("PUT /api/v1/tills/{till}", {
        params: { till: name },
        body: { title: title.trim(), mostHeld: mostHeld ?? 0, paysOut, version },
      }),
    close,
  );
  const remove = useAct(() => ask("DELETE /api/v1/tills/{till}", { params: { till: name } }), close);
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        save.mutate();
      }}
    >
      <Stack>
        <TextInput
          label={say("till.title")}
          description={name === "" ? undefined : say("till.numbers", { receipt: `${name}-1` })}
          value={title}
          onChange={(event) => setTitle(event.currentTarget.value)}
          maxLength={100}
          data-autofocus
        />
        <SimpleGrid cols={{ base: 1, sm: 2 }} style={{ alignItems: "end" }}>
          <MoneyInput
            label={say("till.most")}
            description={say("till.most.hint")}
            onAmount={setMost}
            {...(till && till.mostHeld > 0 ? { first: till.mostHeld } : {})}
          />
        </SimpleGrid>
        <Switch
          label={say("till.pays-out")}
          description={say("till.pays-out.hint")}
          checked={paysOut}
          onChange={(event) => setPaysOut(event.currentTarget.checked)}
        />
        <ProblemNotice error={save.error ?? remove.error} />
        <Group>
          <Button type="submit" loading={save.isPending} disabled={name === ""}>
            {say("page.save")}
          </Button>
          {till && !till.open && (
            <Button variant="default" loading={remove.isPending} onClick={() => remove.mutate()}>
              {say("till.remove")}
            </Button>
          )}
        </Group>
      </Stack>
    </form>
  );
}
