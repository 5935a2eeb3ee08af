// Form for an appliance's network: automatic or a fixed address, name servers, time servers, a proxy. A new address is confirmed from
// there, or goes back.
import {
  Alert,
  Anchor,
  Button,
  Group,
  NumberInput,
  SegmentedControl,
  SimpleGrid,
  Stack,
  Text,
  TextInput,
} from "@mantine/core";
import { useState } from "react";
import type { NetworkView } from "../../../daemon/features/network/routes/network.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { defined } from "../../shared/defined.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";

const listOf = (typed: string): string[] => typed.split(/[\s,;]+/).filter((each) => each !== "");

/** Field of one line for addresses, without automatic correction. */
const text = (label: string, value: string, set: (value: string) => void, description?: string) => (
  <TextInput
    label={label}
    {...defined({ description })}
    value={value}
    onChange={(event) => set(event.currentTarget.value)}
    maxLength={255}
    spellCheck={false}
    autoCapitalize="none"
    autoComplete="off"
  />
);

interface WholeNumberProps {
  readonly label: string;
  readonly title: string;
  readonly min: number;
  readonly max: number;
  readonly value: number | undefined;
  /** undefined: the field is empty. */
  readonly set: (value: number | undefined) => void;
}

const WholeNumber = ({ value, set, ...shown }: WholeNumberProps) => (
  <NumberInput
    {...shown}
    value={value ?? ""}
    allowDecimal={false}
    onChange={(now) => set(typeof now === "number" ? now : undefined)}
  />
);

const setProxyOfBox = (proxy: string): Promise<unknown> =>
  ask("PATCH /api/v1/settings", { body: { values: { "network.proxy": proxy === "" ? null : proxy } } });

const howToConnect = (say: ReturnType<typeof useWords>["say"]) => [
  { value: "automatic", label: say("network.automatic") },
  { value: "fixed", label: say("network.fixed") },
];

/** Opens with the saved settings; a box on DHCP offers its present address as the fixed one. */
export function NetworkForm({ network }: { readonly network: NetworkView }) {
  const { say } = useWords();
  const { plan, unconfirmed } = network;
  const [first = ""] = network.interfaces
    .flatMap(({ addresses }) => addresses)
    .filter((address) => !address.includes(":"));
  const [addressNow = "", prefixNow = "24"] = first.split("/");
  const [isFixed, setFixed] = useState(plan?.fixed !== undefined);
  const [address, setAddress] = useState(plan?.fixed?.address ?? addressNow);
  const [prefix, setPrefix] = useState(plan?.fixed?.prefix ?? Number(prefixNow));
  const keepPrefix = (typed = prefix): void => setPrefix(typed);
  const [gateway, setGateway] = useState((plan?.fixed ?? network).gateway ?? "");
  const [nameServers, setNameServers] = useState(plan?.nameServers.join(" ") ?? "");
  const [timeServers, setTimeServers] = useState(plan?.timeServers.join(" ") ?? "");
  const [proxy, setProxy] = useState(network.proxy ?? "");
  const [vlan, setVlan] = useState(plan?.vlan);
  const fixed = { address, prefix, ...(gateway.trim() === "" ? {} : { gateway }) };
  const link = { ...(isFixed && { fixed }), ...(vlan !== undefined && { vlan }) };
  const { mutate, data, error, isPending } = useAct(async () => {
    // First, while the box is still where it was.
    if (proxy.trim() !== (network.proxy ?? "")) await setProxyOfBox(proxy.trim());
    const applied = await ask("PUT /api/v1/network", {
      body: { ...link, nameServers: listOf(nameServers), timeServers: listOf(timeServers) },
    });
    return { ...applied, isFixed };
  });
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        mutate();
      }}
    >
      <Stack>
        {unconfirmed !== undefined && !data && !isPending && <Unconfirmed token={unconfirmed} />}
        <SegmentedControl
          aria-label={say("network.how")}
          value={isFixed ? "fixed" : "automatic"}
          onChange={(value) => setFixed(value === "fixed")}
          data={howToConnect(say)}
        />
        {isFixed && (
          <SimpleGrid cols={{ base: 1, xs: 2 }}>
            {text(say("network.address"), address, setAddress)}
            <WholeNumber
              label={say("network.prefix")}
              title={say("network.prefix.hint")}
              min={8}
              max={30}
              value={prefix}
              set={keepPrefix}
            />
            {text(say("network.gateway"), gateway, setGateway)}
          </SimpleGrid>
        )}
        <WholeNumber
          label={say("network.vlan")}
          title={say("network.vlan.hint")}
          min={1}
          max={4094}
          value={vlan}
          set={setVlan}
        />
        {text(say("network.name-servers"), nameServers, setNameServers, say("network.servers.hint"))}
        {text(say("network.time-servers"), timeServers, setTimeServers, say("network.servers.hint"))}
        {text(say("network.proxy"), proxy, setProxy, say("network.proxy.form"))}
        <ProblemNotice error={error} />
        {data && <Applied page={data.confirm?.page} isFixed={data.isFixed} />}
        <Group>
          <Button type="submit" variant="default" loading={isPending}>
            {say("network.apply")}
          </Button>
        </Group>
      </Stack>
    </form>
  );
}

/** Confirms the change, with a link to the page to open at the new address, where there is one. */
function Applied({ page, isFixed }: { readonly page: string | undefined; readonly isFixed: boolean }) {
  const { say } = useWords();
  if (page === undefined) return <Text role="status">{say("network.applied")}</Text>;
  const { origin } = new URL(page);
  return (
    <Alert role="status" color="yellow">
      <Stack gap="xs" align="flex-start">
        <Text fw={600}>{say("network.moved.title")}</Text>
        <Text>{say(isFixed ? "network.moved" : "network.moved.automatic", { address: origin })}</Text>
        <Anchor href={page}>{say("network.moved.link", { address: origin })}</Anchor>
        {!isFixed && <Text size="sm">{say("network.moved.elsewhere")}</Text>}
      </Stack>
    </Alert>
  );
}

/** Offers the confirmation to an administrator who found the box at its new address without the link. */
function Unconfirmed({ token }: { readonly token: string }) {
  const { say } = useWords();
  return (
    <Alert color="yellow">
      <Text fw={600} mb="xs">
        {say("network.unconfirmed")}
      </Text>
      <Button component="a" href={`/admin/here#${token}`}>
        {say("network.keep")}
      </Button>
    </Alert>
  );
}
