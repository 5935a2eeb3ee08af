// The browser keeps the key of a visit's receipt, which leads to the unused money once the session has ended.
import { Alert, Anchor, Button } from "@mantine/core";
import { useLocalStorage } from "@mantine/hooks";
import { IconReceipt } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useEffect } from "react";
import { callApi } from "../shared/api.ts";
import { useApi } from "../shared/queries.ts";
import { useWords } from "../shared/words.tsx";

const useKeptKey = () => useLocalStorage({ key: "quoin-visit-receipt", defaultValue: "" });
const receiptUrl = (key: string): string => `/guest?receipt#${key}`;

export const useVisitReceipt = (key: string) =>
  useQuery({
    queryKey: ["visit-receipt", key],
    queryFn: () => callApi("POST /api/v1/visits/receipt", { body: { key } }),
    enabled: key !== "",
  });

/** Remembers the open visit. Returns the function that forgets it, for a visitor who leaves a shared computer. */
export function useVisitMemory(): () => void {
  const key = useApi("GET /api/v1/me/visit/receipt").data?.key;
  const [, keep, forget] = useKeptKey();
  useEffect(() => {
    if (key) keep(key);
  }, [key, keep]);
  return forget;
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
  const [key] = useKeptKey();
  const { data } = useVisitReceipt(key);
  if (!data?.visit?.ended || data.visit.left <= 0) return null;
  return (
    <Alert role="status" title={say("visit.ended.left")}>
      <Anchor href={receiptUrl(key)} display="block" py={10}>
        {say("visit.left.keep")}
      </Anchor>
    </Alert>
  );
}
