// Says what an action on many people would change for each of them, by rehearsing it.
import type { Core } from "#core.ts";
import type { UserId } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { includesGroup, subtractGroups } from "#domain/people/group-nesting.ts";
import { isActivityUnasked, type UnitKind } from "#domain/people/organisational-unit.ts";
import type { User } from "#domain/people/user.ts";
import { type ActRequest, previewId } from "#http/bulk-actions.ts";
import { createTitleLookup } from "#http/consequences-view.ts";
import { describeConsequences, rehearse } from "#http/previews.ts";
import { inTurns } from "#runtime/event-loop.ts";
import { formatMoney } from "#words/format.ts";
import { type Language, say } from "#words/index.ts";
import { actOnUsers } from "./bulk-user-actions.ts";
import type { ActPreview, UserAct } from "./routes/user-acts.ts";

interface Preview {
  readonly core: Core;
  /** The state after the action. */
  readonly tried: Core;
  readonly language: Language;
  /** Joins the displayed names of units. */
  readonly titlesOf: (kind: UnitKind, names: readonly string[]) => string;
}

export async function previewUserAct(
  core: Core,
  users: readonly UserId[],
  action: UserAct,
  { by, language }: Omit<ActRequest, "id">,
): Promise<ActPreview> {
  const tried = rehearse(core);
  const { done, failed } = await actOnUsers(tried, users, action, { by, id: previewId, language });
  const titleOf = createTitleLookup(core);
  const titlesOf: Preview["titlesOf"] = (kind, names) => names.map((name) => titleOf(kind, name)).join(", ");
  const preview = { core, tried, language, titlesOf };
  const consequences = await describeConsequences(tried, language);
  const result: ActPreview = { changed: [], unchanged: [], failed, consequences };
  for await (const id of inTurns(done as UserId[])) {
    const user = core.accounting.query({ name: "user", id }) as User;
    const sentence = describeChange(preview, user);
    if (sentence === "") result.unchanged.push({ id, name: user.name });
    else result.changed.push({ id, name: user.name, sentence });
  }
  return result;
}

/** Returns the empty string if nothing has changed. */
function describeChange(preview: Preview, user: User): string {
  const { core, tried, language } = preview;
  const after = tried.accounting.query({ name: "user", id: user.id }) ?? user;
  if (after.closed !== user.closed) return say(language, "acts.preview.closed");
  if (JSON.stringify(after.suspension) !== JSON.stringify(user.suspension))
    return say(language, after.suspension ? "acts.preview.suspended" : "acts.preview.lifted");
  if (after.limited !== user.limited)
    return say(language, after.limited ? "acts.preview.limited" : "acts.preview.unlimited");
  const formatBalance = ({ accounting, currency }: Core): string =>
    formatMoney(
      language,
      money(accounting.query({ name: "user-credit", user: user.id })?.balance ?? 0),
      currency,
    );
  const credit = { before: formatBalance(core), after: formatBalance(tried) };
  if (credit.before !== credit.after) return say(language, "acts.preview.credit", credit);
  const units = describeUnits(preview, user, after);
  if (units === "" && !after.asksActivity !== !user.asksActivity)
    return say(language, after.asksActivity ? "acts.preview.asked" : "acts.preview.unasked");
  return `${after.activities}` !== `${user.activities}` && isActivityUnasked(after)
    ? `${units} ${say(language, "acts.preview.unasked")}`
    : units;
}

function describeUnits({ core, language, titlesOf }: Preview, before: User, after: User): string {
  const groupsOf = (member: User): readonly string[] => core.accounting.query({ name: "groups-of", member });
  const listOnlyIn = (one: User, other: User): string => {
    const lacking = (names: readonly string[] = [], others: readonly string[] = []): string[] =>
      names.filter((name) => name !== "" && !others.includes(name));
    const inherited = subtractGroups(groupsOf(one), groupsOf(other));
    const titles = [
      titlesOf("site", lacking([one.site ?? ""], [other.site ?? ""])),
      titlesOf("department", lacking([one.department ?? ""], [other.department ?? ""])),
      titlesOf("activity", lacking(one.activities, other.activities)),
      ...inherited.map((group) => titlesOf("group", [group])),
    ];
    return [...new Set(titles)].filter((title) => title !== "").join(", ");
  };
  const units = {
    leaves: listOnlyIn(before, after),
    joins: listOnlyIn(after, before),
    // A group that is also inherited stays when its direct membership begins or ends.
    stays: titlesOf(
      "group",
      [
        ...subtractGroups(before.groups ?? [], after.groups),
        ...subtractGroups(after.groups ?? [], before.groups),
      ].filter((group) => includesGroup(groupsOf(before), group) && includesGroup(groupsOf(after), group)),
    ),
  };
  return (["leaves", "joins", "stays"] as const)
    .flatMap((verb) =>
      units[verb] === "" ? [] : [say(language, `acts.preview.${verb}`, { units: units[verb] })],
    )
    .join(" ");
}
