// A real WebDAV server on loopback: `rclone serve webdav` over a temporary folder.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { freePort } from "./free-port.ts";

export interface WebdavServer extends AsyncDisposable {
  readonly origin: string;
  readonly folder: string;
  readonly account: { readonly login: string; readonly password: string };
  stop(): Promise<unknown>;
  start(): Promise<void>;
}

export async function startWebdavServer(): Promise<WebdavServer> {
  const folder = await mkdtemp(join(tmpdir(), "quoin-webdav-"));
  const address = `127.0.0.1:${await freePort()}`;
  const account = { login: "amelie", password: "app-password-of-amelie" };
  const options = ["--addr", address, "--user", account.login, "--pass", account.password];
  let stop = async (): Promise<unknown> => undefined;
  const start = async (): Promise<void> => {
    const child = spawn(
      "rclone",
      ["serve", "webdav", folder, "--config=", "--dir-cache-time=0", ...options],
      {
        stdio: ["ignore", "ignore", "pipe"],
        env: { PATH: process.env["PATH"], HOME: folder },
      },
    );
    const ended = once(child, "exit");
    stop = () => {
      child.kill("SIGKILL");
      return ended;
    };
    let log = "";
    await new Promise<void>((resolve, reject) => {
      child.stderr.on("data", (text) => {
        log += text;
        if (/started on/i.test(log)) resolve();
      });
      ended.then(() => reject(new Error(`rclone ended: ${log}`)), reject);
    });
  };
  await start();
  return {
    origin: `http://${address}`,
    folder,
    account,
    start,
    stop: () => stop(),
    [Symbol.asyncDispose]: async () => {
      await stop();
      await rm(folder, { recursive: true, force: true });
    },
  };
}
