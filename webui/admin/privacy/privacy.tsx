// Shows and sets how long the box keeps each kind of personal data.

import { Alert, List, NumberInput, Stack } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import type { PrivacyView } from "#features/privacy/routes.ts";
import { callApi } from "#shared/api.ts";
import { useWords } from "#shared/languages/words.tsx";
import { PendingPage } from "#shared/layout/states.tsx";
import { maximumOf } from "#shared/limits.ts";
import { apiQuery } from "#shared/queries.ts";
import { retentionKinds } from "#words/choices.ts";
import { formatDay } from "#words/format.ts";
import { EditableFact, FactForm, Facts } from "../parts/facts.tsx";
import { Section } from "../parts/frame/section.tsx";
import { Slot } from "../parts/frame/slots.tsx";
import { SettingGroup } from "../parts/settings/setting-group.tsx";
import { SettingGroupLink } from "../parts/settings/setting-link.tsx";

const maxDays = maximumOf("PATCH /api/v1/privacy", "history");

export const privacyQuery = apiQuery("GET /api/v1/privacy");

/** Shows the retention periods, and any ledger rows that still hold names in clear text. */
export function PrivacySections() {
  const { say } = useWords();
  const { data, error } = useQuery(privacyQuery);
  if (!data) return <PendingPage error={error} height={420} />;
  return (
    <Stack>
      <Section title={say("privacy.kept")} id="privacy">
        <Facts>
          {retentionKinds.map((kind) => (
            <RetentionFact key={kind} kind={kind} days={data[kind]} />
          ))}
          {(["leavers", "sessions", "secrets"] as const).map((kind) => (
            <EditableFact key={kind} name={say(`privacy.${kind}`)} value={say(`privacy.${kind}.kept`)} />
          ))}
          <EditableFact name={say("privacy.scans")} value={<SettingGroupLink group="scans" />} />
        </Facts>
        {data.clear.rows > 0 && <ClearTextWarning clear={data.clear} />}
      </Section>
      <SettingGroup group="documents" />
      <Slot name="privacy-section" with={{}} />
    </Stack>
  );
}

function RetentionFact({
  kind,
  days,
}: {
  readonly kind: (typeof retentionKinds)[number];
  readonly days: number;
}) {
  const { say } = useWords();
  const name = say(`privacy.${kind}`);
  const edit = (close: () => void) => (
    <FactForm
      initialValues={{ [kind]: days }}
      save={(body) => callApi("PATCH /api/v1/privacy", { body })}
      close={close}
    >
      {(form) => (
        <NumberInput
          label={name}
          description={`${say(`privacy.${kind}.hint`)} ${say("privacy.sweep")}`}
          min={1}
          max={maxDays}
          allowDecimal={false}
          suffix={` ${say("privacy.days")}`}
          {...form.getInputProps(kind)}
        />
      )}
    </FactForm>
  );
  const years = Math.round(days / 365.25);
  const isWholeYears = Math.abs(days - years * 365.25) < 1;
  const value = isWholeYears ? say("privacy.for-years", { n: years }) : say("privacy.for-days", { n: days });
  return <EditableFact name={name} value={value} edit={edit} />;
}

/**
 * Warns about ledger rows in which an earlier version of Quoin wrote people's names in clear text. The proof
 * that the ledger has not been altered depends on those names.
 */
function ClearTextWarning({ clear: { rows, last = 0 } }: Pick<PrivacyView, "clear">) {
  const { say, language, count } = useWords();
  return (
    <Alert color="yellow" title={say("privacy.clear", { n: count(rows) })}>
      <List listStyleType="none">
        <List.Item>{say("privacy.clear.hint", { day: formatDay(language, last) })}</List.Item>
        <List.Item>{say("privacy.clear.way")}</List.Item>
      </List>
    </Alert>
  );
}
