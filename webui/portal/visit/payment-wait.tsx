// A visitor who took long to pay has an idle session, which opens again once the box has heard from the provider.
import { Button } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { type PropsWithChildren, useEffect, useState } from "react";
import { useWords } from "#shared/languages/words.tsx";
import { sessionQuery } from "#shared/sign-in/session.tsx";
import { findPaymentReturn } from "../credit/payment-return.ts";
import { PlainNotice, returnPollMs } from "../credit/payment-return-notice.tsx";
import { VisitFrame } from "./visit-frame.tsx";
import { keepUnconfirmedVisit } from "./visit-memory.tsx";

/** The box asks the provider every 30 seconds. */
const maxWaitMs = 90_000;

/** Holds back the start of a new visit, which would replace the cookie of the paid one. */
export function PaymentWait({ children }: PropsWithChildren) {
  const { say } = useWords();
  const [back] = useState(findPaymentReturn);
  const hasLeftToPay = back?.isVisit === true;
  const [isWaiting, setWaiting] = useState(hasLeftToPay && !back.hasCanceled);
  useQuery({ ...sessionQuery, refetchInterval: isWaiting && returnPollMs });
  useEffect(() => {
    if (hasLeftToPay) keepUnconfirmedVisit();
    const timer = setTimeout(() => setWaiting(false), maxWaitMs);
    return () => clearTimeout(timer);
  }, [hasLeftToPay]);
  if (!isWaiting) return children;
  return (
    <VisitFrame>
      <PlainNotice>{say("pay.awaited")}</PlainNotice>
      <Button variant="default" size="lg" onClick={() => setWaiting(false)}>
        {say("pay.not-paid")}
      </Button>
    </VisitFrame>
  );
}
