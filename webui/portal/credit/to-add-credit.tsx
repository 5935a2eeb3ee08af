// Button that leads to the top-up page. It is shown only if online payment is available.
import { Button } from "@mantine/core";
import type { ReactNode } from "react";
import { Link } from "wouter";
import { useWords } from "#shared/languages/words.tsx";
import { useApi } from "#shared/queries.ts";

export function AddCreditLink({ otherwise = null }: { readonly otherwise?: ReactNode }) {
  const { say } = useWords();
  const { data } = useApi("GET /api/v1/me/payments");
  if (!data) return null;
  if (data.ways.length === 0) return otherwise;
  return (
    <Button
      renderRoot={(props) => <Link {...props} href="/my/account" state={{ from: location.pathname }} />}
      variant="light"
    >
      {say("pay.title")}
    </Button>
  );
}
