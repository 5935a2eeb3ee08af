// The `sign-in`, `sign-out`, `lock` and `second-factor` commands: manage external sign-in services, sign a user
// out, list and lift locks, and remove a user's second factor.
import { isUserLock, lockKinds } from "../../domain/access/sign-in-lockout.ts";
import { withLogin } from "../../cli/arguments.ts";
import type { Cli, RunCommand } from "../../cli/context.ts";
import { formatTable } from "../../cli/text-columns.ts";
import { type Language, say } from "../../words/index.ts";
import { addSignInSubcommands } from "./cli/sign-in-services.ts";

export const signInCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli
    .command("sign-in", say(language, "cli.help.sign-in"), (signIn) =>
      addSignInSubcommands(signIn, run, language),
    )
    .command(
      "sign-out <login>",
      say(language, "cli.help.sign-out"),
      withLogin,
      run(async (context, { login }) => {
        const value = await context.client.call("DELETE /api/v1/users/{login}/browsers", {
          params: { login },
        });
        return { value, lines: [say(context.language, "sessions.ended", { login })] };
      }),
    )
    .command("lock", say(language, "cli.help.lock"), (lock) => addLockSubcommands(lock, run, language))
    .command("second-factor", say(language, "cli.help.second-factor"), (factor) =>
      factor
        .command(
          "remove <login>",
          say(language, "cli.help.second-factor.remove"),
          withLogin,
          run(async (context, { login }) => {
            const value = await context.client.call("DELETE /api/v1/users/{login}/second-factor", {
              params: { login },
            });
            return { value, lines: [say(context.language, "cli.second-factor-removed", { login })] };
          }),
        )
        .demandCommand(1, say(language, "cli.usage.verb")),
    );

const addLockSubcommands = (lock: Cli, run: RunCommand, language: Language): Cli =>
  lock
    .command(
      "list",
      say(language, "cli.help.lock.list"),
      (y) => y,
      run(async (context) => {
        const value = await context.client.call("GET /api/v1/locks", {});
        const head = (["admin.name", "services.kind", "locks.what", "locks.until"] as const).map((key) =>
          say(context.language, key),
        );
        const rows = value.locks.map(({ name, kind, until }) => [
          name,
          kind,
          say(context.language, `locks.kind.${kind}`),
          context.date(until),
        ]);
        return {
          value,
          lines: rows.length === 0 ? [say(context.language, "locks.none")] : formatTable(head, rows),
        };
      }),
    )
    .command(
      "lift <name>",
      say(language, "cli.help.lock.lift"),
      (y) =>
        y.positional("name", { type: "string", demandOption: true }).option("kind", {
          choices: lockKinds,
          requiresArg: true,
          describe: say(language, "cli.option.lock-kind"),
        }),
      run(async (context, { name, kind }) => {
        const value = await (kind === undefined || isUserLock(kind)
          ? context.client.call("DELETE /api/v1/users/{login}/locks", { params: { login: name } })
          : context.client.call("DELETE /api/v1/locks/{kind}/{name}", { params: { kind, name } }));
        return { value, lines: [say(context.language, "cli.lock-lifted", { name })] };
      }),
    )
    .demandCommand(1, say(language, "cli.usage.verb"));
