// Notice that links back to the setup wizard if it was left unfinished.
import { Alert, Button } from "@mantine/core";
import { IconRoute } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { Link } from "wouter";
import { useWords } from "../../shared/words.tsx";
import { firstRunQuery } from "../system/queries.ts";

export function UnfinishedSetupNotice() {
  const { say } = useWords();
  const { data: run } = useQuery(firstRunQuery);
  if (!run?.open) return null;
  return (
    <Alert color="yellow" icon={<IconRoute aria-hidden />} title={say("first-run.title")}>
      <Button component={Link} href="/admin/first-run" variant="default">
        {say("first-run.link")}
      </Button>
    </Alert>
  );
}
