// Commands `network`: the place's networks and what each allows, and the servers that the box connects to.
import { type Context, choice, command, flag, noun, type Output, text, usageError } from "#cli/declare.ts";
import {
  type ClientNetwork,
  type EditedNetworks,
  findClientNetwork,
  networkAccesses,
  stickNetworkName,
  withoutImpliedLogins,
} from "#domain/access/place-networks.ts";
import { defined } from "#domain/defined.ts";
import type { NetworksView } from "../routes/place-networks.ts";

const allowsOption = choice(networkAccesses, "cli.option.network-allows");
const loginsOption = flag("cli.option.network-logins");

export const networkCommands = noun("network", [
  command("list", { route: "GET /api/v1/establishment/networks", show: formatNetworks }),
  command("set <name>", {
    options: {
      ranges: text("cli.option.network-ranges").parse((typed) => typed.split(/[\s,]+/).filter(Boolean)),
      allows: allowsOption,
      shared: flag("cli.option.network-shared"),
      logins: loginsOption,
    },
    run: (context, args) =>
      changeNetworks(context, ({ named, loginsElsewhere }) => {
        const before = named.find(({ name }) => name === args.name);
        const {
          name,
          ranges = before?.ranges,
          allows = before?.allows,
          shared = before?.shared ?? false,
          logins = before?.logins ?? loginsElsewhere,
        } = args;
        if (!ranges || !allows) throw usageError("cli.usage.network-new");
        const network = { name, ranges, allows, shared, ...defined({ logins }) };
        return { named: before ? named.with(named.indexOf(before), network) : [...named, network] };
      }),
  }),
  command("remove <name>", {
    run: (context, { name }) =>
      changeNetworks(context, ({ named }) => {
        if (!named.some((each) => each.name === name))
          throw usageError("cli.usage.network-unknown", { name });
        return { named: named.filter((each) => each.name !== name) };
      }),
  }),
  command("elsewhere", {
    options: { allows: allowsOption.required(), logins: loginsOption },
    run: (context, { allows, logins }) =>
      changeNetworks(context, () => ({ elsewhere: allows, ...defined({ loginsElsewhere: logins }) })),
  }),
  command("hosts", {
    route: "GET /api/v1/network/hosts",
    show: ({ list, say }, { hosts }) =>
      list(hosts, "network.hosts.none", [
        ["network.hosts.host", "host"],
        ["network.hosts.port", ({ port, protocol }) => `${port}/${protocol}`],
        [
          "network.hosts.where",
          ({ throughProxy }) => say(throughProxy ? "network.proxy" : "network.hosts.firewall"),
        ],
        ["", ({ purposes }) => purposes.map((purpose) => say(`network.purpose.${purpose}`)).join(", ")],
      ]),
  }),
  command("test <what>", {
    route: "POST /api/v1/network/trial",
    options: {
      try: choice(["proxy", "authority", "name", "time", "syslog"], "cli.option.network-try").required(),
    },
    show: (_, { sentence }) => sentence,
    failed: ({ ok }) => !ok,
  }),
]);

/** Lets the computer that a USB stick names open the console, in place of the one that the last stick named. */
export async function openConsoleTo(context: Context, address: string): Promise<void> {
  const { allows, shared, logins } = findClientNetwork(
    await context.client.call("GET /api/v1/establishment/networks"),
    address,
  );
  if (allows === "console") return;
  await changeNetworks(context, ({ named, loginsElsewhere }) => ({
    named: [
      ...named.filter(({ name }) => name !== stickNetworkName),
      {
        name: stickNetworkName,
        ranges: [address],
        allows: "console",
        shared,
        logins: logins ?? loginsElsewhere ?? false,
      },
    ],
  }));
}

type Networks = Pick<NetworksView, "named" | "elsewhere" | "loginsElsewhere">;

async function changeNetworks(
  context: Context,
  change: (before: EditedNetworks) => Partial<EditedNetworks>,
): Promise<Output> {
  const { client } = context;
  const { version, ...shown } = await client.call("GET /api/v1/establishment/networks");
  const before = withoutImpliedLogins(shown);
  const networks = { ...before, ...change(before) };
  await client.call("PUT /api/v1/establishment", { body: { networks, version } });
  const value = await client.call("GET /api/v1/establishment/networks");
  return { value, lines: formatNetworks(context, value) };
}

function formatNetworks({ list, say }: Context, { named, elsewhere, loginsElsewhere }: Networks) {
  const describe = ({ allows, shared, logins }: ClientNetwork): string =>
    [
      say(`networks.allows.${allows}`),
      ...(shared ? [say("networks.shared")] : []),
      ...(logins ? [] : [say("networks.logins.no")]),
    ].join(" · ");
  return [
    list(named, "cli.no-networks", [
      ["cli.head.name", "name"],
      ["cli.head.address", ({ ranges }) => ranges.join(" ")],
      ["cli.head.allows", describe],
    ]),
    say("cli.networks-elsewhere", {
      allows: describe({ allows: elsewhere, shared: false, logins: loginsElsewhere }),
    }),
  ];
}
