// Network and time page. It uses the same panel as the setup wizard.

import { Box } from "@mantine/core";
import { useWords } from "#shared/languages/words.tsx";
import { LinkButton } from "#shared/links.tsx";
import { PageHead } from "../parts/frame/page-head.tsx";
import { NetworkPanel } from "./network-panel.tsx";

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
