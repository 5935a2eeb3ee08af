// Boots an image in QEMU, without KVM and with Secure Boot. Its network reaches only the test's loopback
// (private-network.ts).
import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import { copyFile, mkdir, readFile, rm, truncate, writeFile } from "node:fs/promises";
import { connect, type Socket } from "node:net";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { bootStartMiB } from "#image/disk/partitions.ts";
import { systemClock as clock } from "#runtime/clock.ts";
import { formatGrubEnvironment } from "#update-format/boot-choice.ts";
import { guest } from "./guest.ts";

/** Offset of the boot partition in the image, in mtools syntax. */
const bootPartition = `@@${bootStartMiB[guest.architecture.debian]}M`;
/** Address at which the virtual machine reaches this host's loopback. */
export const hostAddress = "10.0.2.2";

export interface MachineParts {
  /** Folder for the machine's disk, firmware variables and logs. */
  readonly folder: string;
  /** QEMU options that attach the disks. By default the folder's `disk.img` is attached by virtio. */
  readonly disks?: readonly string[];
  /** Extra QEMU options that attach devices. */
  readonly devices?: readonly string[];
  /** The USB devices that are plugged in, as QEMU names them. `plug` adds to them, for all later starts. */
  readonly plugged: Set<string>;
  readonly hasTpm: boolean;
  /** In MiB. */
  readonly memory?: string | undefined;
}

interface Disk {
  readonly folder: string;
  readonly image: string;
  readonly bytes?: number;
  readonly kernelArguments?: string;
}

/**
 * Creates a larger disk from the 2 GB image. The first boot sets up the remaining space, as on a real disk.
 */
export async function makeDisk({
  folder,
  image,
  bytes = 12 * 2 ** 30,
  kernelArguments = "",
}: Disk): Promise<void> {
  await mkdir(folder, { recursive: true });
  const base = join(folder, "disk.img");
  execFileSync("cp", ["--sparse=always", image, base]);
  await truncate(base, bytes);
  const words = new Map([
    ["slot", "a"],
    [
      "arguments",
      `console=${guest.serialPort} systemd.journald.forward_to_console=1 mitigations=off ${kernelArguments}`,
    ],
  ]);
  await writeFile(join(folder, "grubenv"), formatGrubEnvironment(words));
  execFileSync("mcopy", [
    "-o",
    "-i",
    `${base}${bootPartition}`,
    join(folder, "grubenv"),
    "::EFI/debian/grubenv",
  ]);
  await copyFile(guest.variables, join(folder, "variables.fd"));
}

interface Stick {
  readonly folder: string;
  readonly label: string;
  /** Name of the stick's only file. */
  readonly name: string;
  readonly text: string;
}

/** Creates a USB stick image, and returns the QEMU options that have it plugged in from power-on. */
export async function makeStick({ folder, label, name, text }: Stick): Promise<readonly string[]> {
  const stick = join(folder, `${label}.img`);
  const file = join(folder, name);
  await writeFile(stick, "");
  await truncate(stick, 16 * 2 ** 20);
  await writeFile(file, text);
  execFileSync("mkfs.vfat", ["-n", label, stick], { stdio: "ignore" });
  execFileSync("mcopy", ["-i", stick, file, `::${name}`]);
  return [
    "-drive",
    `if=none,id=${label},format=raw,file=${stick}`,
    "-device",
    `usb-storage,drive=${label},bus=xhci.0`,
  ];
}

const runningChildren = new Set<ChildProcess>();
process.once("exit", () => {
  for (const child of runningChildren) child.kill("SIGKILL");
});

function endWithTest(child: ChildProcess): void {
  runningChildren.add(child);
  child.once("exit", () => runningChildren.delete(child));
}

/**
 * Starts the machine's software TPM and returns its socket. The TPM stops with the machine, but its secrets
 * persist.
 */
