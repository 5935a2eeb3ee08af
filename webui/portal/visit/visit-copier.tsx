// The phone's page of a visitor who photocopies: the prices, the payment, and the button that opens the copier.

import { Anchor, Button, Checkbox, Group, NumberInput, Text, Title } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useEffect, useState } from "react";
import type { SessionView } from "#features/sign-in/routes/session.ts";
import { useApiAction } from "#shared/actions.ts";
import { useWords } from "#shared/languages/words.tsx";
import { PageSpinner, ProblemNotice, SuccessAlert } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { SignedIn, useSession } from "#shared/sign-in/session.tsx";
import { depositSentence, listTariff } from "#words/printing/photocopy-sentences.ts";
import { findCopierTicket } from "../account/copier-ticket.ts";
import { meQuery } from "../me-query.ts";
import { PaymentWait } from "./payment-wait.tsx";
import { VisitFrame } from "./visit-frame.tsx";
import { EarlierVisits, LeaveDevice, useVisitMemory } from "./visit-memory.tsx";
import { VisitPayment } from "./visit-payment.tsx";
import { LeftoverCredit } from "./visit-rest.tsx";

const usualPages = 5;
const maxPages = 200;

export const VisitCopierPage = () => (
  <SignedIn start={VisitBeginning} signedOut={PaymentWait}>
    <CopierPayment ticket={findCopierTicket() ?? ""} />
  </SignedIn>
);

function VisitBeginning({ entered }: { readonly entered: (session: SessionView) => void }) {
  const { mutate, error } = useApiAction(
    "POST /api/v1/visits",
    { body: {} },
    { onSuccess: entered, refetch: false },
  );
  useEffect(() => mutate(), [mutate]);
  return error ? (
    <VisitFrame>
      <ProblemNotice error={error} />
    </VisitFrame>
  ) : (
    <PageSpinner />
  );
}

function CopierPayment({ ticket }: { readonly ticket: string }) {
  const words = useWords();
  const { say, money } = words;
  const { visit } = useSession();
  useVisitMemory();
  const code = useApi("GET /api/v1/me/visit").data?.code;
  const [pages, setPages] = useState(usualPages);
  const [inColor, setInColor] = useState(false);
  const credit = useQuery(meQuery).data?.credit ?? 0;
  const [hadCredit, setHadCredit] = useState(false);
  if (credit > 0 && !hadCredit) setHadCredit(true);
  const { data: tariff, error } = useApi("GET /api/v1/me/visit/copier", { query: { ticket } });
  const open = useApiAction("POST /api/v1/me/visit/copier", { body: { ticket } });
  if (!visit) return <VisitFrame>{say("photocopy.has-account")}</VisitFrame>;
  return (
    <VisitFrame>
      <EarlierVisits isVisiting />
      <Title order={1} size="h2">
        {say("photocopy.title")}
      </Title>
      {tariff &&
        listTariff(words, tariff).map(([label, price]) => (
          <Group key={label} justify="space-between">
            <Text>{label}</Text>
            <Text fw={600}>{price}</Text>
          </Group>
        ))}
      {tariff && tariff.least > tariff.mono && <Text>{depositSentence(words, tariff)}</Text>}
      {tariff && credit >= tariff.least && (
        <>
          <Button size="lg" loading={open.isPending} onClick={() => open.mutate()}>
            {`${say("photocopy.open")} · ${money(credit)}`}
          </Button>
          {open.isSuccess && <SuccessAlert>{say("photocopy.go")}</SuccessAlert>}
        </>
      )}
      <ProblemNotice error={error ?? open.error} />
      {tariff && credit < tariff.least + (tariff.runsOn + 1) * (tariff.color ?? 0) && (
        <>
          <NumberInput
            size="lg"
            label={say("photocopy.how-many")}
            min={1}
            max={maxPages}
            clampBehavior="strict"
            allowDecimal={false}
            defaultValue={usualPages}
            onChange={(value) => setPages(Number(value) || 1)}
          />
          {tariff.color !== undefined && (
            <Checkbox
              size="lg"
              label={say("photocopy.color")}
              checked={inColor}
              onChange={() => setInColor(!inColor)}
            />
          )}
          <VisitPayment missing={(tariff.runsOn + pages) * ((inColor && tariff.color) || tariff.mono)} />
        </>
      )}
      {hadCredit && <LeftoverCredit credit={credit} isAside />}
      <Anchor href="/guest" py="sm">
        {say("photocopy.print-instead")}
      </Anchor>
      <LeaveDevice code={code} />
    </VisitFrame>
  );
}
