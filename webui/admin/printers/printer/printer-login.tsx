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

export function PrinterLogin({ value, change, hint }: Bound<LoginFields> & { readonly hint?: string }) {
  const { say } = useWords();
  const bind = bindParts(value, change);
  return (
    <Fieldset legend={say("printer.login")}>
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
    </Fieldset>
  );
}
