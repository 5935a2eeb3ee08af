// A jammed hall beside a working library, and the requests that send the hall's jobs there.

import type { TestContext } from "node:test";
import type { ReroutedJobView } from "#features/jobs/routes/rerouting.ts";
import { cookieOf, type Endpoint, requestApi } from "#test/daemon/http/api-fixture.ts";
import { mustRequest } from "#test/daemon/http/lesser-roles/school.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { addLibrary } from "./finish-fixture.ts";
import { startHall } from "./hall.ts";

const password = "a long enough secret";

/** Gives each job's price, or the code of why it stays. */
export const outcomesOf = ({ jobs }: { jobs: readonly ReroutedJobView[] }): unknown[] =>
  jobs.map(({ kept, price }) => kept?.code ?? price);

export async function startTwoPrinters(t: TestContext) {
  const { box, printer: hall } = await startHall(t);
  const library = await addLibrary(t, box);
  const socket: Endpoint = { socketPath: `${box.data}/quoin.sock` };
  const call = (route: string, body?: object) => mustRequest(socket, route, body);
  const waitForHall = (state: string) =>
    untilEqual(`the hall to be ${state}`, async () => (await call("GET printers/hall")).state, state);
  return {
    box,
    hall,
    library,
    call,
    waitForHall,
    reroute: (...jobs: string[]) => call("POST printers/hall/rerouting", { to: "library", jobs }),
    /** Releases the jobs at the hall, which jams after two sides of the first. */
    async jam(...jobs: string[]): Promise<void> {
      hall.jam(2);
      for (const job of jobs) {
        await call(`POST jobs/${job}/release`, { printer: "hall" });
        await waitForHall("stopped");
      }
    },
    async signIn(login: string): Promise<{ url: string; headers: Record<string, string> }> {
      await call(`PUT users/${login}/password`, { password });
      const url = box.ready.http;
      const session = await requestApi({ url }, "POST", "/api/v1/session", { body: { login, password } });
      return { url, headers: { cookie: cookieOf(session), "quoin-csrf": session.json.csrf } };
    },
  };
}
