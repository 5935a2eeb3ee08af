// Form that assigns an unclaimed scan to a user.
import { Button, Group, Stack } from "@mantine/core";
import { useForm } from "@mantine/form";
import { useApiAction } from "../../shared/actions.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { PersonSelect } from "../parts/person-select.tsx";

export function AssignScanForm({ scan, done }: { readonly scan: string; readonly done: () => void }) {
  const { say } = useWords();
  const form = useForm({ initialValues: { login: undefined as string | undefined } });
  const { login } = form.values;
  const { mutate, error, isPending } = useApiAction(
    "PUT /api/v1/scans/{scan}/owner",
    { params: { scan }, body: { login: login ?? "" } },
    done,
  );
  return (
    <Stack>
      <PersonSelect
        label={say("admin.scans.owner")}
        chosen={login}
        choose={(value) => form.setValues({ login: value })}
      />
      <ProblemNotice error={error} />
      <Group>
        <Button disabled={login === undefined} loading={isPending} onClick={() => mutate()}>
          {say("admin.scans.assign")}
        </Button>
      </Group>
    </Stack>
  );
}
