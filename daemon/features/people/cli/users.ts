// Commands `user`.
import { mentionOlder, readAllPages } from "#cli/all-pages.ts";
import {
  amount,
  type Context,
  choice,
  command,
  type Fields,
  flag,
  type Lines,
  noun,
  onlyIfSet,
  type Pair,
  reasonOption,
  text,
  usageError,
} from "#cli/declare.ts";
import { printerAndDayOptions } from "#cli/filter-options.ts";
import { splitList } from "#cli/input.ts";
import { parseUntil } from "#cli/until.ts";
import { defined } from "#domain/defined.ts";
import { timelineStates } from "#domain/money/ledger.ts";
import { normalizeLogin } from "#domain/people/login.ts";
import type { UnitKind } from "#domain/people/organisational-unit.ts";
import { freeTextFields, settingFields } from "#domain/people/person-fields.ts";
import { releaseModes, roles } from "#domain/people/user.ts";
import type { TimelineEntry } from "#http/schemas/timeline.ts";
import { formatLastWholeDay } from "#words/format.ts";
import { fill, type Key } from "#words/index.ts";
import type { UserView } from "../routes/users.ts";
import { fieldOptions } from "./person-fields.ts";

/** An empty value clears a field; `--until ""` removes the expiry. */
const profileOptions = {
  name: text("cli.option.name"),
  limited: flag("cli.option.limited"),
  unlimited: flag("cli.option.unlimited"),
  ...fieldOptions,
  until: text("cli.option.until")
    .parse((typed, context) => (typed === "" ? 0 : parseUntil(typed, context)))
    .as("endsAt"),
};

const unitOption = (kind: UnitKind) => text((say) => say("cli.option.unit", { kind: say(`thing.${kind}`) }));

export const userCommands = noun({ name: "user", alias: "users" }, [
  command("add <login>", {
    options: profileOptions,
    route: "POST /api/v1/users",
    input: ({ unlimited, ...user }) => ({ ...user, limited: parseLimited(user.limited, unlimited) ?? true }),
    show: reportChange("cli.user-added"),
  }),
  command("change <login>", {
    options: {
      ...profileOptions,
      release: choice(releaseModes, "cli.option.release"),
      "hide-titles": flag("cli.option.hide-titles").as("titlesHidden"),
      "more-time": flag("cli.option.more-time"),
      "new-login": text("cli.option.new-login"),
      logins: text("cli.option.logins").parse(splitList),
      overdraft: amount("cli.option.overdraft"),
      administrator: flag("cli.option.administrator").parse((isSet) =>
        isSet ? ["administrator" as const] : [],
      ),
      roles: text((say) => say("cli.option.roles", { roles: roles.join(", ") })).parse(parseRoles),
      sites: text("cli.option.sites").parse(splitList),
      departments: text("cli.option.departments").parse(splitList),
    },
    route: "PATCH /api/v1/users/{login}",
    rehearsable: true,
    input: ({ unlimited, administrator, sites, departments, newLogin, ...changes }) => ({
      ...changes,
      login: newLogin,
      limited: parseLimited(changes.limited, unlimited),
      roles: changes.roles ?? administrator,
      // Either option replaces both limits of the roles.
      scope: (sites ?? departments) && defined({ sites, departments }),
    }),
    show(context, user, { logins }) {
      const typed = logins?.map(normalizeLogin);
      const kept = user.logins?.filter((login) => typed && !typed.includes(login)) ?? [];
      return [
        reportChange("cli.user-changed")(context, user),
        kept.length > 0 && context.say("cli.user-aliases-kept", { names: kept.join(", ") }),
      ];
    },
  }),
  command("show <login>", { route: "GET /api/v1/users/{login}", show: formatUserDetails }),
  command("why <login>", {
    options: { ...printerAndDayOptions, state: choice(timelineStates, "cli.option.state").bare() },
    route: "GET /api/v1/users/{login}/timeline",
    input: ({ day, ...filter }) => ({ ...filter, ...day }),
    show: (context, { entries, next }) => [formatTimeline(context, entries), mentionOlder(context.say, next)],
  }),
  command("list", {
    options: {
      search: text("cli.option.search"),
      left: onlyIfSet("cli.option.all-leavers"),
      closed: onlyIfSet("cli.option.closed"),
      guests: onlyIfSet("cli.option.guests"),
      "cannot-print": flag("cli.option.cannot-print"),
      "quota-used-up": flag("cli.option.quota-used-up"),
      "activity-unasked": flag("cli.option.activity-unasked"),
      group: unitOption("group"),
      department: unitOption("department"),
      activity: unitOption("activity"),
      site: unitOption("site"),
    },
    async run(context, query) {
      const { money, list } = context;
      const closed = query.left || query.closed;
      const { users } = await readUsers(context, query);
      const lines = list(
        users,
        query.left ? "admin.accounts.none-left" : closed ? "cli.no-closed" : "cli.no-users",
        [
          ["cli.head.login", "login"],
          ["cli.head.name", "name"],
          [
            "thing.balance",
            ({ balance, limited }) => money(balance) + (limited || closed ? "" : " *"),
            "right",
          ],
          // The login of a closed account may have been reused.
          closed ? ["cli.head.id", "id"] : ["cli.head.cards", "cards", "right"],
        ],
      );
      return { value: { users }, lines };
    },
  }),
  command("join <login> <into>", {
    route: "POST /api/v1/users/{login}/join",
    rehearsable: true,
    show: ({ say, money }, { login, balance }) => say("cli.user-joined", { login, balance: money(balance) }),
  }),
  command("remove <login>", {
    options: { reason: reasonOption },
    route: "DELETE /api/v1/users/{login}",
    rehearsable: true,
    show: ({ say, money }, { login, own, debt }) =>
      debt === undefined
        ? say("cli.user-removed", { login, balance: money(own) })
        : say("cli.user-removed.debt", { login, amount: money(debt) }),
  }),
]);

