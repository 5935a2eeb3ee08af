// Encrypts the secrets among the shared settings. Only voters store them; an observer asks for those that are listed for it.
import type { Setting } from "#config/index.ts";
import { fileLayerOf, type StoredSetting } from "#domain/boxes/stored-settings.ts";
import { defined } from "#domain/defined.ts";
import type { BoxId } from "#domain/ids.ts";
import type { TextCipher } from "#runtime/crypto/text-encryption.ts";
import { maskUrlCredentials } from "#runtime/logs/log.ts";
import type { SettingWrite } from "#state/decide/boxes/settings.ts";
import { oauthSecret } from "./server-passwords.ts";
import { holdsSecret } from "./settings-file.ts";
import { type FoundSetting, type SettingsInState, sharedSettings } from "./settings-in-state.ts";

/** Encrypted values by setting, each with the change that it belongs to. */
export type HandedSecrets = Readonly<
  Record<string, Pick<StoredSetting, "revision" | "at"> & { readonly sealed: string }>
>;

/** A box's certificate is stored like one of its settings, although no file or form has it. */
export const certificateSetting = "certificate";
/** So is the certificate that all boxes serve. The keys of its ACME account stand apart, and reach no observer. */
export const siteCertificateSetting = "certificate.site";
export const acmeAccountSetting = "certificate.account";

/** Prepares a value for the state. A secret is encrypted; an address with a password also gets a masked copy. */
export function toSettingWrite(setting: Setting, value: unknown, key: TextCipher): SettingWrite {
  if (value === undefined || !holdsSecret(value, setting))
    return { setting: setting.name, ...defined({ value }) };
  const shown = setting.secret ? {} : { value: maskUrlCredentials(String(value)) };
  return { setting: setting.name, ...shown, sealed: key.encrypt(JSON.stringify(value)) };
}

export function decryptValue(key: TextCipher, sealed: string | undefined): unknown {
  const json = sealed && key.decrypt(sealed);
  return json ? JSON.parse(json) : undefined;
}

/** Returns a stored value, or undefined for a secret that this box cannot read. */
export const openSetting = (state: SettingsInState, key: TextCipher, found: FoundSetting): unknown =>
  found.isSealed ? decryptValue(key, state.ciphertextOf(found)) : found.value;

/** Says whether an observer gets a stored value. It gets a secret only if the setting's `holders` say so. */
export function isUsedByObserver(state: SettingsInState, { name, layer, isSealed }: FoundSetting): boolean {
  if (name === certificateSetting || name === siteCertificateSetting) return true;
  const setting = sharedSettings.find((each) => each.name === name);
  if (!setting) return false;
  if (setting.scope === "box" || !(setting.secret || isSealed)) return true;
  return setting.holders === "all-boxes" && (name !== oauthSecret || layer !== "site" || sendsByOAuth(state));
}

/** Every box sends mail, but only voters read the site's mailbox. */
const sendsByOAuth = (state: SettingsInState): boolean =>
  ["mail", "mail.second", "mail.third"].some(
    (section) => state.find("site", `${section}.signIn`)?.value === "oauth",
  );

/** Lists the secrets that a voter hands to the observer `box`. */
export const listSecretsFor = (state: SettingsInState, box: BoxId): HandedSecrets =>
  Object.fromEntries(
    [...sharedSettings.map(({ name }) => name), certificateSetting, siteCertificateSetting].flatMap(
      (name) => {
        const found = state.find(fileLayerOf(box), name) ? undefined : state.resolve(box, name);
        const sealed = found?.isSealed && isUsedByObserver(state, found) && state.ciphertextOf(found);
        return sealed ? [[name, { revision: found.revision, at: found.at, sealed }]] : [];
      },
    ),
  );
