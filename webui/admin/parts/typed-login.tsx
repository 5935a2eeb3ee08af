// Field in which the administrator types a user's login to confirm an action that cannot be undone.
import { TextField } from "../../shared/form.tsx";

interface Props {
  readonly label: string;
  readonly typed: string;
  readonly type: (typed: string) => void;
}

export const LoginConfirmation = ({ label, typed, type }: Props) => (
  <TextField label={label} value={typed} change={type} isVerbatim />
);
