// Form for a price profile, with a live example that prices a sample document.

import { Alert, NumberInput, SimpleGrid, Stack, Text } from "@mantine/core";
import { IconCalendarEvent } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { useSearchParams } from "wouter";
import { CopierPrices } from "#admin/copiers/copier-prices.tsx";
import { VersionedForm } from "#admin/parts/conflict.tsx";
import { formatLongDay } from "#admin/parts/day-name.ts";
import { Facts } from "#admin/parts/facts.tsx";
import { NameInput } from "#admin/parts/inputs/name-input.tsx";
import { usePrinters } from "#admin/parts/queries.ts";
import { RemoveButton } from "#admin/parts/remove.tsx";
import { useReviewedSave } from "#admin/parts/review/reviewed-save.ts";
import { SuccessorSelect } from "#admin/parts/review/successor-select.tsx";
import type { PriceView } from "#features/printers/routes/prices.ts";
import { useAction, useApiAction } from "#shared/actions.ts";
import { callApi } from "#shared/api.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { FormFoot, TextField } from "#shared/forms/form.tsx";
import { MoneyInput } from "#shared/forms/money-input.tsx";
import { useWords, useZone } from "#shared/languages/words.tsx";
import { ErrorAlert, ProblemNotice } from "#shared/layout/states.tsx";
import { formatLocalTime, nextMonday } from "#shared/time-zone.ts";
import { defined } from "#words/defined.ts";
import { priceTitle } from "#words/money/price-names.ts";
import {
  forEachAmount,
  type PlainPrices,
  type PriceAmount,
  priceAmounts,
} from "#words/money/price-samples.ts";
import { pricesQuery } from "../queries.ts";
import { FactorInput } from "./factor-input.tsx";
import { FinishPrices, PaperTypePrices } from "./option-prices.tsx";
import { PriceExample } from "./price-example.tsx";
import { comparePrices, findChangedPrices, type PriceFacts, withRemovals } from "./price-facts.ts";
import { type GroupFactor, PriceGroups } from "./price-groups.tsx";
import { type SizeDraft, SizePrices, toSizeDraft, toSizePrices } from "./size-prices.tsx";
import { TariffTable } from "./tariff-table.tsx";

interface Props {
  readonly price?: PriceView;
  readonly name?: string;
  readonly done: () => void;
}

type SavedProps = Required<Pick<Props, "price" | "done">>;

/** The form's values. A field is undefined until it holds a valid number. */
interface Draft
  extends Record<"mono" | "color" | "a3" | "a5" | "duplex" | PriceAmount | "vat", number | undefined> {
  readonly moreSizes: SizeDraft;
  readonly tariff: NonNullable<PriceView["tariff"]>;
  readonly groups: readonly GroupFactor[];
  readonly copier: PriceView["copier"];
  readonly finishes: PriceView["finishes"];
  readonly paperTypes: PriceView["paperTypes"];
}

const toDraft = (price: PriceView | undefined): Draft => ({
  mono: price?.mono,
  color: price?.color,
  a3: price ? (price.sizes.a3 ?? 1000) : 2000,
  a5: price?.sizes.a5 ?? 1000,
  moreSizes: toSizeDraft(price),
  tariff: price?.tariff ?? {},
  duplex: price?.duplex ?? 1000,
  ...forEachAmount((name) => price?.[name] ?? 0),
  vat: price?.vat ?? 0,
  copier: price?.copier ?? {},
  finishes: price?.finishes ?? {},
  paperTypes: price?.paperTypes ?? {},
  groups: Object.entries(price?.groups ?? {}).map(([name, permille]) => ({ name, permille })),
});

const isFilledIn = <Values extends object>(
  values: Values,
): values is Values & { [Name in keyof Values]: NonNullable<Values[Name]> } =>
  !Object.values(values).includes(undefined);

/** Converts the draft to prices. Returns undefined if a value is missing or invalid. */
function toPrices({ moreSizes, groups, ...typed }: Draft): PriceFacts | undefined {
  const sizePrices = toSizePrices(moreSizes);
  const shares = groups.flatMap(({ name, permille }) =>
    permille === undefined ? [] : [[name.trim(), permille] as const],
  );
  if (!sizePrices || !isFilledIn(typed) || shares.length < groups.length) return undefined;
  const { a3, a5, ...prices } = typed;
  return {
    ...prices,
    ...sizePrices,
    sizes: { ...sizePrices.sizes, a3, a5 },
    groups: Object.fromEntries(shares),
  };
}

