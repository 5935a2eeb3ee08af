// How the screens of a visitor show money: labelled amounts, a bar, and what is still to pay for a print.
import type { ReactNode } from "react";
import { changeSentence } from "#words/printing/photocopy-sentences.ts";
import css from "../kiosk.module.css";
import type { Order, SessionState } from "../screens.ts";
import look from "../start/walk-up.module.css";
import { useWording } from "../wording.ts";

interface AmountListProps {
  readonly kind: "bill" | "tariff";
  readonly rows: readonly (readonly [label: string, amount: string])[];
}

export const AmountList = ({ kind, rows }: AmountListProps) => (
  <dl className={kind === "bill" ? look.bill : look.tariff}>
    {rows.map(([label, amount]) => (
      <div key={label}>
        <dt>{label}</dt>
        <dd>{amount}</dd>
      </div>
    ))}
  </dl>
);

export const ShareBar = ({ part, whole }: { readonly part: number; readonly whole: number }) => (
  <div className={`${look.bar} ${look.roomy}`}>
    <div style={{ width: `${(100 * part) / Math.max(1, whole)}%` }} />
  </div>
);

interface AmountDueProps {
  readonly missing: NonNullable<Order["missing"]>;
  readonly credit: number;
  readonly slot: NonNullable<SessionState["slot"]>;
  readonly takesPhones: true | undefined;
  /** The button that pays by bank card. */
  readonly children: ReactNode;
}

export function AmountDue({ missing, credit, slot, takesPhones, children }: AmountDueProps) {
  const wording = useWording();
  const { say, money } = wording;
  return (
    <div className={`${look.doors} ${look.due}`} role="status">
      <div className={look.said}>
        <p className={look.sum}>{say("photocopy.insert", { amount: money(missing) })}</p>
        <ShareBar part={credit} whole={credit + missing} />
        <p className={`${css.text} ${look.roomy}`}>
          {say("photocopy.paid-of", { paid: money(credit), total: money(credit + missing) })}
        </p>
        <p className={css.text}>{say(takesPhones ? "photocopy.elsewhere.phone" : "photocopy.elsewhere")}</p>
      </div>
      <div className={look.plate}>
        <p>{changeSentence(wording, { mono: missing, coins: slot })}</p>
        {children}
      </div>
    </div>
  );
}
