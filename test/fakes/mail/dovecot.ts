// Runs a real Dovecot IMAP server with one mailbox, and its submission server if asked. Needs root.
import { type ChildProcess, spawn } from "node:child_process";
import { chmod, chown, mkdir, mkdtemp, readdir, rename, rm, writeFile } from "node:fs/promises";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { systemClock } from "#runtime/clock.ts";
import { DeadlineError } from "#test/runner/deadline.ts";
import { toolPath } from "#test/setup/tools.ts";
import { freePort } from "../free-port.ts";

export interface Dovecot extends AsyncDisposable {
  readonly port: number;
  /** The port for SMTP with STARTTLS; 0 without `submission`. */
  readonly submissionPort: number;
  readonly user: string;
  readonly password: string;
  /** The folder of the mails, into which a mail server can deliver. */
  readonly maildir: string;
  /** Puts a mail into the mailbox, as a mail server does. */
  deliver(mail: Uint8Array): Promise<void>;
  /** Returns the number of unread mails. */
  unread(): Promise<number>;
  /** Returns the number of flagged mails. */
  flagged(): Promise<number>;
}

const startMs = 30_000;
/**
 * User id that owns the mails, because Dovecot refuses to read mail as root. Every Debian has this account.
 */
const nobody = 65_534;

/** Makes Dovecot take tokens by XOAUTH2, and no password. */
export interface DovecotOAuth {
  readonly user: string;
  readonly introspectionUrl: string;
  /** The certificate (PEM) to trust at that address. */
  readonly authority: string;
  /** Makes `port` speak TLS. It needs `submission`, whose greeting shows that the server has started. */
  readonly tls?: { readonly key: string; readonly cert: string };
  /** Takes mail by SMTP too, checks its tokens at another address, and passes it to a server on loopback. */
  readonly submission?: { readonly introspectionUrl: string; readonly relayPort: number };
  /** The SASL mechanisms. Exchange Online offers XOAUTH2, which is the default; Gmail also offers OAUTHBEARER. */
  readonly mechanisms?: string;
}

const password = "correct-horse";

/** Returns the part of the configuration that says how users sign in. */
async function configureSignIn(directory: string, oauth: DovecotOAuth | undefined): Promise<string> {
  if (!oauth) return `passdb {\n  driver = static\n  args = password=${password}\n}`;
  await writeFile(join(directory, "authority.pem"), oauth.authority);
  const configure = async (protocol: string, introspectionUrl: string): Promise<string> => {
    const file = join(directory, `oauth2-${protocol}.conf`);
    await writeFile(
      file,
      `introspection_mode = post
introspection_url = ${introspectionUrl}
force_introspection = yes
active_attribute = active
active_value = true
tls_ca_cert_file = ${join(directory, "authority.pem")}
`,
    );
    return `protocol ${protocol} {\n  passdb {\n    driver = oauth2\n    args = ${file}\n  }\n}`;
  };
  return `auth_mechanisms = ${oauth.mechanisms ?? "xoauth2"}
auth_failure_delay = 0
passdb {
  driver = static
  deny = yes
  username_filter = nobody
}
${await configure("imap", oauth.introspectionUrl)}
${oauth.submission ? await configure("submission", oauth.submission.introspectionUrl) : ""}`;
}

/** Returns the part of the configuration that says which servers listen where. */
async function configureListeners(
  directory: string,
  { port, submissionPort }: Pick<Dovecot, "port" | "submissionPort">,
  { tls, submission }: Partial<DovecotOAuth> = {},
): Promise<string> {
  if (tls) await writeFile(join(directory, "tls.pem"), `${tls.key}\n${tls.cert}`);
  const imap = `${tls ? `ssl_cert = <${directory}/tls.pem\nssl_key = <${directory}/tls.pem` : "ssl = no"}
service imap-login {
  chroot =
  inet_listener imap {
    port = ${tls ? 0 : port}
  }
  inet_listener imaps {
    port = ${tls ? port : 0}
  }
}`;
  if (!submission) return `protocols = imap\n${imap}`;
  return `protocols = imap submission
hostname = mail.school.example
submission_relay_host = 127.0.0.1
submission_relay_port = ${submission.relayPort}
service submission-login {
  chroot =
  inet_listener submission {
    port = ${submissionPort}
  }
}
${imap}`;
}

