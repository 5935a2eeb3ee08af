// Refunds all or part of a job, in money and in pages, including its VAT. A job is refunded only once, with a
// reason that is recorded in the ledger.
import { Alert, NumberInput, Text } from "@mantine/core";
import type { JobMoney } from "#features/credit/routes/refunds.ts";
import type { JobView } from "#features/jobs/routes/jobs.ts";
import { useApiAction } from "#shared/actions.ts";
import { type Fields, useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot } from "#shared/forms/form.tsx";
import { MoneyInput } from "#shared/forms/money-input.tsx";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { checkRefundSize, colorRangeOf, priceOfPages, refundedPages } from "#words/money/refund-size.ts";
import { ReasonInput } from "../parts/inputs/reason-input.tsx";

type Charge = NonNullable<JobMoney["refundablePages"]> &
  Required<Pick<JobMoney, "lines">> & {
    readonly paid: number;
    readonly lapsed: number;
    /** The establishment paid. `paid` is then the job's price, and a refund needs a page. */
    readonly isUncharged: boolean;
  };

/** Formats a refund's amount and pages, omitting whichever is zero. */
export const formatRefund = (
  { say, money }: Pick<Words, "say" | "money">,
  amount: number,
  pages = 0,
): string =>
  [
    ...(amount > 0 ? [money(amount)] : []),
    ...(pages > 0 ? [say("admin.job.refunded-pages", { n: pages })] : []),
  ].join(" · ");

/** Refund form. Renders nothing if no page was printed or the job was already refunded. */
export function JobRefund({ job, focus }: { readonly job: JobView & JobMoney; readonly focus: boolean }) {
  const { charges } = useWords();
  const { id, refundable = 0, refundablePages: pages, lines = [], lapsed = 0, movable } = job;
  if (!pages) return null;
  const isUncharged = charges && movable?.purse === "establishment";
  const whole = { ...pages, paid: isUncharged ? movable.amount : refundable, lines, lapsed, isUncharged };
  return <RefundForm key={pages.charge} job={id} whole={whole} focus={focus} />;
}

/** The counts and the amount are absent until the user types them. */
interface RefundValues {
  typedPages?: number | string;
  typedColor?: number | string;
  typedAmount?: { readonly amount: number | undefined };
  reason: string;
}

/**
 * Returns the refund form's amount and page count. As long as the user has typed only one of the two, the
 * other is calculated from it.
 */
function calculateRefundSize(form: Fields<RefundValues>, whole: Charge) {
  const { paid, isUncharged } = whole;
  const { typedPages, typedColor, typedAmount } = form.values;
  const derived = refundedPages(whole, {
    amount: typedAmount ? Math.min(paid, typedAmount.amount ?? 0) : paid,
    ...(typedPages === undefined ? {} : { pages: Number(typedPages) }),
  });
  const min = isUncharged ? 1 : 0;
  const pages = Math.max(min, derived.pages);
  const range = colorRangeOf(whole, pages);
  const colorPages = Math.max(range.min, Math.min(range.max, Number(typedColor ?? derived.colorPages)));
  const price = priceOfPages({ charge: whole }, whole, pages, colorPages);
  const amount = typedAmount ? typedAmount.amount : price;
  const isValid =
    amount !== undefined &&
    amount >= (typedAmount ? min : 0) &&
    !checkRefundSize(whole, amount, { pages, colorPages });
  const isDerived = typedPages === undefined && typedColor === undefined;
  return {
    pages,
    amount,
    isValid,
    /** If the user typed no page counts, omit them and let the box derive them. */
    body: {
      amount: isUncharged && !typedAmount ? 0 : (amount ?? 0),
      charge: whole.charge,
      ...(isDerived ? {} : { pages, colorPages }),
    },
    pagesField: { ...form.getInputProps("typedPages"), value: typedPages ?? pages, min, max: whole.pages },
    colorField: {
      ...form.getInputProps("typedColor"),
      value: typedColor === "" ? "" : colorPages,
      ...range,
    },
    suggested: typedAmount ? undefined : price,
    setAmount: (typed: number | undefined): void => form.setValues({ typedAmount: { amount: typed } }),
  };
}

interface RefundFormProps {
  readonly job: string;
  readonly whole: Charge;
  /** Puts the focus on the reason, the only field that a whole refund needs. */
  readonly focus: boolean;
}

function RefundForm({ job, whole, focus }: RefundFormProps) {
  const { paid } = whole;
  const words = useWords();
  const { say, money } = words;
  const form = useFields<RefundValues>({ reason: "" });
  const { reason } = form.values;
  const size = calculateRefundSize(form, whole);
  const { amount = 0, pages } = size;
  const save = useApiAction(
    "PUT /api/v1/jobs/{job}/refund",
    (body: typeof size.body & { reason: string }) => ({ params: { job }, body }),
    { retries: true },
  );
  const { data } = save;
  const ready = size.isValid && reason.trim() !== "";
  const countInputProps = { allowDecimal: false, allowNegative: false, disabled: save.isPending };
  // Show the success message at once, without waiting for the job to update. The job is read from the ledger,
  // which may lag a moment behind.
  if (data)
    return (
      <Text role="status">{`${say("admin.job.given-back")}: ${formatRefund(words, data.givenBack, data.pages)}`}</Text>
    );
  return (
    <Form
      record={job}
      action={save}
      isReady={ready}
      onSubmit={() => save.mutate({ ...size.body, reason })}
      gap="xs"
    >
      {whole.pages > 0 && (
        <NumberInput
          label={say("refunds.decide.pages")}
          description={paid > 0 && !whole.isUncharged && say("admin.job.refund.pages.hint")}
          {...countInputProps}
          {...size.pagesField}
        />
      )}
      {size.colorField.min < size.colorField.max && (
        <NumberInput label={say("admin.job.refund.color")} {...countInputProps} {...size.colorField} />
      )}
      {paid > 0 && (
        <MoneyInput
          label={say("admin.job.refund.amount")}
          description={say("admin.job.refund.hint")}
          first={paid}
          {...(size.suggested === undefined ? {} : { suggested: size.suggested })}
          most={paid}
          required
          least={whole.isUncharged ? 1 : 0}
          onAmount={size.setAmount}
          disabled={save.isPending}
        />
      )}
      {whole.lapsed > 0 && (
        <Alert color="yellow">{say("admin.job.refund.lapsed", { amount: money(whole.lapsed) })}</Alert>
      )}
      <ReasonInput
        {...form.bind("reason")}
        disabled={save.isPending}
        autoFocus={focus}
        data-autofocus={focus || undefined}
      />
      <FormFoot
        label={
          amount === 0 && pages > 0
            ? say("admin.job.refund.pages", { n: pages })
            : say("admin.job.refund", { amount: money(amount) })
        }
        variant={focus ? "filled" : "default"}
        className="figures"
      />
    </Form>
  );
}
