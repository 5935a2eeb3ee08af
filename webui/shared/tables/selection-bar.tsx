// The bar above a table that names the selected rows and offers the actions on them.
import { type ReactNode, useState } from "react";
import { useWords } from "../languages/words.tsx";
import classes from "./table.module.css";

export interface Selection<Row> {
  readonly selected: ReadonlySet<string>;
  readonly select: (keys: ReadonlySet<string>) => void;
  /** Selects every match, where that is more than the rows on the page. */
  readonly selectAll?: () => void;
  /** The matches are still being fetched, so that an action would reach only some of them. */
  readonly isPending?: boolean;
  /** Label of a row's checkbox: "Select essay.pdf". */
  readonly label: (row: Row) => string;
  /** Names what is selected. Without it, the bar gives the number of rows. */
  readonly summary?: string;
  /** The bar's buttons, none of which may use the filled style. Without them the table has no bar. */
  readonly actions?: ReactNode;
}

/**
 * The buttons are drawn at the first selection. From then on they are hidden instead of removed, so that a drawer
 * opened from them stays open when the selected rows go.
 */
export function SelectionBar<Row>({
  selection,
  keys,
}: {
  readonly selection: Selection<Row>;
  readonly keys: readonly string[];
}) {
  const { say } = useWords();
  const { selected, summary, actions, isPending } = selection;
  const n = isPending ? 0 : keys.filter((key) => selected.has(key)).length;
  const [wasShown, setShown] = useState(false);
  if (n > 0 && !wasShown) setShown(true);
  return (
    <div className={classes.selection} hidden={n === 0}>
      <p role="status">{n > 0 && (summary ?? say("table.selected", { n }))}</p>
      {wasShown && actions}
    </div>
  );
}
