// Compares the boxes' own values of the site's settings: the site takes those on which they agree, and the
// others are differences that somebody has to settle.
import { isSameSettingValue } from "#config/index.ts";
import type { BoxRecord } from "#domain/boxes/box.ts";
import { fileLayerOf, type SettingsLayer } from "#domain/boxes/stored-settings.ts";
import type { TextCipher } from "#runtime/crypto/text-encryption.ts";
import type { AgreedSetting, NeedlessOverrides } from "#state/decide/boxes/settings.ts";
import { isUsedByObserver, openSetting } from "./setting-secrets.ts";
import { type FoundSetting, families, type SettingsInState, siteSettings } from "./settings-in-state.ts";

export interface SettingDifference {
  readonly box: BoxRecord;
  readonly own: FoundSetting;
  readonly ofSite: FoundSetting | undefined;
}

type IsSame = (one: FoundSetting, other: FoundSetting | undefined) => boolean;

/** An observer cannot read secrets, and so takes any two for the same. */
const createComparison =
  (state: SettingsInState, key: TextCipher): IsSame =>
  (one, other) =>
    one.isSealed === other?.isSealed &&
    isSameSettingValue(one.name, openSetting(state, key, one), other && openSetting(state, key, other));

/**
 * Compares values for a result that goes into the state, which observers read. An observer could test guesses that
 * way, so its secret never equals one that it is not given. The comparison at the upgrade happens once, and is exact.
 */
function createPublicComparison(state: SettingsInState, key: TextCipher): IsSame {
  const isSame = createComparison(state, key);
  if (!state.head.isCompared) return isSame;
  const ofObservers = new Set<SettingsLayer>(
    state.members.flatMap(({ id, role }) => (role === "observer" ? [id, fileLayerOf(id)] : [])),
  );
  const mayBeGuess = (own: FoundSetting, secret: FoundSetting): boolean =>
    ofObservers.has(own.layer) &&
    secret.isSealed === true &&
    !(secret.layer === "site" && isUsedByObserver(state, secret));
  return (one, other) => !(other && (mayBeGuess(one, other) || mayBeGuess(other, one))) && isSame(one, other);
}

export function listDifferences(state: SettingsInState, key: TextCipher): SettingDifference[] {
  if (!state.head.isCompared) return [];
  const [isSameHere, isSameInPublic] = [createComparison(state, key), createPublicComparison(state, key)];
  return state.members.flatMap((box) =>
    siteSettings.flatMap(({ name }) => {
      const [own, ofSite] = [state.findOwn(box.id, name), state.find("site", name)];
      // A difference becomes an incident in the state, except one in a file, which is only advice.
      const isSame = own?.where === undefined ? isSameInPublic : isSameHere;
      return own && !isSame(own, ofSite) ? [{ box, own, ofSite }] : [];
    }),
  );
}

/** Finds a box whose overrides of a whole family equal the site's values. Only a voter can compare secrets. */
export function findNeedlessOverrides(
  state: SettingsInState,
  key: TextCipher,
): NeedlessOverrides | undefined {
  const isSame = createPublicComparison(state, key);
  for (const { id } of state.members) {
    const settings = families
      .map((family) => family.flatMap((name) => state.findOverride(id, name) ?? []))
      .filter((overrides) => overrides.every((own) => isSame(own, state.find("site", own.name))))
      .flatMap((overrides) => overrides.map(({ name }) => name));
    if (settings.length > 0) return { box: id, settings };
  }
  return undefined;
}

/** Lists what the site should take or drop. Returns undefined while a box has yet to say what it has. */
export function listAgreed(state: SettingsInState, key: TextCipher): AgreedSetting[] | undefined {
  const { members, head } = state;
  if (!head.isCompared && members.some(({ id }) => !state.reportOf(id))) return undefined;
  const isSame = createPublicComparison(state, key);
  return families.flatMap((family) => {
    const verdicts = family.map((name) => judgeSetting(state, members, name, isSame));
    return verdicts.every((verdict) => verdict !== "disputed") ? verdicts.flat() : [];
  });
}

function judgeSetting(
  state: SettingsInState,
  members: readonly BoxRecord[],
  setting: string,
  isSame: IsSame,
): AgreedSetting[] | "disputed" {
  // An observer can make an override by itself, so the site never takes one unless somebody chooses it.
  const offers = members
    .flatMap(({ id }) => state.findOwn(id, setting) ?? [])
    .filter(({ isOverride }) => !isOverride);
  const [offer] = offers;
  const ofSite = state.find("site", setting);
  if (ofSite && !ofSite.fileOf) return offers.every((own) => isSame(own, ofSite)) ? [] : "disputed";
  // Only a box that works alone sets the site's values by editing its file.
  const alone = members.find(({ role }) => role === undefined)?.id;
  // Once it is in a cluster, the value is written again without its link to that file.
  if (ofSite && !alone) return [{ setting, from: "site" }];
  if (!offer) return ofSite && alone ? [{ setting, ...(state.find(alone, setting) && { from: alone }) }] : [];
  // After the first comparison, a box without a value of its own has the site's default.
  const isUnanimous = offers.length === members.length || !state.head.isCompared;
  if (!isUnanimous || !offers.every((own) => isSame(own, offer))) return "disputed";
  if (ofSite && isSame(offer, ofSite)) return [];
  return [{ setting, from: offer.layer, ...(alone && offer.layer !== alone && { fileOf: alone }) }];
}
