// Open box and act of the page: both are in the address.
import { useSearchParams } from "wouter";

const acts = [
  "begin",
  "join",
  "token",
  "invite",
  "promote",
  "demote",
  "leave",
  "remove",
  "free",
  "replace",
  "pass-over",
  "recover",
  "resume",
  "forget",
] as const;
export type BoxAct = (typeof acts)[number];

export interface BoxSelection {
  readonly open: string | undefined;
  readonly act: BoxAct | undefined;
  /** Opens a box, on none of its acts. */
  readonly show: (box: string) => void;
  /** Opens an act on the open box, or on all. */
  readonly read: (act: BoxAct) => void;
  /** Goes back from an act to its box, and from there to the list. */
  readonly back: () => void;
  readonly close: () => void;
  readonly addressOf: (box: string) => string;
}

export function useChosen(): BoxSelection {
  const [search, setSearch] = useSearchParams();
  const changed = (open: string | undefined, act: BoxAct | undefined): URLSearchParams => {
    const after = new URLSearchParams(search);
    after.delete("open");
    after.delete("act");
    if (open !== undefined) after.set("open", open);
    if (act !== undefined) after.set("act", act);
    return after;
  };
  const open = search.get("open") ?? undefined;
  const act = acts.find((one) => one === search.get("act"));
  const close = (): void => setSearch(changed(undefined, undefined));
  return {
    open,
    act,
    show: (box) => setSearch(changed(box, undefined)),
    read: (one) => setSearch(changed(open, one)),
    back: () => setSearch(changed(open, undefined)),
    close,
    addressOf: (box) => `?${changed(box, undefined)}`,
  };
}