async function startTpm(folder: string): Promise<string> {
  const state = join(folder, "tpm");
  const socket = join(folder, "tpm-socket");
  if (!existsSync(state)) {
    await mkdir(state);
    // Enable only the TPM's SHA-256 PCR bank, as on retail computers. Each further bank makes the emulated
    // firmware hash the whole system again.
    execFileSync("swtpm_setup", ["--tpm2", "--tpm-state", state, "--pcr-banks", "sha256"], {
      stdio: ["ignore", "ignore", 2],
    });
  }
  await rm(socket, { force: true });
  const options = [
    "--tpm2",
    "--tpmstate",
    `dir=${state}`,
    "--ctrl",
    `type=unixio,path=${socket}`,
    "--terminate",
  ];
  const child = spawn("swtpm", ["socket", ...options], { stdio: ["ignore", "inherit", "inherit"] });
  endWithTest(child);
  while (!existsSync(socket)) await clock.sleep(50);
  return socket;
}

interface PoweredOn extends Omit<MachineParts, "devices"> {
  readonly options: readonly string[];
}

async function powerOn({
  folder,
  options,
  hasTpm,
  plugged,
}: PoweredOn): Promise<{ readonly child: ChildProcess; readonly monitor: Monitor }> {
  const socket = join(folder, "monitor");
  await rm(socket, { force: true });
  const chip = ["-tpmdev", "emulator,id=tpm,chardev=tpm", "-device", "tpm-crb,tpmdev=tpm"];
  const more = hasTpm ? ["-chardev", `socket,id=tpm,path=${await startTpm(folder)}`, ...chip] : [];
  const child = spawn(
    guest.emulator,
    [
      ...options,
      ...more,
      ...[...plugged].flatMap((each) => ["-device", each]),
      "-qmp",
      `unix:${socket},server=on,wait=off`,
    ],
    {
      stdio: ["ignore", "inherit", "inherit"],
    },
  );
  endWithTest(child);
  // Nothing awaits the machine itself, so end the test here instead of letting its polls time out.
  child.once("exit", (code) => {
    if (code) throw new Error(`QEMU ended with code ${code}, for the reason above`);
  });
  return { child, monitor: await Monitor.open(socket) };
}

export class Machine {
  readonly #folder: string;
  readonly #parts: PoweredOn;
  #child: ChildProcess;
  #monitor: Monitor;
  readonly startedAt = clock.monotonic();
  /** The system has switched the machine off. */
  isShutDown = false;
  /** CPU seconds of earlier boots (`before`), and of this boot at the last reading (`now`). */
  #processorSeconds = { before: 0, now: 0 };

  private constructor(parts: PoweredOn, on: { readonly child: ChildProcess; readonly monitor: Monitor }) {
    this.#folder = parts.folder;
    this.#parts = parts;
    this.#child = on.child;
    this.#monitor = on.monitor;
    void this.#restart();
  }

  static async start(
    { folder, disks, devices = [], memory = "1024", hasTpm, plugged }: MachineParts,
    ports: { readonly http: number; readonly https: number; readonly ipp: number },
  ): Promise<Machine> {
    const options = [
      // -nodefaults omits the empty CD drive, which the system would wait for.
      "-nodefaults",
      ...guest.options,
      "-accel",
      "tcg,thread=multi",
      "-smp",
      // Two emulated processors on one real one would spin, waiting for each other.
      String(Math.min(2, availableParallelism())),
      "-m",
      memory,
      "-drive",
      `if=pflash,unit=0,format=raw,readonly=on,file=${guest.firmware}`,
      "-drive",
      `if=pflash,unit=1,format=raw,file=${join(folder, "variables.fd")}`,
      ...(disks ? [] : ["-drive", `if=virtio,format=raw,cache=unsafe,file=${join(folder, "disk.img")}`]),
      "-netdev",
      `user,id=net,domainname=school.local,hostfwd=tcp:127.0.0.1:${ports.http}-:80,hostfwd=tcp:127.0.0.1:${ports.https}-:443,hostfwd=tcp:127.0.0.1:${ports.ipp}-:631`,
      "-device",
      "virtio-net-pci,netdev=net,romfile=",
      "-device",
      "qemu-xhci,id=xhci,p2=8",
      "-device",
      "i6300esb",
      "-display",
      "none",
      "-serial",
      `file:${join(folder, "console.log")}`,
      "-no-reboot",
      ...(disks ?? []),
      ...devices,
    ];
    const parts = { folder, options, hasTpm, plugged };
    return new Machine(parts, await powerOn(parts));
  }

