// Starts boxes in one shared host process, which exits with the test process.
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import type { Socket } from "node:net";
import { join } from "node:path";
import { followDevices } from "#test/fakes/device-time.ts";
import { freePort } from "#test/fakes/free-port.ts";
import { checkAnswersOf } from "#test/runner/answer-check.ts";
import { answerPipeOption, hostProgram } from "#test/runner/box-program.ts";
import { checkLog } from "#test/runner/log-check.ts";
import { roomyHeap } from "#test/runner/roomy-heap.ts";
import type { HostAnswer, HostRequest } from "./box-host.ts";
import { endPair, startPair, wantsPair } from "./box-pair.ts";
import { connectToBox, hallConfig, killAfterTests, newDirectory, type TestBox } from "./box-process.ts";

export interface HostedBox extends TestBox {
  /** Returns the end of the log that all boxes in the host process share. */
  log(): string;
  stop(): Promise<void>;
}

const freeAddress = async () => ({ host: "127.0.0.1", port: await freePort() });
/**
 * A low password-hashing cost for "hosted" boxes, which share one process. At the normal cost, one hash takes
 * longer than starting such a box. Boxes in their own process use the normal cost.
 */
const hashCost = { ln: 10, r: 8, p: 1 };

let host: Host | undefined;

/** Under the switch in `test/runner/ordinary-box.ts`, this is an ordinary box, and its main box is hosted too. */
export async function startHostedBox(settings: string = hallConfig): Promise<HostedBox> {
  if (!wantsPair(settings)) return hostBox(settings);
  const box = await startPair(settings, hostBox, hostBox);
  const stop = async (): Promise<void> => {
    await box.stop();
    await endPair(box.data);
  };
  return { ...box, ...connectToBox(box.data, box.ready), stop };
}

/** Starts a lone box on the data that another has left. */
export const restartHostedBox = (data: string): Promise<HostedBox> => hostBoxIn(data, hallConfig);

const hostBox = async (settings: string): Promise<HostedBox> => hostBoxIn(await newDirectory(), settings);

async function hostBoxIn(data: string, settings: string): Promise<HostedBox> {
  const config = join(data, "quoin.yaml");
  await writeFile(config, settings);
  const [http, ipp] = [await freeAddress(), await freeAddress()];
  if (host === undefined || host.hasEnded) host = new Host();
  const { ask, log } = host;
  const { ready } = await ask({ start: { data, config, http, ipp, hashCost } });
  if (ready === undefined) throw new Error("the box started without saying where");
  // A box of a cluster keeps the machine's time, as its etcd and the other boxes do.
  const followsDevices = !/^cluster:/m.test(settings);
  const unfollow = followsDevices ? followDevices((ms) => ask({ skip: data, ms })) : undefined;
  const stop = async (): Promise<void> => {
    unfollow?.();
    await ask({ stop: data });
  };
  return { ...connectToBox(data, ready), followsDevices, log, stop };
}

class Host {
  readonly #child: ChildProcess;
  readonly #waiting = new Map<number, (answer: HostAnswer) => void>();
  readonly #ended: Promise<unknown>;
  #output = "";
  #last = 0;

  constructor() {
    this.#child = spawn(process.execPath, [...roomyHeap, answerPipeOption(), hostProgram()], {
      stdio: ["ignore", "ignore", "pipe", "pipe", "ipc"],
    });
    checkAnswersOf(this.#child);
    checkLog(this.#child.stderr as Socket);
    killAfterTests(this.#child, () => this.#output);
    this.#ended = once(this.#child, "exit");
    this.#child.stderr?.setEncoding("utf8").on("data", (text: string) => {
      this.#output = (this.#output + text).slice(-maxLogLength);
    });
    this.#child.on("message", (answer: HostAnswer) => {
      this.#waiting.get(answer.id)?.(answer);
      this.#waiting.delete(answer.id);
    });
    // The host keeps the test process alive only while it owes an answer, so that the process ends by itself.
    this.#child.channel?.unref();
    (this.#child.stderr as Socket | null)?.unref();
  }

  get hasEnded(): boolean {
    return this.#child.exitCode !== null || this.#child.signalCode !== null;
  }

  readonly log = (): string => this.#output;

  readonly ask = async (act: HostRequest): Promise<{ readonly ready?: TestBox["ready"] }> => {
    const id = ++this.#last;
    const answered = new Promise<HostAnswer>((resolve) => this.#waiting.set(id, resolve));
    this.#child.ref();
    this.#child.send({ ...act, id });
    const ended = this.#ended.then((): HostAnswer => ({ id, refused: "the process of the boxes has ended" }));
    const answer = await Promise.race([answered, ended]);
    if (this.#waiting.size === 0) this.#child.unref();
    if ("refused" in answer) throw new Error(`${answer.refused}\n${this.#output}`);
    return answer;
  };
}

/** Number of log characters that are kept to show with a failure. */
const maxLogLength = 8_000;
