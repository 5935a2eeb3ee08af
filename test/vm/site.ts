// Steps of a box's first hour in a virtual machine: its administrator claims it and sets it up, and a user
// prints with a card.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { systemClock as clock } from "#runtime/clock.ts";
import { printJob, until } from "#test/e2e/support/box-process.ts";
import { generateFixtures } from "#test/fixtures/make.ts";
import { screenshotFolder } from "#test/setup/pictures.ts";
import type { RemoteBox } from "./box.ts";
import { type CoinLine, coinAdapter, coinPort } from "./coins.ts";
import { scaleDeadline } from "./guest.ts";
import { hostAddress, type Machine, type MachineParts } from "./machine.ts";

export interface Site {
  /** The running machine, replaced after each power cut. */
  machine: Machine;
  /** Boots a new machine; `devices` are extra QEMU options. */
  readonly start: (devices?: readonly string[]) => Promise<Machine>;
  /** Cuts the machine's power, and starts another computer in its place. */
  readonly changeComputer: (parts: Pick<MachineParts, "folder" | "disks">) => Promise<Machine>;
  readonly box: RemoteBox;
  readonly ports: { readonly http: number; readonly https: number; readonly ipp: number };
  readonly coins: CoinLine["machine"];
  readonly printerPort: number;
  /** Path of the printer's paper log. */
  readonly paper: string;
  readonly image: string;
  readonly folder: string;
  readonly say: (text: string) => void;
  readonly missedBounds: string[];
}

/**
 * Timeout for slow steps. An emulated machine needs minutes where a real box needs seconds, and longer on a
 * busy host.
 */
export const vmTimeoutMs = scaleDeadline(1_800_000);

/**
 * Polls for a value only once per second, because each request costs the emulated machine noticeable time.
 */
export const pollSlowly = <Found>(
  description: string,
  poll: () => Promise<Found | undefined>,
  withinMs = vmTimeoutMs,
): Promise<Found> =>
  until(
    description,
    async () => {
      const found = await poll();
      if (found === undefined) await clock.sleep(1000);
      return found;
    },
    withinMs,
  );

export const keyboardReader = "usb-kbd,id=reader,bus=xhci.0";
export const card = "04A1B2C3";
/** Setup code that the site supplies on a USB stick, for boxes without a screen. */
export const stickCode = "QUACK-73946";
export const stickLabel = "SITE";
export const password = "a long password";

export const countPrintedSides = async (site: Site): Promise<number> =>
  (await readFile(site.paper, "utf8").catch(() => "")).split("\n").filter((line) => line !== "").length;

/** Waits for the box's first boot, and configures it with a USB stick. */
export async function completeFirstBoot({ machine, box, say }: Site): Promise<void> {
  await box.waitUntilUp(vmTimeoutMs);
  say(
    `first start: the box answers ${((clock.monotonic() - machine.startedAt) / 1000).toFixed(0)} s after power on`,
  );
  await machine.plugStick(stickLabel);
  await machine.waitForConsole(new RegExp(`type this code: ${stickCode}`), vmTimeoutMs);
  say("a stick that is plugged in sets its language and its code");
  await machine.pull(stickLabel);
}

/** The bound on memory is that of an idle box, which has given back what its start and its restart took. */
const maxIdleBytes = 200e6;
/** An emulated processor takes its time over that, so the box is asked several times. */
const idleChecks = { count: 4, everyMs: 30_000 };

export async function claim({ box, say, missedBounds }: Site): Promise<void> {
  await box.sendRequest("POST /api/v1/setup", { code: stickCode, login: "ada", name: "Ada", password });
  const readMemory = async (): Promise<number> =>
    (await box.sendRequest<{ memoryBytes: number }>("GET /api/v1/status")).memoryBytes;
  const format = (bytes: number): string => `${Math.round(bytes / 2 ** 20)} MiB of memory`;
  say(`claimed with that code, which is on its screen, too; the box uses ${format(await readMemory())}`);
  let idle = Number.POSITIVE_INFINITY;
  for (let check = 0; check < idleChecks.count && idle > maxIdleBytes; check++) {
    await clock.sleep(idleChecks.everyMs);
    idle = await readMemory();
  }
  say(`idle, it uses ${format(idle)}`);
  // The remaining steps do not depend on this bound, so the trial fails only after them.
  if (idle > maxIdleBytes) missedBounds.push(`${format(idle)} when idle, over ${format(maxIdleBytes)}`);
}

/**
 * Types a card number while no program reads the keyboard. Checks that the keystrokes do not reach the text
 * console, which would display them.
 */
export async function checkKeysAreHidden({ machine, say }: Site): Promise<void> {
  await machine.plug(keyboardReader);
  const still = await pollSlowly("a still screen", async () => {
    const before = await machine.screen();
    await clock.sleep(8_000);
    return before.equals(await machine.screen()) ? before : undefined;
  });
  await machine.type(`${card.toLowerCase()}\n`);
  await clock.sleep(1_000);
  await machine.picture(join(screenshotFolder, "vm-no-terminal.png"));
  assert.ok(still.equals(await machine.screen()), "keys of the reader are on the screen");
  say("keys of a reader do not reach the console");
}

