// A visitor who took long to pay has an idle session, which opens again once the box has heard from the provider.
import { useQuery } from "@tanstack/react-query";
import { type PropsWithChildren, useEffect, useState } from "react";
import { useWords } from "#shared/languages/words.tsx";
import { SuccessAlert } from "#shared/layout/states.tsx";
import { sessionQuery } from "#shared/sign-in/session.tsx";
import { isBackFromProvider } from "./payment-return.ts";
import { VisitFrame } from "./visit-frame.tsx";

const pollMs = 2_000;
/** The box asks the provider every 30 seconds. */
const maxWaitMs = 90_000;

/** Holds back the start of a new visit, which would replace the cookie of the paid one. */
export function PaymentWait({ children }: PropsWithChildren) {
  const { say } = useWords();
  const [isWaiting, setWaiting] = useState(isBackFromProvider && location.search === "?paid=back");
  useQuery({ ...sessionQuery, refetchInterval: isWaiting && pollMs });
  useEffect(() => {
    const timer = setTimeout(() => setWaiting(false), maxWaitMs);
    return () => clearTimeout(timer);
  }, []);
  if (!isWaiting) return children;
  return (
    <VisitFrame>
      <SuccessAlert>{say("pay.thanks")}</SuccessAlert>
    </VisitFrame>
  );
}
