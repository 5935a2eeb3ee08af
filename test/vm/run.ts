// `npm run test:vm [-- --cuts 20 --pictures --guide] [IMAGE]`: boots the image in a virtual machine and acts
// as its first administrator. It creates the administrator's account, taps a card, prints, inserts a coin,
// installs good and bad updates, and cuts the power while users print. `--guide` follows the manual's quick
// guide instead, timing each step. `--keep` keeps the machine's folder, and `--kept FOLDER --steps card,coin`
// runs single steps on such a folder. `--key stick` and `--key disk` test a computer without a TPM, and say
// where its disk key is stored. Two steps run only if `--steps` names them: `vlan` waits for a network change
// to be rolled back, and `rollout` updates the box as a cluster. `--arch arm64` emulates an ARM board.
// `--memory 1024` gives the machine so many MiB, and runs the heavy morning instead of the usual steps.
// The last steps each start a PC of their own, so `--steps` can name them alone: `install` goes from a USB stick
// to the inner disk and shuts down, and `nvme`, `sata`, `sd`, `pvscsi` and `mptsas` start from that controller.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdir, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { parseArgs } from "node:util";
import { parseArchitecture } from "#image/architectures.ts";
import { endFailuresWithSentence } from "#image/build-command.ts";
import { systemClock as clock } from "#runtime/clock.ts";
import { checkListOf } from "#test/image/cyclonedx-schema.ts";
import { screenshotFolder } from "#test/setup/pictures.ts";
import { runMorning } from "#tools/bench/morning/morning.ts";
import { backUpToStick } from "./backup-stick.ts";
import { RemoteBox } from "./box.ts";
import { coinAdapter, openCoinLine } from "./coins.ts";
import { startFrom } from "./controllers.ts";
import { cutPower } from "./cuts.ts";
import { moveDisk, otherKey, testWithoutTpm } from "./disk.ts";
import { printEncrypted } from "./encrypted-printing.ts";
import { guest } from "./guest.ts";
import { followGuide } from "./guide.ts";
import { installFromStick } from "./installation.ts";
import { plugAcmReader, plugPrinter } from "./late-devices.ts";
import { hostAddress, Machine, makeDisk, makeStick } from "./machine.ts";
import { findNamesWithoutDhcp, findSiteNames, takeControllerTime } from "./names.ts";
import { tryPcscReader } from "./pcsc-reader.ts";
import { takeFirstPage, takeUpdates } from "./pictures.ts";
import { prepareHost } from "./prerequisites.ts";
import { rerunInPrivateNetwork, serveNames } from "./private-network.ts";
import { recoverByStick } from "./recovery.ts";
import {
  checkKeysAreHidden,
  checkVlanRollback,
  claim,
  completeFirstBoot,
  furnishVmBox,
  insertCoin,
  keyboardReader,
  printWithCard,
  type Site,
  sendWord,
  setNetwork,
  signInToKeptMachine,
  stickCode,
  stickLabel,
  touchScreen,
} from "./site.ts";
import { checkUpdateSize, tryUpdates, updateCluster } from "./updates.ts";

const root = join(import.meta.dirname, "../..");
endFailuresWithSentence();
const { values, positionals } = parseArgs({
  options: {
    arch: { type: "string", default: "amd64" },
    cuts: { type: "string", default: "2" },
    pictures: { type: "boolean" },
    guide: { type: "boolean" },
    key: { type: "string" },
    keep: { type: "boolean" },
    kept: { type: "string" },
    memory: { type: "string" },
    steps: { type: "string" },
  },
  allowPositionals: true,
});
const { debian } = parseArchitecture(values.arch);
const wantedKeyPlace = values.key ?? (guest.hasTpm ? undefined : "disk");
const keyPlace = (["stick", "disk"] as const).find((each) => each === wantedKeyPlace);
if (keyPlace !== wantedKeyPlace) throw new Error("--key is stick or disk");
if (!/^\d+$/.test(values.cuts)) throw new Error("--cuts is a whole number");
if (!/^\d+$/.test(values.memory ?? "0")) throw new Error("--memory is a whole number of MiB");
const image = prepareHost(positionals[0], { usesBrowser: Boolean(values.guide || values.pictures) });
rerunInPrivateNetwork();
serveNames({
  "dc01.school.local": hostAddress,
  "files.town.local": hostAddress,
  "www.school.example": hostAddress,
});
const folder = values.kept ?? (await mkdtemp(join(tmpdir(), "quoin-vm-")));
const startedAt = clock.monotonic();
const formatSecondsSince = (since: number): string => ((clock.monotonic() - since) / 1000).toFixed(0);
const machines: Machine[] = [];
const processorSeconds = (): string =>
  machines.reduce((sum, each) => sum + each.processorSeconds(), 0).toFixed(0);
/** Logs a line with the elapsed time and the CPU time of all machines. */
const say = (text: string): void =>
  console.log(
    `${formatSecondsSince(startedAt).padStart(4)} s, ${processorSeconds().padStart(4)} s of processor: ${text}`,
  );

/** Fixed ports are safe, because the test has its own network namespace. */
const ports = { http: 8080, https: 8443, ipp: 8631, printer: 8632 };

