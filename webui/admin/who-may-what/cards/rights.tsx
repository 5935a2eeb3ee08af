// The sentences about a group's rights, and the form behind their words.
import { Radio, Stack } from "@mantine/core";
import type { ReactNode } from "react";
import { callApi } from "../../../shared/api.ts";
import { NativeSelectField } from "../../../shared/choices.tsx";
import { useFields } from "../../../shared/fields.ts";
import { LongSelect } from "../../../shared/long-select.tsx";
import { useWords } from "../../../shared/words.tsx";
import {
  type PrinterFunction,
  type PrinterSelection,
  printerFunctions,
  type Tick,
  tickAt,
} from "../ticks.ts";
import { findLoss, Setting } from "./effects.tsx";
import { type Card, type CardProps, everybody, useOverview } from "./overview.ts";
import { Sentence, useAsOpened, Word, WordForm, WordList } from "./sentence.tsx";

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

export function RightSentences({ card }: CardProps) {
  const { say } = useWords();
  const { isDisputed, printers } = useOverview();
  const nameOf = ({ printer, printerGroup }: PrinterSelection): string | undefined =>
    printerGroup ?? printers.find(({ name }) => name === printer)?.title ?? printer;
  const toWord = (name: PrinterFunction, mark: Mark): [string, ReactNode][] => {
    const places = listPlaces(card, name, mark);
    const [place] = places;
    if (!place) return [];
    const right = say(`may.${mark}.${name}`);
    const named =
      places.length > maxNamedPlaces
        ? say("may.right.places", { n: places.length })
        : places.map(nameOf).join(", ");
    const label = nameOf(place) === undefined ? right : say("may.right.at", { right, places: named });
    const tone = isDisputed(card.name, name) ? "warning" : undefined;
    const word = (
      <Word about="right" of={card.title} label={label} tone={tone}>
        <RightWordForm card={card} name={name} mark={mark} place={place} />
      </Word>
    );
    return [[name, word]];
  };
  // A right that loses has a sentence of its own.
  const byLoss = Map.groupBy(printerFunctions, (name) => findLoss({ card, about: "right", function: name }));
  return Array.from(byLoss, ([loss, names]) => {
    const sentences = marks.flatMap((mark) => {
      const words = new Map(names.flatMap((name) => toWord(name, mark)));
      const text = card.name !== everybody ? mark : mark === "yes" ? "others.yes" : "others.no";
      const said = { rights: <WordList words={words} />, name: card.title };
      return words.size > 0 ? <Sentence key={mark} text={`may.rights.${text}`} words={said} /> : [];
    });
    return (
      sentences.length > 0 && (
        <Setting key={loss?.function ?? ""} card={card} about="right" {...loss}>
          {sentences}
        </Setting>
      )
    );
  });
}

/** Says at how many printers a group may print, if it sets that right or differs from its first parent. */
export function PrintersSentence({ card }: CardProps) {
  const { say } = useWords();
  const { printers } = useOverview();
  const n = card.terms.printers;
  const isUsual = card.parents.length > 0 ? card.inherits.includes("printers") : n === printers.length;
  if (isUsual && marks.every((mark) => listPlaces(card, "print", mark).length === 0)) return null;
  const label = say("may.printers.some", { n, total: printers.length });
  const word = (
    <Word about="printers" of={card.title} label={label}>
      <PrintersWordForm card={card} />
    </Word>
  );
  return (
    <p>
      <Sentence
        text={card.name === everybody ? "may.printers.others" : "may.printers"}
        words={{ printers: word }}
      />
    </p>
  );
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
  const { say } = useWords();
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
          data={printerFunctions.map((value) => ({ value, label: say(`right.${value}`) }))}
        />
      )}
      <Radio.Group label={say(`right.${name}`)} {...form.getInputProps("mark")}>
        <Stack gap={6} mt={6}>
          <Radio value="yes" label={say("right.yes")} />
          <Radio value="no" label={say("right.no")} description={say("right.no.hint")} />
          <Radio value="never" label={say("right.never")} description={say("right.never.hint")} />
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
