// Documents on their way to the box, each with its progress, and those that did not get there with why.
import { Alert, Button, Card, Group, Progress, Stack, Text } from "@mantine/core";
import { IconAlertTriangle } from "@tabler/icons-react";
import { useQueryClient } from "@tanstack/react-query";
import { formatBytes } from "../../daemon/words/format.ts";
import { namedInside } from "../shared/names.ts";
import { useWords, type Words } from "../shared/words.tsx";
import { cancel, forget, type Sending, sendAgain, useSendings } from "./sending.ts";

/** Uploads under way or refused; those that arrived are in the list below. */
export function Sendings() {
  const { say } = useWords();
  const { all, refused } = useSendings();
  return (
    <>
      <div role="status">{refused > 0 && <Text>{say("portal.send.too-many", { n: refused })}</Text>}</div>
      {all
        .toReversed()
        .map((sending) => sending.state.is !== "done" && <OnItsWay key={sending.key} sending={sending} />)}
    </>
  );
}

function OnItsWay({ sending }: { readonly sending: Sending }) {
  const words = useWords();
  const { say } = words;
  const client = useQueryClient();
  const { key, name, state } = sending;
  if (state.is === "sends" || state.is === "waits") {
    const percent = state.is === "sends" ? state.percent : 0;
    return (
      <Card bg="var(--quoin-card)" p="sm" withBorder>
        <Group justify="space-between" wrap="nowrap">
          <Text lineClamp={1} className="figures" style={{ overflowWrap: "anywhere" }}>
            {state.is === "waits"
              ? say("portal.send.next", { name: namedInside(name) })
              : say("portal.send.sending", { name: namedInside(name), percent })}
          </Text>
          <Button variant="default" flex="none" onClick={() => cancel(key)}>
            {say("portal.send.cancel")}
          </Button>
        </Group>
        <Progress
          mt="xs"
          value={percent}
          aria-label={say("portal.send.sending", { name: namedInside(name), percent })}
        />
      </Card>
    );
  }
  const again = state.is === "again" || state.is === "cut" || state.is === "canceled";
  return (
    <Alert
      color={state.is === "again" || state.is === "canceled" ? "yellow" : "red"}
      icon={<IconAlertTriangle aria-hidden />}
      role="alert"
      withCloseButton
      closeButtonLabel={say("page.close")}
      onClose={() => forget(key)}
    >
      <Stack align="flex-start" gap="xs">
        <span style={{ overflowWrap: "anywhere" }}>{sentenceOf(sending, words)}</span>
        {again && (
          <Button variant="default" onClick={() => sendAgain(key, client)}>
            {say("portal.send.again")}
          </Button>
        )}
      </Stack>
    </Alert>
  );
}

function sentenceOf({ name: called, file, state }: Sending, { say, language }: Words): string {
  const name = namedInside(called);
  switch (state.is) {
    case "refused":
      return say("portal.send.refused", { name, sentence: state.error.message });
    case "too-large":
      return say("portal.send.too-large", {
        name,
        size: formatBytes(language, file.size),
        most: formatBytes(language, state.most),
      });
    case "again":
      return say("portal.send.twice", { name });
    case "empty":
      return say("portal.send.empty", { name });
    case "canceled":
      return say("portal.send.canceled", { name });
    default:
      return say("portal.send.cut", { name });
  }
}