  /**
   * Power-cycles the machine when its system reboots, because the emulated firmware takes a minute longer on
   * a warm reboot.
   */
  async #restart(): Promise<void> {
    while ((await once(this.#child, "exit"))[0] === 0) {
      this.isShutDown = (await this.#monitor.endReason) === "guest-shutdown";
      if (this.isShutDown) return;
      this.#processorSeconds = { before: this.#processorSeconds.before + this.#processorSeconds.now, now: 0 };
      const { child, monitor } = await powerOn(this.#parts);
      this.#child = child;
      this.#monitor = monitor;
    }
  }

  /** Returns the host CPU time that the machine has used, which does not depend on the host's load. */
  processorSeconds(): number {
    if (this.#child.exitCode === null && this.#child.signalCode === null) {
      const [, words = ""] = readFileSync(`/proc/${this.#child.pid}/stat`, "latin1").split(") ");
      const [user = 0, system = 0] = words.split(" ").slice(11, 13).map(Number);
      this.#processorSeconds.now = (user + system) / 100;
    }
    return this.#processorSeconds.before + this.#processorSeconds.now;
  }

  /** Returns the serial console's output since the machine started. */
  console(): Promise<string> {
    return readFile(join(this.#folder, "console.log"), "utf8").catch(() => "");
  }

  /** Waits until the console output matches, and returns the match. */
  async waitForConsole(pattern: RegExp, withinMs: number): Promise<RegExpExecArray> {
    const until = clock.monotonic() + withinMs;
    for (;;) {
      const found = pattern.exec(await this.console());
      if (found) return found;
      if (clock.monotonic() > until || this.#child.exitCode !== null)
        throw new Error(`the console did not show ${pattern}:\n${(await this.console()).slice(-3000)}`);
      await clock.sleep(500);
    }
  }

  /** Types on the attached USB keyboard. */
  async type(text: string): Promise<void> {
    for (const key of text) {
      await this.#monitor.ask("send-key", {
        keys: [{ type: "qcode", data: key === "\n" ? "ret" : key }],
        "hold-time": 40,
      });
      await clock.sleep(120);
    }
  }

  /** Touches the screen; x and y are fractions of its width and height. */
  async touch(x: number, y: number): Promise<void> {
    const at = (axis: "x" | "y", part: number) => ({
      type: "abs",
      data: { axis, value: Math.round(part * 0x7fff) },
    });
    await this.#monitor.ask("input-send-event", { events: [at("x", x), at("y", y)] });
    for (const down of [true, false]) {
      await this.#monitor.ask("input-send-event", {
        events: [{ type: "btn", data: { button: "left", down } }],
      });
      await clock.sleep(150);
    }
  }

  async picture(file: string): Promise<void> {
    await this.#monitor.ask("screendump", { filename: file, format: "png" });
  }

  /** Returns a screenshot of the monitor. */
  async screen(): Promise<Buffer> {
    const file = join(this.#folder, "screen.png");
    await this.picture(file);
    return readFile(file);
  }

  /** Starts recording all network frames into a pcap file. */
  async recordCable(file: string): Promise<void> {
    await this.#monitor.ask("object-add", { "qom-type": "filter-dump", id: "cable", netdev: "net", file });
  }

  /** Plugs in a device, unless it is plugged in already. */
  async plug(device: string): Promise<void> {
    if (this.#parts.plugged.has(device)) return;
    const complaint = await this.#monitor.ask("human-monitor-command", {
      "command-line": `device_add ${device}`,
    });
    if (complaint) throw new Error(`${device}: ${complaint}`);
    this.#parts.plugged.add(device);
  }

  /** Plugs in a stick of `makeStick`. Its label is its id. */
  async plugStick(label: string): Promise<void> {
    const file = { driver: "file", filename: join(this.#folder, `${label}.img`) };
    await this.#monitor.ask("blockdev-add", { driver: "raw", "node-name": label, file });
    await this.#monitor.ask("device_add", { driver: "usb-storage", id: label, drive: label, bus: "xhci.0" });
  }

  async pull(id: string): Promise<void> {
    await this.#monitor.ask("device_del", { id });
  }

  /** Adds a device that another program plays through a socket, and returns the socket's path. */
  async #addPlayedDevice(driver: string, id: string): Promise<string> {
    const path = join(this.#folder, id);
    await rm(path, { force: true });
    const data = { addr: { type: "unix", data: { path } }, server: true, wait: false };
    await this.#monitor.ask("chardev-add", { id, backend: { type: "socket", data } });
    await this.#monitor.ask("device_add", { driver, chardev: id });
    return path;
  }

  /** Returns a socket for `redirectUsb`. */
  openUsbSocket(id: string): Promise<string> {
    return this.#addPlayedDevice("usb-redir", id);
  }

  /** Plugs in a USB CCID reader with the id `ccid`, and returns the socket that simulates its card. */
  async plugCardReader(): Promise<string> {
    await this.#monitor.ask("device_add", { driver: "usb-ccid", id: "ccid", bus: "xhci.0" });
    return this.#addPlayedDevice("ccid-card-passthru", "card");
  }

  async pressPowerButton(): Promise<void> {
    await this.#monitor.ask("system_powerdown", {});
  }

  /** Kills the machine, as a power cut would. */
  async cutPower(): Promise<void> {
    const isOn = this.#child.exitCode === null && this.#child.signalCode === null;
    const gone = isOn ? once(this.#child, "exit") : undefined;
    this.processorSeconds();
    this.#child.kill("SIGKILL");
    await gone;
  }
}

interface Answer {
  readonly return?: unknown;
  readonly error?: { readonly desc: string };
  readonly event?: string;
  readonly data?: { readonly reason?: string };
}

/** Client for QMP, QEMU's JSON-lines control protocol. */
class Monitor {
  readonly #socket: Socket;
  readonly #answers: ((answer: Answer) => void)[] = [];
  /** Resolves when QEMU ends, with the reason that it gave. */
  readonly endReason: Promise<string | undefined>;

  private constructor(socket: Socket) {
    this.#socket = socket;
    const lines = createInterface({ input: socket });
    let reason: string | undefined;
    this.endReason = new Promise((resolve) => socket.once("close", () => resolve(reason)));
    lines.on("line", (line) => {
      const message = JSON.parse(line) as Answer;
      if (message.event === "SHUTDOWN") reason = message.data?.reason;
      if ("return" in message || "error" in message) this.#answers.shift()?.(message);
    });
    // Ignore errors, because a power cut ends the connection abruptly.
    lines.on("error", () => undefined);
  }

  static async open(path: string): Promise<Monitor> {
    for (let tries = 0; ; tries++) {
      const socket = connect(path);
      const isOpen = await once(socket, "connect").then(
        () => true,
        () => false,
      );
      if (!isOpen && tries > 100) throw new Error("QEMU did not start");
      if (!isOpen) {
        await clock.sleep(100);
        continue;
      }
      socket.on("error", () => undefined);
      const monitor = new Monitor(socket);
      await monitor.ask("qmp_capabilities", {});
      return monitor;
    }
  }

  ask(command: string, given: object): Promise<unknown> {
    return new Promise((resolve, reject) => {
      this.#answers.push(({ return: answer, error }) =>
        error ? reject(new Error(`${command}: ${error.desc}`)) : resolve(answer),
      );
      this.#socket.write(`${JSON.stringify({ execute: command, arguments: given })}\n`);
    });
  }
}
