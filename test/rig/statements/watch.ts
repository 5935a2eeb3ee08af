// Listens to a site throughout a soak: reads each box's findings, receives the administrator's mails, and
// measures when the machine holds the boxes up.
import { open } from "node:fs/promises";
import { request } from "node:http";
import { join } from "node:path";
import { defined } from "#domain/defined.ts";
import type { FindingView } from "#features/diagnosis/routes/status.ts";
import { systemClock } from "#runtime/clock.ts";
import { parseMailHeader } from "#runtime/mail/received/received-mail.ts";
import { newDirectory, removeDirectory } from "#test/e2e/support/box-process.ts";
import type { SmtpServer } from "#test/fakes/mail/smtp-server.ts";
import type { Site } from "../site.ts";
import { pairMails } from "./audit.ts";
import { causeRules, mailDelayMs } from "./causes.ts";
import { toClaims, toMail } from "./claims.ts";
import type { Observations } from "./observations.ts";
import { Timeline } from "./timeline.ts";

const readEveryMs = 2_000;
/** A box verifies its ledger every hour, which no short run would see. */
const verifyEveryMs = 15_000;
const pingEveryMs = 200;
/** A box gives a command 800 ms, in which it has to pass two daemons, two etcds and their disks. */
const stallMs = 200;
/** Ends a wait on a machine that is hardly ever calm. What has not had its time by then is not judged. */
const longestWaitMs = 400_000;

/** Repeats `act` until `over` is aborted. */
export async function repeat(pauseMs: number, over: AbortSignal, act: () => Promise<unknown>): Promise<void> {
  while (!over.aborted) {
    await act();
    await systemClock.sleep(pauseMs, over).catch(() => undefined);
  }
}

export async function watchSite(
  site: Site,
  smtp: SmtpServer,
  observed: Observations,
  over: AbortSignal,
): Promise<void> {
  const received = new Set<string>();
  let next = 0;
  const receive = async (): Promise<void> => {
    for (; next < smtp.mails.length; next++) {
      const header = await parseMailHeader(Buffer.from(smtp.mails[next]?.text ?? ""));
      // A box that dies while it sends repeats the mail under the same Message-ID, and mailboxes show it once.
      if (header && received.has(header.id)) continue;
      received.add(header?.id ?? "");
      observed.mails.push(toMail(header?.subject ?? "", systemClock.monotonic()));
    }
  };
  site.links.followDelays?.((from) => noteWait(observed, from));
  await Promise.all([
    repeat(pingEveryMs, over, receive),
    measureMachine(observed, over),
    ...[...site.stations.keys()].flatMap((i) => [
      repeat(readEveryMs, over, () => readFindings(site, i, observed)),
      repeat(verifyEveryMs, over, () => site.sendRequest(i, "POST", "ledger/verification")),
      repeat(pingEveryMs, over, () => ping(site, i, observed)),
    ]),
  ]);
}

/** Records a wait that ends now, if it was long enough to be a stall. */
function noteWait({ stalls }: Observations, from: number, box?: string): void {
  const to = systemClock.monotonic();
  if (to - from >= stallMs) stalls.push({ from, to, ...defined({ box }) });
}

async function readFindings(site: Site, i: number, { readings }: Observations): Promise<void> {
  const from = systemClock.monotonic();
  const { outcome, body } = await site.sendRequest(i, "GET", "findings");
  if (outcome !== "done") return;
  const box = site.at(i).name;
  const names = new Map(site.stations.map(({ id, name }) => [id, name]));
  const claims = toClaims(body?.["findings"] as FindingView[], box, names);
  readings.push({ box, from, to: systemClock.monotonic(), claims });
}

/** A box that is down refuses the connection at once, so a crash is never excused as a stall. */
async function ping(site: Site, i: number, observed: Observations): Promise<void> {
  const { name: box, data } = site.at(i);
  const from = systemClock.monotonic();
  await new Promise((resolve) =>
    request({ socketPath: join(data, "quoin.sock"), path: "/healthz", agent: false }, (response) =>
      response.resume(),
    )
      .on("error", () => undefined)
      .on("close", resolve)
      .end(),
  );
  noteWait(observed, from, box);
}

/** Does what etcd does, which the rig cannot ping: it wakes on time, and writes to the disk. */
async function measureMachine(observed: Observations, over: AbortSignal): Promise<void> {
  const directory = await newDirectory();
  const file = await open(join(directory, "pings"), "w");
  let from = systemClock.monotonic();
  await repeat(pingEveryMs, over, async () => {
    await file.write("ping", 0);
    await file.datasync();
    noteWait(observed, from);
    from = systemClock.monotonic() + pingEveryMs;
  });
  await file.close();
  await removeDirectory(directory);
}

/** Waits until `isOver`, whose argument says how long the machine has been calm since the wait began. */
export async function waitCalmly(
  site: Site,
  observed: Observations,
  isOver: (calmMs: number) => boolean,
): Promise<void> {
  const from = systemClock.monotonic();
  for (let now = from; now - from < longestWaitMs; now = systemClock.monotonic()) {
    if (isOver(new Timeline(observed, site.members).calmMs(from, now))) return;
    await systemClock.sleep(readEveryMs / 2);
  }
}

/** Waits until no box lists anything urgent and every mail has its "Solved", or until that is overdue. */
export function waitForAllClear(site: Site, observed: Observations): Promise<void> {
  const from = systemClock.monotonic();
  const isClear = (name: string): boolean => {
    const last = observed.readings.findLast(({ box }) => box === name);
    return last !== undefined && last.from >= from && last.claims.length === 0;
  };
  const graceMs = Math.max(
    ...[{ kind: "off" } as const, ...observed.faults.slice(-1).flatMap(({ causes }) => causes)].map(
      ({ kind }) => causeRules[kind].graceMs,
    ),
  );
  return waitCalmly(
    site,
    observed,
    (calmMs) =>
      calmMs > graceMs + mailDelayMs + readEveryMs ||
      (site.members.boxes.every(isClear) && pairMails(observed.mails).open.length === 0),
  );
}
