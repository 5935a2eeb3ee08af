// The field in which a successor is chosen for something that is removed.
import { Box } from "@mantine/core";
import type { Bound } from "#shared/forms/form.tsx";
import { LongSelect } from "#shared/forms/long-select.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { usePermissions } from "../permissions.tsx";

interface Props extends Bound<string> {
  /** The name of what is removed, which is no choice. */
  readonly removed: string;
  readonly choices: readonly { readonly value: string; readonly label: string }[] | undefined;
}

export function SuccessorSelect({ removed, choices = [], ...bound }: Props) {
  const { say } = useWords();
  const others = choices.filter(({ value }) => value !== removed);
  if (!usePermissions()("settings.change") || others.length === 0) return null;
  return (
    <Box mb="md">
      <LongSelect
        label={say("consequences.successor")}
        description={say("consequences.successor.hint")}
        data={[{ value: "", label: say("consequences.successor.none") }, ...others]}
        isOptional
        {...bound}
      />
    </Box>
  );
}
