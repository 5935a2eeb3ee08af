// Network and time page. It uses the same panel as the setup wizard.
import { useWords } from "../../shared/words.tsx";
import { PageHead } from "../parts/page-head.tsx";
import { NetworkPanel } from "./network-panel.tsx";
import { Box, Button } from "@mantine/core";
import { Link } from "wouter";

export function NetworkPage() {
  const { say } = useWords();
  return (
    <>
      <PageHead title={say("admin.page.network")}>
        <Button component={Link} href="/admin/certificate" variant="default">
          {say("admin.page.certificate")}
        </Button>
      </PageHead>
      <Box maw={720}>
        <NetworkPanel />
      </Box>
    </>
  );
}
