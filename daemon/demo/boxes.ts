// Starts the cluster demo's three boxes (hall, library and branch) on this machine, connected by links that
// can be cut.
import { mkdirSync, readFileSync } from "node:fs";
import { createServer } from "node:net";
import { join } from "node:path";
import { fetchEtcd, findEtcd } from "#cluster/index.ts";
import { readEnvironment } from "#config/index.ts";
import { systemRandom } from "#runtime/random.ts";
import { DemoBox, type PrintLine } from "./box.ts";
import { CuttableLinks } from "./wires.ts";

export const demoBoxNames = ["hall", "library", "branch"] as const;
export type DemoBoxName = (typeof demoBoxNames)[number];

export interface DemoBoxes {
  readonly paper: string;
  readonly wires: CuttableLinks;
  at(name: DemoBoxName): DemoBox;
  stop(): Promise<void>;
}

/** Downloads etcd to the folder where a box looks for it, unless a suitable version is installed. */
export function ensureEtcd(printLine: PrintLine): void {
  const folder = join(import.meta.dirname, "../../.etcd");
  const { etcd, path } = readEnvironment();
  if (findEtcd(folder, etcd, path) !== undefined) return;
  printLine(
    "Several boxes agree through etcd, which npm does not have: it is fetched from this machine's own Debian mirror, unpacked beside the project.",
  );
  fetchEtcd(folder);
}

/** Starts the three boxes, each in a folder of `data`. If one fails to start, all are stopped. */
export async function startBoxes(data: string, printLine: PrintLine): Promise<DemoBoxes> {
  const paper = join(data, "paper");
  mkdirSync(paper);
  const boxes = new Map<DemoBoxName, DemoBox>();
  const wires = new CuttableLinks((name) => processesOf(boxes.get(name as DemoBoxName)));
  const stop = async (): Promise<void> => {
    await Promise.all([...boxes.values()].map((box) => box.end()));
    wires.close();
  };
  wires.setBoxes(demoBoxNames);
  try {
    for (const name of demoBoxNames) {
      const folder = join(data, name);
      mkdirSync(folder);
      const box = new DemoBox(folder, process.execPath, printLine);
      boxes.set(name, box);
      await box.start(await buildSettings(name, wires));
    }
  } catch (error) {
    await stop();
    throw error;
  }
  return { paper, wires, at: (name) => boxes.get(name) as DemoBox, stop };
}

async function buildSettings(name: DemoBoxName, wires: CuttableLinks): Promise<string> {
  const listen = await findFreePort();
  const peers = await findFreePort();
  const client = await findFreePort();
  const address = await wires.addProxy(name, listen);
  const etcdAddress = await wires.addProxy(name, peers);
  return `version: 1
box: { name: ${name} }
devices: { simulated: true }
listen: { announce: false }
cluster:
  listen: 127.0.0.1:${listen}
  address: 127.0.0.1:${address}
  etcdPeers: 127.0.0.1:${peers}
  etcdAddress: 127.0.0.1:${etcdAddress}
  etcdClient: ${client}
terminals:
  - name: ${name}
    printers: [school]
    devices: [{ driver: simulated-reader }, { driver: simulated-keypad }]
`;
}

function processesOf(box: DemoBox | undefined): readonly number[] {
  if (box?.pid === undefined) return [];
  const { pid } = box;
  try {
    return [pid, ...readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8").trim().split(" ").map(Number)];
  } catch {
    return [pid]; // the process has exited
  }
}

/**
 * Use ports below the kernel's ephemeral range, or an outgoing connection could take a box's port while it
 * restarts.
 */
const firstPort = 10_000;
const portCount = 20_000;

async function findFreePort(): Promise<number> {
  for (;;) {
    const port = firstPort + (Buffer.from(systemRandom.bytes(2)).readUInt16BE() % portCount);
    const server = createServer();
    const isFree = await new Promise<boolean>((resolve) => {
      server.once("error", () => resolve(false));
      server.listen(port, "127.0.0.1", () => resolve(true));
    });
    if (!isFree) continue;
    await new Promise((resolve) => server.close(resolve));
    return port;
  }
}
