// Questions before a document is printed: what it is for, required fields, and a yes to what a rule asks.
import { Button, Select, Stack, Text } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { keepPreviousData, useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import type { MyJobView } from "../../daemon/features/jobs/routes/my-jobs.ts";
import { ask } from "../shared/api.ts";
import { JobFields } from "./job-fields.tsx";
import { ProblemNotice } from "../shared/states.tsx";
import { useWords } from "../shared/words.tsx";

export function PrintQuestions({ job }: { readonly job: MyJobView }) {
  const { say } = useWords();
  const client = useQueryClient();
  const { activities, agree, fields } = job.asked ?? {};
  const { mutate, error, isPending } = useMutation({
    mutationFn: (body: { activity: string } | { agreed: true }) =>
      ask("PATCH /api/v1/me/jobs/{job}", { params: { job: job.id }, body }),
    onSettled: () => client.invalidateQueries({ queryKey: ["me"] }),
  });
  return (
    <Stack gap="sm">
      {activities ? (
        <Activity choose={(activity) => mutate({ activity })} isChoosing={isPending} />
      ) : fields ? (
        <JobFields job={job} />
      ) : (
        <>
          <Text>{agree === undefined || agree === "" ? say("refused.rule-asks") : agree}</Text>
          <Button size="lg" loading={isPending} onClick={() => mutate({ agreed: true })}>
            {say("job.agree")}
          </Button>
        </>
      )}
      <ProblemNotice error={error} />
    </Stack>
  );
}

interface ActivityProps {
  readonly choose: (activity: string) => void;
  readonly isChoosing: boolean;
}

/** The box searches: a place may have thousands. The one chosen last comes first. */
function Activity({ choose, isChoosing }: ActivityProps) {
  const { say } = useWords();
  const [typed, type] = useState("");
  const [search] = useDebouncedValue(typed, 150);
  const { data } = useQuery({
    queryKey: ["me", "activities", search],
    queryFn: () => ask("GET /api/v1/me/activities", { query: search === "" ? {} : { search } }),
    placeholderData: keepPreviousData,
  });
  return (
    <Select
      size="md"
      label={say("job.activity.ask")}
      placeholder={say("job.activity.choose")}
      data={
        data?.activities.map(({ name, title }) => ({
          value: name,
          label: title === undefined ? name : `${name} · ${title}`,
        })) ?? []
      }
      filter={({ options }) => options}
      searchable
      searchValue={typed}
      onSearchChange={type}
      nothingFoundMessage={say("job.activity.none")}
      disabled={isChoosing}
      value={null}
      onChange={(activity) => activity !== null && choose(activity)}
    />
  );
}
