// The receipt that a visitor scanned from a terminal. Its key is in the fragment, which no log or proxy sees.
import { VisitFrame } from "./visit-frame.tsx";
import { Button, Group, Text, Title } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { formatPercent } from "../../daemon/words/format.ts";
import { callApi } from "../shared/api.ts";
import { ProblemNotice } from "../shared/states.tsx";
import { CurrencyContext, TimeZoneContext, useWords } from "../shared/words.tsx";
import classes from "./portal.module.css";

const fetchReceipt = () => callApi("POST /api/v1/visits/receipt", { body: { key: location.hash.slice(1) } });

export function VisitReceiptPage() {
  const { data, error } = useQuery({ queryKey: ["visit-receipt"], queryFn: fetchReceipt });
  return (
    <VisitFrame>
      <ProblemNotice error={error} />
      {data && (
        <CurrencyContext value={data.currency}>
          <TimeZoneContext value={data.zone}>
            <Receipt receipt={data} />
          </TimeZoneContext>
        </CurrencyContext>
      )}
    </VisitFrame>
  );
}

function Receipt({ receipt }: { readonly receipt: Awaited<ReturnType<typeof fetchReceipt>> }) {
  const { say, money, date, language } = useWords();
  const { number, at, issuer, pages, total, vat, returned, voucher } = receipt;
  const rows = [
    { label: say("photocopy.pages", { n: pages }), amount: total },
    ...vat.map(({ permille, amount }) => ({
      label: say("photocopy.vat", { percent: formatPercent(language, permille) }),
      amount,
    })),
    ...(returned > 0 ? [{ label: say("photocopy.returned"), amount: returned }] : []),
  ];
  return (
    <>
      <Title order={1} size="h2">
        {say("photocopy.receipt", { number: String(number) })}
      </Title>
      <Text>{[issuer, date(at)].filter(Boolean).join(" · ")}</Text>
      {rows.map(({ label, amount }) => (
        <Group key={label} justify="space-between">
          <Text>{label}</Text>
          <Text fw={600}>{money(amount)}</Text>
        </Group>
      ))}
      {voucher && (
        <div>
          <Text>{say("photocopy.voucher", { amount: money(voucher.amount) })}</Text>
          <Text fz={28} fw={600}>
            {voucher.code}
          </Text>
          <Text>{say("photocopy.voucher.hint")}</Text>
        </div>
      )}
      <Button size="lg" className={classes.unprinted} onClick={() => window.print()}>
        {say("portal.receipt.print")}
      </Button>
    </>
  );
}
