// Says what an action on many people would change for each of them, without changing anything.
import type { Core } from "../../core.ts";
import { includesGroup, subtractGroups } from "../../domain/people/group-nesting.ts";
import type { UserId } from "../../domain/ids.ts";
import { money } from "../../domain/money/money.ts";
import { isActivityUnasked, type UnitKind } from "../../domain/people/organisational-unit.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import { checkFieldsNotSynced } from "../../domain/people/synced-fields.ts";
import type { User } from "../../domain/people/user.ts";
import { noSuchUser } from "../../http/find-user.ts";
import { formatMoney } from "../../words/format.ts";
import { type Language, say } from "../../words/index.ts";
import { refusalSentence } from "../../words/refusal-sentence.ts";
import { checkCanLeave, profileChangeOf } from "./bulk-user-actions.ts";
import type { ActPreview, UserAct } from "./routes/user-acts.ts";
import { inTurns } from "../../runtime/event-loop.ts";

interface Preview {
  readonly core: Core;
  readonly language: Language;
  /** Joins the displayed names of units. */
  readonly titlesOf: (kind: UnitKind, names: readonly string[]) => string;
}

export async function previewUserAct(
  core: Core,
  users: readonly UserId[],
  action: UserAct,
  language: Language,
): Promise<ActPreview> {
  const preview = { core, language, titlesOf: createTitleLookup(core) };
  const result: ActPreview = { changed: [], unchanged: [], failed: [] };
  for await (const id of inTurns(new Set(users))) {
    const user = core.accounting.query({ name: "user", id });
    const name = user?.name ?? id;
    const refused = user ? findRefusal(core, user, action) : noSuchUser(id);
    const sentence = user && !refused ? describeAct(preview, user, action) : "";
    if (refused)
      result.failed.push({ id, name, sentence: refusalSentence(language, refused, core.currency) });
    else if (sentence === "") result.unchanged.push({ id, name });
    else result.changed.push({ id, name, sentence });
  }
  return result;
}

function createTitleLookup({ accounting }: Core): Preview["titlesOf"] {
  const byKind = new Map<UnitKind, ReadonlyMap<string, string | undefined>>();
  return (kind, names) => {
    if (names.length === 0) return "";
    const titles =
      byKind.get(kind) ??
      new Map(accounting.query({ name: "units", kind }).map(({ unit }) => [unit.name, unit.title]));
    byKind.set(kind, titles);
    return names.map((name) => titles.get(name) ?? name).join(", ");
  };
}

/** Finds the refusals that the person's record shows. The operator's rights are judged when the action runs. */
function findRefusal(core: Core, user: User, action: UserAct): Refusal | undefined {
  if (user.closed) return action.act === "close" ? undefined : refuse("account-closed");
  const change = profileChangeOf(user, action);
  if (!change) return checkCanLeave(core, user, action);
  return checkFieldsNotSynced(
    user,
    change,
    (source) => core.accounting.query({ name: "source", source }) !== undefined,
  );
}

/** Returns the empty string if nothing would change. */
function describeAct(preview: Preview, user: User, action: UserAct): string {
  const { core, language } = preview;
  if (action.act === "close") return user.closed ? "" : say(language, "acts.preview.closed");
  if (action.act === "limit")
    return action.limited === user.limited
      ? ""
      : say(language, action.limited ? "acts.preview.limited" : "acts.preview.unlimited");
  if (action.act === "ask-activity")
    return action.asks === (user.asksActivity ?? false)
      ? ""
      : say(language, action.asks ? "acts.preview.asked" : "acts.preview.unasked");
  if ("amount" in action) {
    const balance = core.accounting.query({ name: "user-credit", user: user.id })?.balance ?? 0;
    const format = (amount: number): string => formatMoney(language, money(amount), core.currency);
    return say(language, "acts.preview.credit", {
      before: format(balance),
      after: format(balance + action.amount),
    });
  }
  const after = { ...user, ...profileChangeOf(user, action) };
  const units = describeUnits(preview, user, after);
  return after.activities !== user.activities && isActivityUnasked(after)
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
