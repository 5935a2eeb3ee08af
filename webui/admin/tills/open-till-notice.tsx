// Leads a cashier whose till is open to the cash desk, from a form that books a payment in no till.
import { Alert, Text } from "@mantine/core";
import { useWords } from "#shared/languages/words.tsx";
import { SectionLink } from "../parts/frame/section.tsx";
import { useOwnOpenTill } from "./own-till.ts";

export function OpenTillNotice() {
  const { say } = useWords();
  const { till } = useOwnOpenTill();
  if (!till) return null;
  return (
    <Alert color="yellow">
      <Text size="sm">{say("till.bypassed")}</Text>
      <SectionLink href="/admin/cash-desk">{say("till.named", { name: till.title })}</SectionLink>
    </Alert>
  );
}
