// Lists a till's latest receipts. Each can be printed or mailed. Until the till's cash is counted, a receipt
// can also be reversed.
import { ActionIcon, Alert, Button, Group, Stack, Text, Title, Tooltip } from "@mantine/core";
import { IconMail, IconPrinter, IconReceipt, IconUserShare } from "@tabler/icons-react";
import { useState } from "react";
import type { HandedReceiptView, TillReceiptView, TillView } from "#features/tills/routes.ts";
import { useApiAction } from "#shared/actions.ts";
import { useAddressParams } from "#shared/address.ts";
import { useFields } from "#shared/forms/fields.ts";
import { Form, SubmitButton, TextField } from "#shared/forms/form.tsx";
import { useWords, useZone } from "#shared/languages/words.tsx";
import { Hint, ProblemNotice } from "#shared/layout/states.tsx";
import { SteadyRows } from "#shared/layout/steady-rows.tsx";
import { maxLengthOf } from "#shared/limits.ts";
import { useApi } from "#shared/queries.ts";
import { formatPercent, formatTime, roundToCoin } from "#words/format.ts";
import { Facts } from "../parts/facts.tsx";
import { Aside } from "../parts/frame/drawer.tsx";
import { Section } from "../parts/frame/section.tsx";
import { usePermissions } from "../parts/permissions.tsx";
import { useIsServiceOn } from "../parts/settings/services-on.ts";
import slip from "../parts/slip.module.css";
import { nameWithLogin, showsLogin } from "./customer-name.ts";
import classes from "./desk.module.css";
import { MovePaymentForm } from "./move-payment.tsx";
import { UndoPaymentForm } from "./undo-payment.tsx";

/** Number of receipts listed. Older ones can be found by their number. */
const maxShown = 8;
/** Receipts younger than this show only their time, without the date. */
const todayMs = 12 * 60 * 60_000;

export function LastReceipts({ till }: { readonly till: TillView }) {
  const { say } = useWords();
  const may = usePermissions();
  const [issuedReceipt, setIssuedReceipt] = useState<HandedReceiptView>();
  const [receiptToReverse, setReceiptToReverse] = useState<TillReceiptView>();
  const [receiptToMove, setReceiptToMove] = useState<TillReceiptView>();
  const { value: searchedNumber, change: setSearchedNumber } = useAddressParams().bind("receipt");
  const params = { till: till.name };
  const searchResult = useApi("GET /api/v1/tills/{till}/receipts", {
    params,
    query: { receipt: searchedNumber },
    enabled: searchedNumber !== "",
    retry: false,
  });
  const issue = useApiAction(
    "POST /api/v1/tills/{till}/receipts",
    (payment: string) => ({ params, body: { payment } }),
    setIssuedReceipt,
  );
  const isMailOn = useIsServiceOn()("mail");
  const mail = useApiAction("POST /api/v1/tills/{till}/receipts", (payment: string) => ({
    params,
    body: { payment, mail: true },
  }));
  const mayCorrect = ({ amount, back }: TillReceiptView): boolean =>
    amount > 0 && !back && may("money.correct");
  return (
    <Section title={say("till.receipts")}>
      {till.receipts.length === 0 && <Text c="dimmed">{say("till.receipts.none")}</Text>}
      <div>
        <SteadyRows>
          {(searchResult.data?.receipts ?? till.receipts.slice(0, maxShown)).map((receipt) => (
            <ReceiptRow
              key={receipt.id}
              receipt={receipt}
              give={() => issue.mutate(receipt.id)}
              mail={receipt.email && isMailOn ? () => mail.mutate(receipt.id) : undefined}
              move={receipt.undo || mayCorrect(receipt) ? () => setReceiptToMove(receipt) : undefined}
              undo={receipt.undo || mayCorrect(receipt) ? () => setReceiptToReverse(receipt) : undefined}
            />
          ))}
        </SteadyRows>
      </div>
      {(till.ever.receipts > maxShown || searchedNumber !== "") && (
        <ReceiptSearch key={searchedNumber} number={searchedNumber} seek={setSearchedNumber} />
      )}
      {mail.data && (
        <Text role="status" size="sm">
          {say("till.receipt.mailed", { receipt: mail.data.receipt })}
        </Text>
      )}
      <ProblemNotice error={issue.error ?? mail.error ?? searchResult.error} />
      <Aside title={say("till.move.payment")} close={() => setReceiptToMove(undefined)}>
        {receiptToMove && (
          <MovePaymentForm till={till} receipt={receiptToMove} done={() => setReceiptToMove(undefined)} />
        )}
      </Aside>
      <Aside title={say("till.receipt")} close={() => setIssuedReceipt(undefined)}>
        {issuedReceipt && <PrintableReceipt receipt={issuedReceipt} />}
      </Aside>
      <Aside title={say("till.undo")} close={() => setReceiptToReverse(undefined)}>
        {receiptToReverse && (
          <UndoPaymentForm
            till={till}
            receipt={receiptToReverse}
            done={() => setReceiptToReverse(undefined)}
          />
        )}
      </Aside>
    </Section>
  );
}

