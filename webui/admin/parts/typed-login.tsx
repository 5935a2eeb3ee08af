// Field in which the administrator types a user's login to confirm an action that cannot be undone.
import { TextInput } from "@mantine/core";

interface Props {
  readonly label: string;
  readonly typed: string;
  readonly type: (typed: string) => void;
}

export const LoginConfirmation = ({ label, typed, type }: Props) => (
  <TextInput
    label={label}
    value={typed}
    onChange={(event) => type(event.currentTarget.value)}
    autoCapitalize="none"
    autoComplete="off"
    spellCheck={false}
  />
);
