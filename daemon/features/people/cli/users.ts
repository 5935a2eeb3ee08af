// Commands `user`.
import { defined } from "../../../domain/defined.ts";
import type { Argv } from "yargs";
import type { TimelineEntry } from "../../../http/schemas/timeline.ts";
import type { UserView } from "../routes/users.ts";
import type { UnitKind } from "../../../domain/unit.ts";
import { timelineStates } from "../../../domain/ledger.ts";
import { roles } from "../../../domain/user.ts";
import { freeTextFields } from "../../../domain/person-fields.ts";
import { type Language, say } from "../../../words/index.ts";
import { type Cli, type Context, type Output, type RunCommand, Usage } from "../../../cli/context.ts";
import { listed } from "../../../cli/input.ts";
import { amountOf } from "../../../cli/amounts.ts";
import { narrowed, narrowing } from "../../../cli/narrowing.ts";
import { facts, table } from "../../../cli/table.ts";
import { untilOf } from "../../../cli/until.ts";
import { login } from "../../../cli/arguments.ts";
import { addFieldOptions, readFieldOptions } from "./person-fields.ts";

/** People asked for at once by `user list`: the box's own limit. */
const pageOfUsers = 1000;

/** Adds the commands `user` (also `users`) to the parser. */
export const userCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command(["user", "users"], say(language, "cli.help.user"), (user) => userVerbs(user, run, language));

const userVerbs = (user: Cli, run: RunCommand, language: Language): Cli =>
  user
    .command(
      "add <login>",
      say(language, "cli.help.user.add"),
      (y) => profile(login(y), language),
      run(async (context, args) => {
        const made = await context.client.call("POST /api/v1/users", {
          body: { login: args.login, ...profileOf(context, args), limited: limitedOf(context, args) ?? true },
        });
        return person(context, "cli.user-added", made);
      }),
    )
    .command(
      "change <login>",
      say(language, "cli.help.user.change"),
      (y) =>
        profile(login(y), language)
          .option("release", {
            choices: ["default", "manual", "automatic"] as const,
            requiresArg: true,
            describe: say(language, "cli.option.release"),
          })
          .option("hide-titles", { type: "boolean", describe: say(language, "cli.option.hide-titles") })
          .option("more-time", { type: "boolean", describe: say(language, "cli.option.more-time") })
          .option("logins", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.logins"),
          })
          .option("overdraft", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.overdraft"),
          })
          .option("administrator", { type: "boolean", describe: say(language, "cli.option.administrator") })
          .option("roles", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.roles", { roles: roles.join(", ") }),
          })
          .option("sites", { type: "string", requiresArg: true, describe: say(language, "cli.option.sites") })
          .option("departments", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.departments"),
          }),
      run(async (context, args) => {
        const { release, administrator, logins, "hide-titles": hideTitles, "more-time": moreTime } = args;
        const limited = limitedOf(context, args);
        const changed = await context.client.call("PATCH /api/v1/users/{login}", {
          params: { login: args.login },
          body: {
            ...profileOf(context, args),
            ...(logins === undefined ? {} : { logins: listed(logins) }),
            ...defined({ release, titlesHidden: hideTitles, moreTime }),
            ...(administrator === undefined
              ? {}
              : { roles: administrator ? ["administrator" as const] : [] }),
            ...givenRoles(context, args),
            ...(args.overdraft === undefined ? {} : { overdraft: amountOf(context, args.overdraft) }),
            ...defined({ limited }),
          },
        });
        return person(context, "cli.user-changed", changed);
      }),
    )
    .command(
      "show <login>",
      say(language, "cli.help.user.show"),
      login,
      run(async (context, args) => {
        const user = await context.client.call("GET /api/v1/users/{login}", {
          params: { login: args.login },
        });
        return { value: user, lines: shown(context, user) };
      }),
    )
    .command(
      "why <login>",
      say(language, "cli.help.user.why"),
      (y) =>
        narrowed(login(y), language).option("state", {
          choices: timelineStates,
          describe: say(language, "cli.option.state"),
        }),
      run(async (context, { login: who, state, ...narrow }) => {
        const found = await context.client.call("GET /api/v1/users/{login}/timeline", {
          params: { login: who },
          query: { ...narrowing(context, narrow), ...defined({ state }) },
        });
        return { value: found, lines: told(context, found.entries) };
      }),
    )
    .command(
      "list",
      say(language, "cli.help.user.list"),
      (y) =>
        y
          .option("search", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.search"),
          })
          .option("closed", { type: "boolean", describe: say(language, "cli.option.closed") })
          .option("guests", { type: "boolean", describe: say(language, "cli.option.guests") })
          .option("group", unitOption(language, "group"))
          .option("department", unitOption(language, "department"))
          .option("activity", unitOption(language, "activity"))
          .option("site", unitOption(language, "site")),
      run(async (context, args) => {
        const users: UserView[] = [];
        for (let after: string | undefined; ; ) {
          const page = await context.client.call("GET /api/v1/users", {
            query: {
              limit: pageOfUsers,
              ...(args.closed ? { closed: true } : {}),
              ...(args.guests ? { guests: true } : {}),
              ...defined({
                group: args.group,
                department: args.department,
                activity: args.activity,
                site: args.site,
                after,
                search: args.search,
              }),
            },
          });
          users.push(...page.users);
          after = page.next;
          if (after === undefined) break;
        }
        return {
          value: { users },
          lines: args.closed ? listedClosed(context, users) : tableOf(context, users),
        };
      }),
    )
    .command(
      "remove <login>",
      say(language, "cli.help.user.remove"),
      (y) =>
        login(y).option("reason", {
          type: "string",
          requiresArg: true,
          describe: say(language, "cli.option.reason"),
        }),
      run(async (context, args) => {
        const closed = await context.client.call("DELETE /api/v1/users/{login}", {
          params: { login: args.login },
          query: args.reason === undefined ? {} : { reason: args.reason },
        });
        return {
          value: closed,
          lines: [
            closed.debt === undefined
              ? say(context.language, "cli.user-removed", {
                  login: closed.login,
                  balance: context.money(closed.own),
                })
              : say(context.language, "cli.user-removed.debt", {
                  login: closed.login,
                  amount: context.money(closed.debt),
                }),
          ],
        };
      }),
    )
    .demandCommand(1, say(language, "cli.usage.verb"));

