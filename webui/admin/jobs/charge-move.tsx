// Moves the charge of a job to another payer, with a reason that is recorded in the ledger.
import { Button, Radio } from "@mantine/core";
import { useState } from "react";
import type { JobMoney } from "#features/credit/routes/refunds.ts";
import type { JobView } from "#features/jobs/routes/jobs.ts";
import { useApiAction } from "#shared/actions.ts";
import { useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ErrorAlert, Hint } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { purseLabel } from "#words/money/purses.ts";
import { ReasonInput } from "../parts/inputs/reason-input.tsx";

type Purse = NonNullable<JobView["purse"]>;
interface Move {
  readonly charge: string;
  readonly purse: Purse;
  readonly reason: string;
}

/** Renders nothing unless the job has a charge to move, and its owner another payer. */
export function ChargeMove({ job }: { readonly job: JobView & JobMoney }) {
  const { say, money, language, labelled } = useWords();
  const { id, login = "", movable } = job;
  const [isOpen, setOpen] = useState(false);
  const form = useFields({ chosen: null as string | null, reason: "" });
  const { chosen, reason } = form.values;
  const { data } = useApi("GET /api/v1/users/{login}/purses", {
    params: { login },
    enabled: movable !== undefined && login !== "",
  });
  const move = useApiAction("PUT /api/v1/jobs/{job}/payer", (body: Move) => ({ params: { job: id }, body }), {
    onSuccess: () => setOpen(false),
    retries: true,
  });
  const budgets = (data?.purses ?? []).filter(({ purse }) => purse !== "credit" && purse !== "establishment");
  const payers = [{ purse: "credit" as const, title: undefined }, ...budgets].filter(
    ({ purse }) => purse !== movable?.purse,
  );
  const purse = (payers.find((each) => each.purse === chosen) ?? payers[0])?.purse;
  const { data: trial } = useApi("GET /api/v1/jobs/{job}", {
    params: { job: id },
    query: { payer: purse ?? "credit" },
    enabled: isOpen && !move.isPending,
  });
  if (!movable || !data || purse === undefined) return null;
  if (!isOpen)
    return (
      <Button variant="default" style={{ alignSelf: "flex-start" }} onClick={() => setOpen(true)}>
        {say("move.open")}
      </Button>
    );
  const isReady = reason.trim() !== "" && !trial?.refusal;
  return (
    <Form
      action={move}
      isReady={isReady}
      onSubmit={() => isReady && move.mutate({ charge: movable.charge, purse, reason })}
      aria-label={say("move.open")}
      gap="xs"
    >
      <Radio.Group {...labelled("move.payer")} value={purse} onChange={form.set("chosen")}>
        {payers.map((each) => (
          <Radio
            key={each.purse}
            mt="xs"
            value={each.purse}
            label={purseLabel(language, each.purse, each.title)}
          />
        ))}
      </Radio.Group>
      <Hint>{say("move.hint")}</Hint>
      {trial?.refusal && !move.error && <ErrorAlert>{trial.refusal}</ErrorAlert>}
      <ReasonInput {...form.bind("reason")} disabled={move.isPending} />
      <FormFoot label={say("move.act", { amount: money(movable.amount) })} w="fit-content" row={false} />
    </Form>
  );
}