/** The prices for examples, while some fields may be empty. */
function toSamplePrices({
  mono = 0,
  color = 0,
  a3 = 1000,
  a5 = 1000,
  moreSizes,
  groups: _,
  ...typed
}: Draft): PlainPrices {
  return { ...defined(typed), mono, color, sizes: { ...defined(moreSizes.factors), a3, a5 } };
}

export function PriceForm({ price, name: initialName = "", done }: Props) {
  const words = useWords();
  const { say, language, labelled } = words;
  const form = useFields({ name: price?.name ?? initialName, from: "", ...toDraft(price) });
  const { name, from, ...draft } = form.values;
  const prices = toPrices(draft);
  const savedPrices = toPrices(toDraft(price));
  const changes =
    prices && savedPrices && from !== ""
      ? { ...findChangedPrices(prices, savedPrices), from }
      : prices && withRemovals(prices, savedPrices);
  const zone = useZone();
  const saveReviewed = useReviewedSave();
  const send = (version: number): Promise<unknown> => {
    const route = "PUT /api/v1/prices/{price}";
    const input = { params: { price: name }, body: { ...changes, version } };
    // Whoever names a day does not expect the prices to change at once.
    if (from === "" || from > formatLocalTime(zone, Date.now())) return callApi(route, input);
    return saveReviewed(route, input, {
      act: say("consequences.change"),
      subject: priceTitle(language, name),
      stays: say("consequences.prices-now"),
      isAlwaysAsked: true,
    });
  };
  const save = useAction(send, (saved) => saved && done(), "PUT /api/v1/prices/{price}");
  const canSchedule = price !== undefined && from === "" && prices !== undefined && savedPrices !== undefined;
  return (
    <VersionedForm
      action={save}
      isReady={prices !== undefined}
      stored={price}
      compared={prices && price ? comparePrices(words, prices, price) : []}
    >
      <SimpleGrid cols={{ base: 1, sm: 2 }} spacing="lg">
        <Stack>
          {!price && initialName === "" && (
            <NameInput {...form.bind("name")} hint={say("admin.price.name.hint")} />
          )}
          <BasePriceFields draft={draft} put={form.setValues} />
          <TariffTable prices={toSamplePrices(draft)} change={form.set("tariff")} />
          <SizePrices draft={draft.moreSizes} change={form.set("moreSizes")} />
          <FinishPrices prices={draft.finishes} onChange={form.set("finishes")} />
          <PaperTypePrices prices={draft.paperTypes} onChange={form.set("paperTypes")} />
          <CopierPrices prices={draft.copier} change={form.set("copier")} />
          <PriceGroups first={draft.groups} change={form.set("groups")} />
          <NumberInput
            {...labelled("admin.price.vat")}
            defaultValue={(draft.vat ?? 0) / 10}
            onChange={(typed) =>
              form.setValues({ vat: typeof typed === "number" ? Math.round(typed * 10) : undefined })
            }
            min={0}
            max={100}
            decimalScale={1}
            decimalSeparator={language === "fr" ? "," : "."}
            suffix=" %"
          />
          {price && <StartDateField price={price} from={from} change={form.set("from")} done={done} />}
          <FormFoot label={say(price ? "page.save" : "admin.prices.add")}>
            {canSchedule && (
              <NextMondayButton price={price} change={findChangedPrices(prices, savedPrices)} done={done} />
            )}
            {price && <RemovePriceButton price={price} done={done} />}
          </FormFoot>
        </Stack>
        <PriceExample prices={toSamplePrices(draft)} groups={draft.groups} />
      </SimpleGrid>
    </VersionedForm>
  );
}

