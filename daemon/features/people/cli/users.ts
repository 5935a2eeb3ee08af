// Commands `user`.

import type { Argv } from "yargs";
import { mentionOlder, readAllPages } from "../../../cli/all-pages.ts";
import { parseAmountArgument } from "../../../cli/amounts.ts";
import { withLogin } from "../../../cli/arguments.ts";
import { type Cli, type Context, type Output, type RunCommand, UsageError } from "../../../cli/context.ts";
import { toPrinterAndDayQuery, withPrinterAndDay } from "../../../cli/filter-options.ts";
import { splitList } from "../../../cli/input.ts";
import { formatPairs, formatTable } from "../../../cli/text-columns.ts";
import { parseUntil } from "../../../cli/until.ts";
import { normalizeLogin } from "../../../domain/people/login.ts";
import { defined } from "../../../domain/defined.ts";
import { timelineStates } from "../../../domain/money/ledger.ts";
import type { UnitKind } from "../../../domain/people/organisational-unit.ts";
import { freeTextFields } from "../../../domain/people/person-fields.ts";
import { roles } from "../../../domain/people/user.ts";
import type { TimelineEntry } from "../../../http/schemas/timeline.ts";
import { formatLastWholeDay } from "../../../words/format.ts";
import { type Language, say } from "../../../words/index.ts";
import type { UserView } from "../routes/users.ts";
import { addFieldOptions, readFieldOptions } from "./person-fields.ts";

/** Adds the commands `user` (also `users`) to the parser. */
export const userCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command(["user", "users"], say(language, "cli.help.user"), (user) => userVerbs(user, run, language));

