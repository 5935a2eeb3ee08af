// Form for the terms of a lease.

import { Button, Fieldset, NativeSelect, SimpleGrid, Stack, TextInput } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { type ReactNode, useState } from "react";
import { useSearchParams } from "wouter";
import type { LeaseView } from "#features/leases/routes.ts";
import { readClicks } from "#features/leases/words/clicks.ts";
import { useApiAction } from "#shared/actions.ts";
import { CheckboxField, NativeSelectField } from "#shared/forms/choices.tsx";
import { type Fields, useFields } from "#shared/forms/fields.ts";
import { FormFoot, TextField } from "#shared/forms/form.tsx";
import { LongSelect } from "#shared/forms/long-select.tsx";
import { type Language, useWords } from "#shared/languages/words.tsx";
import { dayMs } from "#shared/time-units.ts";
import { defined } from "#words/defined.ts";
import { copiersQuery } from "../copiers/queries.ts";
import { VersionedForm } from "../parts/conflict.tsx";
import { MultiSelectField } from "../parts/inputs/list-fields.tsx";
import { useIsInReach } from "../parts/permissions.tsx";
import { usePrinters } from "../parts/queries.ts";
import { figures, mapperOf, ruleOf } from "./typed-figures.ts";

type Terms = LeaseView["terms"];

type Figure = keyof typeof figures;
type Price = "rent" | "blackPerThousand" | "colorPerThousand";

interface Draft extends Omit<Terms, Figure | "earlierPrices" | "pool">, Record<Figure, string> {
  pricesFrom: string;
  pool: Record<"device" | "from" | "to" | "black" | "color", string>[];
  earlierPrices: (Record<Price | "until", string> & Pick<Terms, "rentPeriod">)[];
}

const mapPrices = mapperOf<Price>(["rent", "blackPerThousand", "colorPerThousand"]);
const mapFigures = mapperOf(Object.keys(figures) as Figure[]);

const blankTerms: Terms = {
  ...mapFigures(() => 0),
  lessor: "",
  reference: "",
  machine: "",
  starts: "",
  ends: "",
  noticeMonths: 3,
  endSettled: false,
  rentPeriod: "quarter",
  includedPeriod: "quarter",
  a3: "unstated",
};

/** A saved lease's own device always has a row in the draft, because it can leave like any other. */
function toDraft(language: Language, lease: LeaseView | undefined): Draft {
  const terms = lease?.terms ?? blankTerms;
  const listed = terms.pool ?? [];
  const pool: NonNullable<Terms["pool"]> =
    !lease || listed.some(({ device }) => device === lease.printer)
      ? listed
      : [{ device: lease.printer }, ...listed];
  const format = (name: Figure, value = 0) => (value === 0 ? "" : figures[name].format(language, value));
  return {
    ...terms,
    ...mapFigures((name) => format(name, terms[name])),
    pricesFrom: "",
    pool: pool.map((member) => ({
      from: "",
      to: "",
      ...member,
      black: format("blackIncluded", member.black),
      color: format("colorIncluded", member.color),
    })),
    earlierPrices: (terms.earlierPrices ?? []).map((prices) => ({
      ...prices,
      ...mapPrices((name) => format(name, prices[name])),
    })),
  };
}

const toTerms = ({ pricesFrom: _, ...draft }: Draft, own: string): Terms => ({
  ...draft,
  pool: draft.pool
    .filter(({ device, from, to }) => device !== own || from || to)
    .map(({ device, from, to, black, color }) => ({
      device,
      ...defined({
        from: from || undefined,
        to: to || undefined,
        black: readClicks(black),
        color: readClicks(color),
      }),
    })),
  ...mapFigures((name) => figures[name].read(draft[name]) ?? 0),
  earlierPrices: draft.earlierPrices.map((prices) => ({
    ...prices,
    ...mapPrices((name) => figures[name].read(prices[name]) ?? 0),
  })),
});

function useDevices(): { value: string; label: string }[] {
  const isInReach = useIsInReach();
  const printers = usePrinters();
  const { data: { copiers = [] } = {} } = useQuery(copiersQuery);
  return [
    ...printers.filter(isInReach).map(({ name, title = name }) => ({ value: name, label: title })),
    ...copiers
      .filter(({ printer }) => !printer && isInReach({}))
      .map(({ name, title = name }) => ({ value: `copier:${name}`, label: title })),
  ];
}

