// Section of the queues page: the devices that cannot encrypt, and who still prints without.
import { Box, Button, Group, Stack, Table, Text } from "@mantine/core";
import type { ReactNode } from "react";
import type { PlainPrintingView } from "#features/jobs/routes/encryption.ts";
import { useApiAction } from "#shared/actions.ts";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, ProblemNotice } from "#shared/layout/states.tsx";
import { SteadyRows } from "#shared/layout/steady-rows.tsx";
import { useApi } from "#shared/queries.ts";
import { Section } from "../parts/frame/section.tsx";
import { Allowed } from "../parts/permissions.tsx";

export function PlainPrinting() {
  const { say, when } = useWords();
  const { data } = useApi("GET /api/v1/plain-printing");
  const toInput = (address: string) => ({ params: { address } });
  const allow = useApiAction("PUT /api/v1/plain-printing/devices/{address}", toInput);
  const remove = useApiAction("DELETE /api/v1/plain-printing/devices/{address}", toInput);
  if (!data?.tls) return null;
  const { allowed, refused, senders } = data;
  // A task may name a device that another box has refused.
  const named = new URLSearchParams(location.search).get("device");
  const isListed = [...allowed, ...refused].some(({ address }) => address === named);
  const toButton = (address: string, act: "allow" | "ignore" | "remove") => (
    <Button
      variant="default"
      size="xs"
      aria-label={`${say(`plain.${act}`)} ${address}`}
      onClick={() => (act === "allow" ? allow : remove).mutate(address)}
    >
      {say(`plain.${act}`)}
    </Button>
  );
  return (
    <Section title={say("plain.title")} id="plain">
      <Hint>{say("plain.hint")}</Hint>
      {named && !isListed && remove.isIdle && (
        <DeviceLine address={named} sentence={say("plain.named")}>
          {toButton(named, "allow")}
        </DeviceLine>
      )}
      <SteadyRows>
        {refused.map(({ address, lastAt }) => (
          <DeviceLine key={address} address={address} sentence={say("plain.refused", { at: when(lastAt) })}>
            {toButton(address, "allow")}
            {toButton(address, "ignore")}
          </DeviceLine>
        ))}
      </SteadyRows>
      {allowed.length > 0 && (
        <Stack gap="xs" mah={360} style={{ overflow: "auto" }}>
          <SteadyRows>
            {allowed.map(({ address, allowedAt }) => (
              <DeviceLine
                key={address}
                address={address}
                sentence={say("plain.allowed", { at: when(allowedAt) })}
              >
                {toButton(address, "remove")}
              </DeviceLine>
            ))}
          </SteadyRows>
        </Stack>
      )}
      <ProblemNotice error={allow.error ?? remove.error} />
      <Text>{say(senders.length === 0 ? "plain.none" : "plain.since", { since: when(data.since) })}</Text>
      {senders.length > 0 && <SenderTable senders={senders} />}
    </Section>
  );
}

interface DeviceLineProps {
  readonly address: string;
  readonly sentence: string;
  readonly children: ReactNode;
}

function DeviceLine({ address, sentence, children }: DeviceLineProps) {
  return (
    <Group justify="space-between" wrap="nowrap">
      <div>
        <Text className="figures wraps">{address}</Text>
        <Hint>{sentence}</Hint>
      </div>
      <Allowed to="settings.change">
        <Group gap="xs" wrap="nowrap" flex="none">
          {children}
        </Group>
      </Allowed>
    </Group>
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
