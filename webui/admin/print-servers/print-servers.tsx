// Page of print servers that are there already: their queues print through the box, or their pages are counted.
import { Stack, Text, Title } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { ask } from "../../shared/api.ts";
import { Copied } from "../../shared/copied.tsx";
import { useWords } from "../../shared/words.tsx";
import { PageHead } from "../parts/page-head.tsx";
import { CountedPrints } from "./counted-prints.tsx";
import { WindowsServer } from "./windows-server.tsx";

export function PrintServers() {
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

/** Commands for the server's root. The fingerprint is there where the box signed its certificate itself. */
function CupsCommands() {
  const { say } = useWords();
  const isSecure = location.protocol === "https:";
  const { data } = useQuery({
    queryKey: ["certificate"],
    queryFn: () => ask("GET /api/v1/certificate"),
    enabled: isSecure,
  });
  const shown = isSecure && data?.inForce?.end !== "public" ? data?.inForce?.fingerprint : undefined;
  const box = `--box ${location.origin} --token KEY${shown === undefined ? "" : ` --fingerprint ${shown}`}`;
  return (
    <>
      <Copied label={say("print-servers.command.list")} value="quoin print-server list" />
      <Copied
        label={say("print-servers.command.redirect")}
        value={`quoin print-server redirect --all ${box}`}
      />
      <Copied label={say("print-servers.command.undo")} value={`quoin print-server undo --all ${box}`} />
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
