// Form that assigns an unclaimed scan to a user.
import { Stack } from "@mantine/core";
import { useApiAction } from "#shared/actions.ts";
import { ActionRow } from "#shared/buttons.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { useWords } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import { PersonSelect } from "../parts/inputs/person-select.tsx";

export function AssignScanForm({ scan, done }: { readonly scan: string; readonly done: () => void }) {
  const { say } = useWords();
  const form = useFields({ login: undefined as string | undefined });
  const { login } = form.values;
  const save = useApiAction(
    "PUT /api/v1/scans/{scan}/owner",
    { params: { scan }, body: { login: login ?? "" } },
    done,
  );
  return (
    <Stack>
      <Hint>{say("admin.scans.assign.hint")}</Hint>
      <PersonSelect label={say("admin.scans.owner")} chosen={login} choose={form.set("login")} />
      <ActionRow action={save} variant="filled" disabled={login === undefined}>
        {say("admin.scans.assign")}
      </ActionRow>
    </Stack>
  );
}
