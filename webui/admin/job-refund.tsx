// Refunds a print, whole or in part: once, with a reason that is written in the ledger. Its VAT goes back with it.
import { Button, Divider, Stack, Text } from "@mantine/core";
import { useState } from "react";
import type { JobView } from "../../daemon/api/contract/jobs.ts";
import { useMoneyAct } from "../shared/act.ts";
import { ask } from "../shared/api.ts";
import { MoneyInput } from "../shared/money-input.tsx";
import { ReasonInput } from "./reason-input.tsx";
import { ProblemNotice } from "../shared/states.tsx";
import { useWords } from "../shared/words.tsx";

/** Refund form; empty where nothing was paid, or a refund was made before. */
export function RefundJob({ job }: { readonly job: JobView & { readonly refundable?: number } }) {
  return job.refundable === undefined ? null : <Form job={job} paid={job.refundable} />;
}

function Form({ job, paid }: { readonly job: JobView; readonly paid: number }) {
  const { say, money } = useWords();
  const [amount, setAmount] = useState<number | undefined>(paid);
  const [reason, setReason] = useState("");
  const { mutate, error, isPending, data } = useMoneyAct((body: { amount: number; reason: string }) =>
    ask("PUT /api/v1/jobs/{job}/refund", { params: { job: job.id }, body }),
  );
  const ready = amount !== undefined && amount > 0 && amount <= paid && reason.trim() !== "";
  // The ledger, which the job's facts are read from, may be a moment behind.
  if (data) return <Text role="status">{`${say("admin.job.given-back")}: ${money(data.givenBack)}`}</Text>;
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        if (ready) mutate({ amount, reason });
      }}
    >
      <Stack gap="xs" align="stretch">
        <Divider mb="xs" />
        <MoneyInput
          label={say("admin.job.refund.amount")}
          description={say("admin.job.refund.hint")}
          first={paid}
          onAmount={setAmount}
          disabled={isPending}
        />
        <ReasonInput value={reason} change={setReason} disabled={isPending} />
        <ProblemNotice error={error} />
        <Button
          type="submit"
          variant="default"
          className="figures"
          loading={isPending}
          disabled={!ready}
          style={{ alignSelf: "flex-start" }}
        >
          {say("admin.job.refund", { amount: money(amount ?? 0) })}
        </Button>
      </Stack>
    </form>
  );
}