const userVerbs = (user: Cli, run: RunCommand, language: Language): Cli =>
  user
    .command(
      "add <login>",
      say(language, "cli.help.user.add"),
      (y) => withProfileOptions(withLogin(y), language),
      run(async (context, args) => {
        const created = await context.client.call("POST /api/v1/users", {
          body: {
            login: args.login,
            ...parseProfile(context, args),
            limited: parseLimited(context, args) ?? true,
          },
        });
        return toUserOutput(context, "cli.user-added", created);
      }),
    )
    .command(
      "change <login>",
      say(language, "cli.help.user.change"),
      (y) =>
        withProfileOptions(withLogin(y), language)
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
        const limited = parseLimited(context, args);
        const changed = await context.client.call("PATCH /api/v1/users/{login}", {
          params: { login: args.login },
          body: {
            ...parseProfile(context, args),
            ...(logins === undefined ? {} : { logins: splitList(logins) }),
            ...defined({ release, titlesHidden: hideTitles, moreTime }),
            ...(administrator === undefined
              ? {}
              : { roles: administrator ? ["administrator" as const] : [] }),
            ...parseRoles(context, args),
            ...(args.overdraft === undefined
              ? {}
              : { overdraft: parseAmountArgument(context, args.overdraft) }),
            ...defined({ limited }),
          },
        });
        const output = toUserOutput(context, "cli.user-changed", changed);
        const typed = logins === undefined ? undefined : splitList(logins).map(normalizeLogin);
        const kept = changed.logins?.filter((login) => typed && !typed.includes(login)) ?? [];
        const notice =
          kept.length === 0
            ? []
            : [say(context.language, "cli.user-aliases-kept", { names: kept.join(", ") })];
        return { ...output, lines: [...output.lines, ...notice] };
      }),
    )
    .command(
      "show <login>",
      say(language, "cli.help.user.show"),
      withLogin,
      run(async (context, args) => {
        const user = await context.client.call("GET /api/v1/users/{login}", {
          params: { login: args.login },
        });
        return { value: user, lines: formatUserDetails(context, user) };
      }),
    )
    .command(
      "why <login>",
      say(language, "cli.help.user.why"),
      (y) =>
        withPrinterAndDay(withLogin(y), language).option("state", {
          choices: timelineStates,
          describe: say(language, "cli.option.state"),
        }),
      run(async (context, { login: userLogin, state, ...filter }) => {
        const found = await context.client.call("GET /api/v1/users/{login}/timeline", {
          params: { login: userLogin },
          query: { ...toPrinterAndDayQuery(context, filter), ...defined({ state }) },
        });
        return {
          value: found,
          lines: [...formatTimeline(context, found.entries), ...mentionOlder(context.language, found)],
        };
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
          .option("cannot-print", { type: "boolean", describe: say(language, "cli.option.cannot-print") })
          .option("quota-used-up", { type: "boolean", describe: say(language, "cli.option.quota-used-up") })
          .option("group", unitOption(language, "group"))
          .option("department", unitOption(language, "department"))
          .option("activity", unitOption(language, "activity"))
          .option("site", unitOption(language, "site")),
      run(async (context, args) => {
        const pages = await readAllPages((paging) =>
          context.client.call("GET /api/v1/users", {
            query: {
              ...paging,
              ...(args.closed ? { closed: true } : {}),
              ...defined({ cannotPrint: args["cannot-print"], quotaUsedUp: args["quota-used-up"] }),
              ...(args.guests ? { guests: true } : {}),
              ...defined({
                group: args.group,
                department: args.department,
                activity: args.activity,
                site: args.site,
                search: args.search,
              }),
            },
          }),
        );
        const users = pages.flatMap((page) => page.users);
        return {
          value: { users },
          lines: args.closed ? formatClosedUsers(context, users) : formatUserTable(context, users),
        };
      }),
    )
    .command(
      "remove <login>",
      say(language, "cli.help.user.remove"),
      (y) =>
        withLogin(y).option("reason", {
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

/** Formats a user's timeline as a table. */
function formatTimeline(context: Context, entries: readonly TimelineEntry[]): string[] {
  const { language } = context;
  if (entries.length === 0) return [say(language, "timeline.none")];
  const rows = entries.map(
    ({
      at,
      state,
      origin,
      service,
      number = "",
      title = "",
      printer = "",
      price,
      amount,
      sentence = "",
      by,
    }) => {
      const moved = price ?? amount;
      const explanation = [sentence, by === undefined ? "" : say(language, "timeline.by", { name: by })]
        .filter((part) => part !== "")
        .join(" · ");
      return [
        context.date(at),
        say(
          language,
          service ? `copier.made.${service}` : origin ? `money.${origin}` : `timeline.state.${state}`,
        ),
        number,
        title,
        printer,
        moved === undefined ? "" : context.money(moved),
        explanation,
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
  return formatTable(
    heads.map((head) => say(language, head)),
    rows,
    ["left", "left", "right", "left", "left", "right", "left"],
  );
}

function withProfileOptions<T>(y: Argv<T>, language: Language) {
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

/**
 * Converts the profile options to API fields. An empty value clears a field; `--until ""` removes the expiry.
 */
const parseProfile = (context: Context, args: ProfileOptions) => ({
  ...readFieldOptions(args),
  ...defined({
    name: args.name,
    endsAt: args.until === undefined ? undefined : args.until === "" ? 0 : parseUntil(context, args.until),
  }),
});

interface TypedRoles {
  readonly roles?: string | undefined;
  readonly sites?: string | undefined;
  readonly departments?: string | undefined;
}

/**
 * Parses `--roles`, and the `--sites` and `--departments` to which those roles are limited. Giving either of
 * these two options replaces both existing limits.
 */
function parseRoles({ language }: Context, { roles: typed, sites, departments }: TypedRoles) {
  const requested = typed === undefined ? undefined : splitList(typed);
  const known = roles.filter((role) => requested?.includes(role));
  if (requested && known.length < requested.length)
    throw new UsageError(say(language, "cli.option.roles", { roles: roles.join(", ") }));
  const scope = {
    ...(sites === undefined ? {} : { sites: splitList(sites) }),
    ...(departments === undefined ? {} : { departments: splitList(departments) }),
  };
  return { ...(requested ? { roles: known } : {}), ...(Object.keys(scope).length === 0 ? {} : { scope }) };
}

function parseLimited(
  context: Context,
  { limited, unlimited }: { limited: boolean | undefined; unlimited: boolean | undefined },
): boolean | undefined {
  if (limited && unlimited) throw new UsageError(say(context.language, "cli.usage.limited"));
  return unlimited === undefined ? limited : !unlimited;
}

type PersonSentence =
  | "cli.user-added"
  | "cli.user-changed"
  | "cli.card-added"
  | "cli.card-removed"
  | "cli.cards-confirmed"
  | "cli.code-set"
  | "cli.pin-set"
  | "cli.password-set";

/**
 * Builds the output of a command that changed a user: a sentence for people, and the updated user as JSON.
 */
export const toUserOutput = (context: Context, sentence: PersonSentence, user: UserView): Output => ({
  value: user,
  lines: [say(context.language, sentence, { login: user.login }), ...warnOfUntrusted(context, user)],
});

const warnOfUntrusted = ({ language }: Context, { untrusted = [] }: UserView): string[] =>
  untrusted.map((kind) => say(language, `roles.untrusted.${kind}`));

const fact = (name: string, value: string | undefined): readonly [string, string] | undefined =>
  value === undefined ? undefined : [name, value];

function formatUserDetails(context: Context, user: UserView): string[] {
  const { language } = context;
  const formatYesNo = (flag: boolean): string => say(language, flag ? "cli.yes" : "cli.no");
  return formatPairs([
    [say(language, "cli.head.login"), user.login],
    [say(language, "cli.head.name"), user.name],
    user.closed ? [say(language, "cli.head.state"), say(language, "cli.closed")] : undefined,
    user.department === undefined ? undefined : [say(language, "thing.department"), user.department],
    user.groups.length === 0 ? undefined : [say(language, "admin.account.groups"), user.groups.join(", ")],
    user.inheritedGroups && [say(language, "group.inherited"), user.inheritedGroups.join(", ")],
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
    [say(language, "cli.head.limited"), formatYesNo(user.limited)],
    user.asksActivity ? [say(language, "admin.account.asksActivity"), formatYesNo(true)] : undefined,
    user.roles.includes("administrator")
      ? [say(language, "cli.head.administrator"), formatYesNo(true)]
      : undefined,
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
    [say(language, "thing.code"), formatYesNo(user.code)],
    ["PIN", formatYesNo(user.pin)],
    [say(language, "cli.head.password"), formatYesNo(user.password)],
    user.slipEndsAt === undefined
      ? undefined
      : [
          "",
          say(language, "slips.waiting", {
            day: formatLastWholeDay(language, user.slipEndsAt, context.client.zone),
          }),
        ],
  ]);
}

function formatUserTable(context: Context, users: readonly UserView[]): string[] {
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
  return formatTable(head, rows, ["left", "left", "right", "right"]);
}

/** Lists closed accounts with their ids, because their logins may have been reused. */
function formatClosedUsers(context: Context, users: readonly UserView[]): string[] {
  const { language } = context;
  if (users.length === 0) return [say(language, "cli.no-closed")];
  const head = [
    say(language, "cli.head.login"),
    say(language, "cli.head.name"),
    say(language, "thing.balance"),
    say(language, "cli.head.id"),
  ];
  const rows = users.map((user) => [user.login, user.name, context.money(user.balance), user.id]);
  return formatTable(head, rows, ["left", "left", "right", "left"]);
}
