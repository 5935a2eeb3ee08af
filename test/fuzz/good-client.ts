// A well-behaved client that prints during fuzzing and must not be disturbed by it. In long runs it has its
// own process, so that it measures the box's latency and not the fuzzer's load.

import { boolean, integer } from "#ipp-protocol/build.ts";
import { operations, statuses } from "#ipp-protocol/codes.ts";
import type { Attribute } from "#ipp-protocol/message.ts";
import { type Clock, systemClock } from "#runtime/clock.ts";
import { type IppAnswer, type IppRequest, jobIdOf, pdf, sendIpp } from "#test/daemon/ipp/ipp-client.ts";

export interface GoodClient {
  /** Duration of each request in ms, from connecting to the response. */
  readonly tookMs: number[];
  /** Requests that did not end in successful-ok, each with its status or error. */
  readonly failed: string[];
}

const last = boolean("last-document", true);

/**
 * Keeps printing, listing and canceling jobs from its own IP address until `stop.asked` is set. It prints
 * both in one IPP request and in two.
 */
export async function printMeanwhile(
  port: number,
  stop: { readonly asked: boolean },
  clock: Clock,
): Promise<GoodClient> {
  const good: GoodClient = { tookMs: [], failed: [] };
  const timed = async (what: string, asking: IppRequest): Promise<IppAnswer | undefined> => {
    const started = clock.monotonic();
    const response = await sendIpp(port, { ...asking, from: "127.0.0.77" }).catch((error: unknown) =>
      String(error),
    );
    good.tookMs.push(clock.monotonic() - started);
    if (typeof response !== "string" && response.status === statuses.ok) return response;
    good.failed.push(
      `${what}: ${typeof response === "string" ? response : `HTTP ${response.http}, status ${response.status}`}`,
    );
    return undefined;
  };
  while (!stop.asked) {
    const printed = await timed("Print-Job", { code: operations.printJob, document: pdf });
    const created = await timed("Create-Job", { code: operations.createJob });
    const id = (response: IppAnswer): Attribute => integer("job-id", jobIdOf(response));
    if (created)
      await timed("Send-Document", {
        code: operations.sendDocument,
        operation: [id(created), last],
        document: pdf,
      });
    await timed("Get-Jobs", {
      code: operations.getJobs,
      operation: [boolean("my-jobs", true), integer("limit", 20)],
    });
    for (const made of [printed, created])
      if (made) await timed("Cancel-Job", { code: operations.cancelJob, operation: [id(made)] });
    await clock.sleep(5);
  }
  return good;
}

if (process.argv[1]?.endsWith("good-client.ts") && process.send) {
  const stop = { asked: false };
  process.on("message", () => {
    stop.asked = true;
  });
  const good = await printMeanwhile(Number(process.argv[2]), stop, systemClock);
  process.send(good, () => process.exit(0));
}
