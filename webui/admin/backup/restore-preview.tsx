// Preview of an uploaded backup: its contents, and what would be lost by restoring it. The administrator
// confirms the restore with a name and a password.
import { Stack, Text } from "@mantine/core";
import type { RestoreView } from "#features/backup/routes/restore.ts";
import { useApiAction } from "#shared/actions.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { Fingerprint } from "#shared/fingerprint.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot, PasswordField, TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ErrorAlert } from "#shared/layout/states.tsx";
import { formatMoney } from "#words/format.ts";
import { Facts } from "../parts/facts.tsx";
import { SentenceList } from "../parts/lists/sentence-list.tsx";
import { AtMainBox } from "../parts/main-box.tsx";

interface Props {
  readonly backup: RestoreView;
  readonly restarts: (since: number) => void;
}

/**
 * Shows an uploaded backup that the box has checked, with the form that restores it. Restoring restarts the
 * box. When that restart begins, `restarts` is called with the time at which the box last started.
 */
export function BackupPreview({ backup, restarts }: Props) {
  const { say } = useWords();
  return (
    <Stack gap="sm">
      <Text fw={600}>{say("restore.holds")}</Text>
      <BackupContents backup={backup} />
      <RestoreLosses backup={backup} />
      <RestoreConfirmation backup={backup} restarts={restarts} />
    </Stack>
  );
}

function BackupContents({ backup }: { readonly backup: RestoreView }) {
  const { say, language, count, date, fileSize } = useWords();
  const { authority, box, madeAt, lastAt, rows } = backup;
  return (
    <Facts
      facts={[
        [say("restore.made"), madeAt === undefined ? say("restore.made.unknown") : date(madeAt)],
        [
          say("restore.box"),
          say(box.same ? "restore.box.same" : "restore.box.other", { name: backup.replaces ?? box.name }),
        ],
        [
          say("restore.signed"),
          authority === undefined ? (
            say("restore.signed.nobody")
          ) : (
            <Fingerprint key="signed" of={authority} />
          ),
        ],
        [say("restore.users"), count(backup.users)],
        // Use the backup's own currency, because it may come from another box.
        [
          say("restore.credit"),
          formatMoney(language, backup.credit as Parameters<typeof formatMoney>[1], backup.currency),
        ],
        [
          say("restore.rows"),
          lastAt === undefined ? count(rows) : say("restore.rows.last", { n: count(rows), at: date(lastAt) }),
        ],
        [say("restore.jobs"), count(backup.jobs)],
        [say("restore.size"), fileSize(backup.bytes)],
      ]}
    />
  );
}

function RestoreLosses({
  backup: { awaited, replaces, lost, documents, printing, box },
}: {
  readonly backup: RestoreView;
}) {
  const { say, money, date } = useWords();
  const since = lost.since === undefined ? "" : date(lost.since);
  const sums = { n: lost.rows, since, paidIn: money(lost.paidIn), charged: money(lost.charged) };
  const losses = [
    lost.rows === 0 && say("restore.lost.nothing"),
    lost.rows > 0 && say(lost.goesOn ? "restore.lost.rows" : "restore.lost.all", sums),
    lost.rows > 0 && say("restore.lost.payments"),
    say("restore.lost.changes"),
    documents.here > 0 &&
      say(box.same ? "restore.lost.kept" : "restore.lost.documents", { n: documents.here }),
    documents.missing > 0 && say("restore.lost.missing", { n: documents.missing }),
    printing > 0 && say("restore.lost.printing", { n: printing }),
    replaces !== undefined && say("restore.replaces", { name: replaces }),
    awaited.length > 0 && say("restore.lost.awaited", { names: awaited.join(", ") }),
    say("restore.lost.passwords"),
    say("restore.lost.aside"),
  ];
  return (
    <ErrorAlert role="alert" title={say("restore.lost")}>
      <SentenceList size="sm" spacing={4} items={losses} />
    </ErrorAlert>
  );
}

function RestoreConfirmation({ backup: { id, confirm }, restarts }: Props) {
  const { say } = useWords();
  const form = useFields({ name: "", password: "" });
  const { name, password } = form.values;
  const start = useApiAction(
    "POST /api/v1/restore/start",
    { body: { id, name, password } },
    ({ startedAt }) => restarts(startedAt),
  );
  const discard = useApiAction("DELETE /api/v1/restore", {});
  const ready = name.trim().toLowerCase() === confirm.toLowerCase() && password !== "";
  return (
    <Form action={start} isReady={ready} gap="sm">
      <AtMainBox act="approval" />
      <TextField
        label={say("restore.typed", { name: confirm })}
        data-no-draft
        {...form.bind("name")}
        isVerbatim
      />
      <PasswordField
        label={say("restore.password")}
        aria-required
        {...form.bind("password")}
        autoComplete="current-password"
      />
      <FormFoot
        label={say("restore.act")}
        variant="default"
        c="var(--quoin-danger)"
        otherError={discard.error}
      >
        <ActionButton action={discard} variant="subtle">
          {say("restore.away")}
        </ActionButton>
      </FormFoot>
    </Form>
  );
}
