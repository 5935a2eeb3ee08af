// Questions that the user must answer before a job prints: its activity, required fields, or a print rule's
// confirmation.
import { Button, Stack, Text } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { useState } from "react";
import type { MyJobView } from "#features/jobs/routes/my-jobs.ts";
import { useApiAction } from "#shared/actions.ts";
import { SelectField } from "#shared/forms/select-field.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { toSearch } from "#shared/limits.ts";
import { useApi } from "#shared/queries.ts";
import { defined } from "#words/defined.ts";
import { activityLabel } from "#words/money/purses.ts";
import { JobFields } from "./job-fields.tsx";

interface Props {
  readonly job: MyJobView;
  readonly asked: NonNullable<MyJobView["asked"]>;
  /** The job belongs to another user, who has delegated it. */
  readonly fixed?: boolean;
}

export function PrintQuestions({ job, asked: { activities, doubt, agree, fields }, fixed = false }: Props) {
  const { say } = useWords();
  const { mutate, error, isPending } = useApiAction(
    "PATCH /api/v1/me/jobs/{job}",
    (body: { activity: string } | { agreed: true }) => ({ params: { job: job.id }, body }),
    { refetch: "awaited" },
  );
  // A delegate changes nothing that the owner has filled in.
  const extras = job.extras?.filter(({ name }) => !fixed || !job.fields?.[name]) ?? [];
  return (
    <Stack gap="sm">
      {doubt && <Text>{doubt}</Text>}
      {activities && (
        <ActivitySelect
          delegated={fixed ? job.id : undefined}
          choose={(activity) => mutate({ activity })}
          isChoosing={isPending}
        />
      )}
      {fields && <JobFields job={{ ...job, extras }} />}
      {agree !== undefined && (
        <>
          <Text>{agree || say("refused.rule-asks")}</Text>
          <Button size="lg" loading={isPending} onClick={() => mutate({ agreed: true })}>
            {say("job.agree")}
          </Button>
        </>
      )}
      <ProblemNotice error={error} />
    </Stack>
  );
}

/** Shows the activity that a waiting job counts for, and lets its owner choose another. */
export function JobActivity({ job }: { readonly job: MyJobView }) {
  const { mutate, error, isPending } = useApiAction("PATCH /api/v1/me/jobs/{job}", (activity: string) => ({
    params: { job: job.id },
    body: { activity },
  }));
  return (
    <>
      <ActivitySelect chosen={job.chosenActivity} choose={mutate} isChoosing={isPending} />
      <ProblemNotice error={error} />
    </>
  );
}

interface ActivitySelectProps {
  readonly chosen?: MyJobView["chosenActivity"] | undefined;
  /** Another user's job, whose owner's activities are listed. */
  readonly delegated?: string | undefined;
  readonly choose: (activity: string) => void;
  readonly isChoosing: boolean;
}

/**
 * Activity picker. The box does the searching, because a site may have thousands; the last one used comes
 * first.
 */
function ActivitySelect({ chosen, delegated, choose, isChoosing }: ActivitySelectProps) {
  const { say, language } = useWords();
  const [typed, setTyped] = useState("");
  const [search] = useDebouncedValue(typed === chosen?.label ? "" : toSearch(typed), 150);
  const { data } = useApi("GET /api/v1/me/activities", {
    query: defined({ search: search || undefined, job: delegated }),
    keepsPrevious: true,
  });
  const found =
    data?.activities.map(({ name, code = name, title = code }) => ({
      value: name,
      label: title === code ? activityLabel(language, code) : `${code} · ${title}`,
    })) ?? [];
  return (
    <SelectField
      data-no-draft
      size="md"
      label={say("job.activity.ask")}
      placeholder={say("job.activity.choose")}
      data={
        !chosen || found.some(({ value }) => value === chosen.name)
          ? found
          : [...found, { value: chosen.name, label: chosen.label }]
      }
      filter={({ options }) => options}
      renderOption={({ option: { value, label } }) =>
        [label, data?.activities.find(({ name }) => name === value)?.client].filter(Boolean).join(" · ")
      }
      searchable
      searchValue={typed}
      onSearchChange={setTyped}
      nothingFoundMessage={say("job.activity.none")}
      disabled={isChoosing}
      value={chosen?.name}
      onFocus={(event) => event.currentTarget.select()}
      change={choose}
    />
  );
}
