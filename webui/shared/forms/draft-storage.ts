// Stores the drafts of forms for as long as the browser's tab lasts.
import { draftPrefix } from "./draft-owner.ts";

/** By field: the value that it had, and the one that was typed over it. */
export type Changes = Record<string, readonly [was: string, typed: string]>;

export const draftKeyOf = (owner: string, form: readonly unknown[]): string =>
  `${draftPrefix}${owner} ${JSON.stringify(form)}`;

export const loadDraft = (key: string): Changes => JSON.parse(sessionStorage.getItem(key) ?? "{}") as Changes;

export function saveDraft(key: string, changes: Changes): void {
  sessionStorage.removeItem(key);
  try {
    if (Object.keys(changes).length > 0) sessionStorage.setItem(key, JSON.stringify(changes));
  } catch {
    // The storage is full. The form works without a draft.
  }
}
