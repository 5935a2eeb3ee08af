// Fields for a printer's SNMPv3 user. Once saved, the passwords are never shown again.
import { Button, Fieldset, Group, Stack, Text } from "@mantine/core";
import type { PrinterView } from "#features/printers/routes/printers.ts";
import { NativeSelectField } from "#shared/forms/choices.tsx";
import { bindParts } from "#shared/forms/fields.ts";
import { PasswordField, TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { maxLengthOf, minLengthOf } from "#shared/limits.ts";
import type { SnmpAuthentication, SnmpFields } from "./snmp-fields.ts";

const authentications: readonly { readonly value: SnmpAuthentication; readonly label: string }[] = [
  { value: "sha256", label: "SHA-256" },
  { value: "sha1", label: "SHA-1" },
  { value: "md5", label: "MD5" },
];

interface Props {
  readonly known: PrinterView["snmp"];
  /** The edited credentials, or undefined to keep the stored ones. */
  readonly typed: SnmpFields | undefined;
  readonly type: (typed: SnmpFields | undefined) => void;
}

export function PrinterSnmp({ known, typed, type }: Props) {
  const { say, labelled } = useWords();
  if (typed === undefined) {
    const { user = "", authentication = "sha256" } = known ?? {};
    return (
      <Group gap="xs">
        {known && <Text size="sm">{say("admin.printer.snmp.as", { user })}</Text>}
        <Button
          variant="subtle"
          size="compact-sm"
          onClick={() => type({ user, authentication, password: "", encryption: "" })}
        >
          {say(known ? "admin.printer.snmp.change" : "admin.printer.snmp.give")}
        </Button>
      </Group>
    );
  }
  const { password } = typed;
  const secretProps = {
    minLength: minLengthOf("PUT /api/v1/printers/{printer}", "snmp.password"),
    maxLength: maxLengthOf("PUT /api/v1/printers/{printer}", "snmp.password"),
    autoComplete: "new-password",
  } as const;
  const bind = bindParts(typed, type);
  return (
    <Fieldset legend={say("admin.printer.snmp")}>
      <Stack gap="sm">
        <TextField
          {...labelled("admin.printer.snmp.user")}
          {...bind("user")}
          maxLength={maxLengthOf("PUT /api/v1/printers/{printer}", "snmp.user")}
          isVerbatim
        />
        <NativeSelectField
          label={say("admin.printer.snmp.authentication")}
          data={[...authentications]}
          {...bind("authentication")}
        />
        <PasswordField label={say("admin.printer.snmp.password")} {...bind("password")} {...secretProps} />
        <PasswordField
          {...labelled("admin.printer.snmp.encryption")}
          {...bind("encryption")}
          disabled={password === ""}
          {...secretProps}
        />
        <Group>
          <Button variant="subtle" size="compact-sm" onClick={() => type(undefined)}>
            {say("admin.printer.snmp.leave")}
          </Button>
        </Group>
      </Stack>
    </Fieldset>
  );
}
