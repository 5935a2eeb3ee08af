// Leads back to a first run that was left half-way.
import { Alert, Button } from "@mantine/core";
import { IconRoute } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { Link } from "wouter";
import { useWords } from "../../shared/words.tsx";
import { firstRunAsked } from "../system/queries.ts";

export function FirstSteps() {
  const { say } = useWords();
  const { data: run } = useQuery(firstRunAsked);
  if (!run?.open) return null;
  return (
    <Alert color="yellow" icon={<IconRoute aria-hidden />} title={say("first-run.title")}>
      <Button component={Link} href="/admin/first-run" variant="default">
        {say("first-run.link")}
      </Button>
    </Alert>
  );
}
