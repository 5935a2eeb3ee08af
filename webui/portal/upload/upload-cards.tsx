// Shows running uploads with their progress, and failed ones with the reason.
import { Alert, Button, Card, Group, Progress, Stack, Text } from "@mantine/core";
import { IconAlertTriangle } from "@tabler/icons-react";
import { useQueryClient } from "@tanstack/react-query";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { isolateName } from "#shared/names.ts";
import { cancelUpload, dismissUpload, retryUpload, type Upload, useUploads } from "./upload-queue.ts";

/** Lists unfinished and failed uploads. Finished ones appear in the job list instead. */
export function UploadCards() {
  const { say } = useWords();
  const { all, refused } = useUploads();
  return (
    <>
      <div role="status">{refused > 0 && <Text>{say("portal.send.too-many", { n: refused })}</Text>}</div>
      {all
        .toReversed()
        .map((upload) => upload.state.is !== "done" && <UploadCard key={upload.key} sending={upload} />)}
    </>
  );
}

function UploadCard({ sending }: { readonly sending: Upload }) {
  const words = useWords();
  const { say } = words;
  const client = useQueryClient();
  const { key, name, state } = sending;
  if (state.is === "sends" || state.is === "waits") {
    const percent = state.is === "sends" ? state.percent : 0;
    return (
      <Card p="sm" withBorder>
        <Group justify="space-between" wrap="nowrap">
          <Text lineClamp={1} className="figures wraps">
            {state.is === "waits"
              ? say("portal.send.next", { name: isolateName(name) })
              : say("portal.send.sending", { name: isolateName(name), percent })}
          </Text>
          <Button variant="default" flex="none" onClick={() => cancelUpload(key)}>
            {say("portal.send.cancel")}
          </Button>
        </Group>
        <Progress
          mt="xs"
          value={percent}
          aria-label={say("portal.send.sending", { name: isolateName(name), percent })}
        />
      </Card>
    );
  }
  const canRetry = state.is === "again" || state.is === "cut" || state.is === "canceled";
  return (
    <Alert
      color={state.is === "again" || state.is === "canceled" ? "yellow" : "red"}
      icon={<IconAlertTriangle aria-hidden />}
      role="alert"
      withCloseButton
      closeButtonLabel={say("page.close")}
      onClose={() => dismissUpload(key)}
    >
      <Stack align="flex-start" gap="xs">
        <span className="wraps">{describeFailure(sending, words)}</span>
        {canRetry && (
          <Button variant="default" onClick={() => retryUpload(key, client)}>
            {say("portal.send.again")}
          </Button>
        )}
      </Stack>
    </Alert>
  );
}

function describeFailure({ name: fileName, file, state }: Upload, { say, fileSize }: Words): string {
  const name = isolateName(fileName);
  switch (state.is) {
    case "refused":
      return say("portal.send.refused", { name, sentence: state.error.message });
    case "too-large":
      return say("portal.send.too-large", {
        name,
        size: fileSize(file.size),
        most: fileSize(state.most),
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
