// Tests the library system with a patron's card, and shows what was read.
import { Text } from "@mantine/core";
import type { ServiceView } from "../../../daemon/features/diagnosis/routes/services.ts";
import { useAction } from "../../shared/actions.ts";
import { callApi } from "../../shared/api.ts";
import { type Fields, useFields } from "../../shared/fields.ts";
import { Form, FormFoot, TextField } from "../../shared/form.tsx";
import { ErrorAlert } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { Facts } from "./facts.tsx";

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
  const { say } = useWords();
  return (
    <>
      <TextField
        {...card.bind("barcode")}
        label={say("patrons.barcode")}
        description={say("patrons.barcode.hint")}
        autoComplete="off"
      />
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
  if (!service.test.passed) return <ErrorAlert>{service.test.sentence}</ErrorAlert>;
  return (
    <div role="status">
      <Text fw={600}>{service.test.sentence}</Text>
      <Facts facts={service.read?.map(({ label, text }) => [label, text]) ?? []} />
    </div>
  );
}
