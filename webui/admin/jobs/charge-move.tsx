// Moves the charge of a job to another payer. For copies that were nobody's, it first asks who made them.
import { Button, Radio } from "@mantine/core";
import { useState } from "react";
import type { JobMoney } from "#features/credit/routes/refunds.ts";
import type { JobView } from "#features/jobs/routes/jobs.ts";
import { useApiAction } from "#shared/actions.ts";
import type { Answer, Body } from "#shared/api.ts";
import { useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot, SearchField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ErrorAlert, Hint, ProblemNotice } from "#shared/layout/states.tsx";
import { toSearch } from "#shared/limits.ts";
import { useApi } from "#shared/queries.ts";
import { purseLabel } from "#words/money/purses.ts";
import { PersonSelect } from "../parts/inputs/person-select.tsx";

type Move = Body<"PUT /api/v1/jobs/{job}/payer">;

/** Lists the owner's credit first, and leaves out the payer that has the charge. */
const listOtherPayers = (
  purses: Answer<"GET /api/v1/users/{login}/purses">["purses"],
  current: string | undefined,
) =>
  [
    { purse: "credit" as const, title: undefined },
    ...purses.filter(({ purse }) => purse !== "credit"),
  ].filter(({ purse }) => purse !== current);

/** Renders nothing unless the job has a charge to move, and its owner another payer. */
export function ChargeMove({ job }: { readonly job: JobView & JobMoney }) {
  const { say, money, language, labelled } = useWords();
  const { id, movable } = job;
  const isOwnerless = job.login === undefined && job.service !== undefined && !job.refundablePages;
  const [isOpen, setOpen] = useState(false);
  const form = useFields({ chosen: null as string | null, typed: "", login: job.login });
  const { chosen, typed, login = "" } = form.values;
  const { data } = useApi("GET /api/v1/users/{login}/purses", {
    params: { login },
    query: typed === "" ? {} : { search: toSearch(typed) },
    keepsPrevious: typed !== "",
    enabled: movable !== undefined && login !== "",
  });
  const move = useApiAction("PUT /api/v1/jobs/{job}/payer", (body: Move) => ({ params: { job: id }, body }), {
    onSuccess: () => setOpen(false),
    retries: true,
  });
  const payers = listOtherPayers(data?.purses ?? [], movable?.purse);
  const wanted = chosen ?? (isOwnerless && data?.purses[0]?.purse);
  const purse = (payers.find((each) => each.purse === wanted) ?? payers[0])?.purse;
  const { data: trial, error } = useApi("GET /api/v1/jobs/{job}", {
    params: { job: id },
    query: { payer: purse ?? "credit", ...(isOwnerless && { login }) },
    enabled: isOpen && data !== undefined && !move.isPending,
  });
  if (!movable || !(data || isOwnerless) || (purse === undefined && !isOpen)) return null;
  const title = say(isOwnerless ? "move.ownerless" : "move.open");
  if (!isOpen)
    return (
      <Button variant="default" style={{ alignSelf: "flex-start" }} onClick={() => setOpen(true)}>
        {title}
      </Button>
    );
  const toCharge = trial?.toCharge;
  const isReady = data !== undefined && purse !== undefined && toCharge !== undefined;
  // The establishment takes a job over at its price, and is charged nothing.
  const amount = purse === "establishment" ? movable.amount : toCharge;
  const verb = isOwnerless || amount !== movable.amount ? "move.charge" : "move.act";
  return (
    <Form
      record={job.id}
      action={move}
      isReady={isReady}
      onSubmit={() =>
        isReady && move.mutate({ charge: movable.charge, purse, ...(isOwnerless && { login }) })
      }
      aria-label={title}
      gap="xs"
    >
      {isOwnerless && (
        <PersonSelect
          aria-required
          label={say("move.ownerless.person")}
          chosen={form.values.login}
          choose={form.set("login")}
        />
      )}
      {(data?.hasMore || typed !== "") && (
        <SearchField placeholder={say("move.search")} {...form.bind("typed")} />
      )}
      <Radio.Group {...labelled("move.payer")} value={purse ?? null} onChange={form.set("chosen")}>
        {payers.map((each) => (
          <Radio
            key={each.purse}
            required
            mt="xs"
            value={each.purse}
            label={purseLabel(language, each.purse, each.title)}
          />
        ))}
      </Radio.Group>
      <Hint>{say(isOwnerless ? "move.ownerless.hint" : "move.hint")}</Hint>
      {trial?.refusal && !move.error && <ErrorAlert>{trial.refusal}</ErrorAlert>}
      <ProblemNotice error={error} />
      <FormFoot
        label={isReady ? say(verb, { amount: money(amount ?? 0) }) : title}
        w="fit-content"
        row={false}
      />
    </Form>
  );
}
