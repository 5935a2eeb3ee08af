// Measures Print-Job with thousands of waiting jobs: beside a cupsd that holds as many, and then beside a box that holds none.
import {
  type BoxProcess,
  furnish,
  newDirectory,
  removeDirectory,
  startBoxProcess,
} from "../e2e/box-process.ts";
import { noCupsd, startCupsd } from "../fakes/cupsd.ts";
import type { Figure } from "./figure.ts";
import { boxPeer, cupsPeer, fill, inTurns, type Peer, rateFigure, roomyConfig } from "./print-job.ts";

const besideCupsd = 15_000;
const most = 50_000;
/** A few people, and a hall when a bell rings. */
const crowds = [8, 32];
/** The issue's own figures. */
const asked = { cupsd: 3, empty: 0.9 };

/** Files are removed when all is measured: for a minute ext4 searches past the places of removed files, which slows the next turns. */
export async function benches(): Promise<Figure[]> {
  const folder = await newDirectory();
  const boxes: BoxProcess[] = [];
  const started = async (): Promise<Peer> => {
    const box = await startBoxProcess({ config: roomyConfig });
    boxes.push(box);
    await furnish(box, `folder:${folder}`);
    return boxPeer(box);
  };
  try {
    const full = await started();
    await fill(full, besideCupsd);
    const figures = await cupsdFigure(full);
    await fill(full, most - besideCupsd);
    const fresh = await started();
    await fill(fresh);
    const note = `a box beside it that holds only what it was warmed up with; ${asked.empty} is asked`;
    return [...figures, ...(await figuresOf(`Print-Job, ${most} held`, [full, fresh], note))];
  } finally {
    for (const box of boxes) await box.stop();
    await Promise.all([folder, ...boxes.map(({ data }) => data)].map(removeDirectory));
  }
}

async function cupsdFigure(full: Peer): Promise<Figure[]> {
  if (noCupsd() !== false) return [];
  const cupsd = await startCupsd();
  try {
    const peer = cupsPeer(cupsd);
    await fill(peer, besideCupsd);
    const note = `cupsd that holds as many; it syncs no document before it answers, a box does; ${asked.cupsd} is asked`;
    return await figuresOf(`Print-Job, ${besideCupsd} held, beside cupsd`, [full, peer], note);
  } finally {
    await cupsd.close();
  }
}

async function figuresOf(name: string, peers: readonly Peer[], note: string): Promise<Figure[]> {
  const figures: Figure[] = [];
  for (const connections of crowds) {
    const [value = 0, bound = 0] = await inTurns(peers, connections);
    figures.push(rateFigure(`${name}, ${connections} connections`, value, bound, note));
  }
  return figures;
}
