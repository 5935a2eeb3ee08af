// Start page for printing without an account. Choosing a document starts a visitor session and uploads the
// document at once.
import { Anchor, Button, Card, Center, FileButton, Group, Stack, Text, Title } from "@mantine/core";
import { IconPlus } from "@tabler/icons-react";
import { useQueryClient } from "@tanstack/react-query";
import type { SessionView } from "../../daemon/features/sign-in/routes/session.ts";
import { useApiAction } from "../shared/actions.ts";
import { EstablishmentMark } from "../shared/establishment-mark.tsx";
import { LanguageChoice } from "../shared/language-choice.tsx";
import { useApi } from "../shared/queries.ts";
import { ProblemNotice, UnreachableNotice } from "../shared/states.tsx";
import { useWords } from "../shared/words.tsx";
import { buildAcceptAttribute } from "./upload-button.tsx";
import { queueUploads } from "./upload-queue.ts";

export function VisitStartPage({ entered }: { readonly entered: (session: SessionView) => void }) {
  const { say } = useWords();
  const client = useQueryClient();
  const { data, error } = useApi("GET /api/v1/visits");
  const begin = useApiAction("POST /api/v1/visits", (_files: readonly File[]) => ({}), {
    onSuccess: (session, files) => {
      entered(session);
      void queueUploads(files, client);
    },
    refetch: false,
  });
  if (error && !data) return <UnreachableNotice />;
  return (
    <Center mih="100dvh" p="md" component="main">
      <Stack w="100%" maw={420} gap="lg">
        <EstablishmentMark size={56} isStacked />
        <Title order={1} size="h2" ta="center">
          {say("visit.title")}
        </Title>
        <Card bg="var(--quoin-card)" shadow="sm" p="lg">
          <Stack ta="center">
            <Text>{data?.open === false ? say("visit.off") : say("visit.hint")}</Text>
            <ProblemNotice error={begin.error} />
            {data?.open && (
              <FileButton
                onChange={(files) => files.length > 0 && begin.mutate(files)}
                accept={buildAcceptAttribute(data.documentFormats)}
                multiple
              >
                {(props) => (
                  <Button
                    {...props}
                    size="lg"
                    loading={begin.isPending}
                    leftSection={<IconPlus size={20} aria-hidden />}
                  >
                    {say("visit.choose")}
                  </Button>
                )}
              </FileButton>
            )}
          </Stack>
        </Card>
        <Group justify="space-between">
          <Anchor href="/">{say("visit.sign-in")}</Anchor>
          <LanguageChoice />
        </Group>
      </Stack>
    </Center>
  );
}
