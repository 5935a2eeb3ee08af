// Commands `card`, `code`, `pin` and `password`, which set users' credentials. The box stores only hashes and
// never shows them.
import { command, noun } from "#cli/declare.ts";
import { promptLine } from "#cli/input.ts";
import { onlyIfSet } from "#cli/options.ts";
import { untilOption } from "#cli/until.ts";
import { reportChange } from "./users.ts";

export const credentialCommands = [
  noun("card", [
    command("add <login> <number>", {
      options: { until: untilOption, replace: onlyIfSet("cli.option.replace-cards") },
      route: "POST /api/v1/users/{login}/cards",
      show: reportChange("cli.card-added"),
    }),
    command("remove <login> <number>", {
      route: "POST /api/v1/users/{login}/cards/remove",
      show: reportChange("cli.card-removed"),
    }),
    command("confirm <login>", {
      route: "POST /api/v1/users/{login}/confirmation",
      show: reportChange("cli.cards-confirmed"),
    }),
  ]),
  noun("code", [
    command("set <login> <code>", {
      help: "cli.help.code",
      route: "PUT /api/v1/users/{login}/code",
      show: reportChange("cli.code-set"),
    }),
  ]),
  noun("pin", [
    command("set <login> <pin>", {
      help: "cli.help.pin",
      route: "PUT /api/v1/users/{login}/pin",
      show: reportChange("cli.pin-set"),
    }),
  ]),
  noun("password", [
    command("set <login>", {
      help: "cli.help.password",
      route: "PUT /api/v1/users/{login}/password",
      input: async ({ login }, context) => ({
        password: await promptLine(context, context.say("cli.password-ask", { login })),
      }),
      show: reportChange("cli.password-set"),
    }),
  ]),
];
