// Reads and writes the box's own settings file. On disk its secrets are encrypted, as in
// `password: { sealed: … }`; callers see them in plain text.
import { readFile, rename, rm } from "node:fs/promises";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { type Document, isNode } from "yaml";
import { expandYaml, parseYaml, parseYamlInSteps, type Setting, settings } from "#config/index.ts";
import { ensureFileKey, loadFileKey } from "#runtime/crypto/file-key.ts";
import type { TextCipher } from "#runtime/crypto/text-encryption.ts";
import { finishInTurns } from "#runtime/event-loop.ts";
import { Fault } from "#runtime/faults.ts";
import { replaceFile } from "#runtime/files.ts";
import { stripUrlCredentials } from "#runtime/logs/log.ts";
import { decodeText } from "#runtime/text.ts";

/** Name of the box's own settings file, in the data directory. */
export const ownSettingsFileName = "settings.yaml";
/** The file to which settings are moved if the box could not start with them. */
const refusedSettingsFileName = "settings.refused.yaml";

export interface OwnSettingsFile {
  /** The file's content with its secrets decrypted; undefined if there is no file. */
  readonly text: string | undefined;
  /** The settings that are left out of `text`, because they were encrypted with a key that the box lacks. */
  readonly unreadable: readonly string[];
}

export async function readOwnSettings(data: string): Promise<OwnSettingsFile> {
  const stored = await readOptional(join(data, ownSettingsFileName));
  if (stored === undefined) return { text: undefined, unreadable: [] };
  const key = await loadFileKey(data);
  const unreadable: string[] = [];
  const text = await editSettings(stored, (value, { name }) => {
    if (!isSealed(value)) return value;
    const json = key?.decrypt(value.sealed);
    if (json === undefined) unreadable.push(name);
    return json === undefined ? undefined : JSON.parse(json);
  });
  return { text, unreadable };
}

/** Replaces the file. Secrets are encrypted, unless `encryptStoredSettings` has never run on this box. */
export async function writeOwnSettings(data: string, text: string): Promise<void> {
  const key = await loadFileKey(data);
  await replaceFile(join(data, ownSettingsFileName), key ? await encryptSecrets(text, key) : text);
}

/**
 * Encrypts the secrets that the settings files hold in plain text, as older versions and people write them.
 * Older versions cannot read the result.
 */
export async function encryptStoredSettings(data: string): Promise<void> {
  await ensureFileKey(data);
  const key = await loadFileKey(data);
  for (const name of [ownSettingsFileName, refusedSettingsFileName]) {
    const text = await readOptional(join(data, name));
    const sealed = key && text && (await encryptSecrets(text, key));
    if (sealed && sealed !== text) await replaceFile(join(data, name), sealed);
  }
}

/**
 * Restores the settings that the box last ran with. The newer settings, which failed, are kept in a separate
 * file. Returns false if the settings had not changed.
 */
export async function undoSettings(data: string, before: string | undefined): Promise<boolean> {
  const { text: now } = await readOwnSettings(data);
  if (now === undefined || (before !== undefined && hasSameContent(now, before))) return false;
  await rename(join(data, ownSettingsFileName), join(data, refusedSettingsFileName));
  if (before !== undefined) await writeOwnSettings(data, before);
  return true;
}

/** A box that leaves its site must not keep the site's secrets, or go on emptying its mailbox. */
export async function forgetSiteSecrets(data: string): Promise<void> {
  const { text } = await readOwnSettings(data);
  if (text === undefined) return;
  const kept = await editSettings(text, (value, setting) =>
    setting.scope === "site" && (holdsSecret(value, setting) || setting.section === "mailToPrint")
      ? undefined
      : value,
  );
  await rm(join(data, refusedSettingsFileName), { force: true });
  await writeOwnSettings(data, kept);
}

/** Deletes the secrets that only voters get from an observer's copy of refused settings. */
export async function forgetRefusedVoterSecrets(data: string): Promise<void> {
  const path = join(data, refusedSettingsFileName);
  const before = await readOptional(path);
  if (before === undefined) return;
  const kept = await editSettings(before, (value, { secret, holders }) =>
    secret && holders === "voters" ? undefined : value,
  );
  if (kept !== before) await replaceFile(path, kept);
}

/** What lies between the texts of a YAML file: keys, brackets, quotes, the sign of a comment and line ends. */
const yamlSyntax = /(^ *[\w.-]+:(?=\s)|[[\]{}#\n]|(?<!\p{L})'|'(?!\p{L}))/mu;

/**
 * Replaces each value and comment in the copy of refused settings by what `edit` returns. The copy need not be
 * valid YAML.
 */
export async function editRefusedSettings(data: string, edit: (text: string) => string): Promise<void> {
  const path = join(data, refusedSettingsFileName);
  const before = await readOptional(path);
  if (before === undefined) return;
  const parts = before.split(yamlSyntax).map((part, i) => (i % 2 === 0 ? edit(part) : part));
  if (parts.join("") !== before) await replaceFile(path, parts.join(""));
}

/** Compares content, not layout: encrypting and decrypting a secret can change how it is quoted. */
const hasSameContent = (text: string, other: string): boolean =>
  text === other || isDeepStrictEqual(valuesOf(parseYaml(text)), valuesOf(parseYaml(other)));

const valuesOf = (document: Document): unknown =>
  (document.errors.length === 0 && expandYaml(document)) || Symbol("not YAML");

const isSealed = (value: unknown): value is { readonly sealed: string } =>
  typeof value === "object" && value !== null && "sealed" in value && typeof value.sealed === "string";

/** Any setting holds a secret if its value is an address with a password. */
export const holdsSecret = (value: unknown, { secret }: Setting): boolean =>
  secret ? value !== "" : typeof value === "string" && stripUrlCredentials(value) !== value;

const encryptSecrets = (text: string, key: TextCipher): Promise<string> =>
  editSettings(text, (value, setting) =>
    !isSealed(value) && holdsSecret(value, setting) ? { sealed: key.encrypt(JSON.stringify(value)) } : value,
  );

/**
 * Replaces the value of each setting in a YAML text by what `edit` returns; undefined removes the setting.
 * Comments stay, and each value stays on one line. Invalid YAML is returned as it is, for the loader to report.
 */
async function editSettings(
  text: string,
  edit: (value: unknown, setting: Setting) => unknown,
): Promise<string> {
  const document = await finishInTurns(parseYamlInSteps(text));
  if (document.errors.length > 0) return text;
  let isEdited = false;
  for (const setting of settings) {
    const node = document.getIn(setting.path, true);
    const value: unknown = isNode(node) ? node.toJSON() : null;
    const edited = value === null ? value : edit(value, setting);
    if (edited === value) continue;
    isEdited = true;
    if (edited === undefined) document.deleteIn(setting.path);
    else document.setIn(setting.path, document.createNode(edited, { flow: true }));
  }
  return isEdited ? document.toString({ lineWidth: 0 }) : text;
}

/** Reads a text file; undefined if it does not exist. */
export async function readOptional(path: string): Promise<string | undefined> {
  const bytes = await readFile(path).catch((cause: NodeJS.ErrnoException) => {
    if (cause.code === "ENOENT" || cause.code === "ENOTDIR") return undefined;
    throw unreadableFault(path, cause.message, cause);
  });
  return bytes && decodeText(bytes);
}

export const unreadableFault = (path: string, reason: string, cause?: unknown): Fault =>
  new Fault("config-invalid", `The settings file ${path} cannot be read: ${reason}.`, {
    retry: "never",
    cause,
  });
