// Starts CUPS's sample printer, ippeveprinter, with the private D-Bus and Avahi that it needs, on loopback
// until the test ends. Needs root and the Debian packages cups-ipp-utils, dbus, avahi-daemon and util-linux
// (unshare hides Avahi's fixed pid file from other runs).
import { type ChildProcess, spawn, spawnSync } from "node:child_process";
import { chmod, mkdtemp, rm, writeFile } from "node:fs/promises";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { DeadlineError } from "#test/runner/deadline.ts";
import { isQuickRun, leaveForRest } from "#test/runner/quick.ts";
import { freePort } from "../free-port.ts";

/** Returns why ippeveprinter cannot run on this machine, for a test's `skip` option, or false if it can. */
export function noIppeveprinter(): string | false {
  if (isQuickRun) return leaveForRest();
  const missing = ["ippeveprinter", "dbus-daemon", "avahi-daemon", "unshare"].filter(
    (program) => spawnSync("sh", ["-c", `command -v ${program}`]).status !== 0,
  );
  if (missing.length > 0)
    return `${missing.join(", ")} missing: apt-get install cups-ipp-utils dbus avahi-daemon util-linux`;
  return process.getuid?.() === 0 ? false : "a private Avahi needs root";
}

export interface Ippeveprinter {
  readonly uri: string;
  /** Folder with the documents that the printer received. */
  readonly spool: string;
  close(): Promise<void>;
}

export const busConfig = (
  address: string,
): string => `<!DOCTYPE busconfig PUBLIC "-//freedesktop//DTD D-Bus Bus Configuration 1.0//EN"
 "http://www.freedesktop.org/standards/dbus/1.0/busconfig.dtd">
<busconfig><type>system</type><listen>${address}</listen><auth>EXTERNAL</auth><policy context="default">
<allow user="*"/><allow own="*"/><allow send_destination="*" eavesdrop="true"/><allow eavesdrop="true"/></policy></busconfig>`;

/**
 * Gives Avahi a unique host name and publishes no addresses, because several Avahis on one loopback would
 * otherwise conflict forever.
 */
const avahiConfig = `[server]
host-name=quoin-test-${process.pid}
use-ipv4=yes
use-ipv6=no
allow-interfaces=lo
[wide-area]
enable-wide-area=no
[publish]
publish-hinfo=no
publish-workstation=no
publish-addresses=no
`;

const a4In = (tray: string, paperType: string): string =>
  `{ MEMBER collection media-size { MEMBER integer x-dimension 21000 MEMBER integer y-dimension 29700 } MEMBER keyword media-source ${tray} MEMBER keyword media-type ${paperType} }`;

/**
 * Attributes of a colour printer with three trays, letterhead in the second, and a finisher that staples,
 * punches and folds.
 */
export const finisherAttributes = `ATTR text printer-make-and-model "Example Finisher"
ATTR mimeMediaType document-format-supported application/pdf
ATTR boolean color-supported true
ATTR keyword print-color-mode-supported auto,monochrome,color
ATTR rangeOfInteger copies-supported 1-999
ATTR keyword sides-supported one-sided,two-sided-long-edge,two-sided-short-edge
ATTR keyword media-supported iso_a4_210x297mm
ATTR keyword media-default iso_a4_210x297mm
ATTR keyword media-ready iso_a4_210x297mm
ATTR collection media-size-supported { MEMBER integer x-dimension 21000 MEMBER integer y-dimension 29700 }
ATTR keyword media-col-supported media-size,media-source,media-type
ATTR collection media-col-ready ${a4In("tray-1", "stationery")},${a4In("tray-2", "stationery-letterhead")}
ATTR keyword media-source-supported auto,tray-1,tray-2,by-pass-tray
ATTR keyword media-type-supported stationery,stationery-letterhead,cardstock,labels
ATTR keyword output-bin-supported face-down,stacker-1
ATTR enum finishings-supported 3,8,20,28,74,93,96
ATTR enum orientation-requested-supported 3,4,5,6
ATTR keyword print-scaling-supported auto,auto-fit,fit,fill,none
ATTR keyword multiple-document-handling-supported separate-documents-collated-copies,separate-documents-uncollated-copies
`;