/** Finds an older receipt by its number, such as for a cheque that bounces weeks later. */
function ReceiptSearch({
  number,
  seek,
}: {
  readonly number: string;
  readonly seek: (receipt: string) => void;
}) {
  const { say } = useWords();
  const form = useFields({ typed: number });
  const { typed } = form.values;
  return (
    <Form onSubmit={() => seek(typed.trim())}>
      <Group align="end">
        <TextField
          label={say("till.find")}
          value={typed}
          maxLength={maxLengthOf("GET /api/v1/tills/{till}/receipts", "receipt")}
          change={(value) => {
            form.setValues({ typed: value });
            if (value === "") seek("");
          }}
        />
        <SubmitButton variant="default">{say("till.find.act")}</SubmitButton>
      </Group>
    </Form>
  );
}

interface ReceiptRowProps {
  readonly receipt: TillReceiptView;
  readonly give: () => void;
  readonly mail: (() => void) | undefined;
  readonly move: (() => void) | undefined;
  readonly undo: (() => void) | undefined;
}

function ReceiptRow({
  receipt: { receipt, name, login, amount, form, at, back },
  give,
  mail,
  move,
  undo,
}: ReceiptRowProps) {
  const { say, money, moment, language } = useWords();
  const zone = useZone();
  const time = Date.now() - at < todayMs ? formatTime(language, at, zone) : moment(at);
  const actions = [
    { label: say("till.receipt.print", { receipt }), act: give, Icon: IconReceipt },
    { label: say("till.receipt.send", { receipt }), act: mail, Icon: IconMail },
    { label: say("till.move.receipt", { receipt }), act: move, Icon: IconUserShare },
  ];
  return (
    <div className={classes.receipt} data-back={back}>
      <div className={classes.name}>
        <span>{name}</span>
        <Hint span>
          {[
            ...(showsLogin({ name, login }) ? [login] : []),
            receipt,
            time,
            ...(form === "cash" ? [] : [say(`till.form.${form}`)]),
          ].join(" · ")}
        </Hint>
      </div>
      <span className={`figures ${classes["amount"]}`}>{money(amount)}</span>
      <Group gap={0} wrap="nowrap">
        {actions.map(({ label, act, Icon }) =>
          act ? (
            <Tooltip key={label} label={label}>
              <ActionIcon variant="subtle" size={40} aria-label={label} onClick={act}>
                <Icon size={20} aria-hidden />
              </ActionIcon>
            </Tooltip>
          ) : null,
        )}
        {undo && (
          <Button
            variant="subtle"
            h={40}
            px="xs"
            aria-label={say("till.undo.receipt", { receipt })}
            onClick={undo}
          >
            {say("page.undo")}
          </Button>
        )}
      </Group>
    </div>
  );
}

function PrintableReceipt({ receipt }: { readonly receipt: HandedReceiptView }) {
  const { say, money, date, language, currency } = useWords();
  const {
    receipt: number,
    duplicate,
    till,
    issuer,
    name,
    login,
    amount,
    form,
    at,
    by,
    balance,
    vat,
    moreVat = [],
  } = receipt;
  const rates = (vat ? [vat, ...moreVat] : []).map((each) => ({
    ...each,
    amount: roundToCoin(each.amount, currency),
  }));
  return (
    <Stack>
      <article className={slip["slip"]}>
        <Stack gap="sm">
          {issuer !== undefined && <Text>{issuer}</Text>}
          <Title order={2} size="h3">
            {say("till.receipt.number", { number })}
          </Title>
          {duplicate && <Alert color="yellow">{say("till.duplicate")}</Alert>}
          <Facts
            facts={[
              [say("portal.receipt.at"), date(at)],
              [say("portal.receipt.for"), nameWithLogin({ name, login })],
              [say("till.form"), say(`till.form.${form}`)],
              [say("portal.receipt.by"), `${by}, ${till}`],
              ...(vat
                ? [
                    [
                      say("portal.receipt.net"),
                      money(amount - rates.reduce((sum, each) => sum + each.amount, 0)),
                    ] as const,
                  ]
                : []),
              ...rates.map(
                (each) =>
                  [
                    say("portal.receipt.vat", { percent: formatPercent(language, each.permille) }),
                    money(each.amount),
                  ] as const,
              ),
              [say("portal.receipt.total"), <strong key="total">{money(amount)}</strong>],
              [say("till.balance"), money(balance)],
            ]}
          />
        </Stack>
      </article>
      <Group>
        <Button leftSection={<IconPrinter aria-hidden />} onClick={() => window.print()} data-autofocus>
          {say("till.print")}
        </Button>
      </Group>
    </Stack>
  );
}
