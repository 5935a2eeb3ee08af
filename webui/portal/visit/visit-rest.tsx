// Lets a visitor turn the credit left after printing into a voucher.
import { Card, Stack, Text } from "@mantine/core";
import { useApiAction } from "#shared/actions.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";

interface Props {
  readonly credit: number;
  /** Set where the credit can still be used, so that the voucher is not the next step. */
  readonly isAside?: boolean;
}

export function LeftoverCredit({ credit, isAside = false }: Props) {
  const { say, money } = useWords();
  const createVoucher = useApiAction("POST /api/v1/me/visit/voucher", {});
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
            <ActionButton action={createVoucher} variant={isAside ? "default" : "filled"} size="md">
              {say("visit.left.keep")}
            </ActionButton>
          </>
        )}
        <ProblemNotice error={createVoucher.error} />
      </Stack>
    </Card>
  );
}
