// Backup page: creates and downloads a backup, and offers the restore form beside it.
import { Alert, SimpleGrid, Stack, Text } from "@mantine/core";
import { IconAlertTriangle } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useSearchParams } from "wouter";
import { useAction } from "#shared/actions.ts";
import { apiUrl } from "#shared/api.ts";
import { downloadBlob, fetchFile } from "#shared/download.ts";
import { useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot, PasswordField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { StatusBadge } from "#shared/layout/states.tsx";
import { minLengthOf } from "#shared/limits.ts";
import { LinkButton } from "#shared/links.tsx";
import { aboutQuery } from "../diagnosis/queries.ts";
import { PageHead } from "../parts/frame/page-head.tsx";
import { Section } from "../parts/frame/section.tsx";
import { SentenceList } from "../parts/lists/sentence-list.tsx";
import { AtMainBox } from "../parts/main-box.tsx";
import { restoreUrl } from "../parts/urls.ts";
import { NightlyBackup } from "./nightly-backup.tsx";
import { RestoreSection } from "./restore.tsx";

export function BackupPage() {
  const { say } = useWords();
  const [search] = useSearchParams();
  const isRestoreFirst = search.get("open") === "restore";
  const columns = [
    <Stack key="backup">
      <NightlyBackup />
      <BackupForm />
    </Stack>,
    <RestoreSection key="restore" />,
  ];
  return (
    <>
      <PageHead hint={say("backup.hint")}>
        {!isRestoreFirst && (
          <LinkButton hiddenFrom="lg" href={restoreUrl}>
            {say("backup.restore")}
          </LinkButton>
        )}
      </PageHead>
      <SimpleGrid cols={{ base: 1, lg: 2 }} style={{ alignItems: "start" }}>
        {isRestoreFirst ? columns.toReversed() : columns}
      </SimpleGrid>
    </>
  );
}

const held = ["accounts", "books", "printing", "settings"] as const;

function BackupForm() {
  const { say, labelled, fileSize } = useWords();
  const { data: about } = useQuery(aboutQuery);
  const form = useFields({ passphrase: "" });
  const { passphrase } = form.values;
  const download = useAction(() => downloadBackup(about?.name ?? "quoin", passphrase));
  const { data: backup } = download;
  return (
    <Section title={say("backup.take")}>
      <TitledList title={say("backup.holds")} items={held.map((part) => say(`backup.holds.${part}`))} />
      <TitledList
        title={say("backup.lacks")}
        items={[say("backup.lacks.documents"), say("backup.lacks.file")]}
      />
      <Alert color="yellow" icon={<IconAlertTriangle aria-hidden />}>
        <Text fw={600}>{say("backup.keep")}</Text>
        {say("backup.keep.why")}
      </Alert>
      <AtMainBox act="backup">
        <Form
          action={download}
          isReady={about !== undefined && passphrase.trim().length >= minPassphraseLength}
          gap="xs"
          mih={72}
        >
          <PasswordField
            {...labelled("backup.passphrase")}
            aria-required
            minLength={minPassphraseLength}
            {...form.bind("passphrase")}
          />
          <FormFoot label={say("backup.make")} variant="default" />
          <div role="status">
            {download.isPending && say("backup.making")}
            {!download.isPending && backup && (
              <StatusBadge tone="ready">
                {say("backup.made", { file: backup.file, size: fileSize(backup.bytes) })}
              </StatusBadge>
            )}
          </div>
        </Form>
      </AtMainBox>
    </Section>
  );
}

/** Shortest passphrase, as the box requires it (`daemon/http/schemas/shapes.ts`). */
const minPassphraseLength = minLengthOf("POST /api/v1/backup", "passphrase");

/** Downloads a backup. If the box drops the connection part-way, this throws and no file is saved. */
async function downloadBackup(name: string, passphrase: string): Promise<{ file: string; bytes: number }> {
  const { content } = await fetchFile(apiUrl("POST /api/v1/backup"), { passphrase });
  const file = `${name}-${new Date().toISOString().slice(0, 10)}.backup`;
  downloadBlob(file, content);
  return { file, bytes: content.size };
}

function TitledList({ title, items }: { readonly title: string; readonly items: readonly string[] }) {
  return (
    <div>
      <Text fw={600}>{title}</Text>
      <SentenceList items={items} />
    </div>
  );
}
