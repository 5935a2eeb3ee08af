// The user's notifications, opened with the bell. Those that need confirming stay on the page until they are
// confirmed.
import { Alert, Button, Group, Stack, Text } from "@mantine/core";
import { IconInfoCircle } from "@tabler/icons-react";
import { useApiAction } from "#shared/actions.ts";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { SteadyRows } from "#shared/layout/steady-rows.tsx";
import { useApi } from "#shared/queries.ts";
import { AddCreditLink } from "./credit/to-add-credit.tsx";

/** Returns the user's notifications, newest first. */
export const useMessages = () => {
  const { data } = useApi("GET /api/v1/me/messages");
  return data?.messages.toReversed() ?? [];
};

/** Shows the user's notifications: all of them, or only those that the user must confirm having read. */
export function Messages({ all }: { readonly all: boolean }) {
  const { say } = useWords();
  const messages = useMessages();
  const { mutate, error } = useApiAction(
    "DELETE /api/v1/me/messages/{message}",
    (message: string) => ({ params: { message } }),
    { refetch: "awaited" },
  );
  const visible = messages.filter(({ notice }) => all || notice === "confirm");
  return (
    <section role="status" aria-label={say("portal.messages")}>
      <Stack gap="sm">
        {all && messages.length === 0 && <Text c="dimmed">{say("portal.messages.none")}</Text>}
        <SteadyRows>
          {visible.map(({ id, event, notice, sentence }) => (
            <Alert
              key={id}
              color={notice === "confirm" ? "yellow" : "teal"}
              icon={<IconInfoCircle aria-hidden />}
              withCloseButton={notice === "info"}
              closeButtonLabel={say("page.close")}
              onClose={() => mutate(id)}
            >
              <Group justify="space-between">
                <span style={{ wordBreak: "break-word", flex: "1 1 220px" }}>{sentence}</span>
                {event === "credit-low" && <AddCreditLink />}
                {notice === "confirm" && <Button onClick={() => mutate(id)}>{say("told.confirm")}</Button>}
              </Group>
            </Alert>
          ))}
        </SteadyRows>
        <ProblemNotice error={error} />
      </Stack>
    </section>
  );
}