export async function startDovecot(oauth?: DovecotOAuth): Promise<Dovecot> {
  const directory = await mkdtemp(join(tmpdir(), "quoin-dovecot-"));
  const port = await freePort();
  const submissionPort = oauth?.submission ? await freePort() : 0;
  const mails = join(directory, "mail");
  for (const folder of ["new", "cur", "tmp"]) await mkdir(join(mails, folder), { recursive: true });
  for (const folder of ["", "new", "cur", "tmp"]) await chown(join(mails, folder), nobody, nobody);
  const user = oauth?.user ?? "documents";
  // Dovecot's processes run as other users, who need access to the directory.
  await chmod(directory, 0o755);
  await writeFile(
    join(directory, "dovecot.conf"),
    `base_dir = ${join(directory, "run")}
state_dir = ${join(directory, "run")}
log_path = ${join(directory, "log")}
listen = 127.0.0.1
${await configureListeners(directory, { port, submissionPort }, oauth)}
disable_plaintext_auth = no
first_valid_uid = 0
first_valid_gid = 0
mail_location = maildir:${mails}
${await configureSignIn(directory, oauth)}
userdb {
  driver = static
  args = uid=${nobody} gid=${nobody} home=${directory}
}
service anvil {
  chroot =
  # Without this socket, a refused sign-in does not slow down the next ones.
  unix_listener anvil-auth-penalty {
    mode = 0
  }
}
service stats {
  chroot =
}
`,
  );
  const server = spawn(toolPath("dovecot") ?? "dovecot", ["-F", "-c", join(directory, "dovecot.conf")], {
    stdio: "ignore",
  });
  await waitForPort(submissionPort || port);
  let delivered = 0;
  return {
    port,
    submissionPort,
    user,
    password,
    maildir: mails,
    deliver: async (mail) => {
      const file = join(mails, "tmp", `${++delivered}.test.here`);
      await writeFile(file, mail);
      await chown(file, nobody, nobody);
      await rename(file, join(mails, "new", `${delivered}.test.here`));
    },
    // In a maildir, the flag "S" at the end of a file name marks a mail as read.
    unread: async () => {
      const names = [...(await readdir(join(mails, "new"))), ...(await readdir(join(mails, "cur")))];
      return names.filter((name) => !/:2,.*S/.test(name)).length;
    },
    flagged: async () => (await readdir(join(mails, "cur"))).filter((name) => /:2,.*F/.test(name)).length,
    [Symbol.asyncDispose]: async () => {
      await stopServer(server);
      await rm(directory, { recursive: true, force: true });
    },
  };
}

async function waitForPort(port: number): Promise<void> {
  const until = systemClock.monotonic() + startMs;
  while (!(await isOpen(port))) {
    if (systemClock.monotonic() > until) throw new DeadlineError("dovecot does not answer");
    await systemClock.sleep(50);
  }
}

const isOpen = (port: number): Promise<boolean> =>
  new Promise((resolve) => {
    const socket = connect(port, "127.0.0.1");
    socket.once("data", () => resolve(true));
    socket.once("error", () => resolve(false));
    socket.once("close", () => resolve(false));
    socket.once("data", () => socket.destroy());
  });

const stopServer = (server: ChildProcess): Promise<void> =>
  new Promise((resolve) => {
    if (server.exitCode !== null || server.signalCode !== null) return resolve();
    server.once("exit", () => resolve());
    server.kill("SIGTERM");
  });
