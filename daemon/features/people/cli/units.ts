// Commands `group`, `department`, `activity` and `site`, which all have the same subcommands.
import { readAllPages } from "#cli/all-pages.ts";
import type { OrUndefined } from "#cli/client.ts";
import {
  type Command,
  type Context,
  command,
  dryRunOption,
  flag,
  type Lines,
  noun,
  type Output,
  type Pair,
  previewRequest,
  text,
  usageError,
} from "#cli/declare.ts";
import { splitNames } from "#cli/input.ts";
import { subtractGroups } from "#domain/people/group-nesting.ts";
import type { UnitKind } from "#domain/people/organisational-unit.ts";
import { listConsequences } from "#words/consequences.ts";
import type { UnitChange, UnitDetails, UnitView } from "../routes/units.ts";
import { readUsers } from "./users.ts";

const plurals = {
  group: "groups",
  department: "departments",
  activity: "activities",
  site: "sites",
} as const;

const offerCommand = command("offer", {
  help: "cli.help.activity.offer",
  options: {
    to: text("cli.option.activity.to").parse(splitNames).as("activityGroups"),
    needed: flag("cli.option.activity.needed").as("needsActivity"),
  },
  route: "PUT /api/v1/establishment",
  done: "cli.activity.offered",
});

export const unitCommands = (["group", "department", "activity", "site"] as const).map((kind) =>
  noun({ name: kind, alias: plurals[kind] }, [
    ...declareVerbs(kind),
    ...(kind === "activity" ? [offerCommand] : []),
  ]),
);

function declareVerbs(kind: UnitKind): Command[] {
  const path = `/api/v1/${plurals[kind]}/{name}` as const;
  const forGroups = { hidden: kind !== "group" };
  const forActivities = { hidden: kind !== "activity" };
  const memberOptions = { "dry-run": dryRunOption };
  return [
    command("list", {
      help: "cli.help.unit.list",
      async run(context) {
        const units = await readUnits(context, kind);
        const lines = context.list(units, "cli.unit.none", [
          ["unit.name", "name"],
          ...(units.some(({ code }) => code) ? [["activity.code", "code"] as const] : []),
          ["unit.title", "title"],
          ["unit.members", "members", "right"],
          ["unit.manager", ({ manager }) => manager?.login],
        ]);
        return { value: { units }, lines };
      },
    }),
    command("show <name>", {
      help: "cli.help.unit.show",
      async run(context, params) {
        const unit = await context.client.call(`GET ${path}`, { params });
        const { users } = await readUsers(context, { [kind]: params.name });
        const members = users.map(({ login, name }) => (login === name ? login : `${login}  ${name}`));
        return { value: { ...unit, users }, lines: [formatUnitDetails(context, unit), members] };
      },
    }),
    command("set <name>", {
      help: "cli.help.unit.set",
      options: {
        title: text("cli.option.unit.title"),
        code: text("cli.option.activity.code").with(forActivities).bare(),
        client: text("cli.option.activity.client").with(forActivities).bare(),
        comment: text("cli.option.unit.comment"),
        manager: text("cli.option.unit.manager"),
        closed: flag("cli.option.unit.closed"),
        zone: text("cli.option.unit.zone"),
        in: text("cli.option.group.in").with(forGroups).parse(splitNames).as("joins"),
        "not-in": text("cli.option.group.not-in").with(forGroups).parse(splitNames).as("leaves"),
        department: text("cli.option.group.department").with(forGroups).bare(),
      },
      route: `PUT ${path}`,
      rehearsable: true,
      // Adds to and removes from a group's parents, and leaves the others.
      async input({ name, joins, leaves, ...fields }, context): Promise<OrUndefined<UnitChange>> {
        if (!joins && !leaves) return fields;
        const find = async (among: UnitKind) =>
          (await readUnits(context, among, name.slice(0, 64))).find((unit) => unit.name === name);
        const group = await find("group");
        return {
          ...fields,
          parents: subtractGroups([...(group?.parents ?? []), ...(joins ?? [])], leaves),
          version: group?.version ?? 0,
          // A name that only a department has becomes the group of that department's people.
          department: fields.department ?? (group ? undefined : (await find("department"))?.name),
        };
      },
      done: "cli.unit.set",
    }),
    command("add <name> <logins..>", {
      help: "cli.help.unit.add",
      options: memberOptions,
      run: (context, { name, logins, dryRun }) =>
        changeMembers(context, { act: "join", kind, unit: name }, logins, dryRun),
    }),
    command("remove <name> [logins..]", {
      help: "cli.help.unit.remove",
      options: { ...memberOptions, successor: text("cli.option.unit.successor") },
      async run(context, { name, logins, dryRun, successor }) {
        if (logins.length > 0 && successor !== undefined) throw usageError("cli.usage.unit-successor");
        if (logins.length > 0)
          return changeMembers(context, { act: "leave", kind, unit: name }, logins, dryRun);
        const input = { params: { name }, query: { successor } };
        if (dryRun) return previewRequest(context, `DELETE ${path}`, input);
        const value = await context.client.call(`DELETE ${path}`, input);
        return { value, lines: context.say("cli.removed", { name }) };
      },
    }),
  ];
}

async function readUnits({ client }: Context, kind: UnitKind, search?: string): Promise<UnitView[]> {
  const pages = await readAllPages((paging) =>
    client.call(`GET /api/v1/${plurals[kind]}`, { query: { ...paging, search } }),
  );
  return pages.flatMap(({ units }) => units);
}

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
  const { client, say } = context;
  const users: string[] = [];
  for (const login of logins)
    users.push((await client.call("GET /api/v1/users/{login}", { params: { login } })).id);
  const body = { users, what: membership };
  const preview = await client.call("POST /api/v1/users/acts/preview", { body });
  if (isDryRun) {
    const unchanged = preview.unchanged.map(({ name }) => ({
      name,
      sentence: say("acts.preview.same"),
    }));
    const people = [...preview.changed, ...unchanged, ...preview.failed].map(formatPerson);
    const { harms = [] } = preview.consequences ?? {};
    return {
      value: preview,
      lines: [harms.length > 0 && listConsequences(context.language, { harms, lines: [] }), people],
    };
  }
  const value = await client.call("POST /api/v1/users/acts", { body, once: context.newKey() });
  const changed = preview.changed.filter(({ id }) => value.done.includes(id));
  const done = say(membership.act === "join" ? "unit.joined" : "unit.left", {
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

const formatUnitDetails = ({ say, pairs }: Context, unit: UnitDetails): Lines =>
  pairs([
    ["unit.name", unit.name],
    ["unit.title", unit.title],
    ["activity.code", unit.code],
    ["activity.client", unit.client],
    ["unit.comment", unit.comment],
    ["unit.manager", unit.manager?.login],
    ["unit.source", unit.source],
    ["unit.zone", unit.zone],
    ["group.parents", unit.parents],
    ["group.department", unit.department],
    [unit.kind === "group" ? "group.children" : "department.groups", unit.groups],
    ["unit.closed", unit.closed && say("cli.yes")],
    ["unit.members", unit.members],
    ...unit.prices.map(({ price, permille }): Pair => ["unit.prices", `${price} × ${permille / 1000}`]),
  ]);
