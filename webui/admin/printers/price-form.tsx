// Form for a price profile, with the price of an example document while it is typed.
import {
  Alert,
  Button,
  Group,
  NumberInput,
  Paper,
  SimpleGrid,
  Stack,
  Text,
  TextInput,
  Title,
} from "@mantine/core";
import { IconCalendarEvent } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { useSearchParams } from "wouter";
import type { PriceView } from "../../../daemon/features/printers/routes/prices.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { MoneyInput } from "../../shared/money-input.tsx";
import { formatDay } from "../../../daemon/words/format.ts";
import { Needs, ProblemNotice } from "../../shared/states.tsx";
import { useWords, useZone } from "../../shared/words.tsx";
import { nextMonday } from "../../shared/zone.ts";
import { printersAsked } from "../parts/queries.ts";
import { ToldOrConflict } from "../parts/conflict.tsx";
import { Facts } from "../parts/facts.tsx";
import { NameInput } from "../parts/name-input.tsx";
import { FinishPrices, PaperTypePrices } from "./option-prices.tsx";
import { changedIn, compared, type PriceFacts } from "./price-facts.ts";
import { CopierPrices } from "../copiers/copier-prices.tsx";
import { type GroupShare, PriceGroups } from "./price-groups.tsx";
import { Remove } from "../parts/remove.tsx";
import { atSize } from "./times.ts";
import { Times } from "./times-input.tsx";

interface Props {
  readonly price?: PriceView;
  readonly name?: string;
  readonly done: () => void;
  /** Begins it again with what the box has by now. */
  readonly anew?: () => void;
}

/** Typed values; undefined: no number yet. */
interface Draft
  extends Record<
    "mono" | "color" | "a3" | "a5" | "duplex" | "sheet" | "finishing" | "vat",
    number | undefined
  > {
  readonly groups: readonly GroupShare[];
  readonly copier: PriceView["copier"];
  readonly finishes: PriceView["finishes"];
  readonly paperTypes: PriceView["paperTypes"];
}

const draftOf = (price: PriceView | undefined): Draft => ({
  mono: price?.mono,
  color: price?.color,
  a3: price?.sizes.a3 ?? 1000,
  a5: price?.sizes.a5 ?? 1000,
  duplex: price?.duplex ?? 1000,
  sheet: price?.sheet ?? 0,
  finishing: price?.finishing ?? 0,
  vat: price?.vat ?? 0,
  copier: price?.copier ?? {},
  finishes: price?.finishes ?? {},
  paperTypes: price?.paperTypes ?? {},
  groups: Object.entries(price?.groups ?? {}).map(([name, permille]) => ({ name, permille })),
});

/** undefined: something is missing, or wrong. */
function pricesIn({
  mono,
  color,
  a3,
  a5,
  duplex,
  sheet,
  finishing,
  finishes,
  paperTypes,
  copier,
  groups,
  vat,
}: Draft): PriceFacts | undefined {
  if (
    mono === undefined ||
    color === undefined ||
    a3 === undefined ||
    a5 === undefined ||
    duplex === undefined ||
    sheet === undefined
  )
    return undefined;
  const shares = groups.flatMap(({ name, permille }) =>
    permille === undefined ? [] : [[name.trim(), permille] as const],
  );
  if (finishing === undefined || vat === undefined || shares.length < groups.length) return undefined;
  if (mono < 0 || color < 0 || sheet < 0 || finishing < 0) return undefined;
  return {
    mono,
    color,
    sizes: { a3, a5 },
    duplex,
    sheet,
    finishing,
    finishes,
    paperTypes,
    copier,
    groups: Object.fromEntries(shares),
    vat,
  };
}

