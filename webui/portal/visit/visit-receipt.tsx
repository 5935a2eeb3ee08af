// A visitor's receipt, from a terminal or their own page. Its key is in the fragment, which no log or proxy sees.

import { Button, Group, Text, Title } from "@mantine/core";
import { useState } from "react";
import { useAction } from "#shared/actions.ts";
import { callApi, Problem } from "#shared/api.ts";
import { Form, SubmitButton, TextField } from "#shared/forms/form.tsx";
import { CurrencyContext, TimeZoneContext, useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { formatPercent, roundToCoin } from "#words/format.ts";
import classes from "../portal.module.css";
import { VisitFrame } from "./visit-frame.tsx";
import { LeaveDevice, restSearch, useVisitReceipt } from "./visit-memory.tsx";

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
  const { say, money, date, language, currency } = useWords();
  const { number, at, issuer, pages, total, vat, returned, owed, voucher, visit } = receipt;
  const rows = [
    ...(visit ? [{ label: say("visit.receipt.credit"), amount: visit.paid }] : []),
    ...(visit && pages === 0
      ? []
      : [{ label: say(visit ? "portal.pages" : "photocopy.pages", { n: pages }), amount: total }]),
    ...vat.map(({ permille, amount }) => ({
      label: say("photocopy.vat", { percent: formatPercent(language, permille) }),
      amount: roundToCoin(amount, currency),
    })),
    ...(returned > 0 ? [{ label: say("photocopy.returned"), amount: returned }] : []),
    ...(visit?.refunded ? [{ label: say("visit.receipt.refunded"), amount: visit.refunded }] : []),
    ...(visit && !visit.ended && visit.left > 0
      ? [{ label: say("photocopy.rest"), amount: visit.left }]
      : []),
  ];
  return (
    <>
      <Title order={1} size="h2">
        {visit?.deskReceipts.length
          ? say("portal.receipt.number", { number: visit.deskReceipts.join(", ") })
          : say("photocopy.receipt", { number: String(number) })}
      </Title>
      <Text>{[issuer, date(at)].filter(Boolean).join(" · ")}</Text>
      {rows.map(({ label, amount }) => (
        <Group key={label} justify="space-between">
          <Text>{label}</Text>
          <Text fw={600}>{money(amount)}</Text>
        </Group>
      ))}
      {owed && <Text fw={600}>{say("screen.debt", { amount: money(owed) })}</Text>}
      {owed && <Text>{say("photocopy.owed", { number: String(number) })}</Text>}
      {voucher && <Voucher {...voucher} />}
      {visit && <VisitVouchers visit={visit} />}
      <Button variant="default" size="lg" className={classes.unprinted} onClick={() => window.print()}>
        {say("visit.receipt.save")}
      </Button>
      {visit && (
        <Button component="a" href="/guest" variant="subtle" size="md" className={classes.unprinted}>
          {say(visit.ended ? "visit.link.again" : "visit.documents")}
        </Button>
      )}
      {visit && <LeaveDevice />}
    </>
  );
}

type WholeVisit = NonNullable<ReceiptView["visit"]>;

function Voucher({ amount, code }: WholeVisit["vouchers"][number]) {
  const { say, money } = useWords();
  return (
    <div>
      <Text>{say("photocopy.voucher", { amount: money(amount) })}</Text>
      <Text fz={28} fw={600}>
        {code}
      </Text>
      {code && <Text>{say("photocopy.voucher.hint")}</Text>}
    </div>
  );
}

/** Asks for the visit's code, which shows its vouchers and turns the rest of an ended visit into one more. */
function VisitVouchers({ visit }: { readonly visit: WholeVisit }) {
  const { say, money } = useWords();
  const [code, setCode] = useState("");
  const isOwed = (visit.ended || location.search === restSearch) && visit.left > 0;
  const reveal = useAction(
    async () => {
      const body = { key: location.hash.slice(1), code };
      const given = (await callApi("POST /api/v1/visits/receipt", { body })).visit?.vouchers ?? [];
      return isOwed ? [...given, await callApi("POST /api/v1/visits/receipt/voucher", { body })] : given;
    },
    { refetch: false },
  );
  const isWrong = reveal.error instanceof Problem && reveal.error.status === 404;
  return (
    <>
      {(reveal.data ?? visit.vouchers).map((each, index) => (
        <Voucher key={each.code ?? index} {...each} />
      ))}
      {isOwed && !reveal.data && <Text>{say("visit.left", { amount: money(visit.left) })}</Text>}
      {!reveal.data && (isOwed || visit.vouchers.length > 0) && (
        <Form data-no-draft action={reveal} className={classes.unprinted}>
          <TextField
            label={say("visit.code")}
            description={say("visit.code.lost")}
            error={isWrong && say("visit.code.wrong")}
            size="md"
            inputMode="numeric"
            data-path="code"
            value={code}
            change={setCode}
            required
            withAsterisk={false}
          />
          {!isWrong && <ProblemNotice error={reveal.error} />}
          <SubmitButton size="lg">{say(isOwed ? "visit.left.keep" : "visit.vouchers.show")}</SubmitButton>
        </Form>
      )}
    </>
  );
}
