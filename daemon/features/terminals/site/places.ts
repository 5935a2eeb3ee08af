// Sorts devices into places. A terminal stands with its first printer, and printers that name one place share it.
import { defined } from "#domain/defined.ts";
import { foldForSearch } from "#words/index.ts";
import type { DevicePlace, SiteBox, SiteCopier, SiteTerminal } from "../routes/site-devices.ts";

interface Equipment {
  /** `site` is the site's display name. */
  readonly printers: readonly {
    readonly name: string;
    readonly title: string;
    readonly place?: string;
    readonly site?: string;
  }[];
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
  const ofPrinter = new Map<string | undefined, DevicePlace>();
  const named = new Map<string, DevicePlace>();
  const nameOf = (title: string, site = ""): string => `${site} ${foldForSearch(title)}`;

  // A terminal lists its nearest printer first. Its other printers may stand anywhere.
  for (const terminal of terminals) {
    const nearest = printersByName.get(terminal.printers[0] ?? "");
    const isNamesake = nearest?.name === terminal.name && nearest.title !== nearest.name;
    const title = nearest?.place ?? (isNamesake ? nearest.title : toTitle(terminal.name));
    const place = open(`terminal ${terminal.name}`, title, nearest?.site);
    place.terminal = terminal;
    ofTerminal.set(terminal.name, place);
    named.set(nameOf(title, nearest?.site), place);
    if (nearest && !ofPrinter.has(nearest.name)) ofPrinter.set(nearest.name, place);
  }
  for (const { name, title, place: placeTitle = title, site } of printers) {
    const key = nameOf(placeTitle, site);
    const place = ofPrinter.get(name) ?? named.get(key) ?? open(`printers ${key}`, placeTitle, site);
    place.printers.push(name);
    ofPrinter.set(name, place);
  }
  for (const copier of copiers) {
    const known = ofPrinter.get(copier.printer) ?? ofTerminal.get(copier.terminal);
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
