// Narrows the history of jobs to what a figure of a report counts: its days, its facts, and what was saved.
import { Group, Pill } from "@mantine/core";
import { useSearchParams } from "wouter";
import type { SavedBy } from "../../../daemon/features/jobs/routes/jobs.ts";
import { formatDay } from "../../../daemon/words/format.ts";
import { fill, isKey } from "../../../daemon/words/index.ts";
import { defined } from "../../shared/defined.ts";
import { useWords, useZone, type Words } from "../../shared/words.tsx";
import { dayAfter, momentIn } from "../../shared/zone.ts";

const facts = ["department", "activity", "group", "format", "source"] as const;
const subjects = [...facts, "user", "saved"] as const;

export interface NarrowedQuery extends Partial<Readonly<Record<(typeof facts)[number] | "user", string>>> {
  readonly saved?: SavedBy;
  readonly from?: number;
  readonly to?: number;
}

interface AddressFilter {
  /** Texts of the address, by their names there. */
  readonly texts: Readonly<Record<string, string>>;
  readonly clear: (names: readonly string[]) => void;
  readonly query: NarrowedQuery;
}

const isDay = (text: string | undefined): text is string =>
  text !== undefined && /^\d{4}-\d\d-\d\d$/.test(text);

/** Reads a report's filters from the address; returns their texts, the query for the API, and the way to clear them. */
export function useNarrowing(): AddressFilter {
  const zone = useZone();
  const [search, setSearch] = useSearchParams();
  const texts: Readonly<Record<string, string>> = Object.fromEntries(search);
  const { from, to } = texts;
  return {
    texts,
    clear: (names) =>
      setSearch((before) => {
        const after = new URLSearchParams(before);
        for (const name of names) after.delete(name);
        return after;
      }),
    query: {
      ...Object.fromEntries(
        subjects.flatMap((name) => (texts[name] === undefined ? [] : [[name, texts[name]]])),
      ),
      ...defined({ from: momentIn(zone, from ?? ""), to: dayAfter(zone, to ?? "") }),
    },
  };
}

function narrowedTo({ say, language }: Words, subject: (typeof subjects)[number], value: string): string {
  if (subject === "saved")
    return say("report.only", {
      name: say(`report.column.${value === "any" ? "saved" : (value as "black")}`),
    });
  if (value === "" && subject !== "user") return say(`report.without.${subject}`);
  const word = `report.${subject}.${value}`;
  return say("report.only", { name: isKey(word) ? fill(language, word, {}) : value });
}

/** Shows each filter in force as a pill that removes it. */
export function Narrowing({ narrowing: { texts, clear } }: { readonly narrowing: AddressFilter }) {
  const words = useWords();
  const { language, say } = words;
  const dayText = (day: string): string => formatDay(language, Date.parse(day), "UTC");
  const { from, to } = texts;
  const shown = [
    ...subjects.flatMap((name) =>
      texts[name] === undefined ? [] : [{ names: [name], text: narrowedTo(words, name, texts[name]) }],
    ),
    ...(isDay(from) && isDay(to)
      ? [{ names: ["from", "to"], text: say("report.period", { from: dayText(from), to: dayText(to) }) }]
      : []),
  ];
  if (shown.length === 0) return null;
  return (
    <Group gap="xs" my="xs">
      {shown.map(({ names, text }) => (
        <Pill
          key={text}
          size="md"
          withRemoveButton
          removeButtonProps={{ "aria-label": say("admin.clear"), "aria-hidden": false, tabIndex: 0 }}
          onRemove={() => clear(names)}
        >
          {text}
        </Pill>
      ))}
    </Group>
  );
}
