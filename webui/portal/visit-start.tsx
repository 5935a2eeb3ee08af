// Start page for printing without an account. Choosing a document starts a visitor session and uploads the
// document at once.
import { Anchor, Button, Card, Center, FileButton, Group, Stack, Text, Title } from "@mantine/core";
import { IconPlus } from "@tabler/icons-react";
import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import type { SessionView } from "../../daemon/features/sign-in/routes/session.ts";
import { callApi } from "../shared/api.ts";
import { EstablishmentMark } from "../shared/establishment-mark.tsx";
import { LanguageChoice } from "../shared/language-choice.tsx";
import { ProblemNotice, UnreachableNotice } from "../shared/states.tsx";
import { useWords } from "../shared/words.tsx";
import { buildAcceptAttribute } from "./upload-button.tsx";
import { queueUploads } from "./upload-queue.ts";

export function VisitStartPage({ entered }: { readonly entered: (session: SessionView) => void }) {
  const { say } = useWords();
  const client = useQueryClient();
  const { data, error, refetch } = useQuery({
    queryKey: ["visits"],
    queryFn: () => callApi("GET /api/v1/visits"),
  });
  const begin = useMutation({
    mutationFn: (_files: readonly File[]) => callApi("POST /api/v1/visits"),
    onSuccess: (session, files) => {
      entered(session);
      void queueUploads(files, client);
    },
  });
  if (error && !data) return <UnreachableNotice again={() => void refetch()} />;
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
