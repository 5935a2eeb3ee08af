// Fields that the forms of several kinds of source share.

import { bindParts } from "#shared/forms/fields.ts";
import { type Bound, TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { maxItemsOf, maxLengthOf } from "#shared/limits.ts";
import { type NameAndTitle, TitledNameInput } from "../parts/inputs/name-input.tsx";

export function DomainsField({ value, change }: Bound<string>) {
  const { labelled } = useWords();
  return (
    <TextField
      {...labelled("source.domains")}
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
  return <TextField label={say("place.title")} {...bindParts(value, change, "")("title")} />;
}

/** A source's password, secret or key. Left empty, the one that the box keeps stays. */
export interface Secret extends Bound<string> {
  readonly isSaved: boolean;
}

export const requiredText = { isVerbatim: true, required: true, withAsterisk: false } as const;
