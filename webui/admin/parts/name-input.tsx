// Field for a name that appears in addresses: letters without accents, digits, dot, dash, underscore. Other text is converted.
import { TextInput } from "@mantine/core";
import { nameFor } from "../../shared/names.ts";
import { useWords } from "../../shared/words.tsx";

/** Name in addresses, and the one that people read. */
export interface NameAndTitle {
  readonly name: string;
  readonly title: string;
}

/** Title to be kept: none where the name says it already. */
export const titleOf = ({ name, title }: NameAndTitle): string => (title.trim() === name ? "" : title.trim());

interface Props {
  readonly value: string;
  readonly change: (value: string) => void;
  readonly hint: string;
  /** Absent: "Name". */
  readonly label?: string;
}

/** Field for a name; its text is converted when the field is left or Enter is pressed. */
export function NameInput({ value, change, hint, label }: Props) {
  const { say } = useWords();
  // Not while it is typed: an accent may come before its letter.
  const settle = () => change(nameFor(value));
  return (
    <TextInput
      label={label ?? say("admin.name")}
      description={hint}
      value={value}
      onChange={(event) => change(event.currentTarget.value)}
      onBlur={settle}
      onKeyDown={(event) => event.key === "Enter" && settle()}
      pattern="[A-Za-z0-9][A-Za-z0-9._\-]*"
      title={say("admin.name.pattern")}
      maxLength={63}
      autoComplete="off"
      autoCapitalize="none"
      spellCheck={false}
      required
      withAsterisk={false}
      data-autofocus
    />
  );
}

interface TitledProps {
  readonly value: NameAndTitle;
  readonly change: (value: NameAndTitle) => void;
  readonly hint: string;
}

/** Names a new thing as people say it; its name in addresses is made of that. */
export function TitledNameInput({ value: { name, title }, change, hint }: TitledProps) {
  const { say } = useWords();
  return (
    <TextInput
      label={say("admin.name")}
      description={
        name === "" || titleOf({ name, title }) === "" ? hint : say("place.address-name", { name })
      }
      value={title}
      onChange={({ currentTarget: { value } }) => change({ title: value, name: nameFor(value).slice(0, 63) })}
      maxLength={64}
      autoComplete="off"
      required
      withAsterisk={false}
      data-autofocus
    />
  );
}

/** Field for the title that users read in place of the name. */
export function TitleInput({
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
      description={say("place.title.hint")}
      value={value}
      onChange={(event) => change(event.currentTarget.value)}
      maxLength={64}
      autoComplete="off"
    />
  );
}
