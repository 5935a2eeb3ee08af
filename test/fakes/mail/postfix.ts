// Runs a real Postfix on loopback, with OpenDKIM checking the signatures of what it receives. Needs root.
import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { chmod, mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { until } from "#test/e2e/support/box-process.ts";
import { freePort } from "../free-port.ts";

export interface Postfix extends AsyncDisposable {
  readonly port: number;
}

interface PostfixOptions {
  /** The server's name, with which OpenDKIM begins its verdicts. */
  readonly name: string;
  /** The port to listen on; a free one by default. */
  readonly port?: number;
  /** The DKIM records that OpenDKIM knows in place of DNS, by their name; absent: it does not run. */
  readonly keys?: Readonly<Record<string, string>>;
  /** Further lines of `main.cf`. */
  readonly settings?: string;
  /** Where all mail goes: to an SMTP port on loopback, or into a maildir of the user `nobody`. */
  readonly to: { readonly port: number } | { readonly maildir: string };
}

const services = `cleanup unix n - n - 0 cleanup
qmgr unix n - n 300 1 qmgr
rewrite unix - - n - - trivial-rewrite
bounce unix - - n - 0 bounce
defer unix - - n - 0 bounce
trace unix - - n - 0 bounce
proxymap unix - - n - - proxymap
smtp unix - - n - - smtp
virtual unix - n n - - virtual
anvil unix - - n - 1 anvil
scache unix - - n - 1 scache
postlog unix-dgram n - n - 1 postlogd
`;

export async function startPostfix(options: PostfixOptions): Promise<Postfix> {
  const { name, keys, to, settings = "" } = options;
  const directory = await mkdtemp(join(tmpdir(), "quoin-postfix-"));
  await chmod(directory, 0o755);
  const [etc, queue] = [join(directory, "etc"), join(directory, "queue")];
  for (const folder of [etc, queue]) await mkdir(folder);
  const [port, filterPort] = [options.port ?? (await freePort()), await freePort()];
  const delivery =
    "port" in to
      ? `relayhost = [127.0.0.1]:${to.port}`
      : `virtual_mailbox_domains = static:all
virtual_mailbox_base = ${to.maildir}
virtual_mailbox_maps = static:./
virtual_uid_maps = static:65534
virtual_gid_maps = static:65534`;
  const files = {
    "master.cf": `127.0.0.1:${port} inet n - n - - smtpd\n${services}`,
    "main.cf": `compatibility_level = 3.6
myhostname = ${name}
mydestination =
alias_maps =
inet_protocols = ipv4
mynetworks = 127.0.0.0/8
queue_directory = ${queue}
data_directory = ${directory}/data
maillog_file = ${directory}/log
maillog_file_prefixes = ${directory}
smtp_dns_support_level = disabled
smtpd_peername_lookup = no
${keys ? `smtpd_milters = inet:127.0.0.1:${filterPort}` : ""}
${settings}
${delivery}
`,
    keys: Object.entries(keys ?? {})
      .map((entry) => `${entry.join(" ")}\n`)
      .join(""),
    "opendkim.conf": `Mode v
Background no
Socket inet:${filterPort}@127.0.0.1
AuthservID ${name}
AlwaysAddARHeader yes
TestPublicKeys ${etc}/keys
`,
  };
  for (const [file, text] of Object.entries(files)) await writeFile(join(etc, file), text);
  // This also makes the folders of the queue.
  await promisify(execFile)("/usr/sbin/postfix", ["-c", etc, "check"]);
  const servers = [
    ...(keys ? [spawn("/usr/sbin/opendkim", ["-x", join(etc, "opendkim.conf")], { stdio: "ignore" })] : []),
    spawn("/usr/lib/postfix/sbin/master", ["-c", etc], { stdio: "ignore" }),
  ];
  const stop = async (): Promise<void> => {
    await Promise.all(servers.map(stopServer));
    await rm(directory, { recursive: true, force: true, maxRetries: 3 });
  };
  try {
    for (const each of keys ? [filterPort, port] : [port])
      await until("Postfix and OpenDKIM to listen", () => isOpen(each));
  } catch (error) {
    await stop();
    throw error;
  }
  return { port, [Symbol.asyncDispose]: stop };
}

function isOpen(port: number): Promise<true | undefined> {
  const socket = connect(port, "127.0.0.1");
  return once(socket, "connect")
    .then(
      () => true as const,
      () => undefined,
    )
    .finally(() => socket.destroy());
}

async function stopServer(server: ChildProcess): Promise<void> {
  if (server.exitCode !== null || server.signalCode !== null) return;
  server.kill("SIGTERM");
  await once(server, "exit");
}