export function NewLeaseForm({
  leases,
  done,
}: { readonly leases: readonly LeaseView[] } & Pick<Props, "done">) {
  const { say } = useWords();
  const [search] = useSearchParams();
  const [chosen, setChosen] = useState(search.get("add"));
  const leased = new Set(leases.map(({ printer }) => printer));
  const devices = useDevices().filter(({ value }) => !leased.has(value));
  const printer = devices.find(({ value }) => value === chosen)?.value ?? "";
  return (
    <Stack>
      <LongSelect
        label={say("lease.device")}
        data={[{ value: "", label: say("lease.device.choose") }, ...devices]}
        value={printer}
        change={setChosen}
      />
      <LeaseForm printer={printer} done={done} />
    </Stack>
  );
}

interface Props {
  readonly printer: string;
  readonly lease?: LeaseView;
  readonly done: (printer: string) => void;
  /** Further buttons. */
  readonly children?: ReactNode;
}

export function LeaseForm({ printer, lease, done, children }: Props) {
  const words = useWords();
  const { say, language } = words;
  const stored = toDraft(language, lease);
  const rules = mapFigures((name) => ruleOf(words, figures[name]));
  const form = useFields<Draft>(stored, {
    validate: {
      ...rules,
      pool: { black: rules.blackIncluded, color: rules.colorIncluded },
      earlierPrices: mapPrices((name) => rules[name]),
    },
  });
  const { values } = form;
  const changesPrices =
    lease !== undefined &&
    (["rent", "rentPeriod", "blackPerThousand", "colorPerThousand"] as const).some(
      (name) => values[name] !== stored[name],
    );
  // A new end needs a new reminder.
  const maySettle = lease !== undefined && lease.stage !== "running" && values.ends === lease.ends;
  const save = useApiAction(
    "PUT /api/v1/leases/{printer}",
    (version: number) => ({
      params: { printer },
      body: {
        ...toTerms(values, printer),
        ...(changesPrices && values.pricesFrom !== "" && { pricesFrom: values.pricesFrom }),
        endSettled: values.endSettled && values.ends === lease?.ends,
        version,
      },
    }),
    (saved) => done(saved.printer),
  );
  const compared = [
    ...(["lessor", "reference", "machine", "starts", "ends"] as const).map((name) => ({
      name,
      label: say(`lease.${name}`),
    })),
    ...Object.values(mapFigures((name) => ({ name, label: say(figures[name].label) }))),
  ];
  return (
    <VersionedForm
      action={save}
      isReady={printer !== ""}
      stored={lease}
      compared={compared.map(({ name, label }) => ({ label, mine: values[name], theirs: stored[name] }))}
      validate={form.validate}
    >
      {maySettle && <CheckboxField label={say("lease.settled")} {...form.bind("endSettled")} />}
      <TermFields form={form} changesPrices={changesPrices} />
      <PoolFields form={form} own={lease?.printer} />
      <EarlierPrices form={form} />
      <FormFoot label={say("page.save")}>{children}</FormFoot>
    </VersionedForm>
  );
}

interface FieldsProps {
  readonly form: Fields<Draft>;
  /** The path in the form of a set of earlier prices, with its final dot. */
  readonly prefix?: string;
}

function FigureInput({ form, prefix = "", name }: FieldsProps & { readonly name: Figure }) {
  const { say, currency } = useWords();
  const figure = figures[name];
  return (
    <TextInput
      label={say(figure.label)}
      inputMode="decimal"
      autoComplete="off"
      rightSection={"isMoney" in figure ? currency : undefined}
      rightSectionWidth={52}
      {...form.getInputProps(prefix + name)}
    />
  );
}

const periods = ["month", "quarter", "half-year", "year"] as const;

function PriceFields({ form, prefix = "" }: FieldsProps) {
  const { say, optionsOf } = useWords();
  const inputs = mapPrices((name) => <FigureInput form={form} prefix={prefix} name={name} />);
  return (
    <>
      {inputs.rent}
      <NativeSelect
        label={say("lease.rent-period")}
        data={optionsOf("lease.per", periods)}
        {...form.getInputProps(`${prefix}rentPeriod`)}
      />
      {inputs.blackPerThousand}
      {inputs.colorPerThousand}
    </>
  );
}

