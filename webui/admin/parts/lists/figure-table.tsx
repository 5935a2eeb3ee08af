// A short table of figures, each row of which begins with its name.

import type { ReactNode } from "react";
import classes from "./figure-table.module.css";

interface Props {
  /** A column whose head is undefined is left out. */
  readonly head: readonly (string | undefined)[];
  readonly rows: readonly (readonly ReactNode[])[];
  readonly className?: string | undefined;
}

export const FigureTable = ({ head: [corner, ...heads], rows, className = "" }: Props) => (
  <table className={`${classes.figures} ${className}`}>
    <thead>
      <tr>
        {corner ? <th scope="col">{corner}</th> : <td />}
        {heads.map(
          (name) =>
            name && (
              <th key={name} scope="col">
                {name}
              </th>
            ),
        )}
      </tr>
    </thead>
    <tbody>
      {[...rows.entries()].map(([row, [name, ...cells]]) => (
        <tr key={row}>
          <th scope="row">{name}</th>
          {heads.map((column, place) => column && <td key={column}>{cells[place]}</td>)}
        </tr>
      ))}
    </tbody>
  </table>
);
