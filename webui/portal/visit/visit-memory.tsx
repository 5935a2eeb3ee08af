// The browser keeps the key of a visit's receipt, which leads to the unused money once the session has ended.
import { Alert, Anchor, Button, Stack } from "@mantine/core";
import { useLocalStorage } from "@mantine/hooks";
import { IconReceipt } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useEffect } from "react";
import { callApi } from "#shared/api.ts";
import { useWords } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { signOut, useSession } from "#shared/sign-in/session.tsx";
import classes from "../portal.module.css";

const useKeptKey = () => useLocalStorage({ key: "quoin-visit-receipt", defaultValue: "" });
const receiptUrl = (key: string): string => `/guest?receipt#${key}`;

export const useVisitReceipt = (key: string) =>
  useQuery({
    queryKey: ["visit-receipt", key],
    queryFn: () => callApi("POST /api/v1/visits/receipt", { body: { key } }),
    enabled: key !== "",
  });

/** Remembers the open visit. */
export function useVisitMemory(): void {
  const key = useApi("GET /api/v1/me/visit/receipt").data?.key;
  const [, keep] = useKeptKey();
  useEffect(() => {
    if (key) keep(key);
  }, [key, keep]);
}

export function IdleHint() {
  const { say } = useWords();
  return !useSession().ownDevice && <Hint ta="center">{say("visit.idle")}</Hint>;
}

/** Makes a shared computer forget the visit. `code` is given where the page does not show it already. */
export function LeaveDevice({ code }: { readonly code?: string | undefined }) {
  const { say } = useWords();
  const [, , forget] = useKeptKey();
  const leave = (): void => {
    forget();
    // The address may hold the key of the receipt, or a mailed link.
    history.replaceState(null, "", "/guest");
    void signOut();
  };
  return (
    <Stack gap={4} mt="auto" className={classes.unprinted}>
      <Hint ta="center">{code ? say("visit.leave.code", { code }) : say("visit.leave.hint")}</Hint>
      <Button variant="subtle" size="md" onClick={leave}>
        {say("visit.leave")}
      </Button>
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

export function EndedVisit() {
  const { say } = useWords();
  const [key, , forget] = useKeptKey();
  const { data } = useVisitReceipt(key);
  const isSettled = data?.visit?.ended === true && data.visit.left <= 0;
  useEffect(() => {
    if (isSettled) forget();
  }, [isSettled, forget]);
  if (!data?.visit?.ended || isSettled) return null;
  return (
    <Alert role="status" title={say("visit.ended.left")}>
      <Anchor href={receiptUrl(key)} display="block" py={10}>
        {say("visit.left.keep")}
      </Anchor>
      <Anchor component="button" py={10} onClick={forget}>
        {say("visit.ended.not-mine")}
      </Anchor>
    </Alert>
  );
}
