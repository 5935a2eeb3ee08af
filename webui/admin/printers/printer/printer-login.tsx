// Fields for the user and password that a printer demands. Once saved, the password is never shown again.
import { Fieldset, Stack } from "@mantine/core";
import type { PrinterView } from "#features/printers/routes/printers.ts";
import { bindParts } from "#shared/forms/fields.ts";
import { type Bound, PasswordField, TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { maxLengthOf } from "#shared/limits.ts";

export interface LoginFields {
  readonly user: string;
  readonly password: string;
}

export const noLogin: LoginFields = { user: "", password: "" };

export const isPasswordRefused = ({ reasons }: PrinterView): boolean =>
  reasons.some((reason) => reason === "printer-wants-password" || reason === "printer-wrong-password");

type Props = Bound<LoginFields> & { readonly hint?: string };

/** The fields under their heading, for a form that has others. */
export function PrinterLogin(props: Props) {
  const { say } = useWords();
  return (
    <Fieldset legend={say("printer.login")}>
      <LoginInputs {...props} />
    </Fieldset>
  );
}

export function LoginInputs({ value, change, hint }: Props) {
  const { say } = useWords();
  const bind = bindParts(value, change);
  return (
    <Stack gap="sm">
      <TextField
        label={say("printer.login.user")}
        description={hint ?? say("printer.login.user.hint")}
        {...bind("user")}
        maxLength={maxLengthOf("PUT /api/v1/printers/{printer}", "login.user")}
        isVerbatim
      />
      <PasswordField
        label={say("printer.login.password")}
        {...bind("password")}
        disabled={value.user === ""}
        maxLength={maxLengthOf("PUT /api/v1/printers/{printer}", "login.password")}
      />
    </Stack>
  );
}