function BasePriceFields({
  draft,
  put,
}: {
  readonly draft: Draft;
  readonly put: (part: Partial<Draft>) => void;
}) {
  const { say } = useWords();
  // Capture the initial values once, because each field keeps its own text afterwards.
  const [first] = useState(draft);
  const bindAmount = (name: "mono" | "color" | PriceAmount) => ({
    label: say(`admin.price.${name}`),
    first: first[name],
    onAmount: (amount: number | undefined) => put({ [name]: amount }),
  });
  const field = useSearchParams()[0].get("field");

  const printers = usePrinters();
  const canFinish = first.finishing !== 0 || printers.some(({ finishes }) => finishes);
  return (
    <>
      <MoneyInput
        isPrice
        aria-required
        {...bindAmount("mono")}
        data-autofocus={field === "mono" || undefined}
      />
      <MoneyInput
        isPrice
        aria-required
        {...bindAmount("color")}
        data-autofocus={field === "color" || undefined}
      />
      {(["a3", "a5", "duplex"] as const).map((name) => (
        <FactorInput
          key={name}
          label={say(`admin.price.${name}`)}
          description={say(name === "duplex" ? "admin.price.duplex.hint" : "admin.price.times.hint")}
          isDiscount={name === "duplex"}
          first={first[name]}
          change={(times) => put({ [name]: times })}
        />
      ))}
      {priceAmounts
        .filter((name) => name !== "finishing" || canFinish)
        .map((name) => (
          <MoneyInput
            key={name}
            isPrice
            {...bindAmount(name)}
            description={say(`admin.price.${name}.hint`)}
          />
        ))}
    </>
  );
}

interface NextMondayButtonProps extends SavedProps {
  readonly change: object;
}

/** Button that schedules the typed prices for next Monday. */
function NextMondayButton({ price, change, done }: NextMondayButtonProps) {
  const { say, language } = useWords();
  const zone = useZone();
  const [from] = useState(() => nextMonday(zone, Date.now()));
  const save = useApiAction(
    "PUT /api/v1/prices/{price}",
    { params: { price: price.name }, body: { ...change, from, version: price.version } },
    done,
  );
  const day = formatLongDay({ language }, { day: from });
  return (
    <>
      <ActionButton action={save} disabled={Object.keys(change).length === 0}>
        {say("price.from-day", { day })}
      </ActionButton>
      <ProblemNotice error={save.error} />
    </>
  );
}

interface StartDateFieldProps extends SavedProps {
  /** Start date such as `2027-01-01`, or "" to apply the prices immediately. */
  readonly from: string;
  readonly change: (day: string) => void;
}

/** Field for the date on which the prices take effect, and any change that is already scheduled. */
function StartDateField({ price, from, change, done }: StartDateFieldProps) {
  const { say, labelled, calendarDay } = useWords();
  const { next } = price;
  return (
    <>
      <TextField type="date" {...labelled("admin.price.from")} value={from} change={change} />
      {next && from !== "" && from !== next.day && (
        <ErrorAlert>{say("admin.price.from.instead", { day: calendarDay(next.day) })}</ErrorAlert>
      )}
      {next && <ScheduledChange price={price} next={next} done={done} />}
    </>
  );
}

/** Shows the profile's scheduled price change, with a button to cancel it. */
function ScheduledChange({
  price,
  next,
  done,
}: SavedProps & { readonly next: NonNullable<PriceView["next"]> }) {
  const words = useWords();
  const { say, calendarDay } = words;
  const save = useApiAction(
    "PUT /api/v1/prices/{price}",
    { params: { price: price.name }, body: { from: "never", version: price.version } },
    done,
  );
  const changes = comparePrices(words, price, next).flatMap(({ label, mine, theirs }) =>
    mine === theirs ? [] : [[label, `${mine || "–"} → ${theirs || "–"}`] as const],
  );
  return (
    <Alert color="yellow" icon={<IconCalendarEvent aria-hidden />}>
      <Stack gap="xs" align="flex-start">
        <Text fw={550}>{say("admin.price.coming", { day: calendarDay(next.day) })}</Text>
        <Facts facts={changes} />
        <ActionButton action={save} size="xs">
          {say("admin.price.coming.not")}
        </ActionButton>
        <ProblemNotice error={save.error} />
      </Stack>
    </Alert>
  );
}

function RemovePriceButton({ price: { name }, done }: SavedProps) {
  const { say, language } = useWords();
  const params = { price: name };
  const choices = useQuery(pricesQuery).data?.map((each) => ({
    value: each.name,
    label: priceTitle(language, each.name),
  }));
  return (
    <RemoveButton
      route="DELETE /api/v1/prices/{price}"
      input={{ params }}
      subject={priceTitle(language, name)}
      sentence={say("admin.price.removed", { name })}
      successorField={(bound) => <SuccessorSelect removed={name} choices={choices} {...bound} />}
      done={done}
    />
  );
}
