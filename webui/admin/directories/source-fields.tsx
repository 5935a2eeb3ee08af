// Fields that the forms of several kinds of source share.
import { SwitchField } from "../../shared/choices.tsx";
import { TextField } from "../../shared/form.tsx";
import { maxItemsOf, maxLengthOf } from "../../shared/limits.ts";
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
    <TextField
      label={say("source.domains")}
      description={say("source.domains.hint")}
      value={value}
      change={change}
      maxLength={
        maxLengthOf("PUT /api/v1/sources/{source}", "domains") *
        maxItemsOf("PUT /api/v1/sources/{source}", "domains")
      }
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
    <TextField
      label={say("place.title")}
      value={value}
      change={change}
      maxLength={maxLengthOf("PUT /api/v1/sources/{source}", "title")}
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
    <SwitchField
      label={say("source.paused")}
      description={hint ?? say("source.paused.hint")}
      value={value}
      change={change}
    />
  );
}
