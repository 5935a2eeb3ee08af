// Links to the pages that need no account: adding a printer and, if the settings allow it, printing as a
// visitor.
import { Anchor, Stack } from "@mantine/core";
import { useWords } from "../languages/words.tsx";
import { useApi } from "../queries.ts";

export function PublicLinks() {
  const { say } = useWords();
  const { data } = useApi("GET /api/v1/visits");
  return (
    <Stack align="center" gap="xs">
      {data?.open && <Anchor href="/guest">{say("visit.title")}</Anchor>}
      <Anchor href="/add">{say("sign-in.add-printer")}</Anchor>
    </Stack>
  );
}
