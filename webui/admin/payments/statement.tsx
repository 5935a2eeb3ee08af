// Reconciles a provider's statement with the recorded payments and lists the differences.
import { Alert, Group, List } from "@mantine/core";
import type { PaymentDifferenceView, StatementComparison } from "#features/payments/routes/payments.ts";
import { useAction } from "#shared/actions.ts";
import { apiUrl } from "#shared/api.ts";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { Hint, ProblemNotice } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { sendFile } from "#shared/send-file.ts";
import { UploadButton } from "../parts/inputs/file-inputs.tsx";
import { RefusedRows, UnusedInput } from "../parts/lists/list-preview.tsx";
import { usePermissions } from "../parts/permissions.tsx";

/** Shows one upload button per contract, because each provider has its own statement file. */
export function StatementReconciliation() {
  const { say } = useWords();
  const may = usePermissions();
  const { data } = useApi("GET /api/v1/payment-contracts", { enabled: may("settings.change") });
  const {
    mutate,
    data: comparison,
    error,
    isPending,
  } = useAction(
    ({ contract, file }: { contract: string; file: File }) =>
      sendFile(
        new XMLHttpRequest(),
        apiUrl("POST /api/v1/payment-contracts/{contract}/statement", { contract }),
        file,
        () => undefined,
        {
          "content-type": "text/csv",
        },
      ) as Promise<StatementComparison>,
  );
  if (!data || data.contracts.length === 0) return null;
  return (
    <>
      <Group gap="sm">
        {data.contracts.map(({ name, title = name }) => (
          <UploadButton
            key={name}
            accept=".csv,.txt,.tsv,.xlsx,.ods,text/csv"
            onChange={(file) => file && mutate({ contract: name, file })}
            loading={isPending}
          >
            {data.contracts.length === 1
              ? say("payments.statement")
              : `${say("payments.statement")} · ${title}`}
          </UploadButton>
        ))}
        <Hint>{say("payments.statement.hint")}</Hint>
      </Group>
      <ProblemNotice error={error} />
      {comparison && <Comparison {...comparison} />}
    </>
  );
}

function Comparison({ lines, total, differences, refused, unused, others, inCents }: StatementComparison) {
  const words = useWords();
  const { say, money } = words;
  const verdict =
    differences.length === 0
      ? say("payments.statement.same", { n: lines })
      : say("payments.statement.differs", { n: differences.length });
  const sentences = [
    ...(lines === 0
      ? [say("payments.statement.none")]
      : [verdict, say("payments.statement.total", { total: money(total) })]),
    ...(inCents ? [say("payments.statement.cents")] : []),
    ...(others > 0 ? [say("payments.statement.others", { n: others })] : []),
  ];
  return (
    <>
      <Alert color={differences.length === 0 && lines > 0 ? "green" : "yellow"} role="status">
        {sentences.join(" ")}
        <List size="sm">
          {differences.map((difference) => (
            <List.Item key={`${difference.kind} ${difference.payment}`}>
              {describeDifference(words, difference)}
            </List.Item>
          ))}
        </List>
      </Alert>
      <UnusedInput unused={unused} />
      <RefusedRows rows={refused} />
    </>
  );
}

const describeDifference = (
  { say, money }: Words,
  { kind, payment, login, userName = login, here, there }: PaymentDifferenceView,
): string =>
  [
    say(`payments.difference.${kind}`),
    userName,
    payment,
    [here, there].flatMap((amount) => (amount === undefined ? [] : [money(amount)])).join(" ≠ "),
  ]
    .filter((part) => part !== undefined && part !== "")
    .join(" · ");
