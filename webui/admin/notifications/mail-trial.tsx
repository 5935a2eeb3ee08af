// Tests a configured mail server by sending a real mail, and shows the mails that wait or could not be delivered.
import { Group, List, Stack, Text } from "@mantine/core";
import { IconMail } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import type { MailStateView } from "#features/notifications/routes/mail.ts";
import { useAction, useApiAction } from "#shared/actions.ts";
import { callApi } from "#shared/api.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { Form, SubmitButton, TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { maxLengthOf } from "#shared/limits.ts";
import { mailQuery } from "./queries.ts";

const maxShown = 10;

interface Props {
  readonly server: 1 | 2 | 3;
  /** Runs with the address once the server has accepted the mail. */
  readonly onSent?: (to: string) => Promise<unknown>;
}

/** Sends a test mail through one mail server. */
export function MailTrial({ server, onSent }: Props) {
  const { say } = useWords();
  const form = useFields({ to: "" });
  const { to } = form.values;
  const send = useAction(async () => {
    await callApi("POST /api/v1/mail/trial", { body: { to: to.trim(), server } });
    await onSent?.(to.trim());
    return to.trim();
  });
  const { data: mail } = useQuery(mailQuery);
  const problem = mail?.servers.find(({ number }) => number === server)?.sentence;
  return (
    <Stack gap="sm">
      <Form action={send} isReady={to.includes("@")}>
        <Group align="flex-end" gap="xs">
          <TextField
            flex="0 1 320px"
            type="email"
            label={say("mail.trial.to")}
            aria-required
            {...form.bind("to")}
            maxLength={maxLengthOf("POST /api/v1/mail/trial", "to")}
          />
          <SubmitButton variant="default" leftSection={<IconMail aria-hidden />}>
            {say("mail.trial.act")}
          </SubmitButton>
        </Group>
      </Form>
      <ProblemNotice error={send.error} />
      {problem !== undefined && !send.error && (
        <Text role="status" className="wraps">
          {problem}
        </Text>
      )}
      {send.data !== undefined && !send.error && (
        <Text role="status">{say("mail.trial.done", { to: send.data })}</Text>
      )}
      {/* All servers share one mail queue, so it is shown only under the first. */}
      {server === 1 && mail && mail.mails.length > 0 && (
        <MailQueue queue={mail.queue} mails={mail.mails} problem={problem} />
      )}
    </Stack>
  );
}

/** `problem` is the server's own, which is not repeated for each mail that met it. */
function MailQueue({
  queue,
  mails,
  problem,
}: Pick<MailStateView, "queue" | "mails"> & { readonly problem: string | undefined }) {
  const { say } = useWords();
  const retry = useApiAction("POST /api/v1/mail/retry", {});
  const failed = mails.filter(({ sentence }) => sentence !== undefined);
  const givenUp = mails.length - queue.waiting;
  return (
    <>
      <Group gap="xs">
        {queue.waiting > 0 && <Text fw={550}>{queue.sentence}</Text>}
        {givenUp > 0 && <Text fw={550}>{say("doctor.mail-failed", { n: givenUp })}</Text>}
        {(failed.length > 0 || queue.pausedUntil !== undefined) && (
          <ActionButton action={retry} size="xs">
            {say("mail.retry")}
          </ActionButton>
        )}
      </Group>
      {failed.length > 0 && (
        <List size="sm" className="wraps">
          {failed.slice(0, maxShown).map(({ id, to, subject, sentence }) => (
            <List.Item key={id}>
              <bdi>{to}</bdi> · <bdi>{subject}</bdi>
              {sentence !== problem && ` · ${sentence}`}
            </List.Item>
          ))}
        </List>
      )}
    </>
  );
}
