// Stores the drafts of forms for as long as the browser's tab and the person's session last.
import { createContext } from "react";

/** The login of the person who is signed in. Without one, as at a terminal, nothing is kept. */
export const DraftOwnerContext = createContext<string | undefined>(undefined);

/** By field: the value that it had, and the one that was typed over it. */
export type Changes = Record<string, readonly [was: string, typed: string]>;

const prefix = "quoin-draft ";

export const draftKeyOf = (owner: string, form: readonly unknown[]): string =>
  `${prefix}${owner} ${JSON.stringify(form)}`;

export const loadDraft = (key: string): Changes => JSON.parse(sessionStorage.getItem(key) ?? "{}") as Changes;

export function saveDraft(key: string, changes: Changes): void {
  sessionStorage.removeItem(key);
  try {
    if (Object.keys(changes).length > 0) sessionStorage.setItem(key, JSON.stringify(changes));
  } catch {
    // The storage is full. The form works without a draft.
  }
}

/** A session can end while no page is open, so each page that starts removes the drafts of everybody else. */
export function keepOnlyDraftsOf(owner: string | undefined): void {
  for (const key of Object.keys(sessionStorage))
    if (key.startsWith(prefix) && (owner === undefined || !key.startsWith(`${prefix}${owner} `)))
      sessionStorage.removeItem(key);
}
