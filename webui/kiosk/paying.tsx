// Paying what the credit lacks by card: the button beside a document, and the screen while the card terminal waits. Change for guests.
import { Loader } from "@mantine/core";
import { IconArrowLeft, IconArrowRight, IconCreditCard } from "@tabler/icons-react";
import { Act, Body, Heading, Rail } from "./act.tsx";
import css from "./kiosk.module.css";
import ProblemText from "./problem-text.tsx";
import type { Problem, ScreenOf } from "./screens.ts";
import { useWording } from "./wording.ts";

/** Button that pays the missing amount by card. */
export function PayByCard({ missing }: { readonly missing: number }) {
  const { say, money } = useWording();
  return <Act keys="#" kind="main" icon={IconCreditCard} label={say("kiosk.by-card")} sum={money(missing)} />;
}

/** Change of a guest: coins, and a code for the rest. */
export function Change({ screen: { code, amount, problem } }: { readonly screen: ScreenOf<"change"> }) {
  const { say, money } = useWording();
  if (code === undefined || amount === undefined)
    return (
      <Body center>
        <Loader aria-hidden color="var(--k-strong)" size="xl" />
        {problem && <Why problem={problem} />}
        <Heading>{say("screen.change")}</Heading>
      </Body>
    );
  return (
    <>
      <Body center>
        {problem && <Why problem={problem} />}
        <Heading>{say("kiosk.change", { amount: money(amount) })}</Heading>
        <p className={css.figure}>{code}</p>
        <p className={css.text}>{say("kiosk.change.hint")}</p>
      </Body>
      <Rail>
        <Act keys="*" kind="main" icon={IconArrowRight} label={say("kiosk.on")} />
      </Rail>
    </>
  );
}

const Why = ({ problem }: { readonly problem: Problem }) => (
  <p className={css.warning} role="alert">
    <ProblemText problem={problem} />
  </p>
);

/** Screen with the amount while the card terminal waits. */
export function Paying({ screen }: { readonly screen: ScreenOf<"paying"> }) {
  const { say, money } = useWording();
  return (
    <>
      <Body center>
        <IconCreditCard aria-hidden className={css.emblem} data-tone="card" stroke={1.5} />
        <Heading>{say("kiosk.paying")}</Heading>
        <p className={css.figure}>{money(screen.amount)}</p>
      </Body>
      <Rail>
        <Act keys="*" icon={IconArrowLeft} label={say("kiosk.back")} />
      </Rail>
    </>
  );
}
