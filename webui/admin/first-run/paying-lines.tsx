// The sentences of the setup wizard's step "Who pays": the price of a page, and how pupils and staff pay.
import { Chip, Fieldset, Group, NumberInput } from "@mantine/core";
import { NativeSelectField } from "#shared/forms/choices.tsx";
import type { Fields } from "#shared/forms/fields.ts";
import type { Bound } from "#shared/forms/form.tsx";
import { MoneyInput } from "#shared/forms/money-input.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import { spans } from "#words/choices.ts";
import { usePrinters } from "../parts/queries.ts";
import { Sentence } from "../who-may-what/cards/sentence.tsx";
import { WordChoice, WordFields } from "../who-may-what/word-choice.tsx";
import { offersPages, type PayingPlan } from "./school.ts";

interface Props {
  readonly form: Fields<PayingPlan>;
}

export function PriceSentence({ form }: Props) {
  const { say, money } = useWords();
  const [mono, color] = (["mono", "color"] as const).map((ink) => {
    const price = form.values[`${ink}Price`];
    const isWrong = !(price >= 0);
    return (
      <WordFields
        key={ink}
        label={isWrong ? "?" : money(price)}
        title={say("first-run.prices.page")}
        isWrong={isWrong}
      >
        <MoneyInput
          label={say(`admin.price.${ink}`)}
          first={isWrong ? undefined : price}
          isPrice
          onAmount={(amount = Number.NaN) => form.setFieldValue(`${ink}Price`, amount)}
        />
        <Hint>{say("first-run.prices.page.hint")}</Hint>
      </WordFields>
    );
  });
  return <Sentence text="first-run.line.price" words={{ mono, color }} />;
}

export function PupilSentences({ form, hasClasses }: Props & { readonly hasClasses: boolean }) {
  const { say } = useWords();
  const { pupils, gift } = form.values;
  const way = (
    <WordChoice
      among={["prepaid", "offered", "mixed", ...(hasClasses ? (["class"] as const) : [])] as const}
      name={(each) => say(`first-run.way.${each}`)}
      {...form.bind("pupils")}
    />
  );
  const ban = (
    <WordChoice
      among={["none", "all", ...(hasClasses ? (["classes"] as const) : [])] as const}
      name={(each) => say(`first-run.color-ban.${each}`)}
      {...form.bind("colorBan")}
    />
  );
  const terms = offersPages(pupils) ? <OfferedPages form={form} /> : <Gift form={form} />;
  return (
    <>
      <Sentence text="first-run.line.pupils" words={{ way, terms }} />
      {offersPages(pupils) && gift !== 0 && (
        <Sentence text="first-run.line.gift" words={{ gift: <Gift form={form} /> }} />
      )}
      <Sentence text="first-run.line.color" words={{ ban }} />
      <PrintersSentence {...form.bind("staffPrinters")} />
    </>
  );
}

/** `value` lists the printers that are kept for staff. */
export function PrintersSentence({ value, change }: Bound<string[]>) {
  const { say, printerName } = useWords();
  const all = usePrinters();
  const kept = value.map(printerName).join(", ");
  const printers = (
    <WordFields
      label={kept ? say("first-run.printers.but", { printers: kept }) : say("first-run.printers.all")}
      title={say("first-run.printers.staff")}
    >
      <Chip.Group multiple value={value} onChange={(names) => change(names.toSorted())}>
        <Group gap={4} mah={160} style={{ overflowY: "auto" }}>
          {all.map(({ name, title = name }) => (
            <Chip key={name} value={name} size="sm" radius="sm">
              {title}
            </Chip>
          ))}
        </Group>
      </Chip.Group>
      <Hint>{say("first-run.printers.staff.hint")}</Hint>
    </WordFields>
  );
  return <Sentence text="first-run.line.printers" words={{ printers }} />;
}

export function CashSentence({ form }: Props) {
  const { say } = useWords();
  const cash = (
    <WordChoice<boolean>
      among={[true, false]}
      name={(takesCash) => say(takesCash ? "first-run.cash.yes" : "first-run.cash.no")}
      {...form.bind("takesCash")}
    />
  );
  return <Sentence text="first-run.line.cash" words={{ cash }} />;
}

function SpanField({ form, name }: Props & { readonly name: "span" | "giftSpan" }) {
  const { say, optionsOf } = useWords();
  return (
    <NativeSelectField
      label={say("first-run.span")}
      data={optionsOf("budget.each", spans)}
      {...form.bind(name)}
    />
  );
}

function OfferedPages({ form }: Props) {
  const { say } = useWords();
  const { pages, color, span } = form.values;
  return (
    <WordFields
      label={say("first-run.offer", { n: pages || 0, color: color || 0, each: say(`budget.each.${span}`) })}
      title={say("first-run.offer.title")}
      isWrong={Boolean(form.errors["pages"] ?? form.errors["color"])}
    >
      {(["pages", "color"] as const).map((field) => (
        <NumberInput
          key={field}
          label={say(`first-run.${field}`)}
          allowDecimal={false}
          allowNegative={false}
          hideControls
          {...form.getInputProps(field)}
        />
      ))}
      <SpanField form={form} name="span" />
    </WordFields>
  );
}

function Gift({ form }: Props) {
  const { say, money } = useWords();
  const { gift, giftSpan } = form.values;
  const each = say(`budget.each.${giftSpan}`);
  return (
    <WordFields
      label={gift > 0 ? say("first-run.gift", { amount: money(gift), each }) : say("first-run.gift.none")}
      title={say("first-run.gift.title")}
    >
      <MoneyInput
        label={say("first-run.gift.amount")}
        first={gift || undefined}
        onAmount={(amount = 0) => form.setFieldValue("gift", Math.max(0, amount))}
      />
      <SpanField form={form} name="giftSpan" />
    </WordFields>
  );
}

export function NoColorClasses({ form, classes }: Props & { readonly classes: readonly string[] }) {
  const { say, language } = useWords();
  return (
    <Fieldset
      variant="unstyled"
      legend={say("first-run.no-color.classes")}
      styles={{ legend: { marginBottom: 0 } }}
    >
      <Chip.Group multiple value={form.values.noColorClasses} onChange={form.set("noColorClasses")}>
        <Group gap={4} mt={4} mah={120} style={{ overflowY: "auto" }}>
          {classes.toSorted(new Intl.Collator(language, { numeric: true }).compare).map((name) => (
            <Chip key={name} value={name} size="sm" radius="sm">
              {name}
            </Chip>
          ))}
        </Group>
      </Chip.Group>
    </Fieldset>
  );
}

export function StaffSentence({
  form,
  hasGroup,
  isOffice,
}: Props & Record<"hasGroup" | "isOffice", boolean>) {
  const { say } = useWords();
  const way = (
    <WordChoice
      among={
        [
          ...(isOffice ? (["projects"] as const) : []),
          "department",
          ...(hasGroup ? (["establishment"] as const) : []),
          "credit",
        ] as const
      }
      name={(each) => say(`first-run.way.${each}`)}
      {...form.bind("staff")}
    />
  );
  return <Sentence text="first-run.line.staff" words={{ way }} />;
}
