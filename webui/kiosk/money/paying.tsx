// Kiosk components for paying by bank card when the user's credit is too low: the screen
// shown while the card terminal waits. Also contains the screen that returns change to guests.
import { IconCreditCard } from "@tabler/icons-react";
import { BackButton, ButtonBar, ContinueButton, Emblem, Heading, ScreenBody, Spinner } from "../controls.tsx";
import { KeyBar } from "../frame.tsx";
import css from "../kiosk.module.css";
import ProblemText from "../problem-text.tsx";
import type { Problem, ScreenOf } from "../screens.ts";
import { useWording } from "../wording.ts";

/** Screen that gives a guest their change: in coins, with a code for any remainder. */
export function ChangeScreen({ screen: { code, amount, problem } }: { readonly screen: ScreenOf<"change"> }) {
  const { say, money } = useWording();
  if (code === undefined || amount === undefined)
    return (
      <ScreenBody>
        <Spinner />
        {problem && <ProblemWarning problem={problem} />}
        <Heading>{say("screen.change")}</Heading>
      </ScreenBody>
    );
  return (
    <>
      <ScreenBody>
        {problem && <ProblemWarning problem={problem} />}
        <Heading>{say("kiosk.change", { amount: money(amount) })}</Heading>
        <p className={css.figure}>{code}</p>
        <p className={css.text}>{say("kiosk.change.hint")}</p>
      </ScreenBody>
      <ButtonBar>
        <ContinueButton />
      </ButtonBar>
    </>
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
