// Shows the box's network and clock, tests each network service, and offers the settings form if the host
// allows changes.
import { Alert, Button, Group, Stack, Text } from "@mantine/core";
import { useDisclosure } from "@mantine/hooks";
import { IconChevronDown, IconChevronUp, IconInfoCircle } from "@tabler/icons-react";
import type { ReactNode } from "react";
import type { NetworkView } from "#features/network/routes/network.ts";
import { useApiAction } from "#shared/actions.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { Form, SubmitButton, TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Pending, ProblemNotice, StatusBadge } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { Facts } from "../parts/facts.tsx";
import { Section } from "../parts/frame/section.tsx";
import { SettingGroupLink, SettingLink } from "../parts/settings/setting-link.tsx";
import { NetworkAuthority } from "./network-authority.tsx";
import { NetworkForm } from "./network-form.tsx";
import { NetworkHosts } from "./network-hosts.tsx";

/** Refresh interval for the box's time, for use while a person compares it with another clock. */
const clockPollMs = 4_000;

/** With `brief`, shows only the address and clock until the user expands the details. */
export function NetworkPanel({ brief = false }: { readonly brief?: boolean }) {
  const { say } = useWords();
  const { data: network, error } = useApi("GET /api/v1/network", { refetchInterval: clockPollMs });
  const [isExpanded, { toggle }] = useDisclosure(!brief);
  if (!network) return <Pending error={error} height={240} />;
  return (
    <Stack gap="lg">
      <Clock network={network} />
      {brief && (
        <Group>
          <Button
            variant="subtle"
            px={0}
            rightSection={
              isExpanded ? <IconChevronUp size={18} aria-hidden /> : <IconChevronDown size={18} aria-hidden />
            }
            aria-expanded={isExpanded}
            onClick={toggle}
          >
            {say("network.details")}
          </Button>
        </Group>
      )}
      {isExpanded && <Details network={network} />}
    </Stack>
  );
}

function Details({ network }: { readonly network: NetworkView }) {
  const { say } = useWords();
  return (
    <>
      <Section title={say("network.facts")}>
        <NetworkFacts network={network} />
        <SettingGroupLink group="proxy" />
        {!network.mayChange && (
          <Alert color="gray" icon={<IconInfoCircle aria-hidden />}>
            {say("network.fixed.by-system")}
          </Alert>
        )}
      </Section>
      {network.mayChange && (
        <Section title={say("network.how")}>
          <NetworkForm network={network} />
        </Section>
      )}
      <Section title={say("network.authority")} id="authority">
        <NetworkAuthority network={network} />
      </Section>
      <Section title={say("network.hosts")}>
        <NetworkHosts />
      </Section>
      <Section title={say("network.try")}>
        <ServiceTest kind="name" first="example.org" />
        <ServiceTest kind="time" first={network.timeServers[0] ?? "pool.ntp.org"} />
        <ServiceTest
          key={network.proxy}
          kind="proxy"
          first={network.proxy}
          hint={say("network.try.proxy.hint")}
        />
        <ServiceTest kind="authority" />
        <ServiceTest kind="box-name" first={network.publicName} />
        <ServiceTest
          kind="syslog"
          first={network.syslog}
          hint={
            <>
              {say("network.try.syslog.hint")}
              <SettingLink after="network.try.syslog.hint" />
            </>
          }
        />
      </Section>
    </>
  );
}

function NetworkFacts({ network }: { readonly network: NetworkView }) {
  const { say } = useWords();
  const { name, interfaces, gateway, nameServers, searchDomains, timeServers, proxy } = network;
  const none = say("network.none");
  return (
    <Facts
      facts={[
        [say("network.name"), name],
        [say("network.addresses"), interfaces.flatMap(({ addresses }) => addresses).join(", ") || none],
        [say("network.gateway"), gateway ?? none],
        [say("network.name-servers"), nameServers.join(", ") || none],
        [say("network.search-domains"), searchDomains.join(", ") || none],
        [say("network.time-servers"), timeServers.join(", ") || none],
        [say("network.proxy"), proxy ?? none],
      ]}
    />
  );
}

/** Shows the box's IP address and time, and whether its clock is trusted. */
function Clock({ network: { now, zone, clock, interfaces } }: { readonly network: NetworkView }) {
  const { say, date } = useWords();
  const address = interfaces.flatMap(({ addresses }) => addresses)[0]?.replace(/\/.*/, "");
  const action = useApiAction("POST /api/v1/clock/confirmation", () => ({ body: { now: Date.now() } }));
  return (
    <Stack gap="xs">
      <Facts
        facts={[
          [say("network.address"), address ?? say("network.no-address")],
          [say("time.now"), date(now)],
          [say("time.here"), date(Date.now())],
          [say("time.zone"), zone],
        ]}
      />
      {clock.trusted ? (
        <Group gap="xs">
          <StatusBadge tone="ready">{say(`time.by-${clock.by ?? "network"}`)}</StatusBadge>
        </Group>
      ) : (
        <>
          <Text>{say("time.not-trusted")}</Text>
          <Group>
            <ActionButton action={action}>{say("time.confirm")}</ActionButton>
          </Group>
        </>
      )}
      <ProblemNotice error={action.error} />
    </Stack>
  );
}

interface ServiceTestProps {
  readonly kind: "name" | "time" | "proxy" | "authority" | "syslog" | "box-name";
  readonly first?: string | undefined;
  readonly hint?: ReactNode;
}

function ServiceTest({ kind, first = "", hint }: ServiceTestProps) {
  const { say } = useWords();
  const label = say(kind === "proxy" ? "network.proxy" : `network.try.${kind}`);
  const form = useFields({ what: first });
  const { what } = form.values;
  const action = useApiAction(
    "POST /api/v1/network/trial",
    { body: { try: kind, what } },
    { refetch: false },
  );
  const { data } = action;
  return (
    <Form record={kind} action={action} isReady={what.trim() !== ""} gap={0}>
      <Group align="flex-end" gap="xs">
        <TextField
          flex={1}
          label={label}
          description={hint}
          aria-required
          {...form.bind("what")}
          isVerbatim
        />
        <SubmitButton variant="default" aria-label={say("network.try.it", { what: label })}>
          {say("network.try")}
        </SubmitButton>
      </Group>
      {data && (
        <Text mt={6} role="status" className="wraps">
          <StatusBadge tone={data.ok ? "ready" : "needs"}>{data.sentence}</StatusBadge>
        </Text>
      )}
      <ProblemNotice error={action.error} />
    </Form>
  );
}
