// Privacy page: shows and sets how long the box keeps each kind of personal data.
import { Alert, Anchor, Button, Group, List, NumberInput, Skeleton, Stack, Text } from "@mantine/core";
import { IconDownload } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import type { PrivacyView } from "../../../daemon/features/privacy/routes/privacy.ts";
import { formatDay } from "../../../daemon/words/format.ts";
import { useApiAction } from "../../shared/actions.ts";
import { useFields } from "../../shared/fields.ts";
import { Form, FormFoot } from "../../shared/form.tsx";
import { maximumOf } from "../../shared/limits.ts";
import { apiQuery } from "../../shared/queries.ts";
import { Hint, LoadError } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { PageHead } from "../parts/page-head.tsx";
import { Section } from "../parts/section.tsx";
import { SettingGroup } from "../parts/setting-group.tsx";

const kinds = ["titles", "history", "log", "money", "backups"] as const;
type Days = Partial<Record<(typeof kinds)[number], number>>;
const maxDays = maximumOf("PATCH /api/v1/privacy", "history");

export const privacyQuery = apiQuery("GET /api/v1/privacy");

/**
 * Shows the retention periods, any ledger rows that still hold names in clear text, and the compliance
 * documents.
 */
export function PrivacyPage() {
  const { say } = useWords();
  const { data, error } = useQuery(privacyQuery);
  if (error && !data) return <LoadError error={error} />;
  return (
    <>
      <PageHead title={say("admin.page.privacy")} hint={say("privacy.hint")} />
      <Stack maw={720}>
        {data ? <RetentionForm kept={data} /> : <Skeleton h={420} />}
        {data && data.clear.rows > 0 && <ClearTextWarning clear={data.clear} />}
        <SettingGroup group="documents" />
        <ComplianceDocuments />
      </Stack>
    </>
  );
}

function RetentionForm({ kept }: { readonly kept: PrivacyView }) {
  const { say } = useWords();
  const form = useFields<Days>({});
  const typed = form.values;
  const save = useApiAction("PATCH /api/v1/privacy", { body: typed }, form.reset);
  const isChanged = kinds.some((kind) => typed[kind] !== undefined && typed[kind] !== kept[kind]);
  return (
    <Section title={say("privacy.kept")}>
      <Form action={save} isReady={isChanged} gap="md">
        {kinds.map((kind) => (
          <Group key={kind} justify="space-between" wrap="nowrap" align="center">
            <div>
              <Text component="label" htmlFor={`keep-${kind}`}>
                {say(`privacy.${kind}`)}
              </Text>
              <Hint>{say(`privacy.${kind}.hint`)}</Hint>
            </div>
            <NumberInput
              id={`keep-${kind}`}
              w={132}
              style={{ flexShrink: 0 }}
              min={1}
              max={maxDays}
              allowDecimal={false}
              suffix={` ${say("privacy.days")}`}
              value={typed[kind] ?? kept[kind]}
              onChange={(value) => form.setFieldValue(kind, typeof value === "number" ? value : undefined)}
            />
          </Group>
        ))}
        {(["leavers", "documents", "scans", "sessions", "secrets"] as const).map((kind) => (
          <Group key={kind} justify="space-between" wrap="nowrap">
            <Text>{say(`privacy.${kind}`)}</Text>
            <Text c="dimmed" ta="right">
              {say(`privacy.${kind}.kept`)}
            </Text>
          </Group>
        ))}
        <FormFoot label={say("privacy.save")}>
          <Text role="status" size="sm">
            {save.isSuccess && !isChanged && say("privacy.saved")}
          </Text>
        </FormFoot>
      </Form>
    </Section>
  );
}

/** Links to the compliance documents, which are generated in French from the current settings. */
function ComplianceDocuments() {
  const { say } = useWords();
  return (
    <Section title={say("papers.title")}>
      <Hint>{say("papers.hint")}</Hint>
      {(["accessibility", "privacy-register"] as const).map((paper) => (
        <Group key={paper} justify="space-between" wrap="nowrap">
          <Anchor href={`/api/v1/papers/${paper}`} target="_blank">
            {say(`papers.${paper}`)}
          </Anchor>
          <Button
            component="a"
            href={`/api/v1/papers/${paper}?as=pdf`}
            download={`${paper}.pdf`}
            variant="default"
            size="xs"
            style={{ flexShrink: 0 }}
            leftSection={<IconDownload size={16} aria-hidden />}
            aria-label={say("papers.pdf.of", { paper: say(`papers.${paper}`) })}
          >
            {say("papers.pdf")}
          </Button>
        </Group>
      ))}
    </Section>
  );
}

/**
 * Warns about ledger rows in which an earlier version of Quoin wrote people's names in clear text. The proof
 * that the ledger has not been altered depends on those names.
 */
function ClearTextWarning({ clear: { rows, last = 0 } }: Pick<PrivacyView, "clear">) {
  const { say, language, count } = useWords();
  return (
    <Alert
      color="yellow"
      title={say("privacy.clear", { n: count(rows) })}
      styles={{ title: { color: "var(--mantine-color-text)" } }}
    >
      <List listStyleType="none">
        <List.Item>{say("privacy.clear.hint", { day: formatDay(language, last) })}</List.Item>
        <List.Item>{say("privacy.clear.way")}</List.Item>
      </List>
    </Alert>
  );
}
