// The button that takes a device off its terminal.
import type { SiteDevice, SiteTerminal } from "#features/terminals/routes/site-devices.ts";
import { useApiAction } from "#shared/actions.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { addressDevice } from "./device-names.ts";

interface Props {
  readonly terminal: SiteTerminal;
  readonly device: SiteDevice;
}

export function RemoveDevice({ terminal, device }: Props) {
  const { say } = useWords();
  const remove = useApiAction(
    "DELETE /api/v1/terminals/{terminal}/devices/{device}",
    addressDevice(terminal, device),
  );
  return (
    <>
      <ProblemNotice error={remove.error} />
      <ActionButton action={remove} variant="subtle" color="red" size="compact-sm" w="fit-content">
        {say("admin.reader.remove")}
      </ActionButton>
    </>
  );
}
