// Shows who pays for a job or an order, and lets its owner choose another payer.
import { Text } from "@mantine/core";
import { useState } from "react";
import type { MyJobView } from "#features/jobs/routes/my-jobs.ts";
import type { PursesView } from "#features/who-may-what/routes/payers.ts";
import { useApiAction } from "#shared/actions.ts";
import { LongSelect } from "#shared/forms/long-select.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { toSearch } from "#shared/limits.ts";
import { useApi } from "#shared/queries.ts";
import { payerLabel } from "#words/money/purses.ts";

export type Purse = PursesView["preset"];

interface Props {
  readonly purses: PursesView["purses"];
  /** Absent while it is not known who pays. */
  readonly value: Purse | undefined;
  readonly choose: (purse: Purse) => void;
  /** Set if a search at the box finds further budgets. */
  readonly hasMore?: boolean | undefined;
  readonly isBusy?: boolean;
}

export function PayerSelect({ purses: listed, value, choose, hasMore, isBusy = false }: Props) {
  const [typed, setTyped] = useState("");
  const search = toSearch(typed);
  const { data: found } = useApi("GET /api/v1/me/purses", {
    query: { search },
    isAbortable: true,
    enabled: search !== "",
    keepsPrevious: true,
  });
  const purses = [
    ...new Map([...listed, ...(found?.purses ?? [])].map((each) => [each.purse, each])).values(),
  ];
  const { say, money, language } = useWords();
  const [only, ...others] = purses;
  if (only && others.length === 0 && only.purse === value)
    return <Text size="sm">{say("payer.note", { payer: payerLabel(language, only, money) })}</Text>;
  const known = purses.some(({ purse }) => purse === value) ? value : undefined;
  return (
    <LongSelect
      label={say("payer.label")}
      value={known ?? ""}
      disabled={isBusy}
      change={(purse) => choose(purse as Purse)}
      {...(hasMore ? { search: setTyped } : {})}
      data={[
        ...(known ? [] : [{ value: "", label: say("payer.choose"), disabled: true }]),
        ...purses.map((each) => ({ value: each.purse, label: payerLabel(language, each, money) })),
      ]}
    />
  );
}

/** The choice is saved with the job, so that it also holds at a terminal. */
export function JobPayer({ job, value }: { readonly job: MyJobView; readonly value: Purse | undefined }) {
  const { mutate, error, isPending } = useApiAction("PATCH /api/v1/me/jobs/{job}", (purse: Purse) => ({
    params: { job: job.id },
    body: { purse },
  }));
  return (
    <>
      <PayerSelect
        purses={job.purses ?? []}
        hasMore={job.hasMorePurses}
        value={value}
        choose={mutate}
        isBusy={isPending}
      />
      <ProblemNotice error={error} />
    </>
  );
}
