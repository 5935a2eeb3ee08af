// Filters the job history down to the jobs behind one figure of a report: by dates, by attributes such as
// department, and by kind of saving.
import { Group, Pill } from "@mantine/core";
import type { SavingFilter } from "#features/jobs/routes/jobs.ts";
import { useAddressParams } from "#shared/address.ts";
import { useWords, useZone, type Words } from "#shared/languages/words.tsx";
import { parseLocalTime, startOfNextDay } from "#shared/time-zone.ts";
import { defined } from "#words/defined.ts";
import { fill, isKey } from "#words/index.ts";
import { useUnitNames } from "../parts/unit-names.ts";

const jobAttributes = ["site", "department", "paidBy", "activity", "group", "format", "source"] as const;
const filterNames = [...jobAttributes, "user", "saved"] as const;

export interface ReportFilterQuery
  extends Partial<Readonly<Record<(typeof jobAttributes)[number] | "user", string>>> {
  readonly saved?: SavingFilter;
  readonly from?: number;
  readonly to?: number;
}

interface ReportFilters {
  /** The report filters as they appear in the URL's query, by parameter name. */
  readonly texts: Readonly<Record<string, string>>;
  readonly clear: (names: readonly string[]) => void;
  readonly query: ReportFilterQuery;
}

const isDay = (text: string | undefined): text is string =>
  text !== undefined && /^\d{4}-\d\d-\d\d$/.test(text);

/**
 * Reads a report's filters from the URL; returns their raw values, the API query, and a function that clears
 * them.
 */
export function useReportFilters(): ReportFilters {
  const zone = useZone();
  const { params: search, put } = useAddressParams();
  const texts: Readonly<Record<string, string>> = Object.fromEntries(search);
  const { from, to } = texts;
  return {
    texts,
    clear: (names) => put(Object.fromEntries(names.map((name) => [name, null]))),
    query: {
      ...Object.fromEntries(
        filterNames.flatMap((name) => (texts[name] === undefined ? [] : [[name, texts[name]]])),
      ),
      ...defined({ from: parseLocalTime(zone, from ?? ""), to: startOfNextDay(zone, to ?? "") }),
    },
  };
}

function describeFilter(
  { say, language }: Words,
  subject: (typeof filterNames)[number],
  value: string,
  titleOf: Readonly<Record<"activity" | "site", (name: string) => string>>,
): string {
  if (subject === "saved")
    return say("report.only", {
      name: say(`report.column.${value === "any" ? "saved" : (value as "black")}`),
    });
  if (subject === "paidBy")
    return value === ""
      ? say("report.without.department")
      : say("report.only", {
          name: value.replace(/^activity:(.*)/, (_, name: string) => titleOf.activity(name)),
        });
  if (subject === "site") return say("report.only", { name: titleOf.site(value) });
  if (value === "" && subject !== "user") return say(`report.without.${subject}`);
  if (subject === "activity") return say("report.only", { name: titleOf.activity(value) });
  const key = `report.${subject}.${value}`;
  return say("report.only", { name: isKey(key) ? fill(language, key, {}) : value });
}

/** Shows each active filter as a pill with a remove button. */
export function ReportFilterPills({ narrowing: { texts, clear } }: { readonly narrowing: ReportFilters }) {
  const words = useWords();
  const { say, calendarDay } = words;
  const titleOf = { activity: useUnitNames("activity").titleOf, site: useUnitNames("site").titleOf };
  const { from, to } = texts;
  const pills = [
    ...filterNames.flatMap((name) =>
      texts[name] === undefined
        ? []
        : [{ names: [name], text: describeFilter(words, name, texts[name], titleOf) }],
    ),
    ...(isDay(from) && isDay(to)
      ? [
          {
            names: ["from", "to"],
            text: say("report.period", { from: calendarDay(from), to: calendarDay(to) }),
          },
        ]
      : []),
  ];
  if (pills.length === 0) return null;
  return (
    <Group gap="xs" my="xs">
      {pills.map(({ names, text }) => (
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
