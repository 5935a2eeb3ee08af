// Network and time page. It uses the same panel as the setup wizard.
import { useWords } from "../../shared/words.tsx";
import { PageHead } from "../parts/page-head.tsx";
import { NetworkPanel } from "./network-panel.tsx";
import { Box } from "@mantine/core";
import { LinkButton } from "../../shared/links.tsx";

export function NetworkPage() {
  const { say } = useWords();
  return (
    <>
      <PageHead>
        <LinkButton href="/admin/certificate">{say("admin.page.certificate")}</LinkButton>
      </PageHead>
      <Box maw={720}>
        <NetworkPanel />
      </Box>
    </>
  );
}
