// Fields for a printer's SNMPv3 user. Once saved, the passwords are never shown again.
import { Button, Fieldset, Group, NativeSelect, PasswordInput, Stack, Text, TextInput } from "@mantine/core";
import type { PrinterView } from "../../../daemon/features/printers/routes/printers.ts";
import { useWords } from "../../shared/words.tsx";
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
  const { say } = useWords();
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
  const { user, authentication, password, encryption } = typed;
  const secretProps = { minLength: 8, maxLength: 64, autoComplete: "new-password" } as const;
  return (
    <Fieldset legend={say("admin.printer.snmp")}>
      <Stack gap="sm">
        <TextInput
          label={say("admin.printer.snmp.user")}
          description={say("admin.printer.snmp.user.hint")}
          value={user}
          onChange={(event) => type({ ...typed, user: event.currentTarget.value })}
          maxLength={32}
          spellCheck={false}
          autoCapitalize="none"
          autoComplete="off"
        />
        <NativeSelect
          label={say("admin.printer.snmp.authentication")}
          data={[...authentications]}
          value={authentication}
          onChange={(event) =>
            type({ ...typed, authentication: event.currentTarget.value as SnmpAuthentication })
          }
        />
        <PasswordInput
          label={say("admin.printer.snmp.password")}
          value={password}
          onChange={(event) => type({ ...typed, password: event.currentTarget.value })}
          {...secretProps}
        />
        <PasswordInput
          label={say("admin.printer.snmp.encryption")}
          description={say("admin.printer.snmp.encryption.hint")}
          value={encryption}
          onChange={(event) => type({ ...typed, encryption: event.currentTarget.value })}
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
