// Tests the library system with a patron's card, and shows what was read.
import { Text } from "@mantine/core";
import type { ServiceView } from "#features/diagnosis/routes/services.ts";
import { useAction } from "#shared/actions.ts";
import { callApi } from "#shared/api.ts";
import { type Fields, useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot, TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ErrorAlert } from "#shared/layout/states.tsx";
import { Facts } from "../parts/facts.tsx";
import { reveal } from "../parts/reveal.ts";

export const noCard = { barcode: "", pin: "" };

/** Without a number, only the connection and the account are tested. */
export const testLibrary = (card: typeof noCard) =>
  callApi("POST /api/v1/services/{name}/test", {
    params: { name: "library" },
    body: card.barcode === "" ? {} : { card },
  });

export function LibraryTrial() {
  const { say } = useWords();
  const card = useFields(noCard);
  const trial = useAction(() => testLibrary(card.values));
  return (
    <Form action={trial} gap="sm">
      <CardFields card={card} />
      <FormFoot label={say("patrons.test")} />
      <TrialResult service={trial.data} />
    </Form>
  );
}

export function CardFields({ card }: { readonly card: Fields<typeof noCard> }) {
  const { say, labelled } = useWords();
  return (
    <>
      <TextField {...card.bind("barcode")} {...labelled("patrons.barcode")} />
      <TextField
        {...card.bind("pin")}
        label={say("patrons.pin")}
        type="password"
        autoComplete="new-password"
      />
    </>
  );
}

export function TrialResult({ service }: { readonly service: ServiceView | undefined }) {
  if (!service?.test) return null;
  const { passed, sentence } = service.test;
  return (
    <div ref={reveal} role={passed ? "status" : undefined}>
      {passed ? <Text fw={600}>{sentence}</Text> : <ErrorAlert>{sentence}</ErrorAlert>}
      {service.read && <Facts facts={service.read.map(({ label, text }) => [label, text])} />}
    </div>
  );
}