const unitOption = (language: Language, kind: UnitKind) =>
  ({
    type: "string",
    requiresArg: true,
    describe: say(language, "cli.option.unit", { kind: say(language, `thing.${kind}`) }),
  }) as const;

/** Table of a timeline. */
function told(context: Context, entries: readonly TimelineEntry[]): string[] {
  const { language } = context;
  if (entries.length === 0) return [say(language, "timeline.none")];
  const rows = entries.map(
    ({ at, state, service, number = "", title = "", printer = "", price, amount, sentence = "", by }) => {
      const moved = price ?? amount;
      const why = [sentence, by === undefined ? "" : say(language, "timeline.by", { name: by })]
        .filter((part) => part !== "")
        .join(" · ");
      return [
        context.date(at),
        say(language, service ? `copier.made.${service}` : `timeline.state.${state}`),
        number,
        title,
        printer,
        moved === undefined ? "" : context.money(moved),
        why,
      ];
    },
  );
  const heads = [
    "cli.head.date",
    "cli.head.state",
    "cli.head.number",
    "cli.head.title",
    "thing.printer",
    "cli.head.amount",
    "cli.head.reason",
  ] as const;
  return table(
    heads.map((head) => say(language, head)),
    rows,
    ["left", "left", "right", "left", "left", "right", "left"],
  );
}

function profile<T>(y: Argv<T>, language: Language) {
  const named = y
    .option("name", { type: "string", requiresArg: true, describe: say(language, "cli.option.name") })
    .option("limited", { type: "boolean", describe: say(language, "cli.option.limited") })
    .option("unlimited", { type: "boolean", describe: say(language, "cli.option.unlimited") });
  return addFieldOptions(named, language).option("until", {
    type: "string",
    requiresArg: true,
    describe: say(language, "cli.option.until"),
  });
}

interface ProfileOptions {
  readonly name?: string | undefined;
  readonly until?: string | undefined;
}

/** An empty text takes a field away; `--until ""`: no end. */
const profileOf = (context: Context, args: ProfileOptions) => ({
  ...readFieldOptions(args),
  ...defined({
    name: args.name,
    endsAt: args.until === undefined ? undefined : args.until === "" ? 0 : untilOf(context, args.until),
  }),
});

interface TypedRoles {
  readonly roles?: string | undefined;
  readonly sites?: string | undefined;
  readonly departments?: string | undefined;
}

/** Roles, and the units within which they hold; one list replaces both. */
function givenRoles({ language }: Context, { roles: typed, sites, departments }: TypedRoles) {
  const wanted = typed === undefined ? undefined : listed(typed);
  const known = roles.filter((role) => wanted?.includes(role));
  if (wanted && known.length < wanted.length)
    throw new Usage(say(language, "cli.option.roles", { roles: roles.join(", ") }));
  const scope = {
    ...(sites === undefined ? {} : { sites: listed(sites) }),
    ...(departments === undefined ? {} : { departments: listed(departments) }),
  };
  return { ...(wanted ? { roles: known } : {}), ...(Object.keys(scope).length === 0 ? {} : { scope }) };
}

