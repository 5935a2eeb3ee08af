// The first hour of a box in a virtual machine: its administrator claims it and sets it up, and somebody prints with a card.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { systemClock as clock } from "../../daemon/runtime/clock.ts";
import { printJob, until } from "../e2e/box-process.ts";
import { pictures } from "../e2e/browser.ts";
import { fixtures } from "../fixtures/make.ts";
import type { RemoteBox } from "./box.ts";
import { type CoinLine, coinPort } from "./coins.ts";
import { type Machine, hostAddress } from "./machine.ts";

export interface Site {
  /** Another one after each cut. */
  machine: Machine;
  /** `devices`: more of QEMU's options. */
  readonly start: (devices?: readonly string[]) => Promise<Machine>;
  readonly box: RemoteBox;
  readonly ports: { readonly http: number; readonly ipp: number };
  readonly coins: CoinLine["machine"];
  readonly printerPort: number;
  /** File of the printer: what came out. */
  readonly paper: string;
  readonly image: string;
  readonly folder: string;
  readonly say: (text: string) => void;
}

/** An emulated machine needs minutes where a box needs seconds, and on a busy computer many. */
export const patienceMs = 1_800_000;

/** Looks once a second until something is there: each question takes the emulated machine some of its time. */
export const patiently = <Found>(
  what: string,
  look: () => Promise<Found | undefined>,
  withinMs = patienceMs,
): Promise<Found> =>
  until(
    what,
    async () => {
      const found = await look();
      if (found === undefined) await clock.sleep(1000);
      return found;
    },
    withinMs,
  );

export const card = "04A1B2C3";
/** The site's own, for boxes without a screen. */
export const stickCode = "QUACK-73946";
export const stickLabel = "SITE";
export const password = "a long password";

export const papers = async (site: Site): Promise<number> =>
  (await readFile(site.paper, "utf8").catch(() => "")).split("\n").filter((line) => line !== "").length;

/** Starts the box for the first time, and sets it up with a stick. */
export async function meet({ machine, box, say }: Site): Promise<void> {
  await box.waitUntilUp(patienceMs);
  say(
    `first start: the box answers ${((clock.monotonic() - machine.startedAt) / 1000).toFixed(0)} s after power on`,
  );
  await machine.plugStick(stickLabel);
  await machine.waitForConsole(new RegExp(`type this code: ${stickCode}`), patienceMs);
  say("a stick that is plugged in sets its language and its code");
  await machine.pullStick();
}

export async function claim({ box, say }: Site): Promise<void> {
  await box.sendRequest("POST /api/v1/setup", { code: stickCode, login: "ada", name: "Ada", password });
  const { memoryBytes } = await box.sendRequest<{ memoryBytes: number }>("GET /api/v1/status");
  assert.ok(memoryBytes <= 200e6, `${memoryBytes} bytes of memory`);
  say(
    `claimed with that code, which is on its screen, too; the box uses ${Math.round(memoryBytes / 2 ** 20)} MiB of memory`,
  );
}

/** Types a card's number while no program reads the keyboard: the text console would show every key that reached it. */
export async function typeUnheard({ machine, say }: Site): Promise<void> {
  const still = await patiently("a still screen", async () => {
    const before = await machine.screen();
    await clock.sleep(8_000);
    return before.equals(await machine.screen()) ? before : undefined;
  });
  await machine.type(`${card.toLowerCase()}\n`);
  await clock.sleep(1_000);
  await machine.picture(join(pictures, "vm-no-terminal.png"));
  assert.ok(still.equals(await machine.screen()), "keys of the reader are on the screen");
  say("keys of a reader do not reach the console");
}

/** Signs in to a machine that was kept. */
export async function comeBack({ box }: Site): Promise<void> {
  await box.waitUntilUp(patienceMs);
  await box.sendRequest("POST /api/v1/session", { login: "ada", password });
}

