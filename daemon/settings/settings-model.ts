// Builds settings in memory from stored values, to show another box's settings or to try a change. A secret is
// replaced with its example.
import { parse } from "yaml";
import { type Config, formatOwnSettings, loadLayersInSteps } from "#config/index.ts";
import { finishInTurns } from "#runtime/event-loop.ts";
import { BoxSettings, type SettingProblem, type SettingsSources } from "./layered-settings.ts";
import { listSettingsFiles } from "./own-values.ts";
import { findStrayPasswords, isTrustStray, trustSetting } from "./server-passwords.ts";
import { type FoundSetting, familyOf, type SettingsInState, sharedSettings } from "./settings-in-state.ts";

type FindSetting = (name: string) => FoundSetting | undefined;

/** Builds the settings that `find` returns. Invalid values are left out, so that the page to correct them opens. */
export async function buildModel(
  state: SettingsInState,
  find: FindSetting,
  judge: SettingsSources["judge"] = () => [],
): Promise<BoxSettings> {
  let found = sharedSettings.flatMap((setting) => {
    const stored = find(setting.name);
    if (!stored) return [];
    return { ...stored, value: stored.isSealed && setting.secret ? parse(setting.example) : stored.value };
  });
  for (;;) {
    const own = formatOwnSettings({
      revision: state.head.revision,
      values: Object.fromEntries(found.map(({ name, value }) => [name, value])),
      changed: Object.fromEntries(
        found.flatMap(({ name, revision, at, by }) => (at === 0 ? [] : [[name, { revision, at, by }]])),
      ),
    });
    const fixedAt = new Map(found.flatMap(({ name, where }) => (where === undefined ? [] : [[name, where]])));
    const sources = { data: "", flags: {}, judge, fixedAt };
    const loaded = await finishInTurns(loadLayersInSteps(listSettingsFiles(sources, own, undefined)));
    if ("config" in loaded) return new BoxSettings(sources, loaded, { own });
    const culprits = findCulprits(
      loaded,
      found.map(({ name }) => name),
    );
    found = found.filter(({ name }) => !culprits.includes(name));
  }
}

/** Says whether a setting is one of a mail server or of the library system, whose passwords a box may lack. */
export const isOfServer = (name: string): boolean => /^(mail|library\.)/.test(name);

/** Models only those servers, by default the site's. */
export const buildServerModel = (
  state: SettingsInState,
  find: FindSetting = (name) => state.find("site", name),
): Promise<BoxSettings> => buildModel(state, (name) => (isOfServer(name) ? find(name) : undefined));

/** Lists the site's secrets, and its trust in a mail service, that are not meant for the servers of `other`. */
export async function listNotMeantFor(state: SettingsInState, other: Config): Promise<string[]> {
  const { config } = await buildServerModel(state);
  const strays = findStrayPasswords(config, other, []).map(({ setting }) => setting);
  return isTrustStray(config, other) ? [...strays, trustSetting] : strays;
}

/**
 * Picks among `names` those to leave out because of the problems: the settings that are named, else those of
 * the same sections, else all. Terminals count as a part of `devices`.
 */
export function findCulprits(
  problems: readonly SettingProblem[],
  names: readonly string[],
): readonly string[] {
  const sectionOf = (path: string): string | undefined =>
    path.replace(/^terminals/, "devices").split(/[.[]/)[0];
  const named = names.filter((name) =>
    problems.some(({ setting }) => familyOf(name).includes(setting.replace(/\[.*/, ""))),
  );
  const near = names.filter((name) => problems.some(({ setting }) => sectionOf(setting) === sectionOf(name)));
  return [named, near].find(({ length }) => length > 0) ?? names;
}
