// Remembers in this tab the jobs about which the person wants no further question.
import { useSyncExternalStore } from "react";
import { useSession } from "#shared/sign-in/session.tsx";

const listeners = new Set<() => void>();

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

export function useDeclinedJobs(): readonly [readonly string[], (...ids: string[]) => void] {
  const key = `quoin-declined ${useSession().login}`;
  const declined: string[] = JSON.parse(
    useSyncExternalStore(subscribe, () => sessionStorage.getItem(key)) ?? "[]",
  );
  const decline = (...ids: string[]): void => {
    sessionStorage.setItem(key, JSON.stringify([...declined, ...ids]));
    for (const listener of listeners) listener();
  };
  return [declined, decline];
}
