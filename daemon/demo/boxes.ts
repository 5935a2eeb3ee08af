// The demonstration's three boxes: in the hall, the library and a branch, all on this machine, with lines between them that can be cut.
import { mkdirSync, readFileSync } from "node:fs";
import { createServer } from "node:net";
import { join } from "node:path";
import { fetchEtcd, findEtcd } from "../../cluster/index.ts";
import { readEnvironment } from "../../config/index.ts";
import { systemRandom } from "../runtime/random.ts";
import { DemoBox, type PrintLine } from "./box.ts";
import { CuttableLinks } from "./wires.ts";

export const names = ["hall", "library", "branch"] as const;
export type Name = (typeof names)[number];

export interface Boxes {
  readonly paper: string;
  readonly wires: CuttableLinks;
  at(name: Name): DemoBox;
  stop(): Promise<void>;
}

/** Brings etcd where this machine has none that will do, to where a box looks for it. */
export function bringEtcd(tell: PrintLine): void {
  const folder = join(import.meta.dirname, "../../.etcd");
  const { etcd, path } = readEnvironment();
  if (findEtcd(folder, etcd, path) !== undefined) return;
  tell(
    "Several boxes agree through etcd, which npm does not have: it is fetched from this machine's own Debian mirror, unpacked beside the project.",
  );
  fetchEtcd(folder);
}

/** Starts the three boxes, each in a folder of `data`. If one fails to start, all are stopped. */
export async function startBoxes(data: string, tell: PrintLine): Promise<Boxes> {
  const paper = join(data, "paper");
  mkdirSync(paper);
  const boxes = new Map<Name, DemoBox>();
  const wires = new CuttableLinks((name) => processesOf(boxes.get(name as Name)));
  const stop = async (): Promise<void> => {
    await Promise.all([...boxes.values()].map((box) => box.end()));
    wires.close();
  };
  wires.setBoxes(names);
  try {
    for (const name of names) {
      const place = join(data, name);
      mkdirSync(place);
      const box = new DemoBox(place, process.execPath, tell);
      boxes.set(name, box);
      await box.start(await settingsOf(name, wires));
    }
  } catch (error) {
    await stop();
    throw error;
  }
  return { paper, wires, at: (name) => boxes.get(name) as DemoBox, stop };
}

async function settingsOf(name: Name, wires: CuttableLinks): Promise<string> {
  const listen = await freePort();
  const peers = await freePort();
  const client = await freePort();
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
    return [pid]; // it is gone
  }
}

/** Below those that the kernel gives to outgoing connections: one of these would have it when a box starts again. */
const firstPort = 10_000;
const ports = 20_000;

async function freePort(): Promise<number> {
  for (;;) {
    const port = firstPort + (Buffer.from(systemRandom.bytes(2)).readUInt16BE() % ports);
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
