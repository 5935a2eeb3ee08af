// A fake Nextcloud: Apache serves the files over WebDAV, behind Login Flow v2 with per-device passwords as
// described in Nextcloud's developer manual. Needs Debian's apache2-bin.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { chmod, mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { createServer, type IncomingMessage, request, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { systemRandom } from "#runtime/random.ts";
import { toolPath } from "#test/setup/tools.ts";
import { freePort } from "./free-port.ts";

export interface Nextcloud extends AsyncDisposable {
  readonly address: string;
  /** Folder of Amélie's files. */
  readonly files: string;
  /** Device passwords that are currently valid. */
  readonly passwords: Set<string>;
  /** Grants access, as Amélie would on the given sign-in page. */
  allow(page: string): void;
  /** Number of file requests, and the bytes sent in response. */
  readonly sent: { requests: number; bytes: number };
}

/** Users sign in with their mail address, but file URLs contain a different account name. */
export const cloudLogin = "amelie@school.example";
export const cloudAccount = "amelie";

const modules = ["mpm_event", "authz_core", "alias", "mime", "dav", "dav_fs"];

async function startApache(directory: string): Promise<{ readonly port: number; close(): Promise<void> }> {
  const port = await freePort();
  const lines = [
    ...modules.map((name) => `LoadModule ${name}_module /usr/lib/apache2/modules/mod_${name}.so`),

    "ServerName localhost",
    `Listen 127.0.0.1:${port}`,
    `PidFile ${directory}/pid`,
    `ErrorLog ${directory}/error`,
    `DavLockDB ${directory}/lock`,
    "User www-data",
    "Group www-data",
    "TypesConfig /etc/mime.types",
    `DocumentRoot ${directory}/files`,
    `Alias /remote.php/dav/files ${directory}/files`,
    `<Directory ${directory}/files>`,
    "Dav On",
    "Require all granted",
    "</Directory>",
    "",
  ];
  await writeFile(join(directory, "apache.conf"), lines.join("\n"));
  const child = spawn(
    toolPath("apache2") ?? "",
    ["-DFOREGROUND", "-d", directory, "-f", join(directory, "apache.conf")],
    {
      stdio: "inherit",
    },
  );
  const ended = once(child, "exit");
  for (let tries = 0; ; tries++) {
    const isUp = await fetch(`http://127.0.0.1:${port}/`).then(
      () => true,
      () => false,
    );
    if (isUp) break;
    if (tries > 200 || child.exitCode !== null) throw new Error("apache2 does not answer");
    await sleep(50);
  }
  return {
    port,
    close: async () => {
      child.kill("SIGTERM");
      await ended;
    },
  };
}

export async function startNextcloud(): Promise<Nextcloud> {
  const directory = await mkdtemp(join(tmpdir(), "quoin-nextcloud-"));
  const files = join(directory, "files", cloudAccount);
  await mkdir(files, { recursive: true });
  await chmod(directory, 0o755);
  const apache = await startApache(directory);
  const passwords = new Set<string>();
  const flows = new Map<string, { allowed: boolean }>();
  const sent = { requests: 0, bytes: 0 };
  const secret = (): string => Buffer.from(systemRandom.bytes(24)).toString("base64url");
  const json = (response: ServerResponse, status: number, value: unknown): void =>
    void response.writeHead(status, { "content-type": "application/json" }).end(JSON.stringify(value));
  const mayCome = ({ headers }: IncomingMessage): string | undefined => {
    const [login, password = ""] = Buffer.from((headers.authorization ?? "").replace("Basic ", ""), "base64")
      .toString()
      .split(":");
    return login === cloudLogin && passwords.has(password) ? password : undefined;
  };

  const answer = async (incoming: IncomingMessage, response: ServerResponse): Promise<void> => {
    const { pathname } = new URL(incoming.url ?? "", "http://cloud");
    const route = `${incoming.method} ${pathname}`;
    if (route === "POST /index.php/login/v2") {
      const token = secret();
      flows.set(token, { allowed: false });
      return json(response, 200, {
        poll: { token, endpoint: `${address}/login/v2/poll` },
        login: `${address}/login/v2/flow/${token}`,
      });
    }
    if (route === "POST /login/v2/poll") {
      const token = new URLSearchParams(await text(incoming)).get("token") ?? "";
      if (!flows.get(token)?.allowed) return json(response, 404, []);
      flows.delete(token);
      const appPassword = secret();
      passwords.add(appPassword);
      return json(response, 200, { server: address, loginName: cloudLogin, appPassword });
    }
    if (route.startsWith("GET /login/v2/flow/")) {
      allow(pathname);
      return void response
        .writeHead(200, { "content-type": "text/html" })
        .end("<!doctype html><title>Nextcloud</title>Account connected");
    }
    const password = mayCome(incoming);
    if (password === undefined) return json(response, 401, {});
    if (route === "GET /ocs/v2.php/cloud/user")
      return json(response, 200, { ocs: { meta: { status: "ok" }, data: { id: cloudAccount } } });
    if (route === "DELETE /ocs/v2.php/core/apppassword") {
      passwords.delete(password);
      return json(response, 200, { ocs: { meta: { status: "ok" }, data: [] } });
    }
    sent.requests++;
    const { method, headers, url: path } = incoming;
    const passed = request(
      { host: "127.0.0.1", port: apache.port, path, method, headers, agent: false },
      (file) => {
        response.writeHead(file.statusCode ?? 500, file.headers);
        file.on("data", (chunk: Buffer) => (sent.bytes += chunk.length)).pipe(response);
        response.once("close", () => file.destroy());
      },
    );
    passed.on("error", () => response.destroy());
    incoming.pipe(passed);
  };
  const server = createServer((incoming, response) => void answer(incoming, response)).listen(0, "127.0.0.1");
  await once(server, "listening");
  const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const allow = (page: string): void => {
    const flow = flows.get(page.split("/").at(-1) ?? "");
    if (flow) flow.allowed = true;
  };
  return {
    address,
    files,
    passwords,
    sent,
    allow,
    [Symbol.asyncDispose]: async () => {
      server.closeAllConnections();
      server.close();
      await apache.close();
      await rm(directory, { recursive: true, force: true });
    },
  };
}
