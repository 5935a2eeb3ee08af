// The frame of the visitor's pages: the place and the language at the top, and the next step at the bottom.
import type { ReactNode } from "react";
import { LanguageChoice } from "#shared/languages/language-choice.tsx";
import { EstablishmentMark } from "#shared/layout/establishment-mark.tsx";
import classes from "./visit.module.css";

interface Props {
  /** A way back, which replaces the name of the place. */
  readonly back?: ReactNode;
  readonly foot?: ReactNode;
  readonly children: ReactNode;
}

export const VisitFrame = ({ back, foot, children }: Props) => (
  <div className={classes.page}>
    <header className={classes.head}>
      {back ?? <EstablishmentMark size={32} />}
      <LanguageChoice />
    </header>
    <main className={classes.body}>{children}</main>
    {foot && <footer className={classes.foot}>{foot}</footer>}
  </div>
);
