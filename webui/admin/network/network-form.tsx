// Form for an appliance's network: DHCP or a fixed address, name servers and time servers. A new
// address is rolled back unless it is confirmed from that address.
import {
  Alert,
  Anchor,
  Button,
  SegmentedControl,
  SimpleGrid,
  Stack,
  Text,
  TextInput,
  type TextInputProps,
} from "@mantine/core";
import type { NetworkView } from "#features/network/routes/network.ts";
import { useAction } from "#shared/actions.ts";
import { callApi } from "#shared/api.ts";
import { type Fields, useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot, verbatim } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { maxLengthOf } from "#shared/limits.ts";
import { CountInput } from "../parts/inputs/count-input.tsx";
import { splitList } from "../parts/lists/split-list.ts";
import { useHostCheck } from "../parts/settings/uncovered-hosts.tsx";

interface NetworkValues {
  readonly isFixed: boolean;
  readonly address: string;
  readonly prefix: number;
  readonly gateway: string;
  readonly nameServers: string;
  readonly searchDomains: string;
  readonly timeServers: string;
  readonly vlan: number | undefined;
}

/** One-line field for addresses, without autocorrection. */
const AddressInput = (props: TextInputProps) => (
  <TextInput {...props} maxLength={maxLengthOf("PUT /api/v1/network", "fixed.address")} {...verbatim} />
);

/**
 * Network form, prefilled with the saved settings. On DHCP, the current address is suggested as the fixed
 * one.
 */
export function NetworkForm({ network }: { readonly network: NetworkView }) {
  const { say, optionsOf } = useWords();
  const { plan, unconfirmed } = network;
  const [currentCidr = ""] = network.interfaces
    .flatMap(({ addresses }) => addresses)
    .filter((address) => !address.includes(":"));
  const [currentAddress = "", currentPrefix = "24"] = currentCidr.split("/");
  const form = useFields<NetworkValues>({
    isFixed: plan?.fixed !== undefined,
    address: plan?.fixed?.address ?? currentAddress,
    prefix: plan?.fixed?.prefix ?? Number(currentPrefix),
    gateway: (plan?.fixed ?? network).gateway ?? "",
    nameServers: plan?.nameServers.join(" ") ?? "",
    searchDomains: plan?.searchDomains?.join(" ") ?? "",
    timeServers: plan?.timeServers.join(" ") ?? "",
    vlan: plan?.vlan,
  });
  const { isFixed, address, prefix, gateway, nameServers, searchDomains, timeServers, vlan } = form.values;
  const fixed = { address, prefix, ...(gateway.trim() === "" ? {} : { gateway }) };
  const hostCheck = useHostCheck(isFixed && address !== currentAddress ? address : "");
  const link = { ...(isFixed && { fixed }), ...(vlan !== undefined && { vlan }) };
  const apply = useAction(async () => {
    const applied = await callApi("PUT /api/v1/network", {
      body: {
        ...link,
        nameServers: splitList(nameServers),
        searchDomains: splitList(searchDomains),
        timeServers: splitList(timeServers),
      },
    });
    return { ...applied, isFixed };
  });
  const { data } = apply;
  return (
    <Form action={apply} onSubmit={() => hostCheck.submit(() => apply.mutate())}>
      {unconfirmed !== undefined && !data && !apply.isPending && <UnconfirmedNotice token={unconfirmed} />}
      <SegmentedControl
        aria-label={say("network.how")}
        value={isFixed ? "fixed" : "automatic"}
        onChange={(value) => chooseAddressMode(form, network, value === "fixed")}
        data={optionsOf("network", ["automatic", "fixed"])}
      />
      {isFixed && <FixedAddressFields form={form} />}
      <CountInput
        label={say("network.vlan")}
        title={say("network.vlan.hint")}
        min={1}
        max={4094}
        {...form.bind("vlan")}
      />
      <ServerFields form={form} />
      {hostCheck.notice}
      {data && <AppliedNotice page={data.confirm?.page} isFixed={data.isFixed} />}
      <FormFoot
        variant="default"
        loading={apply.isPending || hostCheck.isChecking}
        label={say(hostCheck.isWarning ? "admin.certificate.outside.save" : "network.apply")}
      />
    </Form>
  );
}

/**
 * With a fixed address DHCP tells the box nothing, so the name settings that it last gave are proposed in empty
 * fields.
 */
function chooseAddressMode(form: Fields<NetworkValues>, network: NetworkView, isFixed: boolean): void {
  form.setFieldValue("isFixed", isFixed);
  for (const field of ["nameServers", "searchDomains"] as const) {
    if (network.plan?.[field]?.length) continue;
    // A link-local server, whose address names an interface, is announced by the router in any case.
    const proposed = network[field].filter((each) => !each.includes("%")).join(" ");
    if (form.values[field] === (isFixed ? "" : proposed)) form.setFieldValue(field, isFixed ? proposed : "");
  }
}

function FixedAddressFields({ form }: { readonly form: Fields<NetworkValues> }) {
  const { say } = useWords();
  const { prefix } = form.values;
  return (
    <SimpleGrid cols={{ base: 1, xs: 2 }}>
      <AddressInput label={say("network.address")} {...form.getInputProps("address")} />
      <CountInput
        label={say("network.prefix")}
        title={say("network.prefix.hint")}
        min={8}
        max={30}
        value={prefix}
        change={(typed = prefix) => form.setFieldValue("prefix", typed)}
      />
      <AddressInput label={say("network.gateway")} {...form.getInputProps("gateway")} />
    </SimpleGrid>
  );
}

/** Fields for the name servers, the search domains and the time servers. */
function ServerFields({ form }: { readonly form: Fields<NetworkValues> }) {
  const { say, labelled } = useWords();
  return (
    <>
      <AddressInput
        label={say("network.name-servers")}
        description={say("network.servers.hint")}
        {...form.getInputProps("nameServers")}
      />
      <AddressInput {...labelled("network.search-domains")} {...form.getInputProps("searchDomains")} />
      <AddressInput
        label={say("network.time-servers")}
        description={say("network.servers.hint")}
        {...form.getInputProps("timeServers")}
      />
    </>
  );
}

/**
 * Reports that the change was applied and, if the address changed, links to the confirmation page at the new
 * address.
 */
function AppliedNotice({ page, isFixed }: { readonly page: string | undefined; readonly isFixed: boolean }) {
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

/**
 * Lets an administrator confirm the new network address if they reached the box there without using the
 * confirmation link.
 */
function UnconfirmedNotice({ token }: { readonly token: string }) {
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
