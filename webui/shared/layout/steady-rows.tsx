// Keeps the rows of a list in their places while the pointer is on it, so that a click hits the row that was aimed at.
// Meanwhile a row that goes leaves a gap, and a new one comes last.
import {
  Children,
  type HTMLAttributes,
  type PointerEvent,
  type ReactElement,
  type ReactNode,
  useLayoutEffect,
  useState,
} from "react";
import type { Hold } from "./row-hold.ts";

/** The portal's first view has no room for this code. Until it has come, rows move as in any list. */
let holding: typeof import("./row-hold.ts") | undefined;

const gaps = { div: "div", tbody: "tr", ul: "li", ol: "li" } as const;

interface Props extends HTMLAttributes<HTMLElement> {
  /** A `div` has no box of its own, so that its parent lays out the rows. An `ol` shows a new order at once. */
  readonly as?: keyof typeof gaps;
  /** The rows. Each has a key, and renders exactly one element. */
  readonly children: ReactNode;
}

export function SteadyRows({ as: List = "div", children, ...props }: Props) {
  const [hold, setHold] = useState<Hold & { readonly keys: readonly ReactElement["key"][] }>();
  const unplaced = new Map((Children.toArray(children) as ReactElement[]).map((row) => [row.key, row]));
  // Without any of the held rows, this is another list.
  const kept = hold?.keys.filter((key) => unplaced.has(key)) ?? [];
  const isReordered =
    List === "ol" && `${kept}` !== `${[...unplaced.keys()].filter((key) => kept.includes(key))}`;
  if (hold && (kept.length === 0 || isReordered)) setHold(undefined);
  const Gap = gaps[List];
  const placed = (hold?.keys ?? []).map((key) => {
    const row = unplaced.get(key);
    unplaced.delete(key);
    return row ?? <Gap key={key} aria-hidden />;
  });
  const shown = [...placed, ...unplaced.values()];
  useLayoutEffect(() => hold && holding?.holdRows(hold, () => setHold(undefined)), [hold]);
  useLayoutEffect(() => {
    if (!holding)
      import("./row-hold.ts").then(
        (file) => (holding = file),
        () => undefined,
      );
    return () => holding?.freeScrollRoom();
  }, []);
  const begin = ({ currentTarget: list, nativeEvent: event }: PointerEvent<HTMLElement>): void => {
    if ((event.pointerType === "touch") !== (event.type === "pointerdown") || unplaced.size === 0) return;
    // React also passes on the events of a row's drawer, which lies outside the list.
    if (!holding || !list.contains(event.target as Node) || list.children.length !== shown.length) return;
    const heights = holding.listRows(list).map((row) => row.getBoundingClientRect().height);
    setHold({ list, event, heights, keys: shown.map(({ key }) => key) });
  };
  if (List === "div" && shown.length === 0) return null;
  return (
    <List
      {...props}
      style={List === "div" ? { display: "contents" } : {}}
      onPointerMove={begin}
      onPointerDown={begin}
    >
      {shown}
    </List>
  );
}
