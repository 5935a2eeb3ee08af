// Names the authors and keywords of changes and security events in the reader's language.
import type { Core } from "../../../core.ts";
import type { Actor } from "../../../domain/access/actor.ts";
import { keyOfActor } from "../../../domain/access/api-key.ts";
import { findNameByLogin } from "../../../http/person-names.ts";
import { fill, isKey, type Language, say } from "../../../words/say.ts";

const programs = ["cli", "api", "kiosk", "anonymous", "backup"] as const;

/** Names who did something, as the beginning of a sentence. */
export function nameAuthor(
  core: Pick<Core, "accounting">,
  { kind, name }: Actor,
  at: number,
  language: Language,
): string {
  if (kind === "box") return say(language, "audit.by.box");
  if (!name) return say(language, "audit.by.erased");
  const key = keyOfActor(name);
  if (key !== undefined) return say(language, "audit.by.key", { name: key });
  const program = kind === "operator" ? programs.find((each) => each === name) : undefined;
  return program ? say(language, `audit.by.${program}`) : (findNameByLogin(core, name, at) ?? name);
}

/** Returns the text of the first key that the catalogue has. */
export function findText(language: Language, ...keys: readonly string[]): string | undefined {
  const key = keys.find(isKey);
  return key && fill(language, key, {});
}

/** Translates a keyword, such as a role, a key's scope or a span. One without a translation stays as it is. */
export const translateKeyword = (word: string, language: Language): string =>
  findText(
    language,
    ...["audit.value", "roles", "key.scope", "quota.span", "scan.to"].map((prefix) => `${prefix}.${word}`),
  ) ?? word;
