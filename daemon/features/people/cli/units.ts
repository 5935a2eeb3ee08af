// Commands `group`, `department`, `activity` and `site`, which all have the same subcommands.

import { readAllPages } from "../../../cli/all-pages.ts";
import { type Cli, type Context, type Output, type RunCommand, UsageError } from "../../../cli/context.ts";
import { splitNames, withWords } from "../../../cli/parsing.ts";
import { formatPairs, formatTable } from "../../../cli/text-columns.ts";
import { defined } from "../../../domain/defined.ts";
import { subtractGroups } from "../../../domain/people/group-nesting.ts";
import type { UnitKind } from "../../../domain/people/organisational-unit.ts";
import { type Language, say } from "../../../words/index.ts";
import type { UnitChange, UnitDetails, UnitView } from "../routes/units.ts";
import type { UserView } from "../routes/users.ts";

const nouns = { group: "groups", department: "departments", activity: "activities", site: "sites" } as const;

export const unitCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  (["group", "department", "activity", "site"] as const).reduce(
    (before, kind) =>
      before.command([kind, nouns[kind]], say(language, `cli.help.${kind}`), (unit) =>
        unitVerbs(unit, run, { kind, language }),
      ),
    cli,
  );

const withName = (y: Cli) => y.positional("name", { type: "string", demandOption: true });
const withPeople = (language: Language) => (y: Cli) =>
  withWords(withName(y), "logins").option("dry-run", {
    type: "boolean",
    describe: say(language, "cli.option.unit.dry-run"),
  });

const withFields = (kind: UnitKind, language: Language) => (y: Cli) =>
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
    })
    .option("in", {
      type: "string",
      requiresArg: true,
      hidden: kind !== "group",
      describe: say(language, "cli.option.group.in"),
    })
    .option("not-in", {
      type: "string",
      requiresArg: true,
      hidden: kind !== "group",
      describe: say(language, "cli.option.group.not-in"),
    })
    .option("department", {
      type: "string",
      hidden: kind !== "group",
      describe: say(language, "cli.option.group.department"),
    });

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
        const pages = await readAllPages((query) =>
          context.client.call(`GET /api/v1/${nouns[kind]}` as "GET /api/v1/groups", { query }),
        );
        const units = pages.flatMap((page) => page.units);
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
        const pages = await readAllPages((paging) =>
          context.client.call("GET /api/v1/users", { query: { ...paging, [kind]: name } }),
        );
        const users = pages.flatMap((page) => page.users);
        return {
          value: { ...found, users },
          lines: [...formatUnitDetails(context, found), ...formatMembers(users)],
        };
      }),
    )
    .command(
      "set <name>",
      say(language, "cli.help.unit.set"),
      withFields(kind, language),
      run(async (context, { name, title, comment, manager, closed, zone, department, ...args }) => {
        const links = await buildLinks(context, name, { joins: args.in, leaves: args["not-in"], department });
        const saved = await context.client.call(
          `PUT /api/v1/${nouns[kind]}/{name}` as "PUT /api/v1/sites/{name}",
          {
            params: { name },
            body: {
              ...defined({ title, comment, manager, closed, zone }),
              ...links,
            },
          },
        );
        return { value: saved, lines: [say(context.language, "cli.unit.set", { name })] };
      }),
    )
    .command(
      "add <name> <logins..>",
      say(language, "cli.help.unit.add"),
      withPeople(language),
      run((context, { name, logins, "dry-run": isDryRun }) =>
        changeMembers(context, { act: "join", kind, unit: name }, logins, isDryRun),
      ),
    )
    .command(
      "remove <name> [logins..]",
      say(language, "cli.help.unit.remove"),
      withPeople(language),
      run(async (context, { name, logins, "dry-run": isDryRun }) => {
        if (logins.length > 0)
          return changeMembers(context, { act: "leave", kind, unit: name }, logins, isDryRun);
        if (isDryRun) throw new UsageError(say(context.language, "cli.usage.unit.dry-run"));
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
  isDryRun: boolean | undefined,
): Promise<Output> {
  const { client, language } = context;
  const users: string[] = [];
  for (const login of logins)
    users.push((await client.call("GET /api/v1/users/{login}", { params: { login } })).id);
  const body = { users, what: membership };
  const preview = await client.call("POST /api/v1/users/acts/preview", { body });
  if (isDryRun) {
    const unchanged = preview.unchanged.map(({ name }) => ({
      name,
      sentence: say(language, "acts.preview.same"),
    }));
    return { value: preview, lines: [...preview.changed, ...unchanged, ...preview.failed].map(formatPerson) };
  }
  const value = await client.call("POST /api/v1/users/acts", { body, once: context.newKey() });
  const changed = preview.changed.filter(({ id }) => value.done.includes(id));
  const done = say(language, membership.act === "join" ? "unit.joined" : "unit.left", {
    n: value.done.length,
    unit: membership.unit,
  });
  return {
    value,
    lines: [done, ...[...changed, ...value.failed].map(formatPerson)],
    code: value.failed.length > 0 ? 1 : 0,
  };
}

const formatPerson = ({ name, sentence }: { readonly name: string; readonly sentence: string }): string =>
  `${name}: ${sentence}`;

interface TypedLinks {
  readonly joins: string | undefined;
  readonly leaves: string | undefined;
  readonly department: string | undefined;
}

/**
 * Adds to and removes from a group's parents, and leaves the others. A name that only a department has becomes
 * the group of that department's people.
 */
async function buildLinks(
  { client }: Context,
  name: string,
  { joins, leaves, department }: TypedLinks,
): Promise<Pick<UnitChange, "parents" | "department" | "version">> {
  if (joins === undefined && leaves === undefined) return defined({ department });
  const find = async (noun: "groups" | "departments"): Promise<UnitView | undefined> => {
    const pages = await readAllPages((paging) =>
      client.call(`GET /api/v1/${noun}` as "GET /api/v1/groups", {
        query: { ...paging, search: name.slice(0, 64) },
      }),
    );
    return pages.flatMap(({ units }) => units).find((unit) => unit.name === name);
  };
  const group = await find("groups");
  return {
    parents: subtractGroups([...(group?.parents ?? []), ...(splitNames(joins) ?? [])], splitNames(leaves)),
    version: group?.version ?? 0,
    ...defined({ department: department ?? (group ? undefined : (await find("departments"))?.name) }),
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
    unit.parents && [say(language, "group.parents"), unit.parents.join(", ")],
    unit.department === undefined ? undefined : [say(language, "group.department"), unit.department],
    unit.groups && [
      say(language, unit.kind === "group" ? "group.children" : "department.groups"),
      unit.groups.join(", "),
    ],
    unit.closed ? [say(language, "unit.closed"), say(language, "cli.yes")] : undefined,
    [say(language, "unit.members"), String(members)],
    ...prices.map(
      ({ price, permille }) => [say(language, "unit.prices"), `${price} × ${permille / 1000}`] as const,
    ),
  ]);
}

const formatMembers = (users: readonly UserView[]): string[] =>
  users.map(({ login, name }) => (login === name ? login : `${login}  ${name}`));
