// The screen on which a visitor gets their change, a voucher for what the hoppers lack, and the receipt.

import QrCode from "#shared/qr-code.tsx";
import { Heading, ScreenBody, Spinner } from "../controls.tsx";
import { KeyBar } from "../frame.tsx";
import phone from "../input/code.module.css";
import css from "../kiosk.module.css";
import type { ScreenOf } from "../screens.ts";
import look from "../start/walk-up.module.css";
import { useWording } from "../wording.ts";
import { AmountList } from "./amounts.tsx";

export function ReceiptScreen({
  screen: { ending, seconds, usedCopier },
}: {
  readonly screen: ScreenOf<"receipt">;
}) {
  const { say } = useWording();
  return (
    <>
      {ending?.receipt ? (
        <Receipt receipt={ending.receipt} kept={ending.kept} usedCopier={usedCopier} />
      ) : (
        <ScreenBody>
          {!ending && <Spinner />}
          <Heading quiet>{say(ending ? "photocopy.unsettled" : "screen.change")}</Heading>
          <p className={look.sum}>{ending?.unsettled?.code}</p>
        </ScreenBody>
      )}
      <KeyBar badge="*" aside={ending && say("photocopy.closes", { n: seconds })} />
    </>
  );
}

interface ReceiptProps {
  readonly receipt: NonNullable<NonNullable<ScreenOf<"receipt">["ending"]>["receipt"]>;
  readonly kept: number | undefined;
  readonly usedCopier: true | undefined;
}

function Receipt({
  receipt: { number, pages, total, returned, owed, voucher, link },
  kept,
  usedCopier,
}: ReceiptProps) {
  const { say, money } = useWording();
  return (
    <div className={look.columns}>
      <div className={look.said} role="status">
        <h1 className={look.name}>
          {owed
            ? say("screen.debt", { amount: money(owed) })
            : say(returned > 0 ? "photocopy.take" : "photocopy.thanks")}
        </h1>
        {owed && <p>{say("photocopy.owed", { number: String(number) })}</p>}
        {returned > 0 && <p className={look.sum}>{money(returned)}</p>}
        {voucher && (
          <div>
            <p>{say("photocopy.voucher", { amount: money(voucher.amount) })}</p>
            <p className={look.code}>{voucher.code}</p>
            <p className={`${css.text} ${look.roomy}`}>{say("photocopy.voucher.hint")}</p>
          </div>
        )}
        {kept !== undefined && <p>{say("photocopy.kept", { amount: money(kept) })}</p>}
        {usedCopier && pages > 0 && (
          <p className={voucher || kept ? look.roomy : undefined}>{say("photocopy.original")}</p>
        )}
      </div>
      <section className={look.plate}>
        <h2 className={look.name}>{say("photocopy.receipt", { number: String(number) })}</h2>
        <AmountList kind="bill" rows={[[say("photocopy.pages", { n: pages }), money(total)]]} />
        <QrCode className={phone.code} text={link} label={say("photocopy.receipt.scan")} />
        <p className={`${css.text} ${look.roomy}`}>{say("photocopy.receipt.scan")}</p>
      </section>
    </div>
  );
}
