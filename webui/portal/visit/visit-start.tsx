// Start page for printing without an account. It shows the prices. Choosing a document starts a visitor session
// and uploads the document at once.

import { Anchor, Button, FileButton, Table, Text, Title } from "@mantine/core";
import { IconCamera, IconFileDescription, IconFileText, IconPhoto, IconUpload } from "@tabler/icons-react";
import { useQueryClient } from "@tanstack/react-query";
import type { VisitorPriceView } from "#features/people/routes/visits.ts";
import type { SessionView } from "#features/sign-in/routes/session.ts";
import { useApiAction } from "#shared/actions.ts";
import { CurrencyContext, useWords } from "#shared/languages/words.tsx";
import { Hint, ProblemNotice, UnreachableNotice } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { isOwnDevice, OwnDeviceChoice } from "#shared/sign-in/own-device.tsx";
import { paperNames } from "#words/money/size-prices.ts";
import { findPaymentReturn } from "../credit/payment-return.ts";
import { PlainNotice } from "../credit/payment-return-notice.tsx";
import { KeptFor } from "../jobs/kept-for.tsx";
import { buildAcceptAttribute } from "../upload/upload-button.tsx";
import { queueUploads } from "../upload/upload-queue.ts";
import { PaymentWait } from "./payment-wait.tsx";
import classes from "./visit.module.css";
import { VisitFrame } from "./visit-frame.tsx";
import { EarlierVisits } from "./visit-memory.tsx";
import { VisitPlace } from "./visit-place.tsx";

interface Props {
  readonly entered: (session: SessionView) => void;
}

export const VisitStartPage = ({ entered }: Props) => (
  <PaymentWait>
    <NewVisit entered={entered} />
  </PaymentWait>
);

function NewVisit({ entered }: Props) {
  const { say } = useWords();
  const client = useQueryClient();
  const { data, error } = useApi("GET /api/v1/visits");
  const begin = useApiAction(
    "POST /api/v1/visits",
    (_files: readonly File[]) => ({ body: { ownDevice: isOwnDevice() } }),
    {
      onSuccess: (session, files) => {
        entered(session);
        void queueUploads(files, client);
      },
      refetch: false,
    },
  );
  if (error && !data) return <UnreachableNotice />;
  const foot = data?.open && (
    <>
      <ProblemNotice error={begin.error} />
      <OwnDeviceChoice />
      <FileButton
        onChange={(files) => files.length > 0 && begin.mutate(files)}
        accept={buildAcceptAttribute(data.documentFormats)}
        multiple
      >
        {(props) => (
          <Button
            {...props}
            size="lg"
            loading={begin.isPending}
            leftSection={<IconUpload size={20} aria-hidden />}
          >
            {say("visit.choose")}
          </Button>
        )}
      </FileButton>
      <FileButton onChange={(photo) => photo && begin.mutate([photo])} accept="image/*" capture="environment">
        {(props) => (
          <Button
            {...props}
            size="lg"
            variant="default"
            hiddenFrom="sm"
            disabled={begin.isPending}
            leftSection={<IconCamera size={20} aria-hidden />}
          >
            {say("visit.photo")}
          </Button>
        )}
      </FileButton>
      <Button
        size="lg"
        variant="default"
        visibleFrom="sm"
        disabled={begin.isPending}
        onClick={() => begin.mutate([])}
      >
        {say("visit.computer")}
      </Button>
      <Hint ta="center">
        <KeptFor hours={data.keepHours} />
      </Hint>
    </>
  );
  return (
    <VisitFrame foot={foot}>
      {findPaymentReturn()?.isVisit && <PlainNotice>{say("visit.closed-meanwhile")}</PlainNotice>}
      <EarlierVisits />
      <div className={classes.picture} aria-hidden>
        <IconFileText size={80} stroke={0.8} />
        <IconFileDescription size={112} stroke={0.7} />
        <IconPhoto size={80} stroke={0.8} />
      </div>
      <Title order={1} size="h2">
        {say("visit.title")}
      </Title>
      <Text>{data?.open === false ? say("visit.off") : say("visit.hint")}</Text>
      {data && data.prices.length > 0 && (
        <CurrencyContext value={data.currency}>
          <PriceTable prices={data.prices} />
        </CurrencyContext>
      )}
      {data?.open && <VisitPlace zone={data.zone} />}
      {data?.mailAddress && <Text>{say("visit.by-mail", { address: data.mailAddress })}</Text>}
      <Anchor href="/" py={10}>
        {say("visit.sign-in")}
      </Anchor>
    </VisitFrame>
  );
}

function PriceTable({ prices }: { readonly prices: readonly VisitorPriceView[] }) {
  const { say, money } = useWords();
  const format = (range: VisitorPriceView["mono"]): string =>
    range ? [...new Set([range.least, range.most])].map((price) => money(price)).join(" – ") : "–";
  return (
    <Table fz="md" horizontalSpacing={0} className="figures">
      <Table.Thead>
        <Table.Tr>
          <Table.Th>{say("visit.per-page")}</Table.Th>
          <Table.Th ta="right">{say("visit.black")}</Table.Th>
          <Table.Th ta="right">{say("portal.color")}</Table.Th>
        </Table.Tr>
      </Table.Thead>
      <Table.Tbody>
        {prices.map(({ paper, mono, color }) => (
          <Table.Tr key={paper}>
            <Table.Td>{paperNames[paper]}</Table.Td>
            <Table.Td ta="right">{format(mono)}</Table.Td>
            <Table.Td ta="right">{format(color)}</Table.Td>
          </Table.Tr>
        ))}
      </Table.Tbody>
    </Table>
  );
}
