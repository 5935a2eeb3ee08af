// Beginning of a visit without an account: a document is chosen, and is on its way at once.
import { Anchor, Button, Card, Center, FileButton, Group, Stack, Text, Title } from "@mantine/core";
import { IconPlus } from "@tabler/icons-react";
import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import type { SessionView } from "../../daemon/features/sign-in/routes/session.ts";
import { ask } from "../shared/api.ts";
import { LanguageChoice } from "../shared/language-choice.tsx";
import { Mark } from "../shared/mark.tsx";
import { Lost, ProblemNotice } from "../shared/states.tsx";
import { useWords } from "../shared/words.tsx";
import { accepted } from "./send-button.tsx";
import { add } from "./sending.ts";

export function VisitStart({ entered }: { readonly entered: (session: SessionView) => void }) {
  const { say } = useWords();
  const client = useQueryClient();
  const { data, error, refetch } = useQuery({
    queryKey: ["visits"],
    queryFn: () => ask("GET /api/v1/visits"),
  });
  const begin = useMutation({
    mutationFn: (_files: readonly File[]) => ask("POST /api/v1/visits"),
    onSuccess: (session, files) => {
      entered(session);
      add(files, undefined, client);
    },
  });
  if (error && !data) return <Lost again={() => void refetch()} />;
  return (
    <Center mih="100dvh" p="md" component="main">
      <Stack w="100%" maw={420} gap="lg">
        <Group c="teal" gap="sm" wrap="nowrap" justify="center">
          <Mark size={36} />
          <Title order={1} size="h2" c="var(--mantine-color-text)">
            {say("visit.title")}
          </Title>
        </Group>
        <Card bg="var(--quoin-card)" shadow="sm" p="lg">
          <Stack ta="center">
            <Text>{data?.open === false ? say("visit.off") : say("visit.hint")}</Text>
            <ProblemNotice error={begin.error} />
            {data?.open && (
              <FileButton
                onChange={(files) => files.length > 0 && begin.mutate(files)}
                accept={accepted(data.documentFormats)}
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
