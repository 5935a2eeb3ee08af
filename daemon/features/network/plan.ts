// Plans the network: the drop-in files for systemd-networkd and systemd-timesyncd. Pure.
import { isIPv4 } from "node:net";
import { defined } from "../../domain/defined.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";

/** Network settings of an appliance. */
export interface NetworkPlan {
  /** undefined: by DHCP. */
  readonly fixed?: {
    readonly address: string;
    readonly prefix: number;
    readonly gateway?: string;
  };
  /** Tag of the network that the cable carries beside others (IEEE 802.1Q). */
  readonly vlan?: number;
  /** Empty: those that DHCP names. */
  readonly nameServers: readonly string[];
  readonly timeServers: readonly string[];
}

export const linkFile = "quoin.network";
export const timeFile = "quoin-timesyncd.conf";

const mostServers = 4;
/** Names and addresses that may be in a line of these files: nothing that ends the line. */
const host = /^[A-Za-z0-9]([A-Za-z0-9.:-]{0,251}[A-Za-z0-9])?$/;

/** Refuses a plan that cannot work, or would write more than its own lines. */
export function refusesPlan({ fixed, vlan, nameServers, timeServers }: NetworkPlan): Refusal | undefined {
  const wrong = (field: string, detail: string, more = {}): Refusal =>
    refuse("bad-input", { field, detail, ...more });
  if (fixed) {
    if (!isIPv4(fixed.address) || !isHost(fixed.address)) return wrong("address", "ipv4");
    if (!Number.isInteger(fixed.prefix) || fixed.prefix < 8 || fixed.prefix > 30)
      return wrong("prefix", "prefix");
    const { gateway, address, prefix } = fixed;
    if (gateway !== undefined && !isIPv4(gateway)) return wrong("gateway", "ipv4");
    if (
      gateway !== undefined &&
      (networkOf(gateway, prefix) !== networkOf(address, prefix) || gateway === address)
    )
      return wrong("gateway", "other-network");
    if ([0, 2 ** (32 - prefix) - 1].includes(numberOf(address) % 2 ** (32 - prefix)))
      return wrong("address", "ipv4");
  }
  if (vlan !== undefined && (!Number.isInteger(vlan) || vlan < 1 || vlan > 4094))
    return wrong("vlan", "vlan");
  if (nameServers.length > mostServers) return wrong("nameServers", "too-many", { n: mostServers });
  if (timeServers.length > mostServers) return wrong("timeServers", "too-many", { n: mostServers });
  if (nameServers.some((server) => !/^[0-9a-f.:]+$/i.test(server) || !host.test(server)))
    return wrong("nameServers", "ipv4");
  if (timeServers.some((server) => !host.test(server))) return wrong("timeServers", "network-address");
  return undefined;
}

const numberOf = (address: string): number =>
  address.split(".").reduce((sum, part) => sum * 256 + Number(part), 0);
const networkOf = (address: string, prefix: number): number =>
  Math.floor(numberOf(address) / 2 ** (32 - prefix));
/** Not this network, loopback, multicast or reserved (RFC 6890). */
const isHost = (address: string): boolean => !/^(0|127|22[4-9]|23\d|24\d|25\d)\./.test(address);

const head = "# Written by Quoin: changed in its console.\n";

/** systemd.network(5): every wired link of the box. */
export function linkText({ fixed, vlan, nameServers }: NetworkPlan): string {
  const lines = ["[Match]", "Name=en* eth*", "", "[Network]"];
  if (fixed)
    lines.push(
      `Address=${fixed.address}/${fixed.prefix}`,
      ...(fixed.gateway === undefined ? [] : [`Gateway=${fixed.gateway}`]),
    );
  else lines.push("DHCP=yes");
  lines.push(...nameServers.map((server) => `DNS=${server}`));
  if (!fixed && nameServers.length > 0) lines.push("", "[DHCPv4]", "UseDNS=no");
  // The image makes the tagged link of this line (apply-network).
  const tag = vlan === undefined ? "" : `# VLAN=${vlan}\n`;
  return `${head}${tag}${lines.join("\n")}\n`;
}

/** timesyncd.conf(5). */
export const timeText = ({ timeServers }: NetworkPlan): string =>
  timeServers.length === 0 ? head : `${head}[Time]\nNTP=${timeServers.join(" ")}\n`;

/** Reads the plan back from what `linkText` and `timeText` wrote; empty texts: DHCP. */
export function planIn(link: string, time: string): NetworkPlan {
  const values = (text: string, key: string): string[] =>
    text.split("\n").flatMap((line) => (line.startsWith(`${key}=`) ? [line.slice(key.length + 1)] : []));
  const [address, prefix] = values(link, "Address")[0]?.split("/") ?? [];
  const [gateway] = values(link, "Gateway");
  const [vlan] = values(link, "# VLAN").map(Number);
  const fixed =
    address === undefined ? undefined : { address, prefix: Number(prefix), ...defined({ gateway }) };
  return {
    ...defined({ fixed, vlan }),
    nameServers: values(link, "DNS"),
    timeServers: values(time, "NTP")[0]?.split(" ") ?? [],
  };
}

/** Says whether the box is reached the same way under both plans, whatever servers they name. */
export const isSameAddress = (one: NetworkPlan, other: NetworkPlan): boolean =>
  linkText({ ...one, nameServers: [] }) === linkText({ ...other, nameServers: [] });
