// The lines "Forbidden" and "Allowed" of a card, and the form behind their words.
import { Radio, Stack } from "@mantine/core";
import { callApi } from "#shared/api.ts";
import { NativeSelectField } from "#shared/forms/choices.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { LongSelect } from "#shared/forms/long-select.tsx";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { printerFunctions } from "#words/choices.ts";
import { type PrinterFunction, type PrinterSelection, type Tick, tickAt } from "../ticks.ts";
import { markLoss } from "./effects.tsx";
import { Line, type Part } from "./line.tsx";
import { type Card, type CardProps, everybody, isToldAbove, type Overview, useOverview } from "./overview.ts";
import { useAsOpened, Word, WordForm } from "./sentence.tsx";

const ticks = { never: "never", yes: true, no: false } as const satisfies Record<string, Tick>;
type Mark = keyof typeof ticks;
const marks = ["never", "yes", "no"] as const;

/** Above this number, a word counts its printers instead of naming them. */
const maxNamedPlaces = 3;

/** Lists the printers for which a group has this value. If all printers are among them, they come first. */
export function listPlaces({ rights }: Card, name: PrinterFunction, mark: Mark): readonly PrinterSelection[] {
  if (!rights) return [];
  return [
    {},
    ...Object.keys(rights.printerGroups ?? {}).map((printerGroup) => ({ printerGroup })),
    ...Object.keys(rights.printers).map((printer) => ({ printer })),
  ].filter((place) => tickAt(rights, name, place) === ticks[mark]);
}

export function RightLines({ card }: CardProps) {
  const words = useWords();
  const { say } = words;
  const overview = useOverview();
  const listParts = (mark: Mark): Part[] =>
    printerFunctions.flatMap((name) => toRightPart(words, overview, card, name, mark) ?? []);
  const never = listParts("never");
  const always = (word: string): string =>
    say(never.length > 1 ? "may.ban.always" : "may.ban.never", { word });
  const printers = toPrintersPart(words, overview, card);
  const bans = [
    ...listParts("no"),
    ...card.forbidden.map((name) => ({ label: say(`may.function.${name}`) })),
    ...(printers?.isBan ? [printers] : []),
    ...never.map((part) => (card.name === everybody ? part : { ...part, frame: always })),
  ];
  const permissions = [
    ...listParts("yes"),
    ...card.permitted
      .filter((name) => listPlaces(card, name, "yes").length === 0)
      .map((name) => ({ label: say(`may.function.${name}`), toWord: rightWord(overview, card, name, "no") })),
    ...(printers?.isBan === false ? [printers] : []),
  ];
  return (
    <>
      <Line about="ban" parts={bans} />
      <Line about="permission" parts={permissions} />
    </>
  );
}

const rightWord =
  ({ isDisputed }: Overview, card: Card, name: PrinterFunction, mark: Mark): Part["toWord"] =>
  (label) => (
    <Word
      about="right"
      of={card.title}
      label={label}
      tone={isDisputed(card.name, name) ? "warning" : undefined}
    >
      <RightWordForm card={card} name={name} mark={mark} place={listPlaces(card, name, mark)[0]} />
    </Word>
  );

function toRightPart(
  { say }: Words,
  overview: Overview,
  card: Card,
  name: PrinterFunction,
  mark: Mark,
): Part | undefined {
  const nameOf = ({ printer, printerGroup }: PrinterSelection): string | undefined =>
    printerGroup ?? overview.printers.find((each) => each.name === printer)?.title ?? printer;
  const places = listPlaces(card, name, mark);
  const [place] = places;
  if (!place) return undefined;
  const right = say(`may.function.${name}`);
  const named =
    places.length > maxNamedPlaces
      ? say("may.right.places", { n: places.length })
      : places.map(nameOf).join(", ");
  const isGeneral = nameOf(place) === undefined;
  const label = isGeneral ? right : say("may.right.at", { right, places: named });
  // A function is on both lines if some printers differ from the rest. Nothing differs from a general "never".
  const opposites = { yes: ["no", "never"], no: ["yes"], never: [] } as const;
  const isRest = isGeneral && opposites[mark].some((other) => listPlaces(card, name, other).length > 0);
  const frame = isRest ? (word: string) => say("may.right.elsewhere", { word }) : undefined;
  return markLoss(
    { card, about: "right", function: name },
    { label, frame, toWord: rightWord(overview, card, name, mark) },
  );
}