export function PriceForm({ price, name: first = "", done, anew }: Props) {
  const words = useWords();
  const { say, language } = words;
  const [name, setName] = useState(price?.name ?? first);
  const [draft, setDraft] = useState(draftOf(price));
  const put = (part: Partial<Draft>): void => setDraft((before) => ({ ...before, ...part }));
  const prices = pricesIn(draft);
  const [from, setFrom] = useState("");
  const [version] = useState(price?.version ?? 0);
  const shown = pricesIn(draftOf(price));
  const wanted = prices && shown && from !== "" ? { ...changedIn(prices, shown), from } : prices;
  const { mutate, error, isPending } = useAct(
    (seen: number) =>
      ask("PUT /api/v1/prices/{price}", {
        params: { price: name },
        body: { ...wanted, version: seen } as never,
      }),
    done,
  );
  const canWait = price !== undefined && from === "" && prices !== undefined && shown !== undefined;
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        if (prices) mutate(version);
      }}
    >
      <SimpleGrid cols={{ base: 1, sm: 2 }} spacing="lg">
        <Stack>
          {!price && <NameInput value={name} change={setName} hint={say("admin.price.name.hint")} />}
          <Numbers draft={draft} put={put} />
          <FinishPrices prices={draft.finishes} onChange={(finishes) => put({ finishes })} />
          <PaperTypePrices prices={draft.paperTypes} onChange={(paperTypes) => put({ paperTypes })} />
          <CopierPrices first={draft.copier} change={(copier) => put({ copier })} />
          <PriceGroups first={draft.groups} change={(groups) => put({ groups })} />
          <NumberInput
            label={say("admin.price.vat")}
            description={say("admin.price.vat.hint")}
            defaultValue={(draft.vat ?? 0) / 10}
            onChange={(typed) => put({ vat: typeof typed === "number" ? Math.round(typed * 10) : undefined })}
            min={0}
            max={100}
            decimalScale={1}
            decimalSeparator={language === "fr" ? "," : "."}
            suffix=" %"
          />
          {price && <From price={price} from={from} change={setFrom} done={done} />}
          <ToldOrConflict
            error={error}
            fields={prices && price ? compared(words, prices, price) : []}
            keep={() => price && mutate(price.version)}
            take={() => anew?.()}
          />
          <Group>
            <Button type="submit" loading={isPending} disabled={!prices}>
              {say(price ? "page.save" : "admin.prices.add")}
            </Button>
            {canWait && <OnMonday price={price} change={changedIn(prices, shown)} done={done} />}
            {price && <RemovePrice price={price} done={done} />}
          </Group>
        </Stack>
        <Example {...draft} />
      </SimpleGrid>
    </form>
  );
}

function Numbers({ draft, put }: { readonly draft: Draft; readonly put: (part: Partial<Draft>) => void }) {
  const { say } = useWords();
  // Only what it is at first: a field keeps what is typed.
  const [{ mono, color, a3, a5, duplex, sheet, finishing }] = useState(draft);
  const first = (amount: number | undefined) => (amount === undefined ? {} : { first: amount });
  const field = useSearchParams()[0].get("field");
  const ofA4 = say("admin.price.times.hint");
  const { data: printers = [] } = useQuery(printersAsked);
  const canFinish = finishing !== 0 || printers.some(({ finishes }) => finishes);
  return (
    <>
      <MoneyInput
        label={say("admin.price.mono")}
        {...first(mono)}
        data-autofocus={field === "mono" || undefined}
        onAmount={(amount) => put({ mono: amount })}
      />
      <MoneyInput
        label={say("admin.price.color")}
        {...first(color)}
        data-autofocus={field === "color" || undefined}
        onAmount={(amount) => put({ color: amount })}
      />
      <Times
        label={say("admin.price.a3")}
        description={ofA4}
        first={a3}
        change={(times) => put({ a3: times })}
      />
      <Times
        label={say("admin.price.a5")}
        description={ofA4}
        first={a5}
        change={(times) => put({ a5: times })}
      />
      <Times
        label={say("admin.price.duplex")}
        description={say("admin.price.duplex.hint")}
        first={duplex}
        change={(times) => put({ duplex: times })}
      />
      <MoneyInput
        label={say("admin.price.sheet")}
        description={say("admin.price.sheet.hint")}
        {...first(sheet)}
        onAmount={(amount) => put({ sheet: amount })}
      />
      {canFinish && (
        <MoneyInput
          label={say("admin.price.finishing")}
          description={say("admin.price.finishing.hint")}
          {...first(finishing)}
          onAmount={(amount) => put({ finishing: amount })}
        />
      )}
    </>
  );
}

interface OnMondayProps extends Required<Pick<Props, "price">>, Pick<Props, "done"> {
  readonly change: object;
}

/** Saves what was typed for the beginning of next week. */
function OnMonday({ price, change, done }: OnMondayProps) {
  const { say, language } = useWords();
  const zone = useZone();
  const [from] = useState(() => nextMonday(zone, Date.now()));
  const { mutate, error, isPending } = useAct(
    () =>
      ask("PUT /api/v1/prices/{price}", {
        params: { price: price.name },
        body: { ...change, from, version: price.version } as never,
      }),
    done,
  );
  const day = new Intl.DateTimeFormat(language, {
    weekday: "long",
    day: "numeric",
    month: "long",
    timeZone: "UTC",
  }).format(Date.parse(from));
  return (
    <>
      <Button
        variant="default"
        loading={isPending}
        disabled={Object.keys(change).length === 0}
        onClick={() => mutate()}
      >
        {say("price.from-day", { day })}
      </Button>
      <ProblemNotice error={error} />
    </>
  );
}

interface FromProps extends Required<Pick<Props, "price">>, Pick<Props, "done"> {
  /** Day such as `2027-01-01`; "": at once. */
  readonly from: string;
  readonly change: (day: string) => void;
}

