// Fields that the forms of several kinds of source share.
import { Switch, TextInput } from "@mantine/core";
import { useWords } from "../../shared/words.tsx";

export function DomainsField({
  value,
  change,
}: {
  readonly value: string;
  readonly change: (value: string) => void;
}) {
  const { say } = useWords();
  return (
    <TextInput
      label={say("source.domains")}
      description={say("source.domains.hint")}
      value={value}
      onChange={(event) => change(event.currentTarget.value)}
      maxLength={1000}
    />
  );
}

export function TitleField({
  value,
  change,
}: {
  readonly value: string;
  readonly change: (value: string) => void;
}) {
  const { say } = useWords();
  return (
    <TextInput
      label={say("place.title")}
      value={value}
      onChange={(event) => change(event.currentTarget.value)}
      maxLength={64}
      autoComplete="off"
    />
  );
}

export function PauseSwitch({
  value,
  change,
  hint,
}: {
  readonly value: boolean;
  readonly hint?: string;
  readonly change: (paused: boolean) => void;
}) {
  const { say } = useWords();
  return (
    <Switch
      label={say("source.paused")}
      description={hint ?? say("source.paused.hint")}
      checked={value}
      onChange={(event) => change(event.currentTarget.checked)}
    />
  );
}
