// Form for an invoice's figures. A dropped file fills it in, and the operator confirms what was read.
import { Alert, Fieldset, SimpleGrid, Stack, Text, TextInput } from "@mantine/core";
import type { InvoiceCheckView, InvoiceDraft, LeaseView, TypedCounter } from "#features/leases/routes.ts";
import { readClicks, readSignedClicks } from "#features/leases/words/clicks.ts";
import { useAction, useApiAction } from "#shared/actions.ts";
import { NativeSelectField } from "#shared/forms/choices.tsx";
import { type Fields, useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot, TextField } from "#shared/forms/form.tsx";
import { type Language, useWords } from "#shared/languages/words.tsx";
import { Hint, ProblemNotice } from "#shared/layout/states.tsx";
import { defined } from "#words/defined.ts";
import { readAmount } from "#words/format.ts";
import { UnusedInput } from "../parts/lists/list-preview.tsx";
import { ListUpload, uploadList } from "../parts/lists/list-upload.tsx";
import { mapperOf, invoicePrices as prices, ruleOf } from "./typed-figures.ts";

const figureNames = ["oldIndex", "newIndex", "clicks", "charged"] as const;
type FigureName = (typeof figureNames)[number];

const mapFigures = mapperOf(figureNames);

const kinds = ["reading", "estimate", "advance", "credit"] as const;

const readFigure = (name: FigureName, text: string): number | undefined =>
  name.endsWith("Index") ? readClicks(text) : readSignedClicks(text);

const toTexts = (counter: TypedCounter = {}) => mapFigures((name) => String(counter[name] ?? ""));
const toCounter = (texts: Record<FigureName, string>) =>
  defined(mapFigures((name) => readFigure(name, texts[name])));

const mapPrices = mapperOf(["blackPerThousand", "colorPerThousand", "rent", "refund"]);

function toValues(language: Language, invoice: InvoiceDraft["invoice"]) {
  const { number = "", from = "", to = "", rentFrom = "", rentTo = "", black, color } = invoice;
  return {
    kind: invoice.kind ?? kinds[0],
    number,
    from,
    to,
    rentFrom,
    rentTo,
    black: toTexts(black),
    color: toTexts(color),
    ...mapPrices((name) => (invoice[name] === undefined ? "" : prices[name].format(language, invoice[name]))),
  };
}
type Values = ReturnType<typeof toValues>;

const toInvoice = ({ kind, number, from, to, rentFrom, rentTo, black, color, ...texts }: Values) => ({
  from,
  to,
  black: toCounter(black),
  color: toCounter(color),
  ...defined({
    number: number.trim() || undefined,
    rentFrom: rentFrom || undefined,
    rentTo: rentTo || undefined,
    ...mapPrices((name) => prices[name].read(texts[name])),
    kind: kind === "reading" ? undefined : kind,
    refund: kind === "credit" ? readAmount(texts.refund) : undefined,
  }),
});