function limitedOf(
  context: Context,
  { limited, unlimited }: { limited: boolean | undefined; unlimited: boolean | undefined },
): boolean | undefined {
  if (limited && unlimited) throw new Usage(say(context.language, "cli.usage.limited"));
  return unlimited === undefined ? limited : !unlimited;
}

type PersonSentence =
  | "cli.user-added"
  | "cli.user-changed"
  | "cli.card-added"
  | "cli.card-removed"
  | "cli.code-set"
  | "cli.pin-set"
  | "cli.password-set";

/** Sentence about an act on a user; programs get the user as they are now. */
export const person = (context: Context, sentence: PersonSentence, user: UserView): Output => ({
  value: user,
  lines: [say(context.language, sentence, { login: user.login })],
});

const fact = (name: string, value: string | undefined): readonly [string, string] | undefined =>
  value === undefined ? undefined : [name, value];

function shown(context: Context, user: UserView): string[] {
  const { language } = context;
  const yes = (given: boolean): string => say(language, given ? "cli.yes" : "cli.no");
  return facts([
    [say(language, "cli.head.login"), user.login],
    [say(language, "cli.head.name"), user.name],
    user.closed ? [say(language, "cli.head.state"), say(language, "cli.closed")] : undefined,
    user.department === undefined ? undefined : [say(language, "thing.department"), user.department],
    user.groups.length === 0 ? undefined : [say(language, "admin.account.groups"), user.groups.join(", ")],
    fact(say(language, "admin.account.email"), user.email),
    fact(say(language, "thing.site"), user.site),
    fact(say(language, "admin.page.activities"), user.activities?.join(", ")),
    fact(say(language, "admin.account.logins"), user.logins?.join(", ")),
    ...freeTextFields.map((name) => fact(say(language, `admin.account.${name}`), user[name])),
    fact(
      say(language, "admin.account.endsAt"),
      user.endsAt === undefined ? undefined : context.date(user.endsAt),
    ),
    ...(user.sources ?? []).map(({ title }) => fact(say(language, "unit.source"), title)),
    [say(language, "cli.head.limited"), yes(user.limited)],
    user.asksActivity ? [say(language, "admin.account.asksActivity"), yes(true)] : undefined,
    user.roles.includes("administrator") ? [say(language, "cli.head.administrator"), yes(true)] : undefined,
    user.roles.length === 0
      ? undefined
      : [say(language, "roles.title"), user.roles.map((role) => say(language, `roles.${role}`)).join(", ")],
    user.scope === undefined
      ? undefined
      : ["", [...(user.scope.sites ?? []), ...(user.scope.departments ?? [])].join(", ")],
    [say(language, "thing.balance"), context.money(user.balance)],
    user.debt === undefined ? undefined : [say(language, "debts.head"), context.money(user.debt)],
    user.reserved === 0 ? undefined : [say(language, "thing.reservation"), context.money(user.reserved)],
    user.limited ? [say(language, "cli.head.spendable"), context.money(user.spendable)] : undefined,
    [say(language, "cli.head.cards"), String(user.cards)],
    [say(language, "thing.code"), yes(user.code)],
    ["PIN", yes(user.pin)],
    [say(language, "cli.head.password"), yes(user.password)],
  ]);
}

function tableOf(context: Context, users: readonly UserView[]): string[] {
  const { language } = context;
  if (users.length === 0) return [say(language, "cli.no-users")];
  const head = [
    say(language, "cli.head.login"),
    say(language, "cli.head.name"),
    say(language, "thing.balance"),
    say(language, "cli.head.cards"),
  ];
  const rows = users.map((user) => {
    const balance = context.money(user.balance);
    return [user.login, user.name, user.limited ? balance : `${balance} *`, String(user.cards)];
  });
  return table(head, rows, ["left", "left", "right", "right"]);
}

/** Lists closed users by id: their logins may be others' today. */
function listedClosed(context: Context, users: readonly UserView[]): string[] {
  const { language } = context;
  if (users.length === 0) return [say(language, "cli.no-closed")];
  const head = [
    say(language, "cli.head.login"),
    say(language, "cli.head.name"),
    say(language, "thing.balance"),
    say(language, "cli.head.id"),
  ];
  const rows = users.map((user) => [user.login, user.name, context.money(user.balance), user.id]);
  return table(head, rows, ["left", "left", "right", "left"]);
}
