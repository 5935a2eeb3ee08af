// Describes the computer that QEMU emulates, as `--arch` chooses it. Its firmware has Microsoft's keys enrolled,
// as on retail machines.
import { parseArgs } from "node:util";
import { parseArchitecture } from "#image/architectures.ts";

const pc = {
  architecture: parseArchitecture("amd64"),
  packages: ["ovmf", "qemu-system-x86"],
  emulator: "qemu-system-x86_64",
  // Nehalem is the emulated CPU that boots fastest.
  options: [
    "-machine",
    "q35,smm=on,i8042=off",
    "-cpu",
    "Nehalem",
    "-global",
    "driver=cfi.pflash01,property=secure,value=on",
    "-vga",
    "std",
  ],
  firmware: "/usr/share/OVMF/OVMF_CODE_4M.ms.fd",
  variables: "/usr/share/OVMF/OVMF_VARS_4M.ms.fd",
  serialPort: "ttyS0",
  hasTpm: true,
  deadlineFactor: 1,
};

const board: typeof pc = {
  architecture: parseArchitecture("arm64"),
  packages: ["qemu-efi-aarch64", "qemu-system-arm"],
  emulator: "qemu-system-aarch64",
  // The processor of a Raspberry Pi 4, and a monitor that only the firmware sets up.
  options: ["-machine", "virt", "-cpu", "cortex-a72", "-device", "ramfb"],
  firmware: "/usr/share/AAVMF/AAVMF_CODE.ms.fd",
  variables: "/usr/share/AAVMF/AAVMF_VARS.ms.fd",
  serialPort: "ttyAMA0",
  // Like most boards. Debian's arm64 kernel has no driver for QEMU's TPM.
  hasTpm: false,
  deadlineFactor: 2,
};

// Read here, because deadlines are constants of other modules. run.ts refuses wrong options.
const options = { arch: { type: "string" }, memory: { type: "string" } } as const;
const { arch, memory } = parseArgs({ options, strict: false }).values;
export const guest = arch === "arm64" ? board : pc;

/** Turns a deadline for the emulated PC into one for this guest. In the heavy morning, work also waits for its turn. */
export const scaleDeadline = (ms: number): number => ms * guest.deadlineFactor * (memory ? 2 : 1);
