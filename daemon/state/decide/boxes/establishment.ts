// Decides the command that sets the establishment's name, logo and description.
import { checkNetworks, keepLogins, networkAllows, openNetworks } from "#domain/access/place-networks.ts";
import {
  type Establishment,
  type Logo,
  maxEstablishmentNameLength,
  maxLogoBytes,
  type PlaceDescription,
} from "#domain/boxes/establishment.ts";
import type { CalendarRequest } from "#domain/boxes/place-calendar.ts";
import { parsePublicAddress } from "#domain/boxes/public-address.ts";
import { paperOfRegion } from "#domain/boxes/region.ts";
import { defined } from "#domain/defined.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import { isEveryBoxUpdated } from "#state/feature-levels.ts";
import { establishmentFields } from "#state/fields/establishment.ts";
import { namesNewField } from "#state/fields/field-facts.ts";
import { keys } from "#state/storage/keys.ts";
import type { SeenVersion } from "#state/storage/seen-version.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { mailOpenedConsole } from "../access/recovery-codes.ts";
import { type CommandOf, type CommandTable, usualRules } from "../command-table.ts";
import { isStale, nextVersion } from "../optimistic-locking.ts";
import { auditChange } from "../printers/setup-changes.ts";
import { saveCalendar } from "./calendar.ts";

export interface EstablishmentCommands {
  /** What is left out stays, except that a `title` replaces both lines. A `logo` of null removes the logo. */
  "set-establishment": {
    input: {
      title?: string;
      subtitle?: string;
      logo?: Logo | null;
      description?: PlaceDescription;
      calendar?: CalendarRequest;
    } & SeenVersion;
    answer: Establishment;
  };
}

export const establishmentCommands: CommandTable<EstablishmentCommands> = {
  "set-establishment": { decide: setEstablishment, ...usualRules.operator("settings.change") },
};

/** While every address may print, a port that is opened to the internet would offer it all of IPP. */
function checkOutsidePrinting(
  before: PlaceDescription | undefined,
  change: PlaceDescription,
): Refusal | undefined {
  const { outsidePrintPort, publicAddress, networks = openNetworks } = { ...before, ...change };
  if (change.outsidePrintPort && !publicAddress) return refuse("public-address-needed");
  if (!outsidePrintPort || !networkAllows({ allows: networks.elsewhere, shared: false }, "print"))
    return undefined;
  return refuse(before?.outsidePrintPort ? "network-outside-printing" : "network-open-to-all");
}

function setEstablishment(command: CommandOf<EstablishmentCommands>, view: View): Establishment | Refusal {
  const before = view.get(keys.establishment);
  const { title, logo, description = {} } = command;
  if (namesNewField(establishmentFields, description) && !isEveryBoxUpdated(view))
    return refuse("upgrade-under-way");
  const { region } = description;
  const name = title ?? before?.name;
  const subtitle = command.subtitle ?? (title === undefined ? before?.subtitle : undefined);
  if (name === undefined && (subtitle || logo)) return refuse("bad-input", { field: "name" });
  if (name === "" || Math.max(name?.length ?? 0, subtitle?.length ?? 0) > maxEstablishmentNameLength)
    return refuse("bad-input", { field: "name" });
  if (logo && logo.png.length > (maxLogoBytes * 4) / 3) return refuse("logo-too-large");
  const publicAddress = description.publicAddress && parsePublicAddress(description.publicAddress);
  if (description.publicAddress && !publicAddress) return refuse("public-address-unreadable");
  const networks = description.networks && keepLogins(before?.networks, description.networks);
  const badNetworks = networks && checkNetworks(networks);
  if (badNetworks) return badNetworks;
  const unready = checkOutsidePrinting(before, description);
  if (unready) return unready;
  if (isStale(command, before)) return refuse("changed-meanwhile");
  const invalid = command.calendar && saveCalendar(view, command.calendar);
  if (invalid) return invalid;
  const { subtitle: _subtitle, logo: formerLogo, ...kept } = before ?? {};
  const newLogo = logo ? { hash: logo.hash, width: logo.width, height: logo.height } : undefined;
  const establishment: Establishment = {
    ...kept,
    ...(description.kind !== before?.kind && defined({ vocabulary: description.kind })),
    ...(region !== undefined && region !== before?.region && { paper: paperOfRegion(region) }),
    ...description,
    ...defined({ publicAddress, networks }),
    ...defined({ name, subtitle: subtitle || undefined, logo: logo === undefined ? formerLogo : newLogo }),
    version: nextVersion(before),
  };
  view.put(keys.establishment, establishment);
  if (logo) view.put(keys.logo, logo.png);
  else if (logo === null && formerLogo) view.delete(keys.logo);
  auditChange(view, command, "establishment set", name ?? "");
  mailOpenedConsole(view, before?.networks, establishment.networks);
  return establishment;
}
