// Printable receipt for a charge or a top-up. The rest of the page is hidden when it is printed.
import { Button, Card, Group, Skeleton, Stack, Table, Text, Title } from "@mantine/core";
import { IconArrowLeft, IconPrinter } from "@tabler/icons-react";
import { Link } from "wouter";
import type { ReceiptView } from "#features/credit/routes/receipts.ts";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { PriceLines } from "#shared/money/price-lines.tsx";
import { useApi } from "#shared/queries.ts";
import { formatPercent, roundToCoin } from "#words/format.ts";
import classes from "../portal.module.css";

export function ReceiptPage({ of }: { readonly of: string }) {
  const { say } = useWords();
  const { data, error } = useApi("GET /api/v1/me/receipt", { query: { of } });
  return (
    <Stack component="section" gap="sm">
      <Group justify="space-between" className={classes.unprinted}>
        <Button
          component={Link}
          href="/my/history?show=account"
          variant="subtle"
          leftSection={<IconArrowLeft size={18} aria-hidden />}
        >
          {say("portal.receipt.back")}
        </Button>
        <Button
          leftSection={<IconPrinter size={18} aria-hidden />}
          disabled={!data}
          onClick={() => window.print()}
        >
          {say("portal.receipt.print")}
        </Button>
      </Group>
      <ProblemNotice error={error} />
      {data ? <ReceiptSheet receipt={data} /> : !error && <Skeleton h={320} />}
    </Stack>
  );
}

function ReceiptSheet({ receipt }: { readonly receipt: ReceiptView }) {
  const { say, money, date, language, currency, printerName } = useWords();
  const {
    number,
    till,
    at,
    kind,
    issuer,
    name,
    login,
    title,
    printer,
    byName,
    reason,
    total,
    owed,
    uncovered,
    givenBack,
    vat,
    lines,
  } = receipt;
  const description =
    kind === "charge"
      ? [title || say("portal.untitled"), printer && printerName(printer)]
      : [say("money.top-up"), reason];
  const facts: [string, string][] = [
    [say("portal.receipt.at"), date(at)],
    [say("portal.receipt.for"), name === login ? name : `${name} (${login})`],
    [say("portal.receipt.what"), description.filter((part) => part !== undefined).join(" · ")],
    ...(kind === "top-up" && byName ? [[say("portal.receipt.by"), byName] as [string, string]] : []),
  ];
  const tax = roundToCoin(vat?.amount ?? 0, currency);
  const sums: [string, number][] = [
    ...(vat
      ? ([
          [say("portal.receipt.net"), vat.net + vat.amount - tax],
          [say("portal.receipt.vat", { percent: formatPercent(language, vat.permille) }), tax],
        ] as [string, number][])
      : []),
    [say("portal.receipt.total"), total],
  ];
  return (
    <Card p="lg" withBorder component="article">
      <Stack>
        {issuer !== undefined && <Text>{issuer}</Text>}
        <Title order={1} size="h3" className="figures">
          {say("portal.receipt.number", { number: String(till ?? number) })}
        </Title>
        {till !== undefined && <Text>{say("till.duplicate")}</Text>}
        <Table withRowBorders={false} verticalSpacing={4} horizontalSpacing={0}>
          <Table.Tbody>
            {facts.map(([label, text]) => (
              <Table.Tr key={label}>
                <Table.Th scope="row" fw={400} c="dimmed" pr="md" style={{ verticalAlign: "top" }}>
                  {label}
                </Table.Th>
                <Table.Td dir="auto" className="wraps">
                  {text}
                </Table.Td>
              </Table.Tr>
            ))}
          </Table.Tbody>
        </Table>
        <div>
          <PriceLines lines={lines} refunded={undefined} />
          {uncovered !== undefined && (
            <Text size="sm">{say("portal.receipt.uncovered", { amount: money(uncovered) })}</Text>
          )}
          {kind === "top-up" && <Text size="sm">{say("portal.receipt.top-up")}</Text>}
        </div>
        <Table className="figures" horizontalSpacing={0}>
          <Table.Tbody>
            {sums.map(([label, amount], i) => (
              <Table.Tr key={label} fw={i === sums.length - 1 ? 650 : 400}>
                <Table.Th scope="row" fw="inherit">
                  {label}
                </Table.Th>
                <Table.Td ta="right">{money(amount)}</Table.Td>
              </Table.Tr>
            ))}
          </Table.Tbody>
        </Table>
        {owed !== undefined && <Text size="sm">{say("portal.receipt.owed", { amount: money(owed) })}</Text>}
        {givenBack !== undefined && (
          <Text size="sm">{say("portal.receipt.given-back", { amount: money(givenBack) })}</Text>
        )}
      </Stack>
    </Card>
  );
}
