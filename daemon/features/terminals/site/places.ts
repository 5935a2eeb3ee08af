// Sorts devices into places. A place is a terminal with the printers beside it, or a machine that has no terminal.
import { defined } from "../../../domain/defined.ts";
import { foldForSearch } from "../../../words/index.ts";
import type { DevicePlace, SiteBox, SiteCopier, SiteTerminal } from "../routes/site-devices.ts";

interface Equipment {
  /** `site` is the site's display name. */
  readonly printers: readonly { readonly name: string; readonly title: string; readonly site?: string }[];
  readonly copiers: readonly SiteCopier[];
  readonly terminals: readonly SiteTerminal[];
  readonly boxes: readonly SiteBox[];
}

export function sortIntoPlaces({ printers, copiers, terminals, boxes }: Equipment): DevicePlace[] {
  const places = new Map<string, DevicePlace>();
  const open = (key: string, title: string, site?: string): DevicePlace => {
    const empty = { printers: [], copiers: [], boxes: [] };
    const place = places.get(key) ?? { key, title, ...defined({ site }), ...empty };
    places.set(key, place);
    return place;
  };
  const printersByName = new Map(printers.map((printer) => [printer.name, printer]));
  const ofTerminal = new Map<string | undefined, DevicePlace>();
  const ofPrinter = new Map<string | undefined, { place: DevicePlace; rank: number }>();

  // A terminal lists its nearest printer first. A printer stands where it comes earliest.
  for (const terminal of terminals) {
    const nearest = printersByName.get(terminal.printers[0] ?? "");
    const title =
      nearest?.name === terminal.name && nearest.title !== nearest.name
        ? nearest.title
        : toTitle(terminal.name);
    const place = open(`terminal ${terminal.name}`, title, nearest?.site);
    place.terminal = terminal;
    ofTerminal.set(terminal.name, place);
    for (const [rank, name] of terminal.printers.entries())
      if (rank < (ofPrinter.get(name)?.rank ?? Infinity)) ofPrinter.set(name, { place, rank });
  }
  for (const { name, title, site } of printers) {
    const place = ofPrinter.get(name)?.place ?? open(`printer ${name}`, title, site);
    place.printers.push(name);
    ofPrinter.set(name, { place, rank: 0 });
  }
  for (const copier of copiers) {
    const known = ofPrinter.get(copier.printer)?.place ?? ofTerminal.get(copier.terminal);
    (known ?? open(`copier ${copier.name}`, copier.title)).copiers.push(copier);
  }

  const byTitle = new Map([...places.values()].map((place) => [foldForSearch(place.title), place]));
  const isOnlyPair = boxes.length === 1 && terminals.length === 1;
  for (const box of boxes) {
    const served = terminals.filter((terminal) => isOnlyPair || isServedBy(terminal, box));
    for (const { name } of served) ofTerminal.get(name)?.boxes.push(box);
    if (served.length > 0) continue;
    const { name, place = "" } = box;
    (byTitle.get(foldForSearch(place || name)) ?? open(`box ${place}`, place)).boxes.push(box);
  }
  return [...places.values()].sort(comparePlaces);
}

const isServedBy = ({ box, devices }: SiteTerminal, { id }: SiteBox): boolean =>
  box === id || devices.some((device) => device.box === id);

/** Turns `espace-presse` into "Espace presse". */
const toTitle = (name: string): string =>
  name.charAt(0).toUpperCase() + name.slice(1).replaceAll(/[-_]/g, " ");

const { compare } = new Intl.Collator("en", { numeric: true });

const comparePlaces = (a: DevicePlace, b: DevicePlace): number =>
  Number(a.title === "") - Number(b.title === "") ||
  compare(a.site ?? "", b.site ?? "") ||
  compare(a.title, b.title);
