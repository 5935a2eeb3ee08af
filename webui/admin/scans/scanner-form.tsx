// Form for a scanner: its terminal, and how its scans reach the box (eSCL, FTP or mail).
import { Button, Checkbox, Group, NativeSelect, PasswordInput, Stack, TextInput } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import type { ScannerView } from "../../../daemon/features/scans/routes.ts";
import { useAction } from "../../shared/actions.ts";
import { callApi } from "../../shared/api.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { NameInput } from "../parts/name-input.tsx";
import { terminalsQuery } from "../parts/queries.ts";

export function ScannerForm({
  scanner,
  done,
}: {
  readonly scanner?: ScannerView;
  readonly done: () => void;
}) {
  const { say } = useWords();
  const [name, setName] = useState(scanner?.name ?? "");
  const [typed, setTyped] = useState<Connection>({
    address: scanner?.address ?? "",
    terminal: scanner?.terminal ?? "",
    escl: scanner?.escl ?? "",
    mail: scanner?.mail ?? "",
    password: "",
  });
  const [ifax, setIfax] = useState(scanner?.ifax ?? false);
  const save = useAction(() => {
    const { password, ...rest } = typed;
    const body = { ...rest, ifax, ...(password === "" ? {} : { password }) };
    return callApi("PUT /api/v1/scanning/scanners/{scanner}", { params: { scanner: name }, body });
  }, done);
  const remove = useAction(
    () => callApi("DELETE /api/v1/scanning/scanners/{scanner}", { params: { scanner: name } }),
    done,
  );
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        save.mutate();
      }}
    >
      <Stack>
        {!scanner && <NameInput value={name} change={setName} hint={say("admin.scanner.name.hint")} />}
        <ConnectionFields values={typed} change={setTyped} hasPassword={Boolean(scanner?.ftp)} />
        <Checkbox
          label={say("admin.scanner.ifax")}
          description={say("admin.scanner.ifax.hint")}
          checked={ifax}
          onChange={(event) => setIfax(event.currentTarget.checked)}
        />
        <ProblemNotice error={save.error ?? remove.error} />
        <Group>
          <Button type="submit" loading={save.isPending}>
            {say(scanner ? "page.save" : "admin.scanner.add")}
          </Button>
          {scanner && (
            <Button
              variant="default"
              c="var(--quoin-danger)"
              loading={remove.isPending}
              onClick={() => remove.mutate()}
            >
              {say("admin.remove")}
            </Button>
          )}
        </Group>
      </Stack>
    </form>
  );
}

type Connection = Readonly<Record<"address" | "terminal" | "escl" | "mail" | "password", string>>;

interface ConnectionFieldsProps {
  readonly values: Connection;
  readonly change: (values: Connection) => void;
  readonly hasPassword: boolean;
}

/** Fields for the scanner's terminal and for each way in which its scans reach the box. */
function ConnectionFields({ values, change, hasPassword }: ConnectionFieldsProps) {
  const { say } = useWords();
  const { data: terminals = [] } = useQuery(terminalsQuery);
  const bindField = (key: keyof Connection) => ({
    value: values[key],
    onChange: (event: { readonly currentTarget: { readonly value: string } }) =>
      change({ ...values, [key]: event.currentTarget.value }),
  });
  return (
    <>
      <NativeSelect
        label={say("admin.scanner.terminal")}
        description={say("admin.scanner.terminal.hint")}
        data={[
          { value: "", label: say("admin.scanner.terminal.none") },
          ...terminals.map((terminal) => terminal.name),
        ]}
        {...bindField("terminal")}
      />
      <TextInput
        label={say("admin.scanner.escl")}
        description={say("admin.scanner.escl.hint")}
        {...bindField("escl")}
      />
      <TextInput
        label={say("admin.scanner.address")}
        description={say("admin.scanner.address.hint")}
        {...bindField("address")}
      />
      <PasswordInput
        label={say("admin.scanner.password")}
        description={say(hasPassword ? "admin.scans.password.kept" : "admin.scanner.password.hint")}
        autoComplete="new-password"
        {...bindField("password")}
      />
      <TextInput
        label={say("admin.scanner.mail")}
        description={say("admin.scanner.mail.hint")}
        type="email"
        {...bindField("mail")}
      />
    </>
  );
}
