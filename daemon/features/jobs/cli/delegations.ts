// Commands `delegation`, which let one user release another user's held jobs.
import { type Context, command, type Lines, noun, text } from "#cli/declare.ts";
import type { DelegationsView } from "../routes/delegations.ts";

export const delegationCommands = noun("delegation", [
  command("add <login> <to>", {
    options: { until: text("cli.option.delegation.until") },
    route: "PUT /api/v1/users/{login}/delegations/{to}",
    input: ({ until }) => ({ until }),
    show: formatDelegations,
  }),
  command("list <login>", { route: "GET /api/v1/users/{login}/delegations", show: formatDelegations }),
  command("remove <login> <to>", {
    route: "DELETE /api/v1/users/{login}/delegations/{to}",
    done: "cli.delegation.removed",
  }),
]);

function formatDelegations({ say, list, date }: Context, { given, received }: DelegationsView): Lines {
  return list([...given, ...received], "delegation.none", [
    ["", (each) => say(given.includes(each) ? "delegation.given" : "delegation.received")],
    ["cli.head.login", "login"],
    ["delegation.until", ({ until, endless }) => (endless ? say("delegation.endless") : date(until))],
  ]);
}
