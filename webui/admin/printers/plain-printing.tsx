// Section of the queues page: who still prints without encryption.
import { Box, Table, Text } from "@mantine/core";
import type { PlainPrintingView } from "#features/jobs/routes/encryption.ts";
import { useWords } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { Section } from "../parts/frame/section.tsx";
import { Allowed } from "../parts/permissions.tsx";
import { SettingLink } from "../parts/settings/setting-link.tsx";

export function PlainPrinting() {
  const { say, when } = useWords();
  const { data } = useApi("GET /api/v1/plain-printing");
  if (!data?.tls) return null;
  const { open, senders } = data;
  return (
    <Section title={say("plain.title")} id="plain">
      <Text>{say(open ? "plain.open" : "plain.closed")}</Text>
      <Text>{say(senders.length === 0 ? "plain.none" : "plain.since", { since: when(data.since) })}</Text>
      {senders.length > 0 && <SenderTable senders={senders} />}
      <Allowed to="settings.change">
        <Hint>
          {open && say("plain.close.hint")}
          <SettingLink after="plain.close.hint" />
        </Hint>
      </Allowed>
    </Section>
  );
}

const columns = ["user", "address", "protocol", "queue", "jobs", "last"] as const;

/** A plain table: a second `DataTable` would share its filter and order with the list of queues. */
function SenderTable({ senders }: Pick<PlainPrintingView, "senders">) {
  const { say, when } = useWords();
  return (
    <Box
      component="section"
      aria-label={say("plain.user")}
      tabIndex={0}
      mah={360}
      style={{ overflow: "auto" }}
    >
      <Table
        style={{ whiteSpace: "nowrap" }}
        data={{
          head: columns.map((column) => say(`plain.${column}`)),
          body: senders.map(({ user, address, protocol, queue, jobs, lastAt }) => [
            user?.name || user?.login || say("plain.nobody"),
            address,
            protocol,
            queue,
            jobs,
            when(lastAt),
          ]),
        }}
      />
    </Box>
  );
}