/** Counts the printers that refuse a group's members, where no right of its own says so. */
function toPrintersPart(
  { say }: Words,
  { printers }: Overview,
  card: Card,
): (Part & { readonly isBan: boolean }) | undefined {
  const total = printers.length;
  const n = total - card.terms.printers;
  const hasOwn = marks.some((mark) => listPlaces(card, "print", mark).length > 0);
  if (hasOwn || isToldAbove(card, "printers") || (n <= 0 && card.name === everybody)) return undefined;
  const toWord: Part["toWord"] = (label) => (
    <Word about="printers" of={card.title} label={label}>
      <PrintersWordForm card={card} />
    </Word>
  );
  const label = n > 0 ? say("may.printers.some", { n, total }) : say("may.printers.every");
  return { label, toWord, isBan: n > 0 };
}

/** Opens or closes one printer, or a group of printers. It begins on one that is closed, if there is one. */
export function PrintersWordForm({ card }: CardProps) {
  const [first] = useOverview().printers;
  const [closed] = [...listPlaces(card, "print", "never"), ...listPlaces(card, "print", "no")];
  const mark = closed && card.rights && tickAt(card.rights, "print", closed) === false ? "no" : "never";
  return (
    <RightWordForm
      card={card}
      name="print"
      mark={mark}
      place={closed ?? (first && { printer: first.name })}
    />
  );
}

interface FormProps extends CardProps {
  /** The function whose right the form sets. If absent, the form asks. */
  readonly name?: PrinterFunction | undefined;
  /** The value and the printers with which the form begins. */
  readonly mark: Mark;
  readonly place?: PrinterSelection | undefined;
}

export function RightWordForm({ card, ...first }: FormProps) {
  const { say, labelled, optionsOf } = useWords();
  const { printers } = useOverview();
  const form = useFields({ name: first.name ?? "print-color", mark: first.mark, place: first.place ?? {} });
  const { name, mark, place } = form.values;
  const rights = useAsOpened(card.rights);
  const stored = rights && tickAt(rights, name, place);
  const send = (tick: Tick | null): Promise<unknown> =>
    callApi("PUT /api/v1/rights/{group}", {
      params: { group: card.rights?.group ?? card.name },
      // Rights have no version. A `never` that was set after this form opened stays.
      body: { ticks: { [name]: tick }, liftsNever: stored === "never", ...place },
    });
  const choices = [
    { value: "{}", label: say("right.printer.all") },
    ...Array.from(new Set(printers.flatMap(({ groups }) => groups)), (printerGroup) => ({
      value: JSON.stringify({ printerGroup }),
      label: printerGroup,
    })),
    ...printers.map(({ name: printer, title }) => ({ value: JSON.stringify({ printer }), label: title })),
  ];
  return (
    <WordForm save={() => send(ticks[mark])} remove={stored === undefined ? undefined : () => send(null)}>
      {first.name === undefined && (
        <NativeSelectField
          label={say("may.right.function")}
          {...form.bind("name")}
          data={optionsOf("right", printerFunctions)}
        />
      )}
      <Radio.Group
        label={say(`right.${name}`)}
        description={name === "print" && say("may.right.not-copies")}
        {...form.getInputProps("mark")}
      >
        <Stack gap={6} mt={6}>
          <Radio value="yes" label={say("right.yes")} />
          <Radio value="no" {...labelled("right.no")} />
          <Radio value="never" {...labelled("right.never")} />
        </Stack>
      </Radio.Group>
      <LongSelect
        label={say("right.printer")}
        value={JSON.stringify(place)}
        data={choices}
        change={(chosen) => form.setValues({ place: JSON.parse(chosen) as PrinterSelection })}
      />
    </WordForm>
  );
}
