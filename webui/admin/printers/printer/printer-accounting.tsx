// Fields for the accounting code that a printer requires with each job. Once saved, the code is never shown
// again.
import { Stack } from "@mantine/core";
import type { PrinterView } from "#features/printers/routes/printers.ts";
import { NativeSelectField, SwitchField } from "#shared/forms/choices.tsx";
import { PasswordField, TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { maxLengthOf } from "#shared/limits.ts";

type Make = NonNullable<PrinterView["accounting"]>["make"];

/** The form's values for the accounting code that a printer requires with each job. */
export interface AccountingFields {
  readonly make: Make | "none";
  readonly payers?: boolean;
  readonly code?: string;
  readonly account?: string;
}

const makers = {
  ricoh: "Ricoh",
  kyocera: "Kyocera",
  xerox: "Xerox",
  sharp: "Sharp",
  "konica-minolta": "Konica Minolta",
} as const;
const makesWithAccounts: readonly AccountingFields["make"][] = ["xerox", "konica-minolta", "other"];

interface Props {
  readonly saved: PrinterView["accounting"];
  /** The edited fields, or undefined if nothing was edited. */
  readonly fields: AccountingFields | undefined;
  readonly change: (fields: AccountingFields) => void;
}

export function PrinterAccounting({ saved, fields = { make: saved?.make ?? "none" }, change }: Props) {
  const { say, labelled } = useWords();
  const { code: _code, ...withoutCode } = fields;
  const storedPlaceholder = saved ? say("printer.accounting.kept") : undefined;
  return (
    <Stack gap="xs">
      <NativeSelectField
        {...labelled("printer.accounting")}
        data={[
          { value: "none", label: say("printer.accounting.none") },
          ...Object.entries(makers).map(([value, label]) => ({ value, label })),
          { value: "other", label: say("printer.accounting.other") },
        ]}
        value={fields.make}
        change={(chosen) => change({ ...fields, make: chosen })}
      />
      {fields.make !== "none" && (
        <>
          <PasswordField
            label={say("printer.accounting.code")}
            placeholder={storedPlaceholder}
            value={fields.code ?? ""}
            change={(value) => change(value === "" ? withoutCode : { ...fields, code: value })}
            maxLength={maxLengthOf("PUT /api/v1/printers/{printer}", "accounting.code")}
          />
          {makesWithAccounts.includes(fields.make) && (
            <TextField
              label={say("printer.accounting.account")}
              placeholder={fields.account === undefined ? storedPlaceholder : undefined}
              value={fields.account ?? ""}
              change={(account) => change({ ...fields, account })}
              maxLength={maxLengthOf("PUT /api/v1/printers/{printer}", "accounting.account")}
            />
          )}
          <SwitchField
            {...labelled("printer.accounting.payers")}
            value={fields.payers ?? saved?.payers ?? false}
            change={(payers) => change({ ...fields, payers })}
          />
        </>
      )}
    </Stack>
  );
}
