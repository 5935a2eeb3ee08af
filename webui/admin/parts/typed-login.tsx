// Field that has to hold a person's login before an act that cannot be undone.
import { TextInput } from "@mantine/core";

interface Props {
  readonly label: string;
  readonly typed: string;
  readonly type: (typed: string) => void;
}

export const TypedLogin = ({ label, typed, type }: Props) => (
  <TextInput
    label={label}
    value={typed}
    onChange={(event) => type(event.currentTarget.value)}
    autoCapitalize="none"
    autoComplete="off"
    spellCheck={false}
  />
);
