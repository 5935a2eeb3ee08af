// Restores a backup in three steps: upload, preview and confirm.
import { Alert, Button, Group, Progress, Text } from "@mantine/core";
import { IconFileImport } from "@tabler/icons-react";
import { useEffect, useState } from "react";
import { useSearchParams } from "wouter";
import { useAction } from "#shared/actions.ts";
import { apiUrl, UnreachableError } from "#shared/api.ts";
import { useFields } from "#shared/forms/fields.ts";
import { Form, PasswordField, SubmitButton } from "#shared/forms/form.tsx";
import { HelpLink } from "#shared/help.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ErrorAlert, ProblemNotice, SuccessAlert } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { sendFile } from "#shared/send-file.ts";
import { Section } from "../parts/frame/section.tsx";
import { FileField } from "../parts/inputs/file-inputs.tsx";
import { useRestarting } from "../parts/settings/restart.tsx";
import { BackupPreview } from "./restore-preview.tsx";

export function RestoreSection() {
  const { say } = useWords();
  const { data } = useApi("GET /api/v1/restore");
  const [since, setSince] = useState<number>();
  const isRestarting = useRestarting(since);
  const wasMarked = useRestoreMark(isRestarting);
  const uploadedBackup = data?.brought;
  const hasRestarted = !isRestarting && (since !== undefined || (wasMarked && uploadedBackup === undefined));
  return (
    <Section title={say("backup.restore")}>
      {data?.failure !== undefined && !isRestarting && (
        <ErrorAlert title={say("restore.failed")} role="alert">
          {say("restore.failed.why")}
          <Text mt="xs" className="wraps">
            {data.failure}
          </Text>
        </ErrorAlert>
      )}
      {hasRestarted && data !== undefined && data.failure === undefined && (
        <SuccessAlert>{say("restore.done")}</SuccessAlert>
      )}
      {isRestarting ? (
        <Alert color="yellow" icon={<IconFileImport aria-hidden />} role="status">
          {say("restore.restarting")}
        </Alert>
      ) : uploadedBackup === undefined ? (
        <BackupUploadForm />
      ) : (
        <BackupPreview key={uploadedBackup.id} backup={uploadedBackup} restarts={setSince} />
      )}
      <Group gap="xs">
        {say("restore.command")}
        <HelpLink place="replacing#restore" />
      </Group>
    </Section>
  );
}

/**
 * Marks the URL until the next sign-in, whose page then says which password applies, also after a reload. Returns
 * whether the page was opened with that mark.
 */
function useRestoreMark(isRestarting: boolean): boolean {
  const [search, setSearch] = useSearchParams();
  const isMarked = search.has("restored");
  const [wasMarked] = useState(isMarked);
  useEffect(() => {
    if (isMarked !== isRestarting)
      setSearch({ open: "restore", ...(isRestarting && { restored: "1" }) }, { replace: true });
  }, [isMarked, isRestarting, setSearch]);
  return wasMarked;
}

function BackupUploadForm() {
  const { say, labelled } = useWords();
  const form = useFields({ file: null as File | null, passphrase: "" });
  const { file, passphrase } = form.values;
  const [percent, setPercent] = useState(0);
  const [request, setRequest] = useState<XMLHttpRequest>();
  const sendBackup = useAction(async (chosen: File) => {
    const xhr = new XMLHttpRequest();
    setPercent(0);
    setRequest(xhr);
    const passphraseHeader = { "quoin-passphrase": encodeURIComponent(passphrase) };
    await sendFile(xhr, apiUrl("POST /api/v1/restore"), chosen, setPercent, passphraseHeader);
  });
  return (
    <Form
      action={sendBackup}
      isReady={file !== null}
      onSubmit={() => file && sendBackup.mutate(file)}
      gap="sm"
    >
      <Text>{say("backup.restore.what")}</Text>
      <FileField
        {...labelled("restore.file")}
        placeholder={say("restore.file.choose")}
        aria-required
        {...form.getInputProps("file")}
        disabled={sendBackup.isPending}
      />
      <PasswordField
        {...labelled("restore.passphrase")}
        {...form.bind("passphrase")}
        autoComplete="off"
        disabled={sendBackup.isPending}
      />
      {sendBackup.isPending && (
        <div role="status">
          <Progress value={percent} aria-label={say("restore.file")} mb={4} />
          <Text size="sm">
            {percent < 100 ? say("restore.sending", { percent }) : say("restore.checking")}
          </Text>
        </div>
      )}
      {!sendBackup.isPending && sendBackup.error instanceof UnreachableError ? (
        <ErrorAlert role="alert">{say("restore.cut")}</ErrorAlert>
      ) : (
        <ProblemNotice error={sendBackup.error} />
      )}
      <Group>
        <SubmitButton variant="default">{say("restore.bring")}</SubmitButton>
        {sendBackup.isPending && percent < 100 && (
          <Button variant="default" onClick={() => request?.abort()}>
            {say("portal.send.cancel")}
          </Button>
        )}
      </Group>
    </Form>
  );
}
