// Page for existing print servers: either redirect their queues through the box, or only count their pages.
import { Stack, Text, Title } from "@mantine/core";
import type { ReactNode } from "react";
import { CopyField } from "../../shared/copy-field.tsx";
import { useApi } from "../../shared/queries.ts";
import { useWords } from "../../shared/words.tsx";
import { PageHead } from "../parts/page-head.tsx";
import { CountedPrints } from "./counted-prints.tsx";
import { WindowsServer } from "./windows-server.tsx";

export function PrintServersPage() {
  const { say } = useWords();
  return (
    <>
      <PageHead title={say("admin.page.print-servers")} hint={say("print-servers.hint")} />
      <Stack gap="xl" maw={960}>
        <Part title={say("print-servers.linux")} hint={say("print-servers.linux.hint")}>
          <CupsCommands />
        </Part>
        <Part title={say("print-servers.windows")}>
          <WindowsServer />
        </Part>
        <Part title={say("print-servers.counted")} hint={say("print-servers.counted.hint")}>
          <CountedPrints />
        </Part>
      </Stack>
    </>
  );
}

/**
 * Shows the commands to run as root on the CUPS server. If no public authority signed the box's certificate,
 * the commands include that certificate's fingerprint.
 */
function CupsCommands() {
  const { say } = useWords();
  const isSecure = location.protocol === "https:";
  const { data } = useApi("GET /api/v1/certificate", { enabled: isSecure });
  const fingerprint = isSecure && data?.inForce?.end !== "public" ? data?.inForce?.fingerprint : undefined;
  const boxOptions = `--box ${location.origin} --token KEY${fingerprint === undefined ? "" : ` --fingerprint ${fingerprint}`}`;
  return (
    <>
      <CopyField label={say("print-servers.command.list")} value="quoin print-server list" />
      <CopyField
        label={say("print-servers.command.redirect")}
        value={`quoin print-server redirect --all ${boxOptions}`}
      />
      <CopyField
        label={say("print-servers.command.undo")}
        value={`quoin print-server undo --all ${boxOptions}`}
      />
    </>
  );
}

function Part({
  title,
  hint,
  children,
}: {
  readonly title: string;
  readonly hint?: string;
  readonly children: ReactNode;
}) {
  return (
    <Stack component="section" gap="sm">
      <Title order={2} size="h4">
        {title}
      </Title>
      {hint !== undefined && <Text c="dimmed">{hint}</Text>}
      {children}
    </Stack>
  );
}
