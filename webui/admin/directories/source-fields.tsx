// Fields that the forms of several kinds of source share.
import { type Bound, TextField } from "../../shared/form.tsx";
import { maxItemsOf, maxLengthOf } from "../../shared/limits.ts";
import { useWords } from "../../shared/words.tsx";
import { type NameAndTitle, TitledNameInput } from "../parts/name-input.tsx";

export function DomainsField({ value, change }: Bound<string>) {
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

/** A new source gets its name from its title. Later only the title changes. */
export function SourceNameField({ value, change, isNew }: Bound<NameAndTitle> & { readonly isNew: boolean }) {
  const { say } = useWords();
  if (isNew) return <TitledNameInput value={value} change={change} hint={say("source.name.hint")} />;
  return (
    <TextField
      label={say("place.title")}
      value={value.title}
      change={(title) => change({ ...value, title })}
      maxLength={maxLengthOf("PUT /api/v1/sources/{source}", "title")}
      autoComplete="off"
    />
  );
}

export function GroupNamesField(field: Bound<string>) {
  const { say } = useWords();
  return (
    <TextField
      label={say("source.group-names")}
      description={say("source.group-names.hint")}
      maxLength={maxLengthOf("PUT /api/v1/sources/{source}", "directory.groupNames")}
      {...field}
    />
  );
}