export function InvoiceForm({
  lease: { printer, machines = [] },
  kept,
  done,
}: {
  readonly lease: LeaseView;
  readonly kept: readonly InvoiceCheckView["invoice"][];
  readonly done: (id: string) => void;
}) {
  const words = useWords();
  const { say, count, language, optionsOf } = words;
  const rules = mapFigures(
    (name) => (text: string) =>
      text.trim() === "" || readFigure(name, text) !== undefined
        ? null
        : say("lease.wrong", { example: 4_210 }),
  );
  const priceRules = mapPrices((name) => ruleOf(words, prices[name]));
  const form = useFields(toValues(language, {}), { validate: { black: rules, color: rules, ...priceRules } });
  const read = useAction(
    (file: Blob) => uploadList("POST /api/v1/leases/{printer}/invoices/preview", file, {}, { printer }),
    ({ invoice }) => Object.keys(invoice).length > 0 && form.setValues(toValues(language, invoice)),
  );
  const check = useApiAction(
    "POST /api/v1/leases/{printer}/invoices",
    (values: Values) => ({ params: { printer }, body: toInvoice(values) }),
    ({ id }) => done(id),
  );
  const { values } = form;
  const isEntered = kept.some(({ number }) => number === values.number.trim());
  return (
    <Form record={printer} action={check} onSubmit={form.onSubmit((values) => check.mutate(values))}>
      {machines.length > 1 ? (
        <Text>{say("lease.invoice.pool.hint")}</Text>
      ) : (
        <ListUpload
          bring={read.mutate}
          accept=".pdf,.xml,.csv,.txt,.tsv,.xlsx,.ods"
          drop={say(read.isPending ? "lease.invoice.reading" : "lease.invoice.drop")}
        />
      )}
      <ProblemNotice error={read.error} />
      {read.data && <WhatWasRead draft={read.data} />}
      <NativeSelectField
        label={say("lease.invoice.kind")}
        data={optionsOf("lease.invoice.kind", kinds)}
        {...form.bind("kind")}
      />
      <TextField label={say("lease.invoice.number")} {...form.bind("number")} />
      <SimpleGrid cols={2}>
        <TextField type="date" label={say("lease.invoice.from")} required {...form.bind("from")} />
        <TextField type="date" label={say("lease.invoice.to")} required {...form.bind("to")} />
      </SimpleGrid>
      {isEntered && <Alert color="yellow">{say("lease.invoice.entered")}</Alert>}
      <Hint>
        {values.kind === "credit"
          ? say("lease.invoice.credit.hint")
          : `${say("lease.invoice.days.hint")} ${say("lease.invoice.clicks.hint")}`}
      </Hint>
      {(["black", "color"] as const).map((kind) => {
        const { oldIndex = Number.NaN, newIndex = Number.NaN } = toCounter(form.values[kind]);
        const difference = newIndex >= oldIndex ? count(newIndex - oldIndex) : "";
        return (
          <Fieldset key={kind} legend={<b>{say(`lease.kind.${kind}`)}</b>} variant="unstyled">
            <SimpleGrid cols={2} spacing="xs">
              {figureNames.map((name) => (
                <TextInput
                  key={name}
                  label={say(`lease.invoice.${name}`)}
                  placeholder={name === "clicks" ? difference : ""}
                  inputMode={name.endsWith("Index") ? "numeric" : "text"}
                  autoComplete="off"
                  {...form.getInputProps(`${kind}.${name}`)}
                />
              ))}
            </SimpleGrid>
          </Fieldset>
        );
      })}
      <PriceFields form={form} />
      <FormFoot label={say("lease.invoice.check")} />
    </Form>
  );
}

function PriceFields({ form }: { readonly form: Fields<Values> }) {
  const { say, currency } = useWords();
  const inputs = mapPrices((name) => (
    <TextInput
      label={say(prices[name].label)}
      inputMode="decimal"
      autoComplete="off"
      rightSection={currency}
      rightSectionWidth={52}
      {...form.getInputProps(name)}
    />
  ));
  return (
    <Fieldset legend={<b>{say("lease.invoice.prices")}</b>} variant="unstyled">
      <Stack gap="xs">
        <SimpleGrid cols={2}>
          {inputs.blackPerThousand}
          {inputs.colorPerThousand}
        </SimpleGrid>
        {inputs.rent}
        <SimpleGrid cols={2}>
          {(["rentFrom", "rentTo"] as const).map((name) => (
            <TextInput
              key={name}
              type="date"
              label={say(`lease.invoice.${name}`)}
              {...form.getInputProps(name)}
            />
          ))}
        </SimpleGrid>
        {form.values.kind === "credit" && inputs.refund}
      </Stack>
    </Fieldset>
  );
}

function WhatWasRead({ draft: { sources, problems, unused } }: { readonly draft: InvoiceDraft }) {
  const { say } = useWords();
  const list = (lines: readonly string[]) => (
    <Text fz={13} style={{ whiteSpace: "pre-line", overflowWrap: "anywhere" }}>
      {lines.join("\n")}
    </Text>
  );
  return (
    <>
      {sources.length > 0 && (
        <Alert role="status" color="gray" title={say("lease.invoice.confirm")}>
          {list(sources)}
        </Alert>
      )}
      {problems.length > 0 && <Alert color="yellow">{list(problems)}</Alert>}
      <UnusedInput unused={unused} />
    </>
  );
}
