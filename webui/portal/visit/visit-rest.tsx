// Tells a visitor how they get back the money that they have not used, and shows their unused vouchers.
import { Card, Stack, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { useApiAction } from "#shared/actions.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { meQuery } from "../me-query.ts";

interface Props {
  readonly credit: number;
  /** Set where the credit can still be used, so that the voucher is not the next step. */
  readonly isAside?: boolean;
}

export function LeftoverCredit({ credit, isAside = false }: Props) {
  const { say, money } = useWords();
  const { data: { vouchers = [] } = {} } = useApi("GET /api/v1/me/visit");
  const createVoucher = useApiAction("POST /api/v1/me/visit/voucher", {});
  if (credit === 0 && vouchers.length === 0)
    return isAside ? null : <Text ta="center">{say("visit.hint")}</Text>;
  return (
    <>
      {vouchers.map(({ code, amount }) => (
        <Plate key={code}>
          <Text>{say("visit.left.code", { amount: money(amount) })}</Text>
          <Text fz={28} fw={700} className="figures">
            {code}
          </Text>
          <Text size="sm">{say("visit.left.hint")}</Text>
        </Plate>
      ))}
      {credit !== 0 && (
        <Plate>
          <Text>{say("visit.left", { amount: money(credit) })}</Text>
          <WayBack amount={credit} />
          <ActionButton action={createVoucher} variant={isAside ? "default" : "filled"} size="md">
            {say("visit.left.keep")}
          </ActionButton>
          <ProblemNotice error={createVoucher.error} />
        </Plate>
      )}
    </>
  );
}

/** Shows what is paid beyond the `total` of the waiting documents. A voucher would take their money too. */
export function Overpayment({ total }: { readonly total: number }) {
  const { say, money } = useWords();
  const extra = (useQuery(meQuery).data?.credit ?? 0) - total;
  if (extra <= 0) return null;
  return (
    <Plate>
      <Text>{say("visit.left.after", { amount: money(extra) })}</Text>
      <WayBack amount={extra} />
    </Plate>
  );
}

function WayBack({ amount }: { readonly amount: number }) {
  const { say } = useWords();
  const { data } = useApi("GET /api/v1/me/payments");
  if (!data) return null;
  const refundable = data.payments.reduce((sum, payment) => sum + (payment.refundable ?? 0), 0);
  return <Text size="sm">{say(refundable >= amount ? "visit.rest.card" : "visit.left.desk")}</Text>;
}

function Plate({ children }: { readonly children: ReactNode }) {
  return (
    <Card shadow="sm" ta="center" component="section">
      <Stack gap="sm">{children}</Stack>
    </Card>
  );
}
