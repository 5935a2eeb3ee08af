// Turns text recognition on or off for the site, and says so if this box lacks the programs for it.
import { Stack, Text } from "@mantine/core";
import type { ScanningView } from "#features/scans/routes.ts";
import { useApiAction } from "#shared/actions.ts";
import { SwitchField } from "#shared/forms/choices.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { Allowed } from "../parts/permissions.tsx";

export function RecognitionSwitch({ scanning }: { readonly scanning: ScanningView }) {
  const { say, labelled } = useWords();
  const { mutate, error } = useApiAction("PUT /api/v1/scanning", (searchable: boolean) => ({
    body: { searchable },
  }));
  return (
    <Stack gap="xs" mt="md">
      <Allowed to="settings.change">
        <SwitchField {...labelled("admin.scans.searchable")} value={scanning.searchable} change={mutate} />
      </Allowed>
      {!scanning.canRecognize && <Text size="sm">{say("admin.scans.searchable.missing")}</Text>}
      <ProblemNotice error={error} />
    </Stack>
  );
}
