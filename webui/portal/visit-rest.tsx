// Lets a visitor turn the credit left after printing into a voucher.
import { Card, Stack, Text } from "@mantine/core";
import { useApiAction } from "../shared/actions.ts";
import { ActionButton } from "../shared/buttons.tsx";
import { useApi } from "../shared/queries.ts";
import { ProblemNotice } from "../shared/states.tsx";
import { useWords } from "../shared/words.tsx";

interface Props {
  readonly credit: number;
  /** Set where the credit can still be used, so that the voucher is not the next step. */
  readonly isAside?: boolean;
}

export function LeftoverCredit({ credit, isAside = false }: Props) {
  const { say, money } = useWords();
  const createVoucher = useApiAction("POST /api/v1/me/visit/voucher", {});
  const { ways = [], payments = [] } = useApi("GET /api/v1/me/payments").data ?? {};
  const goesBack =
    payments.some(({ state }) => state === "paid") && ways.length > 0 && ways.every(({ refunds }) => refunds);
  if (credit === 0 && !createVoucher.data)
    return isAside ? null : <Text ta="center">{say("visit.hint")}</Text>;
  return (
    <Card bg="var(--quoin-card)" shadow="sm" p="md" ta="center" component="section">
      <Stack gap="sm">
        {createVoucher.data ? (
          <>
            <Text>{say("visit.left.code", { amount: money(createVoucher.data.amount) })}</Text>
            <Text fz={28} fw={700} className="figures">
              {createVoucher.data.code}
            </Text>
            <Text size="sm">{say("visit.left.hint")}</Text>
          </>
        ) : (
          <>
            <Text>{say("visit.left", { amount: money(credit) })}</Text>
            {goesBack && <Text size="sm">{say("visit.rest.card")}</Text>}
            <ActionButton
              action={createVoucher}
              variant={isAside || goesBack ? "default" : "filled"}
              size="md"
            >
              {say("visit.left.keep")}
            </ActionButton>
          </>
        )}
        <ProblemNotice error={createVoucher.error} />
      </Stack>
    </Card>
  );
}
