// Commands `cluster`: the boxes that share one ledger.

import type { Cli, Context, Output, RunCommand } from "../../../cli/context.ts";
import { type Language, say } from "../../../words/index.ts";
import { addHeldPaymentVerbs } from "./held-payments.ts";
import { addInvitationVerbs } from "./invitations.ts";
import { addRemovalVerbs } from "./removal.ts";
import { formatClusterStatus, statusAfterRestart } from "./status.ts";

export const clusterCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command("cluster", say(language, "cli.help.cluster"), (cluster) =>
    [addDemotionVerbs, addRemovalVerbs, addInvitationVerbs, addHeldPaymentVerbs, addGrowthVerbs].reduce(
      (verbs, addVerbs) => addVerbs(verbs, run, language),
      cluster,
    ),
  );

const withBoxName = (y: Cli) => y.positional("name", { type: "string", demandOption: true });

function addGrowthVerbs(cluster: Cli, run: RunCommand, language: Language): Cli {
  return cluster
    .command(
      "init",
      say(language, "cli.help.cluster.init"),
      (y) => y,
      run(async (context) => {
        const { startedAt } = await context.client.call("POST /api/v1/cluster", {});
        return statusAfterRestart(context, startedAt, [say(context.language, "cli.cluster.founded")]);
      }),
    )
    .command(
      "token",
      say(language, "cli.help.cluster.token"),
      (y) =>
        y.option("replaces", {
          type: "string",
          requiresArg: true,
          describe: say(language, "cli.option.replaces"),
        }),
      run(async (context, { replaces }) => createJoinToken(context, replaces)),
    )
    .command(
      "replace <name>",
      say(language, "cli.help.cluster.replace"),
      withBoxName,
      run(async (context, { name }) => createJoinToken(context, name)),
    )
    .command(
      "join <line>",
      say(language, "cli.help.cluster.join"),
      (y) => y.positional("line", { type: "string", demandOption: true }),
      run(async (context, args) => {
        const { startedAt } = await context.client.call("POST /api/v1/cluster/membership", {
          body: { token: args.line },
        });
        return statusAfterRestart(context, startedAt, [say(context.language, "cli.cluster.joined")]);
      }),
    )
    .command(
      "promote <name>",
      say(language, "cli.help.cluster.promote"),
      withBoxName,
      run(async (context, { name }) => {
        const value = await context.client.call("POST /api/v1/cluster/boxes/{box}/vote", {
          params: { box: name },
        });
        return { value, lines: [say(context.language, "cli.cluster.promoted", { name })] };
      }),
    )
    .command(
      "status",
      say(language, "cli.help.cluster.status"),
      (y) => y,
      run(async (context) =>
        formatClusterStatus(context, await context.client.call("GET /api/v1/cluster", {})),
      ),
    )
    .demandCommand(1, say(language, "cli.usage.verb"));
}

function addDemotionVerbs(cluster: Cli, run: RunCommand, language: Language): Cli {
  return cluster
    .command(
      "demote <name>",
      say(language, "cli.help.cluster.demote"),
      withBoxName,
      run(async (context, { name }) => {
        const value = await context.client.call("DELETE /api/v1/cluster/boxes/{box}/vote", {
          params: { box: name },
        });
        return { value, lines: [say(context.language, "cli.cluster.demoted", { name })] };
      }),
    )
    .command(
      "pass-over <name>",
      say(language, "cli.help.cluster.pass-over"),
      withBoxName,
      run(async (context, { name }) => {
        const value = await context.client.call("POST /api/v1/cluster/boxes/{box}/passed-over", {
          params: { box: name },
        });
        return { value, lines: [say(context.language, "cli.cluster.passed-over", { name })] };
      }),
    );
}

async function createJoinToken(context: Context, replaces: string | undefined): Promise<Output> {
  const value = await context.client.call("POST /api/v1/cluster/tokens", {
    body: replaces === undefined ? {} : { replaces },
  });
  const { language } = context;
  const lines = [
    say(language, "cli.cluster.token", { until: context.date(value.until) }),
    `quoin cluster join ${value.token}`,
  ];
  return { value, lines };
}
