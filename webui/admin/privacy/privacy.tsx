// Personal data: how long each kind is kept, as the box really does it, with the settings to change it.
import { Alert, Anchor, Button, Group, List, NumberInput, Skeleton, Stack, Text } from "@mantine/core";
import { IconDownload } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import type { PrivacyView } from "../../../daemon/features/privacy/routes/privacy.ts";
import { formatDay } from "../../../daemon/words/format.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { Failed } from "../parts/failed.tsx";
import { PageHead } from "../parts/page-head.tsx";
import { Section } from "../parts/section.tsx";

const kinds = ["titles", "history", "log", "money", "backups"] as const;
type Days = Partial<Record<(typeof kinds)[number], number>>;
const longest = 36_525;

export const privacyAsked = { queryKey: ["privacy"], queryFn: () => ask("GET /api/v1/privacy", {}) };

/** Page with the retention of personal data, the rows that are still in clear, and the papers. */
export function Privacy() {
  const { say } = useWords();
  const { data, error, refetch } = useQuery(privacyAsked);
  if (error && !data) return <Failed error={error} again={() => void refetch()} />;
  return (
    <>
      <PageHead title={say("admin.page.privacy")} hint={say("privacy.hint")} />
      <Stack maw={720}>
        {data ? <Kept kept={data} /> : <Skeleton h={420} />}
        {data && data.clear.rows > 0 && <ClearRows clear={data.clear} />}
        <Papers />
      </Stack>
    </>
  );
}

function Kept({ kept }: { readonly kept: PrivacyView }) {
  const { say } = useWords();
  const [typed, setTyped] = useState<Days>({});
  const { mutate, error, isPending, isSuccess } = useAct(
    () => ask("PATCH /api/v1/privacy", { body: typed }),
    () => setTyped({}),
  );
  const isChanged = kinds.some((kind) => typed[kind] !== undefined && typed[kind] !== kept[kind]);
  return (
    <Section title={say("privacy.kept")}>
      <Stack
        component="form"
        gap="md"
        onSubmit={(event) => {
          event.preventDefault();
          mutate();
        }}
      >
        {kinds.map((kind) => (
          <Group key={kind} justify="space-between" wrap="nowrap" align="center">
            <div>
              <Text component="label" htmlFor={`keep-${kind}`}>
                {say(`privacy.${kind}`)}
              </Text>
              <Text size="sm" c="dimmed">
                {say(`privacy.${kind}.hint`)}
              </Text>
            </div>
            <NumberInput
              id={`keep-${kind}`}
              w={132}
              style={{ flexShrink: 0 }}
              min={1}
              max={longest}
              allowDecimal={false}
              suffix={` ${say("privacy.days")}`}
              value={typed[kind] ?? kept[kind]}
              onChange={(value) =>
                setTyped({ ...typed, [kind]: typeof value === "number" ? value : undefined })
              }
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
        <ProblemNotice error={error} />
        <Group>
          <Button type="submit" loading={isPending} disabled={!isChanged}>
            {say("privacy.save")}
          </Button>
          <Text role="status" size="sm">
            {isSuccess && !isChanged && say("privacy.saved")}
          </Text>
        </Group>
      </Stack>
    </Section>
  );
}

/** Pages in French, made from the settings in force. */
function Papers() {
  const { say } = useWords();
  return (
    <Section title={say("papers.title")}>
      <Text size="sm" c="dimmed">
        {say("papers.hint")}
      </Text>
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

/** Lines of an earlier version, whose names are part of what proves the ledger. */
function ClearRows({ clear: { rows, last = 0 } }: Pick<PrivacyView, "clear">) {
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
