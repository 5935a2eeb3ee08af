// Tests a configured mail server by sending a real mail, and lists the mails that could not be delivered.
import { Group, List, Stack, Text } from "@mantine/core";
import { IconMail } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useAction, useApiAction } from "../../shared/actions.ts";
import { callApi } from "../../shared/api.ts";
import { ActionButton } from "../../shared/buttons.tsx";
import { useFields } from "../../shared/fields.ts";
import { Form, SubmitButton, TextField } from "../../shared/form.tsx";
import { maxLengthOf } from "../../shared/limits.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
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
  const retry = useApiAction("POST /api/v1/mail/retry", {});
  // All servers share one mail queue, so list it only under the first server.
  const failed = server === 1 ? (mail?.mails.filter(({ sentence }) => sentence !== undefined) ?? []) : [];
  const problem = mail?.servers.find(({ number }) => number === server)?.sentence;
  // Render nothing for a fallback server that is not configured.
  if (server !== 1 && !mail?.servers.some(({ number }) => number === server)) return null;
  return (
    <Stack gap="sm">
      <Form action={send} isReady={to.includes("@")}>
        <Group align="flex-end" gap="xs">
          <TextField
            flex="0 1 320px"
            type="email"
            label={say("mail.trial.to")}
            {...form.bind("to")}
            maxLength={maxLengthOf("POST /api/v1/mail/trial", "to")}
          />
          <SubmitButton variant="default" leftSection={<IconMail size={18} aria-hidden />}>
            {say("mail.trial.act")}
          </SubmitButton>
        </Group>
      </Form>
      <ProblemNotice error={send.error} />
      {problem !== undefined && !send.error && (
        <Text role="status" style={{ overflowWrap: "anywhere" }}>
          {problem}
        </Text>
      )}
      {send.data !== undefined && !send.error && (
        <Text role="status">{say("mail.trial.done", { to: send.data })}</Text>
      )}
      {failed.length > 0 && (
        <>
          <Group gap="xs">
            <Text fw={550}>{say("mail.waiting", { n: failed.length })}</Text>
            <ActionButton action={retry} size="xs">
              {say("mail.retry")}
            </ActionButton>
          </Group>
          <List size="sm">
            {failed.slice(0, maxShown).map(({ id, to: recipient, subject, sentence }) => (
              <List.Item key={id}>
                <bdi>{recipient}</bdi> · <bdi>{subject}</bdi> · {sentence}
              </List.Item>
            ))}
          </List>
        </>
      )}
    </Stack>
  );
}
