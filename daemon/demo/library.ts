// The public library that `npm run demo -- --library` shows on its first day: patrons from a library system, a
// till, a copier that takes coins, and a visitor who has sent a document from home.
import { join } from "node:path";
import { placePresets } from "#domain/boxes/place-kind.ts";
import type { PriceName, PrinterName, QueueName, UserId } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { systemClock } from "#runtime/clock.ts";
import { systemRandom, uuidv7 } from "#runtime/random.ts";
import type { DemoBox, PrintLine } from "./box.ts";
import { type FakePatron, sipAccount, startLibrarySystem } from "./library-system.ts";
import { printOfficeHint, printPhoneHint, printShellHints } from "./links.ts";
import { openPastBox } from "./past-box.ts";
import { startStripe } from "./payments/stripe-server.ts";
import { type SchoolPrinter, schoolCopier } from "./school.ts";
import { addPrinter, installer as by, till } from "./school-setup.ts";
import { offerWebPayments, upload } from "./school-today.ts";

interface LibraryParts {
  readonly box: DemoBox;
  /** The folder in which printed pages land. */
  readonly paper: string;
  readonly password: string;
  readonly onNetwork: boolean;
  /** Takes the simulated servers, which end with the demonstration. */
  readonly servers: AsyncDisposableStack;
}

const librarian = { login: "odile", displayName: "Odile Varenne" };
const pin = "1789";
const regular: FakePatron = { barcode: "21000001", name: "Samir Haddad", pin, category: "Adultes" };
const newcomer: FakePatron = { barcode: "21000002", name: "Lucía Ortega", pin, category: "Jeunes" };
const lostCard: FakePatron = { barcode: "21000003", name: "Paul Renard", pin, flags: "    Y" };
const patrons = [regular, newcomer, lostCard];

const printers: readonly SchoolPrinter[] = [
  { name: "hall", title: "Hall", query: "", price: "default" },
  { name: "lecture", title: "Salle de lecture", query: "?color=no&a3=no", price: "default" },
];
const printerNames = printers.map(({ name }) => name as PrinterName);

const settings = `version: 1
box:
  name: mediatheque
devices:
  simulated: true
  cards: ${JSON.stringify(patrons.map(({ name, barcode }) => ({ name, number: barcode })))}
terminals:
  - name: hall
    printers: ${JSON.stringify(printerNames)}
    devices:
      - driver: simulated-reader
      - driver: simulated-keypad
      - driver: simulated-coins
`;

export async function runLibraryDemo(parts: LibraryParts, printLine: PrintLine): Promise<void> {
  const { box, password, onNetwork, paper } = parts;
  await installEquipment(parts);
  await box.start(settings, onNetwork ? "0.0.0.0" : "127.0.0.1");
  await openLibrary(parts);
  const patron = await box.signIn(regular.barcode, pin);
  const { login } = await box.call<{ login: string }>("GET /session", undefined, patron);
  await box.call(`POST /tills/${till.name}/payments`, { login, amount: 50_000 });
  await upload(box, patron, "Curriculum vitae", 2, true);
  const visitor = await box.beginVisit();
  await upload(box, visitor, "Billet de train", 2, false);
  const { code } = await box.call<{ code: string }>("GET /me/visit", undefined, visitor);
  const screen = await box.call<{ address: string }>("POST /terminals/hall/screens", {});
  const { http } = box.ready;
  printLine(`A public library's box is running until Ctrl-C. In a browser:
  kiosk    ${screen.address}  (beside it, a simulation: coins, cards and the copier)
  guest    ${new URL("/guest", http)}  (without an account; the payment page is simulated)
  portal   ${new URL("/", http)}  (${regular.barcode}, ${pin})
  console  ${new URL("/admin", http)}  (${librarian.login}, ${password})

To photocopy, insert a coin in the kiosk's simulation, press the copier's key there, and leave to get your change.
A visitor has sent a train ticket from home: type the code ${code} at the kiosk, or at the console's till.
A simulated library system knows three patrons, each with the PIN ${pin}:
  ${regular.barcode}  ${regular.name} has credit, and a document that waits
  ${newcomer.barcode}  ${newcomer.name} gets an account at her first sign-in
  ${lostCard.barcode}  ${lostCard.name} has reported his card lost
Printed pages land in ${paper}.`);
  await printOfficeHint(printLine);
  printPhoneHint(onNetwork ? new URL("/guest", http) : undefined, printLine);
  printShellHints(box, login, printLine);
}

/** Writes the equipment into the box before it starts, so that calibration and the copier's trial are done. */
async function installEquipment({ box, paper, password }: LibraryParts): Promise<void> {
  const at = systemClock.now();
  const past = await openPastBox(box.data, at, { clock: systemClock, random: systemRandom });
  past.must(at, {
    name: "init-box",
    by: { kind: "box", name: past.box },
    box: past.box,
    boxName: "mediatheque",
    incarnation: uuidv7(at, systemRandom),
    currency: "EUR",
  });
  const user = uuidv7(at, systemRandom) as UserId;
  const hash = await past.secrets.hashSecret(password);
  past.must(at, { name: "claim-box", by, user, ...librarian, password: hash });
  const profile = {
    name: "default" as PriceName,
    mono: money(1_000),
    color: money(5_000),
    copier: { mono: money(1_500), color: money(5_000) },
    sizes: { a3: 2000 },
  };
  past.must(at, { name: "set-price", by, profile });
  for (const printer of printers)
    addPrinter(past, at, printer, `simulated:${join(paper, printer.name)}${printer.query}`);
  const queue = { name: "mediatheque" as QueueName, mode: "pull", printers: printerNames } as const;
  past.must(at, { name: "set-queue", by, queue, makeDefault: true });
  past.must(at, {
    name: "set-terminal",
    by,
    terminal: { name: schoolCopier.terminal, printers: printerNames },
  });
  const a3 = { at, made: 1, counted: 0, total: 2 };
  const trial = { at, made: 3, counted: 3, locked: true, runsOn: 1, a3 } as const;
  past.must(at, { name: "set-copier", by, copier: { ...schoolCopier, box: past.box, trial } });
  past.must(at, { name: "set-till", by, till: { ...till, box: past.box } });
  await past.save();
}

async function openLibrary({ box, servers }: LibraryParts): Promise<void> {
  const system = servers.adopt(await startLibrarySystem({ dialect: "koha", patrons }), (started) =>
    started.close(),
  );
  const provider = servers.use(await startStripe(undefined, new URL(box.ready.http).hostname));
  await box.call("POST /clock/confirmation", { now: systemClock.now() });
  // A place that chooses no languages offers them all, and its kiosk follows the browser.
  await box.call("PUT /establishment", {
    name: "Médiathèque du Lavoir",
    kind: "library",
    ...placePresets.library.calendar,
  });
  await box.call("PATCH /settings", {
    values: {
      "visits.open": "true",
      "visits.keepHours": "4 d",
      "library.url": system.url,
      "library.institution": sipAccount.institution,
      "library.user": sipAccount.user,
      "library.password": sipAccount.password,
    },
  });
  await offerWebPayments(box, provider.address);
  await box.call(`POST /tills/${till.name}/opening`, { float: 300_000 });
}
