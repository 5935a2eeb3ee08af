// Keeps the selected box and action of the boxes page in the URL.
import { useSearchParams } from "wouter";

const boxActions = [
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
export type BoxAction = (typeof boxActions)[number];

export interface BoxSelection {
  readonly open: string | undefined;
  readonly act: BoxAction | undefined;
  /** Opens a box's details, with no action selected. */
  readonly show: (box: string) => void;
  /** Opens the form of an action on the selected box, or on the whole cluster if none is selected. */
  readonly read: (act: BoxAction) => void;
  /**
   * Goes back from an action's form to the selected box's details, or to the list of boxes if no box is
   * selected.
   */
  readonly back: () => void;
  readonly close: () => void;
  readonly addressOf: (box: string) => string;
}

export function useBoxSelection(): BoxSelection {
  const [search, setSearch] = useSearchParams();
  const buildParams = (open: string | undefined, act: BoxAction | undefined): URLSearchParams => {
    const params = new URLSearchParams(search);
    params.delete("open");
    params.delete("act");
    if (open !== undefined) params.set("open", open);
    if (act !== undefined) params.set("act", act);
    return params;
  };
  const open = search.get("open") ?? undefined;
  const act = boxActions.find((action) => action === search.get("act"));
  const close = (): void => setSearch(buildParams(undefined, undefined));
  return {
    open,
    act,
    show: (box) => setSearch(buildParams(box, undefined)),
    read: (action) => setSearch(buildParams(open, action)),
    back: () => setSearch(buildParams(open, undefined)),
    close,
    addressOf: (box) => `?${buildParams(box, undefined)}`,
  };
}
