// Servers on loopback that take the demo's mails and webhooks, so that nothing leaves this machine.
import { once } from "node:events";
import { createWriteStream } from "node:fs";
import { mkdir } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo, Server } from "node:net";
import { join } from "node:path";
import type { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { SMTPServer } from "smtp-server";

export interface DemoSinks {
  readonly mailPort: number;
  readonly webhookUrl: string;
  close(): void;
}

/** Later mails overwrite the files of the first ones. */
const maxKeptMails = 1_000;

/** Makes a server listen on a free port of loopback, and returns that port. */
export async function listenOnLoopback(server: Server): Promise<number> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  return (server.address() as AddressInfo).port;
}

/** Starts both servers. Each mail becomes a file in `mailFolder`. */
export async function startSinks(mailFolder: string): Promise<DemoSinks> {
  await mkdir(mailFolder);
  let count = 0;
  const mail = new SMTPServer({
    disabledCommands: ["AUTH", "STARTTLS"],
    disableReverseLookup: true,
    closeTimeout: 1,
    onData(stream: Readable, _session: unknown, done: (error?: Error) => void) {
      const file = join(mailFolder, `${1 + (count++ % maxKeptMails)}.eml`);
      pipeline(stream, createWriteStream(file)).then(() => done(), done);
    },
  });
  mail.on("error", () => undefined); // a box that stops resets its connection
  const webhooks = createServer((request, response) =>
    request.resume().on("end", () => response.writeHead(204).end()),
  );
  return {
    mailPort: await listenOnLoopback(mail.server),
    webhookUrl: `http://127.0.0.1:${await listenOnLoopback(webhooks)}/quoin`,
    close() {
      mail.close();
      webhooks.close().closeAllConnections();
    },
  };
}