/** Signs in to a machine that was kept from an earlier run. */
export async function signInToKeptMachine({ box }: Site): Promise<void> {
  await box.waitUntilUp(vmTimeoutMs);
  await box.sendRequest("POST /api/v1/session", { login: "ada", password });
}

export const terminals = `
- name: hall
  printers: [hall]
  devices:
    - { driver: keyboard-wedge, vendorId: "0627", productId: "0001", options: { silenceMs: 1000 } }
    - { driver: cctalk, port: "${coinPort}" }
`;

export const waitForDevice = ({ box }: Site, driver: string, wanted: "ready" | "absent"): Promise<true> =>
  pollSlowly(`${driver} to be ${wanted}`, async () => {
    const { devices } = await box.sendRequest<{ devices: { name: string; state: string }[] }>(
      "GET /api/v1/status",
    );
    return devices.some(({ name, state }) => name === `hall/${driver}` && state === wanted) || undefined;
  });

export const waitForAmelie = ({ box }: Site): Promise<true> =>
  pollSlowly("Amélie at the terminal", async () => {
    const { lines } = await box.sendRequest<{ lines: string[] }>("GET /api/v1/terminals/hall/screen");
    return lines.some((line) => line.includes("Amélie")) || undefined;
  });

/**
 * Creates the print queue, with the test's host as a trusted computer. This is needed because only documents
 * from a trusted sender print with nothing more than a card tap.
 */
const openQueue = (box: RemoteBox): Promise<unknown> =>
  box.sendRequest("PUT /api/v1/queues/school", {
    mode: "pull",
    printers: ["hall"],
    release: "automatic",
    makeDefault: true,
    trustedComputers: [hostAddress],
  });

/**
 * Sets up a printer, a price, a queue, Amélie with a card and five euros, a keyboard-style card reader and a
 * coin acceptor. Both devices are the first of their kind, and are plugged in while the box runs.
 */
export async function furnishVmBox(site: Site): Promise<void> {
  const { machine, box, say, printerPort } = site;
  await box.sendRequest("POST /api/v1/session/proof", { secret: password });
  await box.sendRequest("PUT /api/v1/prices/default", { mono: 500, color: 2000 });
  await box.sendRequest("PUT /api/v1/printers/hall", {
    uri: `ipp://${hostAddress}:${printerPort}/ipp/print`,
  });
  await openQueue(box);
  await box.sendRequest("POST /api/v1/users", { login: "amelie", name: "Amélie", limited: true });
  await box.sendRequest("POST /api/v1/users/amelie/cards", { number: card });
  await box.sendRequest(
    "POST /api/v1/users/amelie/top-ups",
    { amount: 50_000, reason: "cash" },
    { "idempotency-key": "first-credit" },
  );
  await box.sendRequest("PATCH /api/v1/settings", { values: { terminals } });
  await machine.plug(keyboardReader);
  await machine.plug(coinAdapter);
  await waitForDevice(site, "keyboard-wedge", "ready");
  await waitForDevice(site, "cctalk", "ready");
  await machine.picture(join(screenshotFolder, "vm-claimed.png"));
  say("a printer, a price, a person, a reader that types like a keyboard, and a coin acceptor");
}

export async function sendDocument(
  { ports }: Site,
  title = "Homework",
  name = "document-a4.pdf",
): Promise<number> {
  const document = await readFile(`${await generateFixtures([name])}/${name}`);
  // Send the document as a stream, because `printJob` gives streams a longer timeout.
  const pieces = (async function* () {
    yield document;
  })();
  return printJob(
    `ipps://127.0.0.1:${ports.ipp}/ipp/print/school`,
    pieces,
    "amelie",
    title,
    [],
    "application/octet-stream",
  );
}

/** Sends a Word document, whose pages LibreOffice counts. */
export async function sendWord(site: Site): Promise<void> {
  const title = "Letter";
  await sendDocument(site, title, "preview.docx");
  await pollSlowly("its page", async () => {
    const { jobs } = await site.box.sendRequest<{ jobs: { title: string; impressions?: number }[] }>(
      "GET /api/v1/jobs?held=true",
    );
    return jobs.some((job) => job.title === title && job.impressions === 1) ? true : undefined;
  });
  site.say("a Word document is counted");
}

/** Time after which the card is presented again. */
const showAgainMs = 30_000;

/**
 * Types the card's number, as a keyboard-style reader does, and repeats this until it has an effect. On a
 * busy host, a keystroke may arrive too late to count as part of the number.
 */
async function showCard(
  machine: Machine,
  description: string,
  poll: () => Promise<true | undefined>,
): Promise<void> {
  let shownAt = Number.NEGATIVE_INFINITY;
  await pollSlowly(description, async () => {
    if (clock.monotonic() > shownAt + showAgainMs) {
      shownAt = clock.monotonic();
      await machine.type(`${card.toLowerCase()}\n`);
    }
    return poll();
  });
}

