// Tries one mail server of the settings with a real mail, and shows what could not be delivered.
import { Button, Group, List, Stack, Text, TextInput } from "@mantine/core";
import { IconMail } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { State, ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";

const refreshMs = 10_000;
const mostShown = 10;

/** Sends a trial mail through one server. It is inside the form of the settings, and is no form itself. */
export function MailTrial({ server }: { readonly server: 1 | 2 | 3 }) {
  const { say, language } = useWords();
  const [to, setTo] = useState("");
  const { mutate, error, isPending, data } = useAct(async () => {
    await ask("POST /api/v1/mail/trial", { body: { to: to.trim(), server } });
    return to.trim();
  });
  const { data: mail } = useQuery({
    queryKey: ["mail", language],
    queryFn: () => ask("GET /api/v1/mail"),
    refetchInterval: refreshMs,
  });
  const retry = useAct(() => ask("POST /api/v1/mail/retry"));
  // Mails wait for all servers together: they are listed once.
  const failed = server === 1 ? (mail?.mails.filter(({ sentence }) => sentence !== undefined) ?? []) : [];
  const problem = mail?.servers.find(({ number }) => number === server)?.sentence;
  // A spare server that is none yet has nothing to try.
  if (server !== 1 && !mail?.servers.some(({ number }) => number === server)) return null;
  return (
    <Stack gap="sm">
      <Group align="flex-end" gap="xs">
        <TextInput
          flex="0 1 320px"
          type="email"
          label={say("mail.trial.to")}
          value={to}
          onChange={(event) => setTo(event.currentTarget.value)}
          maxLength={254}
        />
        <Button
          variant="default"
          leftSection={<IconMail size={18} aria-hidden />}
          loading={isPending}
          disabled={!to.includes("@")}
          onClick={() => mutate()}
        >
          {say("mail.trial.act")}
        </Button>
      </Group>
      <ProblemNotice error={error} />
      {problem !== undefined && !error && (
        <Text role="status">
          <State tone="waiting">{say("mail.server.failing")}</State> {problem}
        </Text>
      )}
      {data !== undefined && !error && <Text role="status">{say("mail.trial.done", { to: data })}</Text>}
      {failed.length > 0 && (
        <>
          <Group gap="xs">
            <Text fw={550}>{say("mail.waiting", { n: failed.length })}</Text>
            <Button variant="default" size="xs" loading={retry.isPending} onClick={() => retry.mutate()}>
              {say("mail.retry")}
            </Button>
          </Group>
          <List size="sm">
            {failed.slice(0, mostShown).map(({ id, to: who, subject, sentence }) => (
              <List.Item key={id}>
                <bdi>{who}</bdi> · <bdi>{subject}</bdi> · {sentence}
              </List.Item>
            ))}
          </List>
        </>
      )}
    </Stack>
  );
}
