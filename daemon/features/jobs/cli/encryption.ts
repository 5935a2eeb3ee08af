// Command `plain-printing`: shows who prints without TLS, and closes or opens plain IPP.
import { type Context, command, noun, type Output } from "#cli/declare.ts";
import { formatDate } from "#words/format.ts";

export const plainPrintingCommand = noun("plain-printing", [
  command("list", { run: showPlainPrinting }),
  command("close", { run: (context) => setPlainIpp(context, false) }),
  command("open", { run: (context) => setPlainIpp(context, true) }),
]);

async function showPlainPrinting({ client, say, table, language }: Context): Promise<Output> {
  const value = await client.call("GET /api/v1/plain-printing");
  const { open, senders, since } = value;
  const lines = [
    say(open ? "plain.open" : "plain.closed"),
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

async function setPlainIpp(context: Context, isOpen: boolean): Promise<Output> {
  const values = { "listen.plainIpp": String(isOpen) };
  await context.client.call("PATCH /api/v1/settings", { body: { values } });
  return showPlainPrinting(context);
}
