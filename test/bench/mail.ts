// Measures how long after a print its owner's mail is at the mail server.
import { systemClock } from "../../daemon/runtime/clock.ts";
import { testDocument } from "../../daemon/printing/printers/calibration.ts";
import { furnish, hallConfig, printJob, removeDirectory, startBoxProcess } from "../e2e/box-process.ts";
import { keys, pricedJobs, printed, release, says } from "../e2e/hall.ts";
import { startFakePrinter } from "../fakes/printer.ts";
import { startSmtpServer } from "../fakes/smtp-server.ts";
import { atMost, type Figure, median } from "./figure.ts";

const prints = 8;
const mostS = 10;
const password = "a long enough secret";

export async function benches(): Promise<Figure[]> {
  await using server = await startSmtpServer();
  const printer = await startFakePrinter();
  const mail = `mail: { server: 127.0.0.1, port: ${server.port}, encryption: none, sender: print@school.example, anomalies: [] }\n`;
  const box = await startBoxProcess({ config: hallConfig + mail });
  try {
    await furnish(box, printer.uri);
    const params = { login: "amelie" };
    await box.client.call("PATCH /api/v1/users/{login}", {
      params,
      body: { email: "amelie@school.example" },
    });
    await box.client.call("PUT /api/v1/users/{login}/password", { params, body: { password } });
    await wantMails(box.ready.http);
    const times: number[] = [];
    for (let n = 1; n <= prints; n++) {
      await printJob(box.ready.ipp, testDocument("Bench"), "amelie", `Print ${n}`);
      await pricedJobs(box, 1);
      await release(box);
      await printed(box, n);
      const start = systemClock.monotonic();
      await server.mail(({ text }) => text.includes(`Print ${n}`));
      times.push((systemClock.monotonic() - start) / 1000);
      await keys(box, "***");
      await says(box, /Hold up your card/);
    }
    return [
      atMost(
        "a mail after its cause, the latest",
        Math.max(...times),
        "s",
        mostS,
        `at most; the middle of ${prints}: ${median(times).toFixed(1)} s`,
      ),
    ];
  } finally {
    await box.stop();
    await printer.close();
    await removeDirectory(box.data);
  }
}

/** Amélie asks on her page for a mail after each print. */
async function wantMails(http: string): Promise<void> {
  const ask = (
    method: string,
    path: string,
    body: object,
    headers: Readonly<Record<string, string>> = {},
  ): Promise<Response> =>
    fetch(new URL(path, http), {
      method,
      body: JSON.stringify(body),
      headers: { "content-type": "application/json", ...headers },
    });
  const session = await ask("POST", "/api/v1/session", { login: "amelie", password });
  const { csrf } = (await session.json()) as { csrf: string };
  const cookie = session.headers.getSetCookie()[0]?.split(";")[0] ?? "";
  const told = await ask(
    "PUT",
    "/api/v1/me/notices",
    { event: "printed", notice: "info", mail: true },
    { cookie, "quoin-csrf": csrf },
  );
  if (!told.ok) throw new Error(await told.text());
}