/** Reads all pages of a list of users. */
export async function readUsers(
  { client }: Context,
  query: Fields<"GET /api/v1/users">,
): Promise<{ users: UserView[] }> {
  const pages = await readAllPages((paging) =>
    client.call("GET /api/v1/users", { query: { ...query, ...paging } }),
  );
  return { ...pages.at(-1), users: pages.flatMap(({ users }) => users) };
}

/** After an import or a synchronisation, says how many people are not asked which of their activities pays. */
export async function mentionUnaskedActivities({ client, say }: Context): Promise<Lines> {
  const { total: n = 0 } = await client.call("GET /api/v1/users", {
    query: { activityUnasked: true, limit: 1 },
  });
  return n > 0 && [say("doctor.activity-unasked", { n }), say("doctor.activity-unasked.remedy")];
}

/** Shows a sentence about the `{login}` of a user who was changed, and warns of what will not work as expected. */
export function reportChange(sentence: Key): (context: Context, user: UserView) => Lines {
  return ({ say, language }, { login, roles, roleNeedsPassword, untrusted, activityUnasked }) => [
    fill(language, sentence, { login }),
    activityUnasked && say("cli.activity-unasked", { login }),
    roleNeedsPassword && roles.length > 0 && say("roles.needs-password"),
    untrusted?.map((kind) => say(`roles.untrusted.${kind}`)),
  ];
}

function parseRoles(typed: string): UserView["roles"] {
  const requested = splitList(typed);
  const known = roles.filter((role) => requested.includes(role));
  if (known.length < requested.length) throw usageError("cli.option.roles", { roles: roles.join(", ") });
  return known;
}

function parseLimited(limited: boolean | undefined, unlimited: boolean | undefined): boolean | undefined {
  if (limited && unlimited) throw usageError("cli.usage.limited");
  return unlimited === undefined ? limited : !unlimited;
}

function formatTimeline({ say, money, list }: Context, entries: readonly TimelineEntry[]): Lines {
  const nameState = ({ service, origin, state, asked }: TimelineEntry): string =>
    asked
      ? say("timeline.asked")
      : say(service ? `copier.made.${service}` : origin ? `money.${origin}` : `timeline.state.${state}`);
  const explain = ({ sentence, by }: TimelineEntry): string =>
    [sentence, by !== undefined && say("timeline.by", { name: by })].filter(Boolean).join(" · ");
  return list(entries, "timeline.none", [
    ["cli.head.date", { date: "at" }],
    ["cli.head.state", nameState],
    ["cli.head.number", "number", "right"],
    ["cli.head.title", "title"],
    ["thing.printer", "printer"],
    ["cli.head.amount", ({ price, amount }) => money(price ?? amount), "right"],
    ["cli.head.reason", explain],
  ]);
}

function formatUserDetails(context: Context, user: UserView): Lines {
  const { client, say, money, date, yesOrNo, pairs, language } = context;
  const { scope, slipEndsAt, sources = [] } = user;
  const slipDay = slipEndsAt !== undefined && formatLastWholeDay(language, slipEndsAt, client.zone);
  const formatSetting = (value: boolean | number | undefined) => (value === true ? yesOrNo(true) : value);
  return pairs([
    ["cli.head.login", user.login],
    ["cli.head.name", user.name],
    ["cli.head.state", user.closed && say("cli.closed")],
    ["thing.department", user.department],
    ["admin.account.groups", user.groups.length > 0 && user.groups],
    ["group.inherited", user.inheritedGroups],
    ["admin.account.email", user.email],
    ["thing.site", user.site],
    ["admin.page.activities", user.activities],
    ["admin.account.logins", user.logins],
    ...freeTextFields.map((name): Pair => [`admin.account.${name}`, user[name]]),
    ["admin.account.endsAt", date(user.endsAt)],
    ["person.state.suspension", user.suspension?.reason],
    ["suspension.last-day", user.suspension?.lastDay],
    ...sources.map(({ title }): Pair => ["unit.source", title]),
    ["cli.head.limited", yesOrNo(user.limited)],
    ...settingFields.map((name): Pair => [`admin.account.${name}`, formatSetting(user[name])]),
    ["admin.account.asksActivity", user.activityUnasked && yesOrNo(false)],
    ["cli.head.administrator", user.roles.includes("administrator") && say("cli.yes")],
    ["roles.title", user.roles.length > 0 && user.roles.map((role) => say(`roles.${role}`))],
    ["", scope && [...(scope.sites ?? []), ...(scope.departments ?? [])]],
    ["thing.balance", money(user.balance)],
    ["debts.head", money(user.debt)],
    ["thing.reservation", user.reserved !== 0 && money(user.reserved)],
    ["cli.head.spendable", user.limited && money(user.usable?.amount ?? user.credit)],
    ["", user.usable && say(`credit.usable.${user.usable.reason}`, { amount: money(user.usable.amount) })],
    ["cli.head.cards", user.cards],
    ["thing.code", yesOrNo(user.code)],
    [{ text: "PIN" }, yesOrNo(user.pin)],
    ["cli.head.password", yesOrNo(user.password)],
    ["", slipDay && say("slips.waiting", { day: slipDay })],
  ]);
}