/**
 * Starts the printer. `command` is the text of a shell script that gets each document's path; its `ATTR:
 * name=value` lines on stderr set job attributes. The default, /bin/true, prints at once and counts nothing.
 * `attributes` describes the whole printer in ipptoolfile(5) syntax, instead of `formats` and `duplex`.
 */
export async function startIppeveprinter(
  options: { command?: string; formats?: readonly string[]; duplex?: boolean; attributes?: string } = {},
): Promise<Ippeveprinter> {
  const directory = await mkdtemp(path.join(tmpdir(), "quoin-ippeve-"));
  const children: ChildProcess[] = [];
  const address = `unix:path=${path.join(directory, "bus")}`;
  const env = { ...process.env, DBUS_SYSTEM_BUS_ADDRESS: address };
  const run = (program: string, args: readonly string[], ready: string): Promise<void> => {
    const child = spawn(program, args, { env, stdio: ["ignore", "pipe", "pipe"] });
    children.push(child);
    return new Promise((resolve, reject) => {
      let output = "";
      const onOutput = (chunk: Buffer): void => {
        output += String(chunk).slice(0, 10_000 - output.length);
        if (output.includes(ready)) resolve();
      };
      child.stdout.on("data", onOutput);
      child.stderr.on("data", onOutput);
      child.once("error", reject);
      child.once("exit", (code) => reject(new Error(`${program} ended with ${code}: ${output}`)));
      if (ready === "") resolve();
    });
  };
  const close = async (): Promise<void> => {
    for (const child of children.reverse()) {
      if (child.exitCode !== null || child.signalCode !== null) continue;
      child.kill("SIGKILL");
      await new Promise((resolve) => child.once("exit", resolve));
    }
    await rm(directory, { recursive: true, force: true });
  };
  try {
    const file = async (name: string, text: string): Promise<string> => {
      await writeFile(path.join(directory, name), text);
      return path.join(directory, name);
    };
    await run(
      "dbus-daemon",
      [
        `--config-file=${await file("bus.conf", busConfig(address))}`,
        "--nofork",
        "--nopidfile",
        "--print-address=1",
      ],
      "unix:",
    );
    const avahi = `mkdir -p /run/avahi-daemon && mount -t tmpfs none /run/avahi-daemon && exec avahi-daemon -f ${await file("avahi.conf", avahiConfig)} --no-drop-root --no-chroot --no-rlimits`;
    await run("unshare", ["-m", "sh", "-c", avahi], "Server startup complete");
    const spool = await mkdtemp(path.join(directory, "spool-"));
    const port = await freePort();
    const command =
      options.command === undefined ? "/bin/true" : await file("command", `#!/bin/sh\n${options.command}\n`);
    if (options.command !== undefined) await chmod(command, 0o755);
    const formats = (options.formats ?? ["application/pdf"]).join(",");
    const description =
      options.attributes === undefined
        ? ["-f", formats, ...(options.duplex ? ["-2"] : [])]
        : ["-a", await file("attributes.conf", options.attributes)];
    // The printer's name includes the port, so that concurrent runs do not announce the same name.
    const started = run(
      "ippeveprinter",
      [
        "-k",
        "-c",
        command,
        "-d",
        spool,
        "-K",
        directory,
        "-p",
        String(port),
        ...description,
        `Quoin test ${port}`,
      ],
      "",
    );
    await Promise.race([
      started.then(() => waitForPort(port)),
      new Promise((_, reject) =>
        children.at(-1)?.once("exit", () => reject(new Error("ippeveprinter ended"))),
      ),
    ]);
    return { uri: `ipp://localhost:${port}/ipp/print`, spool, close };
  } catch (error) {
    await close();
    throw error;
  }
}

/** Polls the port, because ippeveprinter does not report when it is ready. */
async function waitForPort(port: number): Promise<void> {
  for (let tries = 0; tries < 200; tries++) {
    const open = await new Promise<boolean>((resolve) => {
      const socket = connect(port, "localhost", () => resolve(true)).on("error", () => resolve(false));
      socket.once("connect", () => socket.destroy());
    });
    if (open) return;
    await sleep(50);
  }
  throw new DeadlineError(`nothing listens on port ${port}`);
}
