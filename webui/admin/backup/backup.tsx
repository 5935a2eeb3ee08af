// Makes a backup and downloads it; beside it, the restore.
import { Alert, Button, Group, List, PasswordInput, SimpleGrid, Stack, Text } from "@mantine/core";
import { IconAlertTriangle, IconCircleCheck, IconDownload } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { type ReactNode, useState } from "react";
import { formatBytes } from "../../../daemon/words/format.ts";
import { useAct } from "../../shared/act.ts";
import { address, headers, heard, OutOfReach } from "../../shared/api.ts";
import { save } from "../../shared/download.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { aboutAsked } from "../system/queries.ts";
import { NightlyBackup } from "./nightly-backup.tsx";
import { PageHead } from "../parts/page-head.tsx";
import { Restore } from "./restore.tsx";
import { Section } from "../parts/section.tsx";

export function Backup() {
  const { say } = useWords();
  return (
    <>
      <PageHead title={say("admin.page.backup")} hint={say("backup.hint")} />
      <SimpleGrid cols={{ base: 1, lg: 2 }} style={{ alignItems: "start" }}>
        <Stack>
          <NightlyBackup />
          <Take />
        </Stack>
        <Restore />
      </SimpleGrid>
    </>
  );
}

function Take() {
  const { say, language } = useWords();
  const { data: about } = useQuery(aboutAsked);
  const [passphrase, setPassphrase] = useState("");
  const { mutate, data: made, error, isPending } = useAct(() => take(about?.name ?? "quoin", passphrase));
  return (
    <Section title={say("backup.take")}>
      <Listed title={say("backup.holds")}>
        <List.Item>{say("backup.holds.accounts")}</List.Item>
        <List.Item>{say("backup.holds.books")}</List.Item>
        <List.Item>{say("backup.holds.printing")}</List.Item>
        <List.Item>{say("backup.holds.settings")}</List.Item>
      </Listed>
      <Listed title={say("backup.lacks")}>
        <List.Item>{say("backup.lacks.documents")}</List.Item>
        <List.Item>{say("backup.lacks.file")}</List.Item>
      </Listed>
      <Alert color="yellow" icon={<IconAlertTriangle aria-hidden />}>
        <Text fw={600}>{say("backup.keep")}</Text>
        {say("backup.keep.why")}
      </Alert>
      <Stack
        component="form"
        gap="xs"
        mih={72}
        onSubmit={(event) => {
          event.preventDefault();
          mutate();
        }}
      >
        <PasswordInput
          label={say("backup.passphrase")}
          description={say("backup.passphrase.hint")}
          value={passphrase}
          onChange={(event) => setPassphrase(event.currentTarget.value)}
          autoComplete="new-password"
        />
        <Group>
          <Button
            type="submit"
            leftSection={<IconDownload size={18} aria-hidden />}
            loading={isPending}
            disabled={about === undefined || passphrase.trim().length < leastPassphrase}
          >
            {say("backup.make")}
          </Button>
        </Group>
        <div role="status">
          {isPending && say("backup.making")}
          {!isPending && made && (
            <Text span>
              <IconCircleCheck
                size={18}
                color="var(--mantine-color-green-filled)"
                style={{ verticalAlign: "text-bottom" }}
                aria-hidden
              />{" "}
              {say("backup.made", { file: made.file, size: formatBytes(language, made.bytes) })}
            </Text>
          )}
        </div>
      </Stack>
      <ProblemNotice error={error} />
    </Section>
  );
}

/** Shortest passphrase, as the box requires it (`daemon/http/schemas/shapes.ts`). */
const leastPassphrase = 12;

/** A box that goes away half-way cuts its answer off, which is no answer: nothing is saved then. */
async function take(name: string, passphrase: string): Promise<{ file: string; bytes: number }> {
  const lost = (cause: unknown): never => {
    throw new OutOfReach("no answer", { cause });
  };
  const answer = await fetch(address("POST /api/v1/backup"), {
    method: "POST",
    headers: { ...headers(), "content-type": "application/json" },
    body: JSON.stringify({ passphrase }),
  }).catch(lost);
  if (!answer.ok) await heard(answer);
  const content = await answer.blob().catch(lost);
  const file = `${name}-${new Date().toISOString().slice(0, 10)}.backup`;
  save(file, content);
  return { file, bytes: content.size };
}

function Listed({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  return (
    <div>
      <Text fw={600}>{title}</Text>
      <List>{children}</List>
    </div>
  );
}