export const terminals = `
- name: hall
  printers: [hall]
  devices:
    - { driver: keyboard-wedge, vendorId: "0627", productId: "0001", options: { silenceMs: 1000 } }
    - { driver: cctalk, port: "${coinPort}" }
`;

/** This host is a computer whose users are believed: only their documents come out by the card alone. */
const openQueue = (box: RemoteBox): Promise<unknown> =>
  box.sendRequest("PUT /api/v1/queues/school", {
    mode: "pull",
    printers: ["hall"],
    release: "automatic",
    makeDefault: true,
    trustedComputers: [hostAddress],
  });

/** A printer, a price, a queue, and Amélie with a card and five euros; a reader that types like a keyboard, and a coin acceptor. */
export async function furnish({ machine, box, say, printerPort }: Site): Promise<void> {
  await box.sendRequest("PUT /api/v1/prices/default", { mono: 500, color: 2000 });
  await box.sendRequest("PUT /api/v1/printers/hall", { uri: `ipp://${hostAddress}:${printerPort}/ipp/print` });
  await openQueue(box);
  await box.sendRequest("POST /api/v1/users", { login: "amelie", name: "Amélie", limited: true });
  await box.sendRequest("POST /api/v1/users/amelie/cards", { number: card });
  await box.sendRequest(
    "POST /api/v1/users/amelie/top-ups",
    { amount: 50_000, reason: "cash" },
    { "idempotency-key": "first-credit" },
  );
  await box.sendRequest("PATCH /api/v1/settings", { values: { terminals } });
  await box.sendRequest("POST /api/v1/box/restart", {});
  const ready = async (): Promise<true | undefined> => {
    const { devices } = await box
      .sendRequest<{ devices: { state: string }[] }>("GET /api/v1/status")
      .catch(() => ({ devices: [] }));
    return devices.length === 2 && devices.every(({ state }) => state === "ready") ? true : undefined;
  };
  await patiently("the reader and the coin acceptor", ready);
  await machine.picture(join(pictures, "vm-claimed.png"));
  say("a printer, a price, a person, a reader that types like a keyboard, and a coin acceptor");
}

export async function send({ ports }: Site, title = "Homework", name = "document-a4.pdf"): Promise<number> {
  const document = await readFile(`${await fixtures([name])}/${name}`);
  // A document that comes in pieces may take longer.
  const pieces = (async function* () {
    yield document;
  })();
  return printJob(
    `ipp://127.0.0.1:${ports.ipp}/ipp/print/school`,
    pieces,
    "amelie",
    title,
    [],
    "application/octet-stream",
  );
}

/** Sends a Word document, whose page LibreOffice counts. */
export async function sendWord(site: Site): Promise<void> {
  const title = "Letter";
  await send(site, title, "preview.docx");
  await patiently("its page", async () => {
    const { jobs } = await site.box.sendRequest<{ jobs: { title: string; impressions?: number }[] }>(
      "GET /api/v1/jobs?held=true",
    );
    return jobs.some((job) => job.title === title && job.impressions === 1) ? true : undefined;
  });
  site.say("a Word document is counted");
}

/** Time after which people hold their card up once more. */
const showAgainMs = 30_000;

/** Types the card's number until something comes of it: on a busy computer a key may be too late for its number. */
async function showCard(
  machine: Machine,
  what: string,
  look: () => Promise<true | undefined>,
): Promise<void> {
  let shownAt = Number.NEGATIVE_INFINITY;
  await patiently(what, async () => {
    if (clock.monotonic() > shownAt + showAgainMs) {
      shownAt = clock.monotonic();
      await machine.type(`${card.toLowerCase()}\n`);
    }
    return look();
  });
}

