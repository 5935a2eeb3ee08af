// Form that assigns an unclaimed scan to a user.
import { Stack } from "@mantine/core";
import { useApiAction } from "../../shared/actions.ts";
import { useFields } from "../../shared/fields.ts";
import { Hint } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { PersonSelect } from "../parts/person-select.tsx";
import { ActionRow } from "../../shared/buttons.tsx";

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
