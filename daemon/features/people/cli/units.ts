// Commands `group`, `department`, `activity` and `site`, which all have the same subcommands.

import type { Cli, Context, Output, RunCommand } from "../../../cli/context.ts";
import { withWords } from "../../../cli/parsing.ts";
import { formatPairs, formatTable } from "../../../cli/text-columns.ts";
import { defined } from "../../../domain/defined.ts";
import type { UnitKind } from "../../../domain/organisational-unit.ts";
import { type Language, say } from "../../../words/index.ts";
import type { UnitDetails, UnitView } from "../routes/units.ts";
import type { UserView } from "../routes/users.ts";

const nouns = { group: "groups", department: "departments", activity: "activities", site: "sites" } as const;

/** Maximum number of members that `show` lists. */
const maxShownMembers = 1000;

export const unitCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  (["group", "department", "activity", "site"] as const).reduce(
    (before, kind) =>
      before.command([kind, nouns[kind]], say(language, `cli.help.${kind}`), (unit) =>
        unitVerbs(unit, run, { kind, language }),
      ),
    cli,
  );

const withName = (y: Cli) => y.positional("name", { type: "string", demandOption: true });
const withPeople = (y: Cli) => withWords(withName(y), "logins");

const unitVerbs = (
  unit: Cli,
  run: RunCommand,
  { kind, language }: { readonly kind: UnitKind; readonly language: Language },
): Cli =>
  unit
    .command(
      "list",
      say(language, "cli.help.unit.list"),
      (y) => y,
      run(async (context) => {
        const { units } = await context.client.call(`GET /api/v1/${nouns[kind]}` as "GET /api/v1/groups", {
          query: { limit: 1000 },
        });
        return { value: { units }, lines: formatUnitTable(context, units) };
      }),
    )
    .command(
      "show <name>",
      say(language, "cli.help.unit.show"),
      withName,
      run(async (context, { name }) => {
        const found = await context.client.call(
          `GET /api/v1/${nouns[kind]}/{name}` as "GET /api/v1/groups/{name}",
          { params: { name } },
        );
        const { users } = await context.client.call("GET /api/v1/users", {
          query: { limit: maxShownMembers, [kind]: name },
        });
        return {
          value: { ...found, users },
          lines: [...formatUnitDetails(context, found), ...formatMembers(users)],
        };
      }),
    )
    .command(
      "set <name>",
      say(language, "cli.help.unit.set"),
      (y) =>
        withName(y)
          .option("title", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.unit.title"),
          })
          .option("comment", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.unit.comment"),
          })
          .option("manager", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.unit.manager"),
          })
          .option("closed", { type: "boolean", describe: say(language, "cli.option.unit.closed") })
          .option("zone", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.unit.zone"),
          }),
      run(async (context, { name, title, comment, manager, closed, zone }) => {
        const saved = await context.client.call(
          `PUT /api/v1/${nouns[kind]}/{name}` as "PUT /api/v1/sites/{name}",
          {
            params: { name },
            body: {
              ...defined({ title, comment, manager, closed, zone }),
            },
          },
        );
        return { value: saved, lines: [say(context.language, "cli.unit.set", { name })] };
      }),
    )
    .command(
      "add <name> <logins..>",
      say(language, "cli.help.unit.add"),
      withPeople,
      run((context, { name, logins }) => changeMembers(context, { act: "join", kind, unit: name }, logins)),
    )
    .command(
      "remove <name> [logins..]",
      say(language, "cli.help.unit.remove"),
      withPeople,
      run(async (context, { name, logins }) => {
        if (logins.length > 0) return changeMembers(context, { act: "leave", kind, unit: name }, logins);
        const path = `DELETE /api/v1/${nouns[kind]}/{name}` as "DELETE /api/v1/groups/{name}";
        const value = await context.client.call(path, { params: { name } });
        return { value, lines: [say(context.language, "cli.removed", { name })] };
      }),
    )
    .demandCommand(1, say(language, "cli.usage.verb"));

interface Membership {
  readonly act: "join" | "leave";
  readonly kind: UnitKind;
  readonly unit: string;
}

async function changeMembers(
  context: Context,
  membership: Membership,
  logins: readonly string[],
): Promise<Output> {
  const { client, language } = context;
  const users: string[] = [];
  for (const login of logins)
    users.push((await client.call("GET /api/v1/users/{login}", { params: { login } })).id);
  const value = await client.call("POST /api/v1/users/acts", {
    body: { users, what: membership },
    once: context.newKey(),
  });
  const done = say(language, membership.act === "join" ? "unit.joined" : "unit.left", {
    n: value.done.length,
    unit: membership.unit,
  });
  return {
    value,
    lines: [done, ...value.failed.map(({ name, sentence }) => `${name}: ${sentence}`)],
    code: value.failed.length > 0 ? 1 : 0,
  };
}

function formatUnitTable({ language }: Context, units: readonly UnitView[]): string[] {
  if (units.length === 0) return [say(language, "cli.unit.none")];
  const heads = ["unit.name", "unit.title", "unit.members", "unit.manager"] as const;
  return formatTable(
    heads.map((head) => say(language, head)),
    units.map(({ name, title = "", members, manager }) => [
      name,
      title,
      String(members),
      manager?.login ?? "",
    ]),
    ["left", "left", "right", "left"],
  );
}

function formatUnitDetails({ language }: Context, unit: UnitDetails): string[] {
  const { name, title, comment, manager, source, zone, members, prices } = unit;
  const fact = (key: "title" | "comment" | "manager" | "source" | "zone", value: string | undefined) =>
    value === undefined ? undefined : ([say(language, `unit.${key}`), value] as const);
  return formatPairs([
    [say(language, "unit.name"), name],
    fact("title", title),
    fact("comment", comment),
    fact("manager", manager?.login),
    fact("source", source),
    fact("zone", zone),
    unit.closed ? [say(language, "unit.closed"), say(language, "cli.yes")] : undefined,
    [say(language, "unit.members"), String(members)],
    ...prices.map(
      ({ price, permille }) => [say(language, "unit.prices"), `${price} × ${permille / 1000}`] as const,
    ),
  ]);
}

const formatMembers = (users: readonly UserView[]): string[] =>
  users.map(({ login, name }) => (login === name ? login : `${login}  ${name}`));
