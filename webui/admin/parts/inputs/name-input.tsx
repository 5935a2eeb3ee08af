// Field for a name that is used in URLs: unaccented letters, digits, dot, dash and underscore. Other text is
// converted.

import { type Bound, TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { maxLengthOf } from "#shared/limits.ts";
import { toUrlName } from "#words/index.ts";

const maxNameLength = maxLengthOf("PUT /api/v1/printers/{printer}", "printer");
const maxTitleLength = maxLengthOf("PUT /api/v1/printers/{printer}", "title");

/** `name` is the identifier used in URLs; `title` is the text shown to users. */
export interface NameAndTitle {
  readonly name: string;
  readonly title: string;
}

/** Returns the title to store, which is empty if it only repeats the name. */
export const titleToStore = ({ name, title }: NameAndTitle): string =>
  title.trim() === name ? "" : title.trim();

interface Props extends Bound<string> {
  readonly hint: string;
  /** Defaults to "Name". */
  readonly label?: string;
}

/**
 * Field for a name that is used in URLs. The typed text is made URL-safe when the field is left or Enter is
 * pressed.
 */
export function NameInput({ value, change, hint, label }: Props) {
  const { say } = useWords();
  // Do not make the name URL-safe during typing, because an accent may be typed before its letter.
  const normalize = () => change(toUrlName(value));
  return (
    <TextField
      label={label ?? say("admin.name")}
      description={hint}
      value={value}
      change={change}
      onBlur={normalize}
      onKeyDown={(event) => event.key === "Enter" && normalize()}
      pattern="[A-Za-z0-9][A-Za-z0-9._\-]*"
      title={say("admin.name.pattern")}
      maxLength={maxNameLength}
      isVerbatim
      required
      withAsterisk={false}
      data-autofocus
    />
  );
}

interface TitledProps extends Bound<NameAndTitle> {
  /** Whether people will type or see an address that contains the name. */
  readonly isInAddress?: boolean;
  readonly hint: string;
}

/**
 * Field for the title of a new item, such as a printer. The item's name, which is used in URLs, is derived
 * from the title, or asked for if the title is in another script.
 */
export function TitledNameInput({ value: { name, title }, change, hint, isInAddress = false }: TitledProps) {
  const { say } = useWords();
  return (
    <>
      <TextField
        label={say("admin.name")}
        description={
          isInAddress && name !== "" && titleToStore({ name, title }) !== ""
            ? say("place.address-name", { name })
            : hint
        }
        value={title}
        change={(value) => change({ title: value, name: toUrlName(value).slice(0, maxNameLength) })}
        maxLength={maxTitleLength}
        required
        withAsterisk={false}
        data-autofocus
      />
      {title.trim() !== "" && toUrlName(title) === "" && (
        <NameInput
          label={say("place.address-name.label")}
          hint={say("admin.name.pattern")}
          value={name}
          change={(typed) => change({ title, name: typed })}
        />
      )}
    </>
  );
}

/** Field for the title that users read in place of the name. */
export function TitleInput({ value, change, hint }: Bound<string> & { readonly hint?: string }) {
  const { say } = useWords();
  return (
    <TextField
      label={say("place.title")}
      description={hint ?? say("place.title.hint")}
      value={value}
      change={change}
      maxLength={maxTitleLength}
    />
  );
}
