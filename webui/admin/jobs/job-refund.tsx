// Refunds a job, whole or in part, in money and in pages: once, with a reason that is written in the ledger. Its VAT goes back with it.
import { Button, Divider, NumberInput, Stack, Text } from "@mantine/core";
import { useState } from "react";
import type { JobView } from "../../../daemon/features/jobs/routes/jobs.ts";
import type { JobMoney } from "../../../daemon/features/credit/routes/refunds.ts";
import { useMoneyAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { MoneyInput } from "../../shared/money-input.tsx";
import { ReasonInput } from "../parts/reason-input.tsx";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords, type Words } from "../../shared/words.tsx";

type Pages = NonNullable<JobMoney["refundablePages"]>;

/** Money and pages of a refund, as far as it has any. */
export const refundText = ({ say, money }: Pick<Words, "say" | "money">, amount: number, pages = 0): string =>
  [
    ...(amount > 0 ? [money(amount)] : []),
    ...(pages > 0 ? [say("admin.job.refunded-pages", { n: pages })] : []),
  ].join(" · ");

/** Refund form; empty where nothing came out, or a refund was made before. */
export function RefundJob({ job }: { readonly job: JobView & JobMoney }) {
  const { id, refundable = 0, refundablePages: whole } = job;
  return whole === undefined ? null : <Form key={whole.charge} job={id} paid={refundable} whole={whole} />;
}

/** Sizes of a refund. The amount follows the pages and the pages follow the amount, until both were typed. */
function useRefundSize(paid: number, whole: Pages) {
  const [typedPages, setPages] = useState<number | string>();
  const [typedColor, setColor] = useState<number | string>();
  const [typedAmount, setAmount] = useState<{ readonly amount: number | undefined }>();
  const part = typedAmount && paid > 0 ? Math.min(paid, typedAmount.amount ?? 0) : undefined;
  const pages =
    typedPages === undefined
      ? part === undefined
        ? whole.pages
        : Math.floor((whole.pages * part) / paid)
      : Number(typedPages);
  const maxColor = Math.min(pages, whole.colorPages);
  const minColor = Math.max(0, pages - whole.pages + whole.colorPages);
  const share = Math.floor((whole.colorPages * pages) / Math.max(1, whole.pages));
  const colorPages = Math.max(minColor, Math.min(maxColor, Number(typedColor ?? share)));
  const colorPart = (whole.colorPrice * colorPages) / Math.max(1, whole.colorPages);
  const monoPart =
    ((paid - whole.colorPrice) * (pages - colorPages)) / Math.max(1, whole.pages - whole.colorPages);
  const price = pages >= whole.pages ? paid : Math.round(colorPart + monoPart);
  const amount = typedAmount ? typedAmount.amount : price;
  const isValid =
    amount !== undefined && amount >= 0 && amount <= paid && pages <= whole.pages && amount + pages > 0;
  const isDerived = typedPages === undefined && typedColor === undefined;
  return {
    pages,
    amount,
    isValid,
    /** Pages that nobody typed are left to the box. */
    body: { amount: amount ?? 0, charge: whole.charge, ...(isDerived ? {} : { pages, colorPages }) },
    pagesField: { value: typedPages ?? pages, onChange: setPages, min: 0, max: whole.pages },
    colorField: {
      value: typedColor === "" ? "" : colorPages,
      onChange: setColor,
      min: minColor,
      max: maxColor,
    },
    suggested: typedAmount ? undefined : price,
    setAmount: (typed: number | undefined): void => setAmount({ amount: typed }),
  };
}

function Form({ job, paid, whole }: { readonly job: string; readonly paid: number; readonly whole: Pages }) {
  const words = useWords();
  const { say, money } = words;
  const size = useRefundSize(paid, whole);
  const { amount = 0, pages } = size;
  const [reason, setReason] = useState("");
  const { mutate, error, isPending, data } = useMoneyAct((body: typeof size.body & { reason: string }) =>
    ask("PUT /api/v1/jobs/{job}/refund", { params: { job }, body }),
  );
  const ready = size.isValid && reason.trim() !== "";
  const count = { allowDecimal: false, allowNegative: false, disabled: isPending };
  // The ledger, which the job's facts are read from, may be a moment behind.
  if (data)
    return (
      <Text role="status">{`${say("admin.job.given-back")}: ${refundText(words, data.givenBack, data.pages)}`}</Text>
    );
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        if (ready) mutate({ ...size.body, reason });
      }}
    >
      <Stack gap="xs" align="stretch">
        <Divider mb="xs" />
        {whole.pages > 0 && (
          <NumberInput
            label={say("refunds.decide.pages")}
            description={say("admin.job.refund.pages.hint")}
            {...count}
            {...size.pagesField}
          />
        )}
        {size.colorField.min < size.colorField.max && (
          <NumberInput label={say("admin.job.refund.color")} {...count} {...size.colorField} />
        )}
        {paid > 0 && (
          <MoneyInput
            label={say("admin.job.refund.amount")}
            description={say("admin.job.refund.hint")}
            first={paid}
            {...(size.suggested === undefined ? {} : { suggested: size.suggested })}
            onAmount={size.setAmount}
            disabled={isPending}
          />
        )}
        <ReasonInput value={reason} change={setReason} disabled={isPending} />
        <ProblemNotice error={error} />
        <Button
          type="submit"
          variant="default"
          className="figures"
          loading={isPending}
          disabled={!ready}
          style={{ alignSelf: "flex-start" }}
        >
          {amount === 0 && pages > 0
            ? say("admin.job.refund.pages", { n: pages })
            : say("admin.job.refund", { amount: money(amount) })}
        </Button>
      </Stack>
    </form>
  );
}
