// Prints the links to the demo's web pages, plus a QR code for phones if the box is reachable from the
// network.
import { networkInterfaces } from "node:os";
import { renderUnicodeCompact } from "uqr";
import { listPackagesForOffice } from "#printing/documents/convert/pdf-converters.ts";
import type { DemoBox, PrintLine } from "./box.ts";
import { wholeSchoolPrinters } from "./whole-school.ts";

/** Says whether this machine has a network a phone could be on. */
export const hasNetwork = (): boolean =>
  Object.values(networkInterfaces()).some((all) =>
    all?.some(({ family, internal }) => family === "IPv4" && !internal),
  );

/**
 * Pairs a kiosk screen with the terminal and returns its URL. Also jams one printer and switches another off
 * through the simulation controls, where the viewer can fix both.
 */
export async function openScreen(box: DemoBox): Promise<string> {
  const { address, token } = await box.call<{ address: string; token: string }>(
    "POST /terminals/hall/screens",
    {},
  );
  const kiosk = await box.openKiosk(token);
  for (const { name, trouble } of wholeSchoolPrinters)
    if (trouble) await box.call(`PUT /kiosk/simulation/printers/${name}`, { trouble }, kiosk);
  return address;
}

/** Prints the addresses of the demonstration's pages, with the logins that open them. */
export function printDemoLinks(
  box: DemoBox,
  {
    pages,
    screen,
    password,
    onNetwork,
  }: { pages: string; screen: string; password: string; onNetwork: boolean },
  printLine: PrintLine,
): void {
  const { http } = box.ready;
  printLine(`\nThe box goes on serving until Ctrl-C. In a browser:
  console  ${new URL("/admin", pages)}  (bernard, ${password})
  portal   ${new URL("/", pages)}  (amelie, ${password})
  guest    ${new URL("/guest", http)}  (without an account; the payment page is simulated)
  kiosk    ${screen}  (beside it, a simulation: cards, keys, and hands on the printers)
The bar at the top of the console and the portal shows them as a pupil, a teacher, the cashier and others.`);
  printPhoneHint(onNetwork ? new URL("/", http) : undefined, printLine);
}

/** Says what this machine lacks for Word files, if anything. */
export async function printOfficeHint(printLine: PrintLine): Promise<void> {
  const packages = await listPackagesForOffice();
  if (packages.length > 0)
    printLine(
      `Word and other office files are refused, or change their layout: this machine lacks packages for them.
  sudo apt install ${packages.join(" ")}`,
    );
}

/** Prints the QR code of a page that phones reach, or else how to let them in. */
export function printPhoneHint(page: URL | undefined, printLine: PrintLine): void {
  if (page) {
    printLine(
      `\nWhoever is on your network reaches this box as long as it runs. On a phone:\n\n${renderUnicodeCompact(page.href, { border: 2 })}`,
    );
  } else
    printLine(
      `\nOnly this machine reaches it. For a phone, a code to scan, and your network let in, add --lan: npm run demo -- --lan`,
    );
}

/** Prints the demo's last lines of output, which tell the viewer that it is ready. */
export function printShellHints(box: DemoBox, login: string, printLine: PrintLine): void {
  printLine(`\nIn another shell:
  npx quoin terminal hall --data ${box.data}
  npx quoin ledger statement ${login} --data ${box.data}
  npx quoin ledger verify --data ${box.data}
Its queue is ${box.ready.ipp}, its log ${box.log}.`);
}