/** Starts a fake printer on this host, so that its paper log survives the machine's power cuts. */
async function startPrinter(): Promise<{ readonly paper: string; stop(): void }> {
  const paper = join(folder, "paper");
  const options = ["--paper", paper, "--port", String(ports.printer)];
  const child = spawn(process.execPath, [join(root, "test/fakes/printers/printer-main.ts"), ...options], {
    stdio: ["pipe", "pipe", 2],
  });
  await once(createInterface({ input: child.stdout as NodeJS.ReadableStream }), "line");
  return { paper, stop: () => void child.kill() };
}

await mkdir(screenshotFolder, { recursive: true });
if (values.kept === undefined) await makeDisk({ folder, image });
const printer = await startPrinter();
await makeStick({
  folder,
  label: stickLabel,
  name: "quoin.yaml",
  text: `code: ${stickCode}\nsettings:\n  language: en\n`,
});
const coins = await openCoinLine(folder);
const keyStick =
  keyPlace === "stick"
    ? await makeStick({ folder, label: "QUOIN-KEY", name: "quoin.key", text: otherKey })
    : [];
const devices = [...coins.devices, ...keyStick];
const plugged = new Set(values.kept === undefined ? [] : [keyboardReader, coinAdapter]);
if (image.endsWith("-touch.img")) plugged.add("usb-tablet,bus=xhci.0");
const start = async (more: readonly string[] = []): Promise<Machine> => {
  const machine = await Machine.start(
    {
      folder,
      devices: [...devices, ...more],
      plugged,
      memory: values.memory,
      hasTpm: keyPlace === undefined,
    },
    ports,
  );
  machines.push(machine);
  return machine;
};
const box = new RemoteBox(ports.https);
const site: Site = {
  machine: await start(),
  start,
  changeComputer: async (parts) => {
    await site.machine.cutPower();
    site.machine = await Machine.start({ ...parts, plugged: new Set(), hasTpm: true }, ports);
    machines.push(site.machine);
    return site.machine;
  },
  box,
  ports,
  coins: coins.machine,
  folder,
  printerPort: ports.printer,
  paper: printer.paper,
  say,
  missedBounds: [],
  image,
};

type Steps = Readonly<Record<string, (on: Site) => Promise<void>>>;

const usualSteps: Steps = {
  components: async () => {
    const { length } = await checkListOf(image, [`linux-image-${debian}`, "shim-signed"]);
    say(`the image's ${length} components are valid CycloneDX`);
  },
  size: checkUpdateSize,
  first: completeFirstBoot,
  claim,
  names: findSiteNames,
  time: takeControllerTime,
  recovery: recoverByStick,
  backup: backUpToStick,
  keys: checkKeysAreHidden,
  furnish: furnishVmBox,
  ipps: printEncrypted,
  ...(image.endsWith("-touch.img") ? { touch: touchScreen } : {}),
  ...(image.endsWith("-office.img") ? { office: sendWord } : {}),
  card: printWithCard,
  coin: insertCoin,
  pcsc: tryPcscReader,
  acm: plugAcmReader,
  cable: plugPrinter,
  updates: tryUpdates,
  cuts: (on: Site) => cutPower(on, Number(values.cuts)),
  disk: (on: Site) => moveDisk(on, Number(values.cuts)),
  network: async (on) => {
    await setNetwork(on);
    await findNamesWithoutDhcp(on);
  },
  morning: async (on) => void (await runMorning({ ...on, host: hostAddress })),
  rollout: updateCluster,
  vlan: checkVlanRollback,
};

const steps: Steps =
  keyPlace === undefined
    ? usualSteps
    : { ...usualSteps, disk: (on) => testWithoutTpm(on, keyPlace, Number(values.cuts)) };
const pcSteps: Steps = {
  install: (on) => installFromStick(on, values.pictures === true),
  nvme: (on) => startFrom(on, "nvme"),
  sata: (on) => startFrom(on, "sata"),
  sd: (on) => startFrom(on, "sd"),
  pvscsi: (on) => startFrom(on, "pvscsi"),
  mptsas: (on) => startFrom(on, "mptsas"),
};
const allNames = Object.keys(debian === "amd64" ? { ...steps, ...pcSteps } : steps);
const usualNames =
  values.key === undefined
    ? allNames.filter((name) => !["vlan", "rollout", "morning"].includes(name))
    : ["first", "claim", "furnish", "disk"];

async function useBox(): Promise<void> {
  const names = values.steps?.split(",") ?? (values.memory ? ["first", "claim", "morning"] : usualNames);
  const unknown = names.find((name) => !allNames.includes(name));
  if (unknown !== undefined) throw new Error(`there is no step ${unknown}: ${allNames.join(", ")}`);
  if (values.kept !== undefined) await signInToKeptMachine(site);
  for (const name of names) {
    await steps[name]?.(site);
    if (values.pictures && name === "first") await takeFirstPage(site);
  }
  if (values.pictures && names.some((name) => name in steps)) await takeUpdates(site);
  for (const name of names) await pcSteps[name]?.(site);
}

try {
  await (values.guide ? followGuide(site) : useBox());
  const missed = site.missedBounds.join("; ");
  say(missed === "" ? "everything works" : `every step works, but a bound is missed: ${missed}`);
  if (missed !== "") process.exitCode = 1;
} catch (error) {
  console.log((await site.machine.console()).slice(-6000));
  console.error(error);
  process.exitCode = 1;
} finally {
  await site.machine.cutPower();
  printer.stop();
  coins.stop();
  if (values.keep || values.kept !== undefined) console.log(`the machine is kept in ${folder}`);
  else await rm(folder, { recursive: true });
}
// A step that failed may have left its polls running.
process.exit();
