// What follows from the table of a printer's fields: which are settings, and how they are stored.
import type { Printer } from "#domain/printers/printing.ts";
import { withoutEmpty } from "../fields/empty-fields.ts";
import type { EditedField } from "./field-table.ts";
import { printerFields } from "./printers.ts";

export type PrinterSetting = EditedField<typeof printerFields>;

/** The settings that are on or off. */
export type PrinterSwitch = {
  [Field in PrinterSetting]: NonNullable<Printer[Field]> extends boolean ? Field : never;
}[PrinterSetting];

type Settings = Partial<Pick<Printer, PrinterSetting>>;

/** An empty text or list, `false`, opening hours that list none, and `none` each remove their setting. */
export type PrinterChange = Omit<Settings, "snmp" | "accounting" | "login"> & {
  readonly [Field in "snmp" | "accounting" | "login"]?: NonNullable<Printer[Field]> | "none";
};

const printerSettings = Object.entries(printerFields).flatMap(([field, rule]) =>
  "isInternal" in rule ? [] : [field as PrinterSetting],
);

/** Picks the settings that have a value, in the order of the table. */
export function toStoredSettings(change: PrinterChange): Settings {
  const { snmp, accounting, login, open } = change;
  return withoutEmpty({
    ...Object.fromEntries(printerSettings.map((field) => [field, change[field]])),
    snmp: snmp !== "none" && snmp,
    accounting: accounting !== "none" && accounting,
    login: login !== "none" && login,
    open: open?.hours.length !== 0 && open,
  });
}

/** The settings that are a switch, a text or a number. */
type PlainSetting = {
  [Field in PrinterSetting]: NonNullable<Printer[Field]> extends boolean | string | number ? Field : never;
}[PrinterSetting];

/** Picks the texts and numbers, and the switches that are on. */
export const pickPlainSettings = (
  printer: Printer,
): { [Field in PlainSetting]?: Exclude<Printer[Field], false | undefined> } =>
  Object.fromEntries(
    printerSettings.flatMap((field) => {
      const value = printer[field];
      return value === undefined || value === false || typeof value === "object" ? [] : [[field, value]];
    }),
  );