/** Prints with a card, whose number is in no log. The monitor shows the terminal. */
export async function printWithCard(site: Site): Promise<void> {
  const { machine, box, say } = site;
  const before = await papers(site);
  await send(site);
  await patiently("its price", async () => {
    const { jobs } = await box.sendRequest<{ jobs: { price?: unknown }[] }>("GET /api/v1/jobs?held=true");
    return jobs.every(({ price }) => price !== undefined) ? true : undefined;
  });
  const idle = await machine.screen();
  await showCard(machine, "paper", async () => ((await papers(site)) > before ? true : undefined));
  assert.doesNotMatch(await machine.console(), new RegExp(card, "i"));
  await patiently(
    "the visit on the monitor",
    async () => (idle.equals(await machine.screen()) ? undefined : true),
    60_000,
  );
  await machine.picture(join(pictures, "vm-terminal.png"));
  say("a card at the reader prints the document, the monitor tells it, and no log has its number");
}

/** The slot opens for whoever shows a card, and the coin becomes credit. */
export async function insertCoin({ machine, box, coins, say }: Site): Promise<void> {
  const state = async () => (await box.sendRequest<{ state: string }>("GET /api/v1/terminals/hall/screen")).state;
  const balance = async () => (await box.sendRequest<{ balance: number }>("GET /api/v1/users/amelie")).balance;
  let taken = 0;
  const insert = (): boolean => {
    const isTaken = coins.insert(200);
    if (isTaken) taken++;
    return isTaken;
  };
  await patiently("the end of the visit before", async () => ((await state()) === "idle" ? true : undefined));
  const before = await balance();
  await patiently("the slot to close", async () => (insert() ? undefined : true));
  await showCard(machine, "the slot to take 2 euros", async () => (insert() ? true : undefined));
  await patiently("credit for it", async () =>
    (await balance()) === before + taken * 20_000 ? true : undefined,
  );
  say("a coin of 2 euros in the acceptor is 2 euros of credit");
}

/** The screen of an image made with `--touch` shows the first terminal by itself: a digit that is touched reaches the box. */
export async function touchScreen({ machine, box, say }: Site): Promise<void> {
  const five = { x: 0.79, y: 0.47 } as const;
  await patiently("the touch screen", async () => {
    await clock.sleep(10_000);
    await machine.picture(join(pictures, "vm-touch.png"));
    await machine.touch(five.x, five.y);
    await clock.sleep(2_000);
    return (await box.sendRequest<{ state: string }>("GET /api/v1/terminals/hall/screen")).state === "idle"
      ? undefined
      : true;
  });
  await machine.picture(join(pictures, "vm-touched.png"));
  say("the touch screen shows the terminal, and takes a digit");
}

/** Fixes the address that the box has, as the console does: a browser that finds it there confirms it. */
export async function setNetwork({ box, say }: Site): Promise<void> {
  const fixed = { address: "10.0.2.15", prefix: 24, gateway: hostAddress };
  const { confirm } = await box.sendRequest<{ confirm: { page: string } }>("PUT /api/v1/network", {
    fixed,
    nameServers: [],
    timeServers: [],
  });
  const [, token] = confirm.page.split("#");
  const confirmed = () =>
    box.sendRequest("POST /api/v1/network/confirmation", { token }).then(
      () => true as const,
      () => undefined,
    );
  await patiently("the box at its fixed address", confirmed);
  say("a fixed address, confirmed from there");
}

/** Puts the box into a VLAN that the switch does not have: its frames are tagged, and without a confirmation it comes back. */
export async function loseInVlan({ machine, box, folder, say }: Site): Promise<void> {
  const file = join(folder, "cable.pcap");
  await machine.recordCable(file);
  const fixed = { address: "10.0.42.15", prefix: 24, gateway: "10.0.42.1" };
  await box.sendRequest("PUT /api/v1/network", { fixed, vlan: 42, nameServers: [], timeServers: [] });
  // QEMU's address for the network card as the sender, then the tag of 802.1Q.
  const tagged = Buffer.from("5254001234568100002a", "hex");
  await patiently("a tagged frame", async () => ((await readFile(file)).includes(tagged) ? true : undefined));
  await box.waitUntilUp(patienceMs);
  say("a VLAN tags its frames, and the former address comes back where no browser confirms the new one");
}
