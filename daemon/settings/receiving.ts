// Brings a box's own settings file up to date with the replicated state. The box keeps the former value of
// whatever it cannot take.
import { isDeepStrictEqual } from "node:util";
import { isSameSettingValue, type OwnSettings } from "#config/index.ts";
import { defined } from "#domain/defined.ts";
import type { BoxId } from "#domain/ids.ts";
import type { TextCipher } from "#runtime/crypto/text-encryption.ts";
import type { BoxSettings } from "./layered-settings.ts";
import { checksumOf } from "./own-values.ts";
import { decryptValue, type HandedSecrets, isUsedByObserver, openSetting } from "./setting-secrets.ts";
import { type FoundSetting, familyOf, type SettingsInState, sharedSettings } from "./settings-in-state.ts";
import { buildServerModel, findCulprits, isOfServer, listNotMeantFor } from "./settings-model.ts";

export interface ReceivingParts {
  readonly box: BoxId;
  readonly isObserver: boolean;
  readonly settings: BoxSettings;
  readonly secrets: TextCipher;
  /** Asks a voter for the secrets that this box uses. Returns none if no voter answers. */
  readonly fetchSecrets: () => Promise<HandedSecrets>;
  /** The ledger's currency, once money has moved. */
  readonly findFixedCurrency: () => string | undefined;
}

export interface Reception {
  /** While the box starts, all settings take effect at once. */
  readonly isStarting: boolean;
  /** Says whether a value must not be tried, because the box failed to start with it. */
  readonly isHeldBack: (name: string) => boolean;
  /** The settings that stay as the file has them, because the state has yet to get their values. */
  readonly unsent: readonly string[];
}

interface Incoming {
  readonly name: string;
  readonly value: unknown;
  readonly found: FoundSetting | undefined;
  readonly isMissing?: boolean;
}

interface Received {
  /** The settings that were not taken. */
  readonly refused: readonly string[];
  readonly reasons: readonly string[];
  /** A secret is missing, which a later attempt may get. */
  readonly isIncomplete: boolean;
}

export async function receiveSettings(
  parts: ReceivingParts,
  state: SettingsInState,
  { isStarting, isHeldBack, unsent }: Reception,
): Promise<Received> {
  const { settings } = parts;
  const before = settings.own;
  const incoming = (await listIncoming(parts, state)).filter(({ name }) => !unsent.includes(name));
  const missing = incoming.flatMap(({ name, isMissing }) => (isMissing ? name : []));
  const differing = incoming.flatMap(({ name, value }) =>
    isDeepStrictEqual(value, before.values[name]) ? [] : name,
  );
  const refused = new Set([
    ...missing,
    ...differing.filter((name) => isHeldBack(name) || missing.some((each) => familyOf(each).includes(name))),
  ]);
  const reasons = missing.map((name) => `${name}: no voter handed it out`);
  // Leave out the settings that cause problems until the rest is valid.
  for (;;) {
    const own = withIncoming(
      before,
      incoming.filter(({ name }) => !refused.has(name)),
      state.head.revision,
    );
    const problems = isDeepStrictEqual(own, before) ? [] : await settings.replaceOwn(own, isStarting);
    const culprits =
      problems.length === 0
        ? []
        : findCulprits(
            problems,
            differing.filter((name) => !refused.has(name)),
          );
    // A secret that a voter lacks is lost for the whole site, which is a finding of its own.
    const untaken = [...refused].filter((name) => parts.isObserver || !missing.includes(name));
    if (culprits.length === 0) return { refused: untaken, reasons, isIncomplete: missing.length > 0 };
    reasons.push(...problems.map(({ setting, why, sentence }) => `${setting}: ${why?.code ?? sentence}`));
    for (const name of culprits) refused.add(name);
  }
}

function withIncoming(before: OwnSettings, incoming: readonly Incoming[], revision: number): OwnSettings {
  const [values, changed] = [{ ...before.values }, { ...before.changed }];
  for (const { name, value, found } of incoming) {
    values[name] = value;
    // A checksum would help to guess a secret.
    const checksum = found?.isSealed ? undefined : checksumOf(value);
    if (found?.at)
      changed[name] = {
        revision: found.revision,
        at: found.at,
        by: found.by,
        ...defined({ byUser: found.byUser, checksum }),
      };
    else delete changed[name];
  }
  return { revision: Math.max(before.revision, revision), values: defined(values), changed };
}

async function listIncoming(parts: ReceivingParts, state: SettingsInState): Promise<Incoming[]> {
  const { box, settings, secrets, isObserver } = parts;
  const { own, fixed } = settings;
  const hasReported = state.reportOf(box) !== undefined;
  const unfit = await listUnfitForOwnServers(parts, state);
  let handed: HandedSecrets | undefined;
  const readSecret = async (found: FoundSetting): Promise<unknown> => {
    const { name } = found;
    const isOfChange = (other?: { revision: number; at: number }): boolean =>
      other?.revision === found.revision && other.at === found.at;
    const known =
      openSetting(state, secrets, found) ?? (isOfChange(own.changed[name]) ? own.values[name] : undefined);
    if (known !== undefined) return known;
    handed ??= await parts.fetchSecrets();
    return isOfChange(handed[name]) ? decryptValue(secrets, handed[name]?.sealed) : undefined;
  };
  const incoming: Incoming[] = [];
  for (const setting of sharedSettings) {
    const { name } = setting;
    const found = state.resolve(box, name);
    if (fixed.has(name) || (!hasReported && !found && state.mayBring(setting))) continue;
    const isWithheld =
      found &&
      ((found.layer === "site" && unfit.includes(name)) || (isObserver && !isUsedByObserver(state, found)));
    if (isWithheld) incoming.push({ name, value: undefined, found });
    else if (found?.isSealed) {
      const value = await readSecret(found);
      incoming.push({ name, value, found, isMissing: value === undefined });
    } else if (name === "currency")
      incoming.push({ name, value: chooseCurrency(parts, found?.value), found });
    else incoming.push({ name, value: found?.value, found });
  }
  return incoming;
}

/** Money may have moved since another currency was chosen, and no box would then start with that one. */
function chooseCurrency({ findFixedCurrency }: ReceivingParts, chosen: unknown): unknown {
  const fixed = findFixedCurrency();
  return fixed === undefined || isSameSettingValue("currency", fixed, chosen) ? chosen : fixed;
}

/** Lists the site's secrets that this box must not use, because its file or an override names another server. */
async function listUnfitForOwnServers(
  { box, settings }: ReceivingParts,
  state: SettingsInState,
): Promise<readonly string[]> {
  const { own, fixed } = settings;
  const findOwn = (name: string): FoundSetting | undefined => {
    const here = fixed.get(name) ?? (own.changed[name]?.unsent && { value: own.values[name] });
    return here ? { ...here, name, layer: box, revision: 0, at: 0, by: "" } : state.findOverride(box, name);
  };
  if (!sharedSettings.some(({ name }) => isOfServer(name) && findOwn(name))) return [];
  const { config } = await buildServerModel(state, (name) => findOwn(name) ?? state.find("site", name));
  return listNotMeantFor(state, config);
}
