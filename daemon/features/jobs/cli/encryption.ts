// Command `plain-printing`: shows who prints without TLS, and allows single devices to.
import { type Context, command, noun, type Output } from "#cli/declare.ts";
import { formatDate } from "#words/format.ts";

export const plainPrintingCommand = noun("plain-printing", [
  command("list", { run: showPlainPrinting }),
  command("allow <address>", {
    route: "PUT /api/v1/plain-printing/devices/{address}",
    done: "cli.plain.allowed",
  }),
  command("remove <address>", {
    route: "DELETE /api/v1/plain-printing/devices/{address}",
    done: "cli.plain.removed",
  }),
]);

async function showPlainPrinting({ client, say, table, language }: Context): Promise<Output> {
  const value = await client.call("GET /api/v1/plain-printing");
  const { allowed, refused, senders, since } = value;
  const lines = [
    ...refused.map(
      ({ address, lastAt }) => `${address}  ${say("plain.refused", { at: formatDate(language, lastAt) })}`,
    ),
    ...allowed.map(
      ({ address, allowedAt }) =>
        `${address}  ${say("plain.allowed", { at: formatDate(language, allowedAt) })}`,
    ),
    say(senders.length === 0 ? "plain.none" : "plain.since", { since: formatDate(language, since) }),
    senders.length > 0 &&
      table(senders, [
        ["plain.user", ({ user }) => user?.login ?? say("plain.nobody")],
        ["plain.address", "address"],
        ["plain.protocol", "protocol"],
        ["plain.queue", "queue"],
        ["plain.jobs", "jobs"],
        ["plain.last", ({ lastAt }) => formatDate(language, lastAt)],
      ]),
  ];
  return { value, lines };
}
