// Makes a test's box the ordinary box of a real cluster. The main box, with its etcd, has the same settings but
// no terminals and none of the test's ports, and the test does not see it.
import { readFileSync } from "node:fs";
import { mkdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { parse, stringify } from "yaml";
import { Client } from "#cli/client.ts";
import type { TerminalName } from "#domain/ids.ts";
import { tillOf } from "#domain/money/till.ts";
import { systemClock } from "#runtime/clock.ts";
import { freePort } from "#test/fakes/free-port.ts";
import { until } from "#test/runner/deadline.ts";
import { usesOrdinaryBox } from "#test/runner/ordinary-box.ts";
import { say } from "#words/index.ts";
import { OperatorSocket } from "./operator-socket.ts";

interface StartedBox {
  readonly data: string;
  readonly ready: { readonly box: string; readonly http: string; readonly ipp: string };
  readonly client: Client;
  stop(): Promise<unknown>;
}

type Start<Box> = (settings: string) => Promise<Box>;

interface Pair {
  /** Turns a test's settings into those of the ordinary box. */
  toSettings(settings: string): string;
  readonly socket: OperatorSocket;
  /** The directory of that socket. Unlike the box's own, it outlasts a restart. */
  readonly socketDirectory: string;
  readonly main: StartedBox;
  /** The administrator's API key with which the socket acts. */
  readonly token: string;
}

/** By the data directory of the ordinary box. */
const pairs = new Map<string, Pair>();

export const findPair = (data: string): Pair | undefined => pairs.get(data);

/** A test that sets a cluster up by itself gets the boxes that it asks for. */
export const wantsPair = (settings: string): boolean => usesOrdinaryBox() && !/^cluster:/m.test(settings);

export async function buildClusterSettings(more = ""): Promise<string> {
  const [listen, peers, client] = [await freePort(), await freePort(), await freePort()];
  return `cluster: { listen: "127.0.0.1:${listen}", address: 127.0.0.1, etcdPeers: "127.0.0.1:${peers}", etcdClient: ${client}${more} }\n`;
}

function toMainSettings(settings: string): string {
  const { terminals: _terminals, listen: _listen, scans, mailToPrint: mail, ...shared } = parse(settings);
  const move = (address?: string) => address?.replace("127.0.0.1", mainMailHost);
  const mailToPrint = { ...mail, listen: move(mail?.listen), listenTls: move(mail?.listenTls) };
  return stringify({ ...shared, box: { name: "main" }, scans: { ...scans, ftp: undefined }, mailToPrint });
}

/** The main box receives mail on the test's port too, at another loopback address. */
const mainMailHost = "127.0.0.2";

/** Where a mail server delivers people's documents. An ordinary box takes only scanners' mail. */
export const documentsMailHost = ({ data }: { readonly data: string }): string =>
  pairs.has(data) ? mainMailHost : "127.0.0.1";

/** Returns a token with all rights. That in an ordinary box's own file has none, because a thief could read it. */
export const readOperatorToken = ({ data }: { readonly data: string }): string =>
  pairs.get(data)?.token ?? readFileSync(join(data, "secrets", "api-token"), "utf8").trim();

const ownDirectoryOf = (main: StartedBox): string => join(main.data, "own");

/** The `--data` with which a program on the box itself, such as its monitor, reaches the box's real socket. */
export function ownSocketDirectory({ data }: { readonly data: string }): string {
  const main = pairs.get(data)?.main;
  return main ? ownDirectoryOf(main) : data;
}

/** Returns the ordinary box once it has joined. */
export async function startPair<Box extends StartedBox>(
  settings: string,
  startMain: Start<StartedBox>,
  startOrdinary: Start<Box>,
): Promise<Box> {
  // On a busy machine the ordinary box would otherwise time out, and conclude that it is cut off.
  const patient = ", waitSeconds: 5";
  const [mainPorts, ordinaryPorts] = [
    await buildClusterSettings(patient),
    await buildClusterSettings(patient),
  ];
  const toSettings = (given: string): string => stringify(parse(given)) + ordinaryPorts;
  const [{ main, token }, box] = await Promise.all([
    startMain(toMainSettings(settings) + mainPorts).then(foundCluster),
    startOrdinary(toSettings(settings)),
  ]);
  const invitation = await main.client.call("POST /api/v1/cluster/tokens", { body: {} });
  const body = { token: invitation.token };
  await waitForRestart(box, await box.client.call("POST /api/v1/cluster/membership", { body }));
  const socketDirectory = join(main.data, "operator");
  const ownDirectory = ownDirectoryOf(main);
  await Promise.all([mkdir(socketDirectory), mkdir(ownDirectory)]);
  const parts = {
    directory: socketDirectory,
    ownDirectory,
    mainData: main.data,
    ordinaryData: box.data,
    token,
  };
  const socket = new OperatorSocket(parts);
  await socket.listen();
  socket.leadTo(box.ready.http);
  await socket.waitForCopy();
  pairs.set(box.data, { toSettings, socket, socketDirectory, main, token });
  await addTills(
    new Client({ socketPath: join(socketDirectory, "quoin.sock") }, "en", systemClock),
    settings,
  );
  return box;
}

/** A lone box adds the till of a payment device in its settings file. At an ordinary box an administrator has to. */
async function addTills(client: Client, settings: string): Promise<void> {
  const { terminals = [], language = "fr" } = parse(settings);
  for (const { name, devices = [] } of terminals as {
    name: TerminalName;
    devices?: { driver: string }[];
  }[]) {
    if (!devices.some(({ driver }) => /coins|cctalk|mdb/.test(driver))) continue;
    const body = { automatic: true, title: say(language, "coins.till", { terminal: name }) } as const;
    await client.call("PUT /api/v1/tills/{till}", { params: { till: tillOf(name) }, body });
  }
}

async function foundCluster(main: StartedBox): Promise<{ main: StartedBox; token: string }> {
  const { token } = await main.client.call("POST /api/v1/api-keys", {
    body: { name: "socket", scopes: ["administrator"] },
  });
  await waitForRestart(main, await main.client.call("POST /api/v1/cluster"));
  return { main, token };
}

async function waitForRestart({ client }: StartedBox, before: { readonly startedAt: number }): Promise<void> {
  const isBack = async (): Promise<boolean> =>
    (await client.call("GET /api/v1/status")).startedAt !== before.startedAt &&
    (await client.call("GET /api/v1/cluster")).linked;
  await until(
    "the box to be back in its cluster",
    async () => (await isBack().catch(() => false)) || undefined,
  );
}

/** Stops and deletes the main box of the box with this data directory, if it has one. */
export async function endPair(data: string): Promise<void> {
  const pair = pairs.get(data);
  if (pair === undefined) return;
  pairs.delete(data);
  pair.socket.close();
  await pair.main.stop();
  await rm(pair.main.data, { recursive: true, force: true, maxRetries: 5 });
}