/**
 * Prints with a card. Checks that the card's number appears in no log, and that the machine's monitor shows
 * the terminal screen.
 */
export async function printWithCard(site: Site): Promise<void> {
  const { machine, box, say } = site;
  const before = await countPrintedSides(site);
  await sendDocument(site);
  await pollSlowly("its price", async () => {
    const { jobs } = await box.sendRequest<{ jobs: { price?: unknown }[] }>("GET /api/v1/jobs?held=true");
    return jobs.every(({ price }) => price !== undefined) ? true : undefined;
  });
  const idle = await machine.screen();
  await showCard(machine, "paper", async () => ((await countPrintedSides(site)) > before ? true : undefined));
  assert.doesNotMatch(await machine.console(), new RegExp(card, "i"));
  await pollSlowly(
    "the visit on the monitor",
    async () => (idle.equals(await machine.screen()) ? undefined : true),
    scaleDeadline(60_000),
  );
  await machine.picture(join(screenshotFolder, "vm-terminal.png"));
  say("a card at the reader prints the document, the monitor tells it, and no log has its number");
}

/** Checks that the coin slot opens after a card tap, and that the coin becomes credit. */
export async function insertCoin({ machine, box, coins, say }: Site): Promise<void> {
  const state = async () =>
    (await box.sendRequest<{ state: string }>("GET /api/v1/terminals/hall/screen")).state;
  const balance = async () =>
    (await box.sendRequest<{ balance: number }>("GET /api/v1/users/amelie")).balance;
  let taken = 0;
  const insert = (): boolean => {
    const isTaken = coins.insert(200);
    if (isTaken) taken++;
    return isTaken;
  };
  await pollSlowly("the end of the visit before", async () =>
    (await state()) === "idle" ? true : undefined,
  );
  const before = await balance();
  await pollSlowly("the slot to close", async () => (insert() ? undefined : true));
  await showCard(machine, "the slot to take 2 euros", async () => (insert() ? true : undefined));
  await pollSlowly("credit for it", async () =>
    (await balance()) === before + taken * 20_000 ? true : undefined,
  );
  say("a coin of 2 euros in the acceptor is 2 euros of credit");
}

/**
 * Checks that an image built with `--touch` shows the first terminal's screen automatically, and that a digit
 * touched on that screen reaches the box.
 */
export async function touchScreen({ machine, box, say }: Site): Promise<void> {
  const five = { x: 0.79, y: 0.47 } as const;
  await pollSlowly("the touch screen", async () => {
    await clock.sleep(10_000);
    await machine.picture(join(screenshotFolder, "vm-touch.png"));
    await machine.touch(five.x, five.y);
    await clock.sleep(2_000);
    return (await box.sendRequest<{ state: string }>("GET /api/v1/terminals/hall/screen")).state === "idle"
      ? undefined
      : true;
  });
  await machine.picture(join(screenshotFolder, "vm-touched.png"));
  say("the touch screen shows the terminal, and takes a digit");
}

/**
 * Makes the box's current address static, as the console does, and confirms the change from a browser at that
 * address.
 */
export async function setNetwork({ box, say }: Site): Promise<void> {
  const fixed = { address: "10.0.2.15", prefix: 24, gateway: hostAddress };
  const { confirm } = await box.sendRequest<{ confirm: { page: string } }>("PUT /api/v1/network", {
    fixed,
    nameServers: [hostAddress],
    searchDomains: ["town.local"],
    timeServers: [],
  });
  const [, token] = confirm.page.split("#");
  const confirmed = () =>
    box.sendRequest("POST /api/v1/network/confirmation", { token }).then(
      () => true as const,
      () => undefined,
    );
  await pollSlowly("the box at its fixed address", confirmed);
  say("a fixed address, confirmed from there");
}

/**
 * Moves the box into a VLAN that the switch does not have. Checks that the box's Ethernet frames carry the
 * VLAN tag, and that the box rolls the change back when nobody confirms it.
 */
export async function checkVlanRollback({ machine, box, folder, say }: Site): Promise<void> {
  const file = join(folder, "cable.pcap");
  await machine.recordCable(file);
  const fixed = { address: "10.0.42.15", prefix: 24, gateway: "10.0.42.1" };
  await box.sendRequest("PUT /api/v1/network", { fixed, vlan: 42, nameServers: [], timeServers: [] });
  // The MAC address of QEMU's network card as the source, followed by the 802.1Q tag.
  const tagged = Buffer.from("5254001234568100002a", "hex");
  await pollSlowly("a tagged frame", async () =>
    (await readFile(file)).includes(tagged) ? true : undefined,
  );
  await box.waitUntilUp(vmTimeoutMs);
  say("a VLAN tags its frames, and the former address comes back where no browser confirms the new one");
}
