// Print options as people choose them: one value for each named option. The portal, terminals, the command
// line and a queue's defaults all use these names, so that an option is added in one place.

import { badInput, type Refusal } from "#domain/refusal.ts";
import {
  allFinishes,
  type Finish,
  type FinishKind,
  finishesOf,
  finishKinds,
  kindOfFinish,
  withFinishes,
} from "./finishings.ts";
import { finishesAt, type OptionCapabilities, type PrintOptions, plainPaper } from "./print-options.ts";

const fieldNames = ["paperType", "tray", "outputBin", "orientation", "scaling"] as const;

/** The print options that users can choose, in the order in which they are shown. */
export const optionNames = [
  "paperType",
  "tray",
  ...finishKinds,
  "outputBin",
  "collation",
  "orientation",
  "scaling",
] as const;
export type OptionName = (typeof optionNames)[number];

/** Values by option. Options that are not listed stay unchanged. */
export type OptionValues = Readonly<Partial<Record<OptionName, string>>>;

/** One option of a job: its value, and all values to choose from. */
export interface OptionChoice {
  readonly name: OptionName;
  readonly value: string;
  readonly values: string[];
}

/** Says whether an option is a kind of finish. */
export const isFinishKind = (name: OptionName): name is FinishKind =>
  finishKinds.some((kind) => kind === name);

/** Returns an option's default value, for a ticket that does not set it. */
export const unsetValue = (name: OptionName): string =>
  isFinishKind(name) ? "none" : name === "collation" ? "collated" : "auto";

/** Returns the value that a ticket has for an option. */
export function optionValue(ticket: PrintOptions, name: OptionName): string {
  if (name === "collation") return ticket.uncollated ? "uncollated" : "collated";
  const value = isFinishKind(name)
    ? finishesOf(ticket).find((finish) => kindOfFinish(finish) === name)
    : ticket[name];
  return value ?? unsetValue(name);
}

/** Returns the ticket with these values. Check them first with {@link checkOptionValues}. */
export function withOptionValues<T extends PrintOptions>(ticket: T, values: OptionValues): T {
  const changed = { ...ticket } as Record<string, unknown>;
  for (const name of fieldNames) {
    const value = values[name];
    if (value === unsetValue(name) || (name === "paperType" && value === plainPaper)) delete changed[name];
    else if (value !== undefined) changed[name] = value;
  }
  if (values.collation === "collated") delete changed["uncollated"];
  if (values.collation === "uncollated") changed["uncollated"] = true;
  if (finishKinds.every((kind) => values[kind] === undefined)) return changed as T;
  const finishes = finishKinds
    .map((kind) => values[kind] ?? optionValue(ticket, kind))
    .filter((value) => value !== "none");
  return withFinishes(changed as T, finishes as Finish[]);
}

/**
 * Lists the finishes that any of these printers supports, plus plain `staple` and `punch` if a printer
 * supports them at some position.
 */
export function listOfferedFinishes(printers: readonly OptionCapabilities[]): readonly Finish[] {
  const own = printers.flatMap((printer) => finishesAt(printer));
  const kinds: readonly string[] = own.map(kindOfFinish);
  return allFinishes.filter(
    (finish) =>
      own.includes(finish) || ((finish === "staple" || finish === "punch") && kinds.includes(finish)),
  );
}

/**
 * Lists the values of a print option that at least one of these printers supports, except the default value
 * that means "not set".
 */
export function listOfferedValues(
  printers: readonly OptionCapabilities[],
  name: OptionName,
): readonly string[] {
  if (isFinishKind(name))
    return listOfferedFinishes(printers).filter((finish) => kindOfFinish(finish) === name);
  const values = new Set<string>(printers.flatMap((printer) => printer[`${name}s`] ?? []));
  return [...values].filter(
    (value) => value !== unsetValue(name) && !(name === "paperType" && value === plainPaper),
  );
}

/**
 * Lists the print options that are worth offering for a job at these printers. A value that the job's ticket
 * already has is always listed, so that the user can remove it.
 */
export function listOptionChoices(
  ticket: PrintOptions,
  printers: readonly OptionCapabilities[],
): OptionChoice[] {
  return optionNames.flatMap((name) => {
    // Do not offer a printer's only tray or bin as a choice.
    const relevant =
      name === "tray" || name === "outputBin"
        ? printers.filter((each) => (each[`${name}s`]?.length ?? 0) > 1)
        : printers;
    const value = optionValue(ticket, name);
    const values = [...new Set([unsetValue(name), ...listOfferedValues(relevant, name), value])];
    return values.length > 1 ? [{ name, value, values }] : [];
  });
}

/** Refuses the first of `values` that none of these printers has, and names the values that they do have. */
export function checkOptionValues(
  values: OptionValues,
  printers: readonly OptionCapabilities[],
): Refusal | undefined {
  for (const name of optionNames) {
    const value = values[name];
    const available = [unsetValue(name), ...listOfferedValues(printers, name)];
    if (value !== undefined && !available.includes(value) && !(name === "paperType" && value === plainPaper))
      return badInput(name, "options", { options: available.join(", ") });
  }
  return undefined;
}
