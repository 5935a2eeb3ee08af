// Kiosk components for paying by bank card when the user's credit is too low: the screen
// shown while the card terminal waits. Also contains the screen that returns change to guests.
import { IconCreditCard } from "@tabler/icons-react";
import { BackButton, ButtonBar, Emblem, Heading, ScreenBody, Spinner } from "../controls.tsx";
import { KeyBar } from "../frame.tsx";
import css from "../kiosk.module.css";
import ProblemText from "../problem-text.tsx";
import type { Problem, ScreenOf } from "../screens.ts";
import { useWording } from "../wording.ts";

/** Screen that gives a guest their change: in coins, with a code for any remainder. */
export function ChangeScreen({ screen }: { readonly screen: ScreenOf<"change"> }) {
  const { say, money } = useWording();
  const { returned, code, amount, problem } = screen;
  const coins = returned && say("kiosk.change", { amount: money(returned) });
  const voucher = amount && say("photocopy.voucher", { amount: money(amount) });
  return (
    <ScreenBody>
      {!coins && !voucher && <Spinner />}
      {problem && <ProblemWarning problem={problem} />}
      <Heading>{coins || voucher || say("screen.change")}</Heading>
      {code && (
        <>
          {coins && <p>{voucher}</p>}
          <p className={css.figure}>{code}</p>
          <p className={css.text}>{say("kiosk.change.hint")}</p>
        </>
      )}
    </ScreenBody>
  );
}

const ProblemWarning = ({ problem }: { readonly problem: Problem }) => (
  <p className={css.warning} role="alert">
    <ProblemText problem={problem} />
  </p>
);

/** Screen with the amount while the card terminal waits. */
export function CardPaymentScreen({ screen }: { readonly screen: ScreenOf<"paying"> }) {
  const { say, money } = useWording();
  return (
    <>
      <ScreenBody>
        <Emblem icon={IconCreditCard} />
        <Heading>{say("kiosk.paying")}</Heading>
        <p className={css.figure}>{money(screen.amount)}</p>
      </ScreenBody>
      {screen.forCopies ? (
        <KeyBar badge="*" />
      ) : (
        <ButtonBar>
          <BackButton />
        </ButtonBar>
      )}
    </>
  );
}
