// Says whether the thing that a record names exists.
import type { CopierName, PrinterName, UserId } from "#domain/ids.ts";
import type { Named } from "#domain/references.ts";
import { keys } from "../storage/keys.ts";
import type { KeyReader } from "../storage/transaction-view.ts";

export function isMissing(view: KeyReader, { kind, name }: Named): boolean {
  const isPrinter = (): boolean => view.get(keys.printer(name as PrinterName)) !== undefined;
  const isCopier = (copier: string): boolean => view.get(keys.copier(copier as CopierName)) !== undefined;
  switch (kind) {
    // Something can be set for a unit before anybody is in it, and a unit needs no record.
    case "site":
    case "group":
    case "department":
    case "activity":
      return false;
    case "user":
      return view.get(keys.user(name as UserId))?.closed === true;
    case "machine":
      return (
        !isPrinter() &&
        !isCopier(name) &&
        !view.get(keys.scanning)?.scanners.some((each) => each.name === name)
      );
    case "device":
      return name.startsWith("copier:") ? !isCopier(name.slice("copier:".length)) : !isPrinter();
    default:
      return view.get(`/q/${kind}/${name}`) === undefined;
  }
}
