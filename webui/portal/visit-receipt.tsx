// A visitor's receipt, from a terminal or their own page. Its key is in the fragment, which no log or proxy sees.
import { VisitFrame } from "./visit-frame.tsx";
import { Button, Group, Text, Title } from "@mantine/core";
import { formatPercent } from "../../daemon/words/format.ts";
import { ProblemNotice } from "../shared/states.tsx";
import { CurrencyContext, TimeZoneContext, useWords } from "../shared/words.tsx";
import classes from "./portal.module.css";
import { useVisitReceipt } from "./visit-memory.tsx";
import { LeftoverCredit } from "./visit-rest.tsx";

type ReceiptView = NonNullable<ReturnType<typeof useVisitReceipt>["data"]>;

export function VisitReceiptPage() {
  const { data, error } = useVisitReceipt(location.hash.slice(1) || "none");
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

function Receipt({ receipt }: { readonly receipt: ReceiptView }) {
  const { say, money, date, language } = useWords();
  const { number, at, issuer, pages, total, vat, returned, voucher, visit } = receipt;
  const rows = [
    ...(visit ? [{ label: say("visit.paid"), amount: visit.paid }] : []),
    ...(visit && pages === 0
      ? []
      : [{ label: say(visit ? "portal.pages" : "photocopy.pages", { n: pages }), amount: total }]),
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
      {visit?.ended && visit.left > 0 && (
        <LeftoverCredit spendable={visit.left} receiptKey={location.hash.slice(1)} />
      )}
      <Button variant="default" size="lg" className={classes.unprinted} onClick={() => window.print()}>
        {say("visit.receipt.save")}
      </Button>
      {visit && (
        <Button component="a" href="/guest" variant="subtle" size="md" className={classes.unprinted}>
          {say(visit.ended ? "visit.link.again" : "visit.documents")}
        </Button>
      )}
    </>
  );
}