function PoolFields({ form, own }: FieldsProps & { readonly own: string | undefined }) {
  const { say, labelled } = useWords();
  const devices = useDevices();
  const { pool } = form.values;
  const toMember = (device: string) =>
    pool.find((each) => each.device === device) ?? { device, from: "", to: "", black: "", color: "" };
  return (
    <>
      <MultiSelectField
        {...labelled("lease.pool")}
        data={devices.filter(({ value }) => value !== own)}
        value={pool.map(({ device }) => device).filter((device) => device !== own)}
        onChange={(chosen) => form.setFieldValue("pool", (own ? [own, ...chosen] : chosen).map(toMember))}
        searchable
        limit={50}
      />
      {pool.map(({ device, from, to }, place) => (
        <Fieldset
          key={device}
          legend={<b>{devices.find(({ value }) => value === device)?.label ?? device}</b>}
          variant="unstyled"
        >
          <SimpleGrid cols={2}>
            {(["from", "to"] as const).map((name) => (
              <TextInput
                key={name}
                type="date"
                label={say(`lease.pool.${name}`)}
                {...form.getInputProps(`pool.${place}.${name}`)}
              />
            ))}
            {(from || to) &&
              (["black", "color"] as const).map((kind) => (
                <TextInput
                  key={kind}
                  inputMode="numeric"
                  label={say(`lease.pool.${kind}`)}
                  {...form.getInputProps(`pool.${place}.${kind}`)}
                />
              ))}
          </SimpleGrid>
        </Fieldset>
      ))}
    </>
  );
}

function EarlierPrices({ form }: FieldsProps) {
  const { say } = useWords();
  return [...form.values.earlierPrices.keys()].map((place) => (
    <Fieldset key={place} legend={<b>{say("lease.earlier")}</b>} variant="unstyled">
      <SimpleGrid cols={2}>
        <PriceFields form={form} prefix={`earlierPrices.${place}.`} />
        <TextInput
          type="date"
          label={say("lease.earlier.until")}
          required
          {...form.getInputProps(`earlierPrices.${place}.until`)}
        />
        <Button variant="subtle" mt="auto" px={0} onClick={() => form.removeListItem("earlierPrices", place)}>
          {say("lease.earlier.remove")}
        </Button>
      </SimpleGrid>
    </Fieldset>
  ));
}

function TermFields({ form, changesPrices }: FieldsProps & { readonly changesPrices: boolean }) {
  const { say, labelled, optionsOf } = useWords();
  const figure = (name: Figure) => <FigureInput form={form} name={name} />;
  // These fields hold the latest prices, which cannot begin before the last revision.
  const lastRevision = Date.parse(form.values.earlierPrices.at(-1)?.until ?? "") + dayMs;
  return (
    <>
      <SimpleGrid cols={2}>
        <TextField label={say("lease.lessor")} {...form.bind("lessor")} />
        <TextField label={say("lease.reference")} {...form.bind("reference")} />
        <TextField type="date" label={say("lease.starts")} required {...form.bind("starts")} />
        <TextField type="date" label={say("lease.ends")} required {...form.bind("ends")} />
        <PriceFields form={form} />
        {changesPrices && (
          <TextField
            type="date"
            {...labelled("lease.prices-from")}
            min={lastRevision ? new Date(lastRevision).toISOString().slice(0, 10) : undefined}
            style={{ gridColumn: "1 / -1" }}
            {...form.bind("pricesFrom")}
          />
        )}
        {figure("blackIncluded")}
        {figure("colorIncluded")}
        {figure("blackMinimum")}
        {figure("colorMinimum")}
        <NativeSelectField
          label={say("lease.included-period")}
          data={optionsOf("lease.per", periods)}
          {...form.bind("includedPeriod")}
        />
        {figure("noticeMonths")}
        {figure("trueUpMonths")}
        {figure("readingDays")}
        {figure("ream")}
        {figure("vat")}
      </SimpleGrid>
      <NativeSelectField
        {...labelled("lease.a3")}
        data={optionsOf("lease.a3", ["unstated", "one", "two", "two-in-counter"])}
        {...form.bind("a3")}
      />
      <TextField {...labelled("lease.machine")} {...form.bind("machine")} />
    </>
  );
}
