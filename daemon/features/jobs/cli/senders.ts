// Commands `sender`: the names that claims have taught, and the addresses that earlier releases marked as shared.
import { type Context, command, noun, type Output } from "#cli/declare.ts";

export const senderCommands = noun("sender", [
  command("names <login>", {
    route: "GET /api/v1/users/{login}/taught-names",
    show: ({ list, say }, { names }) =>
      list(names, "sender.names.none", [
        ["ID", "id"],
        ["cli.head.name", "named"],
        ["cli.head.address", "address"],
        ["cli.head.since", { date: "at" }],
        [
          "cli.head.state",
          ({ state }) => say(`sender.names.state.${state === "active" ? state : "with-page"}`),
        ],
      ]),
  }),
  command("forget <login> <id>", {
    route: "DELETE /api/v1/users/{login}/taught-names/{id}",
    done: "cli.sender.forgotten",
  }),
  command("addresses", {
    route: "GET /api/v1/shared-addresses",
    show: ({ list, say }, { addresses }) =>
      list(addresses, "cli.sender.no-addresses", [
        ["cli.head.address", "address"],
        ["cli.head.since", { date: "since" }],
        [
          "cli.head.state",
          ({ shared }) => say(shared ? "networks.noticed.shared" : "networks.noticed.private"),
        ],
      ]),
  }),
  command("private <address>", { run: (context, { address }) => correctAddress(context, address, false) }),
  command("shared <address>", { run: (context, { address }) => correctAddress(context, address, true) }),
]);

async function correctAddress({ client, say }: Context, address: string, shared: boolean): Promise<Output> {
  const value = await client.call("PUT /api/v1/shared-addresses/{address}", {
    params: { address },
    body: { shared },
  });
  return { value, lines: [say(shared ? "cli.sender.shared" : "cli.sender.private", { address })] };
}