/** Field for the day from which prices hold, and the change that is already planned. */
function From({ price, from, change, done }: FromProps) {
  const { say, language } = useWords();
  const { next } = price;
  return (
    <>
      <TextInput
        type="date"
        label={say("admin.price.from")}
        description={say("admin.price.from.hint")}
        value={from}
        onChange={(event) => change(event.currentTarget.value)}
      />
      {next && from !== "" && from !== next.day && (
        <Needs>
          {say("admin.price.from.instead", { day: formatDay(language, Date.parse(next.day), "UTC") })}
        </Needs>
      )}
      {next && <Coming price={price} next={next} done={done} />}
    </>
  );
}

/** Coming prices of the profile, and the way to drop them. */
function Coming({
  price,
  next,
  done,
}: Required<Pick<Props, "price">> & Pick<Props, "done"> & { readonly next: NonNullable<PriceView["next"]> }) {
  const words = useWords();
  const { say, language } = words;
  const { mutate, error, isPending } = useAct(
    () =>
      ask("PUT /api/v1/prices/{price}", {
        params: { price: price.name },
        body: { from: "never", version: price.version } as never,
      }),
    done,
  );
  const changes = compared(words, price, next).flatMap(({ label, mine, theirs }) =>
    mine === theirs ? [] : [[label, `${mine || "–"} → ${theirs || "–"}`] as const],
  );
  return (
    <Alert color="yellow" icon={<IconCalendarEvent aria-hidden />}>
      <Stack gap="xs" align="flex-start">
        <Text fw={550}>
          {say("admin.price.coming", { day: formatDay(language, Date.parse(next.day), "UTC") })}
        </Text>
        <Facts facts={changes} />
        <Button variant="default" size="xs" loading={isPending} onClick={() => mutate()}>
          {say("admin.price.coming.not")}
        </Button>
        <ProblemNotice error={error} />
      </Stack>
    </Alert>
  );
}

function RemovePrice({
  price: { name, version: _version, next, ...prices },
  done,
}: Required<Pick<Props, "price">> & Pick<Props, "done">) {
  const { say } = useWords();
  const params = { price: name };
  return (
    <Remove
      act={() => ask("DELETE /api/v1/prices/{price}", { params })}
      back={async () => {
        await ask("PUT /api/v1/prices/{price}", { params, body: prices });
        if (!next) return;
        const { day, ...coming } = next;
        await ask("PUT /api/v1/prices/{price}", { params, body: { ...coming, from: day } });
      }}
      sentence={say("admin.price.removed", { name })}
      done={done}
    />
  );
}

/** A document of so many pages, so many of them in colour. */
function Example({ mono = 0, color = 0, a3 = 1000, duplex = 1000, sheet = 0, groups }: Draft) {
  const { say, money } = useWords();
  const [pages, setPages] = useState(10);
  const [colored, setColored] = useState(2);
  const inColor = Math.min(colored, pages);
  const black = (pages - inColor) * mono;
  const colors = inColor * color;
  const paper = pages * sheet;
  // A single page has nothing on its back.
  const shared = pages > 1 ? duplex : 1000;
  const bothSides = atSize(black, shared) + atSize(colors, shared) + Math.ceil(pages / 2) * sheet;
  const number = (change: (n: number) => void) => (typed: string | number) =>
    typeof typed === "number" && change(typed);
  return (
    <Paper withBorder p="md" bg="transparent" component="section" aria-label={say("admin.price.example")}>
      <Stack gap="sm">
        <Title order={3} size="h4">
          {say("admin.price.example")}
        </Title>
        <Group grow preventGrowOverflow={false} align="flex-end">
          <NumberInput
            label={say("admin.price.pages")}
            value={pages}
            onChange={number(setPages)}
            min={1}
            max={9999}
            allowDecimal={false}
          />
          <NumberInput
            label={say("admin.price.colored")}
            value={colored}
            onChange={number(setColored)}
            min={0}
            max={pages}
            allowDecimal={false}
          />
        </Group>
        <Facts
          facts={[
            [say("admin.price.black-of", { n: pages - inColor }), money(black)],
            [say("admin.price.color-of", { n: inColor }), money(colors)],
            ...(paper === 0 ? [] : [[say("admin.price.paper-of", { n: pages }), money(paper)] as const]),
          ]}
        />
        <Text fz={28} fw={650} className="figures" role="status">
          {money(black + colors + paper)}
        </Text>
        <Text c="dimmed" className="figures">
          {say("admin.price.on-both", { amount: money(bothSides) })}
        </Text>
        <Text c="dimmed" className="figures">
          {say("admin.price.in-a3", { amount: money(atSize(black, a3) + atSize(colors, a3) + paper) })}
        </Text>
        {groups.map(({ name, permille = 1000 }) => (
          <Text key={name} c="dimmed" className="figures">
            {say("admin.price.for-group", { name, amount: money(atSize(black + colors + paper, permille)) })}
          </Text>
        ))}
      </Stack>
    </Paper>
  );
}
