// Three real boxes on this machine, each with its etcd: the leading voter, the memory of each, its store.
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { openEmbeddedStore, type StateStore } from "../../../cluster/index.ts";
import { openEtcdStore } from "../../../cluster/etcd-store.ts";
import { nameOf } from "../../../cluster/pki.ts";
import { readIdentity } from "../../../daemon/boxes/identity-files.ts";
import { money } from "../../../daemon/domain/money.ts";
import { systemClock } from "../../../daemon/runtime/clock.ts";
import { furnish } from "../../e2e/box-process.ts";
import { type Boxes, type BoxPlan, startBoxes, until } from "../../e2e/boxes.ts";
import { type FakePrinter, startFakePrinter } from "../../fakes/printer.ts";
import { enrol } from "../pupils.ts";
import { quietMs } from "./sizes.ts";

export interface Site extends AsyncDisposable {
  readonly boxes: Boxes;
  readonly printer: FakePrinter;
  /** Number of users that it knows. */
  readonly people: number;
  /** Time at which the printer last got the first byte of a document. */
  firstByteAt(): number;
}

/** One account that many print on. */
export const department = "geography";

export const spelled = (n: number): string => `${n.toLocaleString("en").replace(",", " ")} people`;

/** Three boxes alone; the first knows its people. */
export async function openSite(known: number): Promise<Site> {
  let firstByteAt = 0;
  const printer = await startFakePrinter({ firstByte: () => (firstByteAt = systemClock.monotonic()) });
  const boxes = await startBoxes(3);
  await furnish(boxes.at(0), printer.uri);
  await fund(boxes);
  await boxes.at(0).stop();
  const store = await openEmbeddedStore({ directory: join(placed(boxes, 0).data, "store") });
  try {
    await enrol(store, 0, known);
  } finally {
    await store.close();
  }
  await boxes.restart(0);
  return {
    boxes,
    printer,
    people: known,
    firstByteAt: () => firstByteAt,
    [Symbol.asyncDispose]: async () => {
      await boxes[Symbol.asyncDispose]();
      await printer.close();
    },
  };
}

async function fund(boxes: Boxes): Promise<void> {
  const { client } = boxes.at(0);
  const params = { login: department };
  await client.call("POST /api/v1/users", { body: { login: department, name: "Geography", limited: true } });
  const body = { amount: money(90_000_000), reason: "budget" };
  await client.call("POST /api/v1/users/{login}/top-ups", { params, once: "budget-of-the-year", body });
}

export const placed = ({ all }: Boxes, i: number): BoxPlan => all[i] as BoxPlan;

/** The box beside which commands are decided now. */
export async function deciding(boxes: Boxes): Promise<{ readonly id: string; readonly i: number }> {
  const found = await boxes.waitForView(
    0,
    ({ boxes: all }) => all.some(({ executor }) => executor),
    "somebody decides",
  );
  const { id, name } = found.boxes.find(({ executor }) => executor) ?? { id: "", name: "" };
  return { id, i: boxes.all.findIndex((box) => box.name === name) };
}

/** Memory of a box's daemon and of its etcd, MB. */
export interface ResidentMemory {
  readonly daemon: number;
  readonly etcd: number;
}

export async function resident(boxes: Boxes, i: number): Promise<ResidentMemory> {
  const { data, box } = placed(boxes, i);
  const pid = await readFile(join(data, "etcd/etcd.pid"), "utf8").catch(() => undefined);
  const daemon = await statusOf(box.pid);
  const etcd = pid === undefined ? undefined : await statusOf(Number(pid));
  const sizeOf = (status = ""): number => (Number(/VmRSS:\s*(\d+) kB/.exec(status)?.[1] ?? 0) * 1024) / 1e6;
  return { daemon: sizeOf(daemon), etcd: sizeOf(etcd) };
}

const statusOf = (pid: number): Promise<string> => readFile(`/proc/${pid}/status`, "utf8");

/** The ledger itself, through this box's etcd. */
export async function ledgerOf(boxes: Boxes, i: number): Promise<StateStore> {
  const { data, box, config } = placed(boxes, i);
  const { ca, key, certificate } = await readIdentity(data, box.ready.box);
  const [ca_, key_, certificate_] = [ca, key, certificate].map((text) => Buffer.from(text)) as [
    Buffer,
    Buffer,
    Buffer,
  ];
  return openEtcdStore({
    address: `127.0.0.1:${/etcdClient: (\d+)/.exec(config)?.[1]}`,
    tls: { ca: ca_, key: key_, certificate: certificate_, serverName: nameOf(box.ready.box) },
    clock: systemClock,
  });
}

/** Stopped and started, as by an upgrade, and one of the others again. */
export async function startedAnew(boxes: Boxes, i: number): Promise<void> {
  await boxes.at(i).stop();
  await boxes.restart(i);
  await boxes.waitForView(i, ({ linked }) => linked, "it is one of them again");
}

export const quiet = (): Promise<void> => systemClock.sleep(quietMs);

/** Waits until this box knows so many users, and finds the last of them. */
export async function grownTo(boxes: Boxes, i: number, pupils: number): Promise<void> {
  const login = `eleve${String(pupils - 1).padStart(6, "0")}`;
  await until(
    async () => {
      const { total } = await boxes.at(i).client.call("GET /api/v1/users", { query: { limit: "1" } });
      return (
        total >= pupils && (await boxes.at(i).client.call("GET /api/v1/users/{login}", { params: { login } }))
      );
    },
    `box ${i + 1} knows ${pupils} people`,
  );
}

/** Each once, so many at a time. */
export async function each<T>(
  all: Iterable<T>,
  atOnce: number,
  act: (one: T) => Promise<unknown>,
): Promise<void> {
  const rest = all[Symbol.iterator]();
  const lane = async (): Promise<void> => {
    for (let next = rest.next(); !next.done; next = rest.next()) await act(next.value);
  };
  await Promise.all(Array.from({ length: atOnce }, lane));
}
