// The browser keeps the key of a visit's receipt, which leads to the unused money once the session has ended.
import { Alert, Button, Group, Stack } from "@mantine/core";
import { useLocalStorage } from "@mantine/hooks";
import { IconReceipt } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useCallback, useEffect } from "react";
import { callApi } from "#shared/api.ts";
import { useWords } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import { refreshMs, useApi } from "#shared/queries.ts";
import { signOut, useSession } from "#shared/sign-in/session.tsx";
import { useSignOut } from "#shared/sign-in/sign-out-action.tsx";
import classes from "../portal.module.css";

const lastVisit = "quoin-visit-receipt";
/** A visit that lost its page while its payment was under way. The next visit must not take its place. */
const unconfirmedVisit = "quoin-visit-unconfirmed";

const useKeptKey = (key = lastVisit) => useLocalStorage({ key, defaultValue: "" });
const receiptUrl = (key: string, search = "?receipt"): string => `/guest${search}#${key}`;
/** Opens the receipt of a visit that has not ended, but whose money the visitor wants back. */
export const restSearch = "?receipt=rest";

export function keepUnconfirmedVisit(): void {
  const key = localStorage.getItem(lastVisit);
  if (key !== null) localStorage.setItem(unconfirmedVisit, key);
}

export const useVisitReceipt = (key: string, refetchInterval: number | false = false) =>
  useQuery({
    queryKey: ["visit-receipt", key],
    queryFn: () => callApi("POST /api/v1/visits/receipt", { body: { key } }),
    enabled: key !== "",
    refetchInterval,
  });

/** Remembers the open visit. */
export function useVisitMemory(): void {
  const key = useApi("GET /api/v1/me/visit/receipt").data?.key;
  const [, keep] = useKeptKey();
  const [unconfirmed, , forgetUnconfirmed] = useKeptKey(unconfirmedVisit);
  useEffect(() => {
    if (key) keep(key);
    if (key === unconfirmed) forgetUnconfirmed();
  }, [key, keep, unconfirmed, forgetUnconfirmed]);
}

export function IdleHint() {
  const { say } = useWords();
  return !useSession().ownDevice && <Hint ta="center">{say("visit.idle")}</Hint>;
}

/** Makes a shared computer forget the visit. `code` is given where the page does not show it already. */
export function LeaveDevice({ code }: { readonly code?: string | undefined }) {
  const { say } = useWords();
  const [, , forget] = useKeptKey();
  const { leave, failure } = useSignOut(async () => {
    forget();
    localStorage.removeItem(unconfirmedVisit);
    // The address may hold the key of the receipt, or a mailed link.
    history.replaceState(null, "", "/guest");
    await signOut();
  });
  return (
    <Stack gap={4} mt="auto" className={classes.unprinted}>
      <Hint ta="center">{code ? say("visit.leave.code", { code }) : say("visit.leave.hint")}</Hint>
      <Button variant="subtle" size="md" onClick={leave}>
        {say("visit.leave")}
      </Button>
      {failure}
    </Stack>
  );
}

/** Shows only once money has moved. */
export function ReceiptButton() {
  const { say } = useWords();
  const { data } = useApi("GET /api/v1/me/visit/receipt");
  if (!data?.exists) return null;
  return (
    <Button
      component="a"
      href={receiptUrl(data.key)}
      variant="default"
      size="lg"
      leftSection={<IconReceipt size={20} aria-hidden />}
    >
      {say("visit.receipt")}
    </Button>
  );
}

/** Leads to the money of earlier visits in this browser. `isVisiting` is set on the pages of an open visit. */
export function EarlierVisits({ isVisiting = false }: { readonly isVisiting?: boolean }) {
  const [last, , forgetLast] = useKeptKey();
  const [unconfirmed, , forgetUnconfirmed] = useKeptKey(unconfirmedVisit);
  const forgetLate = useCallback((): void => {
    forgetUnconfirmed();
    if (last === unconfirmed) forgetLast();
  }, [last, unconfirmed, forgetLast, forgetUnconfirmed]);
  if (isVisiting)
    return (
      last !== unconfirmed && <MoneyLeft receipt={unconfirmed} forget={forgetUnconfirmed} isLate polls />
    );
  return (
    <>
      <MoneyLeft receipt={unconfirmed} forget={forgetLate} isLate />
      {last !== unconfirmed && <MoneyLeft receipt={last} forget={forgetLast} />}
    </>
  );
}

interface MoneyLeftProps {
  readonly receipt: string;
  readonly forget: () => void;
  /** The visit's payment was unconfirmed, so its money is offered back even before the visit ends. */
  readonly isLate?: boolean;
  readonly polls?: boolean;
}

function MoneyLeft({ receipt, forget, isLate = false, polls = false }: MoneyLeftProps) {
  const { say } = useWords();
  const visit = useVisitReceipt(receipt, polls && refreshMs).data?.visit;
  const isSettled = visit?.ended === true && visit.left <= 0;
  useEffect(() => {
    if (isSettled) forget();
  }, [isSettled, forget]);
  if (!visit || visit.left <= 0 || !(visit.ended || isLate)) return null;
  return (
    <Alert role="status" title={say("visit.ended.left")}>
      <Group gap="xs">
        <Button component="a" href={receiptUrl(receipt, isLate ? restSearch : undefined)} size="md">
          {say("visit.left.keep")}
        </Button>
        <Button variant="subtle" size="md" onClick={forget}>
          {say("visit.ended.not-mine")}
        </Button>
      </Group>
    </Alert>
  );
}
