// Prints the links to the demo's web pages, plus a QR code for phones if the box is reachable from the
// network.
import { networkInterfaces } from "node:os";
import { renderUnicodeCompact } from "uqr";
import type { DemoBox, PrintLine } from "./box.ts";
import { schoolPrinters } from "./school.ts";

/** Says whether this machine has a network a phone could be on. */
export const hasNetwork = (): boolean =>
  Object.values(networkInterfaces()).some((all) =>
    all?.some(({ family, internal }) => family === "IPv4" && !internal),
  );

/**
 * Pairs a kiosk screen with the terminal and returns its URL. Also jams one printer through the simulation
 * controls, where the viewer can clear the jam.
 */
export async function openScreen(box: DemoBox): Promise<string> {
  const { json } = await box.callApi("POST", "/api/v1/terminals/hall/screens", {});
  const { address, token } = json as { address: string; token: string };
  const { cookie } = await box.callApi("POST", "/api/v1/kiosk", { token });
  for (const { name, jammed } of schoolPrinters)
    if (jammed)
      await box.callApi("PUT", `/api/v1/kiosk/simulation/printers/${name}`, { trouble: "jam" }, cookie);
  return address;
}

/** Prints the addresses of the demonstration's pages, with the logins that open them. */
export function printDemoLinks(
  box: DemoBox,
  { screen, password, onNetwork }: { screen: string; password: string; onNetwork: boolean },
  printLine: PrintLine,
): void {
  const { http, ipp } = box.ready;
  const portal = String(new URL("/", http));
  printLine(`\nThe box goes on serving until Ctrl-C. In a browser:
  console  ${new URL("/admin", http)}  (bernard, ${password})
  portal   ${portal}  (amelie, ${password})
  guest    ${new URL("/guest", http)}  (without an account; the payment page is simulated)
  kiosk    ${screen}  (at the bottom, Simulation: cards, keys, and hands on the printers)
Four documents wait for their owners' cards. The printer “profs” is jammed.`);
  if (onNetwork) {
    printLine(
      `\nWhoever is on your network reaches this box as long as it runs. Amélie's portal on a phone:\n\n${renderUnicodeCompact(portal, { border: 2 })}`,
    );
  } else
    printLine(
      `\nOnly this machine reaches it. For a phone, a code to scan, and your network let in: npm run demo -- --lan`,
    );
  printLine(`\nIn another shell:
  npx quoin terminal hall --data ${box.data}
  npx quoin ledger statement amelie --data ${box.data}
  npx quoin ledger verify --data ${box.data}
Its queue is ${ipp}, its log ${box.log}.`);
}
