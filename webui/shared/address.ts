// Keeps a page's filters in its address, so that a shared link shows the same.
import { useSearchParams } from "wouter";
import { useLocationProperty } from "wouter/use-browser-location";
import type { Bound } from "./forms/form.tsx";

type Change = Readonly<Record<string, string | null | undefined>>;

/** Reads one parameter. A change of another one, such as each key in a filter, does not render the caller again. */
export const useAddressParam = (name: string): string | null =>
  useLocationProperty(() => new URLSearchParams(location.search).get(name));

export function useAddressParams() {
  const [params, setParams] = useSearchParams();
  /** Sets some parameters and removes the empty ones, without a new entry in the browser's history. */
  const put = (change: Change): void =>
    setParams(
      (previous) => {
        const next = new URLSearchParams(previous);
        for (const [name, value] of Object.entries(change))
          if (value) next.set(name, value);
          else next.delete(name);
        return next;
      },
      { replace: true },
    );
  const bind = (name: string): Bound<string> => ({
    value: params.get(name) ?? "",
    change: (value) => put({ [name]: value }),
  });
  return { params, put, bind };
}
