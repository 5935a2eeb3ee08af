// Measures Print-Job at a real box, beside the plainest Node server that syncs the same bytes, and cupsd where there is one. Each is a
// process of its own; they take turns in one run.
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { furnish, newDirectory, removeDirectory, startBoxProcess } from "../e2e/box-process.ts";
import { noCupsd, startCupsd } from "../fakes/cupsd.ts";
import type { Figure } from "./figure.ts";
import { boxPeer, cupsPeer, fill, inTurns, rateFigure, roomyConfig } from "./print-job.ts";

/** Files are removed when all is measured: for a minute ext4 searches past the places of removed files, which slows the next turns. */
export async function benches(): Promise<Figure[]> {
  const left: string[] = [];
  try {
    return [...(await printJobFigures(1, left)), ...(await printJobFigures(8, left))];
  } finally {
    await Promise.all(left.map(removeDirectory));
  }
}

/** Each begins empty. */
async function printJobFigures(connections: number, left: string[]): Promise<Figure[]> {
  const folder = await newDirectory();
  const box = await startBoxProcess({ config: roomyConfig });
  left.push(folder, box.data);
  const sink = await startSink(folder);
  const cupsd = noCupsd() === false ? await startCupsd() : undefined;
  try {
    await furnish(box, `folder:${folder}`);
    const mine = boxPeer(box);
    const peers = [
      mine,
      { ...mine, url: sink.url, pid: sink.child.pid ?? 0 },
      ...(cupsd ? [cupsPeer(cupsd)] : []),
    ];
    for (const peer of peers) await fill(peer);
    const [rate = 0, plain = 0, cups] = await inTurns(peers, connections);
    const name = `Print-Job, durable, ${connections} connection${connections > 1 ? "s" : ""}`;
    const figures = [rateFigure(name, rate, plain, "a Node HTTP sink that fsyncs the same bytes")];
    if (cups !== undefined)
      figures.push(
        rateFigure(`${name}, beside cupsd`, rate, cups, "cupsd holding the same jobs, without fsync"),
      );
    return figures;
  } finally {
    sink.child.kill();
    await cupsd?.close();
    await box.stop();
  }
}

async function startSink(folder: string): Promise<{ child: ChildProcess; url: string }> {
  const child = spawn(process.execPath, [join(import.meta.dirname, "sink-main.ts"), folder], {
    stdio: ["ignore", "pipe", "inherit"],
  });
  const [url] = (await once(createInterface({ input: child.stdout as NodeJS.ReadableStream }), "line")) as [
    string,
  ];
  return { child, url };
}
