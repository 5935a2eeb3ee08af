// The part of form drafts that loads with the first screen: it tracks the signed-in user and the Back button.
import { createContext } from "react";

/** The login of the person who is signed in. Without one, as at a terminal, nothing is kept. */
export const DraftOwnerContext = createContext<string | undefined>(undefined);

export const draftPrefix = "quoin-draft ";

/** A session can end while no page is open, so each page that starts removes the drafts of everybody else. */
export function keepOnlyDraftsOf(owner: string | undefined): void {
  for (const key of Object.keys(sessionStorage))
    if (key.startsWith(draftPrefix) && (owner === undefined || !key.startsWith(`${draftPrefix}${owner} `)))
      sessionStorage.removeItem(key);
}

export let historySteps = 0;

/** Counts the steps through the browser's history. Call it before the router listens, which removes the form. */
export function countHistorySteps(): void {
  addEventListener("popstate", () => historySteps++);
}
