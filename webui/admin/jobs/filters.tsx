// Filters by state, printer and day, for a user's timeline and the job history. They are kept in the URL.
import { Group, Select } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import type { TimelineEntry } from "#http/schemas/timeline.ts";
import { useAddressParams } from "#shared/address.ts";
import { TextField } from "#shared/forms/form.tsx";
import { useWords, useZone } from "#shared/languages/words.tsx";
import { parseLocalTime, startOfNextDay } from "#shared/time-zone.ts";
import type { jobEnds } from "#words/choices.ts";
import { defined } from "#words/defined.ts";
import { usePermissions } from "../parts/permissions.tsx";
import { printersQuery } from "../parts/queries.ts";

type State = TimelineEntry["state"];

/** The states in which a job can end. */
export type JobEnd = (typeof jobEnds)[number];

export interface FilterChoices<S extends State> {
  readonly states: readonly S[];
  readonly state: S | undefined;
  readonly printer: string | undefined;
  /** Value of a date field, as `2026-01-31`. */
  readonly day: string | undefined;
  readonly set: (name: "state" | "printer" | "day", value: string | undefined) => void;
  /** The filters as query parameters for the API. */
  readonly query: {
    readonly state?: S;
    readonly printer?: string;
    readonly from?: number;
    readonly to?: number;
  };
}

/** Reads state, printer and day from the URL; returns them with their setter and the API query. */
export function useFilters<S extends State>(states: readonly S[]): FilterChoices<S> {
  const zone = useZone();
  const { params: search, put } = useAddressParams();
  const state = states.find((each) => each === search.get("state"));
  const printer = search.get("printer") ?? undefined;
  const day = /^\d{4}-\d\d-\d\d$/.test(search.get("day") ?? "")
    ? (search.get("day") ?? undefined)
    : undefined;
  return {
    states,
    state,
    printer,
    day,
    set: (name, value) => put({ [name]: value }),
    query: {
      ...defined({ state, printer }),
      ...(day === undefined
        ? {}
        : defined({ from: parseLocalTime(zone, day), to: startOfNextDay(zone, day) })),
    },
  };
}

/** Fields for the three filters: state, day and printer. */
export function Filters<S extends State>({
  filters,
  isOnePrinter = false,
}: {
  readonly filters: FilterChoices<S>;
  readonly isOnePrinter?: boolean;
}) {
  const { say, printerName, optionsOf } = useWords();
  const listsPrinters = usePermissions()("printers.see") && !isOnePrinter;
  const { data: printers = [] } = useQuery({ ...printersQuery, enabled: listsPrinters });
  const { states, state, printer, day, set } = filters;
  const isKnown = printer === undefined || printers.some(({ name }) => name === printer);
  return (
    <Group gap="xs" align="flex-end">
      <Select
        w={150}
        aria-label={say("timeline.state")}
        placeholder={say("timeline.state.all")}
        clearable
        clearButtonProps={{ "aria-label": say("timeline.state.all") }}
        value={state ?? null}
        onChange={(value) => set("state", value ?? undefined)}
        data={optionsOf("timeline.state", states)}
      />
      <TextField
        w={146}
        type="date"
        aria-label={say("timeline.day")}
        value={day ?? ""}
        change={(text) => set("day", text || undefined)}
      />
      {(listsPrinters || (!isOnePrinter && printer !== undefined)) && (
        <Select
          w={200}
          aria-label={say("timeline.printer")}
          placeholder={say("timeline.printer.all")}
          clearable
          clearButtonProps={{ "aria-label": say("timeline.printer.all") }}
          searchable
          limit={50}
          value={printer ?? null}
          onChange={(value) => set("printer", value ?? undefined)}
          data={[...printers.map(({ name }) => name), ...(isKnown ? [] : [printer])].map((name) => ({
            value: name,
            label: printerName(name),
          }))}
        />
      )}
    </Group>
  );
}
