// The accounting export: a closed month's totals and files, and the way to the account numbers.
import { Alert, Button, Group, Stack, Text } from "@mantine/core";
import { useState } from "react";
import type { EntriesFileChoice } from "#features/reports/routes/bookkeeping.ts";
import { useAction } from "#shared/actions.ts";
import { apiUrl } from "#shared/api.ts";
import { downloadBlob, fetchFile } from "#shared/download.ts";
import { CheckboxField } from "#shared/forms/choices.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, LoadError, PageSpinner, ProblemNotice } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { formatMonth } from "#words/format.ts";
import { Facts } from "../parts/facts.tsx";
import { usePermissions } from "../parts/permissions.tsx";
import { BookkeepingForm } from "./bookkeeping-form.tsx";

export function AccountingExport({ month }: { readonly month: string | undefined }) {
  const { say } = useWords();
  const mayEdit = usePermissions()("settings.change");
  const [isEditing, setEditing] = useState(false);
  const { data: settings, error } = useApi("GET /api/v1/bookkeeping");
  if (!settings) return error ? <LoadError error={error} /> : <PageSpinner />;
  if (settings.version === 0 && !mayEdit) return <Text>{say("bookkeeping.unset")}</Text>;
  if (settings.version === 0 || isEditing)
    return <BookkeepingForm key={settings.version} settings={settings} close={() => setEditing(false)} />;
  return (
    <Stack>
      <Hint>{say("bookkeeping.export.hint")}</Hint>
      {month === undefined ? <Text>{say("statement.none")}</Text> : <MonthEntries month={month} />}
      {mayEdit && (
        <Group>
          <Button variant="default" onClick={() => setEditing(true)}>
            {say("bookkeeping.edit")}
          </Button>
        </Group>
      )}
    </Stack>
  );
}

function MonthEntries({ month }: { readonly month: string }) {
  const { say, money, count, language } = useWords();
  const { data, error } = useApi("GET /api/v1/closed-months/{month}/entries", { params: { month } });
  const form = useFields({ isYear: false, isCurrent: false });
  const download = useAction(
    (as: EntriesFileChoice["as"]) =>
      fetchFile(
        apiUrl("GET /api/v1/closed-months/{month}/entries/file", { month }, {
          as,
          span: form.values.isYear ? "year" : "month",
          accounts: form.values.isCurrent ? "current" : "closing",
        } satisfies EntriesFileChoice),
      ),
    ({ name, content }) => downloadBlob(name, content),
  );
  if (!data) return error ? <LoadError error={error} /> : <PageSpinner />;
  const amounts = (["total", "credit", "freeCredit", "debts"] as const).map(
    (name) => [say(`bookkeeping.${name}`), money(data[name])] as const,
  );
  return (
    <>
      <Facts
        isSpread
        facts={[
          [say("statement.month"), formatMonth(language, month)],
          [say("bookkeeping.entries"), count(data.entries)],
          ...amounts,
        ]}
      />
      {data.unknownAccounts.length > 0 && (
        <Alert color="yellow">{say("bookkeeping.unknown", { names: data.unknownAccounts.join(", ") })}</Alert>
      )}
      <CheckboxField label={say("bookkeeping.year")} {...form.bind("isYear")} />
      {data.hasNewerAccounts && (
        <CheckboxField label={say("bookkeeping.current")} {...form.bind("isCurrent")} />
      )}
      <ProblemNotice error={download.error} />
      <Group>
        {(["csv", "fec"] as const).map((as) => (
          <Button
            key={as}
            variant={as === "csv" ? "filled" : "default"}
            disabled={download.isPending}
            onClick={() => download.mutate(as)}
          >
            {say("bookkeeping.download", { format: as.toUpperCase() })}
          </Button>
        ))}
      </Group>
    </>
  );
}
