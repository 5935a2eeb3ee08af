// Tells a payer what became of their payment, and what they can do next. Some providers lead back to one address
// after paying and after canceling, so only the box knows which it was.
import { Alert, Stack, Text } from "@mantine/core";
import { useQueryClient } from "@tanstack/react-query";
import { type PropsWithChildren, type ReactNode, useEffect, useState } from "react";
import type { MyPaymentView } from "#features/payments/routes/payments.ts";
import { callApi } from "#shared/api.ts";
import { useWords } from "#shared/languages/words.tsx";
import { SuccessAlert } from "#shared/layout/states.tsx";
import { refetchAfterChange, refreshMs, useApi } from "#shared/queries.ts";
import type { PaymentReturn } from "./payment-return.ts";

/** Polling interval after a payment. The provider notifies the box within seconds. */
export const returnPollMs = 2_000;
/** For this long after a return, the box asks the provider every few seconds. */
const momentMs = 60_000;
/** No provider's page stays open longer, so nobody comes back from an older payment. */
const maxCheckoutMs = 3 * 60 * 60_000;

const isUndecided = ({ state }: MyPaymentView): boolean => state === "pending" || state === "doubt";

/** Finds the payment that the person has come back from, or else one that they must not make twice. */
function findPayment(payments: readonly MyPaymentView[], back?: PaymentReturn): MyPaymentView | undefined {
  if (!back) return payments.find(isUndecided);
  return payments.find(({ id, at }) =>
    back.payment ? id === back.payment : Date.now() - at < maxCheckoutMs,
  );
}

interface Props {
  readonly back: PaymentReturn | undefined;
  /** The next step once the money is there. */
  readonly next?: ReactNode;
}

export function PaymentNotice({ back, next }: Props) {
  const { say, money } = useWords();
  const client = useQueryClient();
  const [isFresh, setFresh] = useState(back !== undefined);
  const { data } = useApi("GET /api/v1/me/payments", {
    refetchInterval: ({ state }) => {
      const watched = findPayment(state.data?.payments ?? [], back);
      return watched !== undefined && watched.state !== "paid" && (isFresh ? returnPollMs : refreshMs);
    },
  });
  const payment = findPayment(data?.payments ?? [], back);
  const isPaid = payment?.state === "paid";
  useEffect(() => {
    if (!back) return undefined;
    void callApi("POST /api/v1/me/payments/return").catch(() => undefined);
    const timer = setTimeout(() => setFresh(false), momentMs);
    return () => clearTimeout(timer);
  }, [back]);
  useEffect(() => {
    if (isPaid) void refetchAfterChange(client, "me");
  }, [isPaid, client]);
  if (!payment) return data && back ? <PlainNotice>{say("pay.elsewhere")}</PlainNotice> : null;
  const { state, trial } = payment;
  const amount = money(payment.amount);
  if (isPaid && !trial)
    return (
      <SuccessAlert>
        <Stack gap="xs" align="start">
          {say("pay.came", { amount })}
          {next}
        </Stack>
      </SuccessAlert>
    );
  if (state === "open" && !back?.hasCanceled)
    return <PlainNotice>{isFresh ? say("pay.awaited") : say("pay.unconfirmed", { amount })}</PlainNotice>;
  return (
    <PlainNotice>
      <Text inherit fw={600}>
        {say("pay.outcome", { amount, state: say(`pay.state.${state}`) })}
      </Text>
      {say(isPaid ? "pay.trial" : isUndecided(payment) ? "pay.undecided" : "pay.unpaid")}
    </PlainNotice>
  );
}

export const PlainNotice = ({ children }: PropsWithChildren) => (
  <Alert color="gray" role="status">
    {children}
  </Alert>
);

/** Stands above the sign-in form, for a payer whose session has ended, or who paid on somebody else's behalf. */
export function SignedOutPayer({ children }: PropsWithChildren) {
  const { say } = useWords();
  return (
    <>
      <Stack maw={412} mx="auto" pt="md" px="md" component="aside">
        <PlainNotice>{say("pay.elsewhere")}</PlainNotice>
      </Stack>
      {children}
    </>
  );
}
