// Starts the image from each kind of disk controller that QEMU has, as far as the mounted data partition.
import { execFileSync } from "node:child_process";
import { randomUUID } from "node:crypto";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { makeDisk } from "./machine.ts";
import { type Site, vmTimeoutMs } from "./site.ts";

/** QEMU's devices for a drive. The firmware may have no driver for a controller that `needsHelper`. */
export const controllers = {
  usb: { devices: (drive: string) => [`usb-storage,drive=${drive},bus=xhci.0`] },
  nvme: { devices: (drive: string) => [`nvme,drive=${drive},serial=${drive}`] },
  sata: { devices: (drive: string) => [`ide-hd,drive=${drive},bus=ide.0`] },
  sd: { devices: (drive: string) => ["sdhci-pci", `sd-card,drive=${drive}`], needsHelper: true },
  pvscsi: { devices: (drive: string) => ["pvscsi", `scsi-hd,drive=${drive}`], needsHelper: true },
  // Linux leaves out a SAS disk that has no address.
  mptsas: {
    devices: (drive: string) => ["mptsas1068", `scsi-hd,drive=${drive},wwn=0x5000c50015ea71ac`],
    needsHelper: true,
  },
};

/** Returns the QEMU options that attach the file `DRIVE.img` of a folder. */
export const attach = (
  folder: string,
  drive: string,
  devices: (drive: string) => readonly string[],
): string[] => [
  "-drive",
  `if=none,id=${drive},format=raw,cache=unsafe,file=${join(folder, `${drive}.img`)}`,
  ...devices(drive).flatMap((device) => ["-device", device]),
];

/** Makes a second disk, from which the firmware loads the kernel. That kernel must find its system on the first. */
async function attachHelper({ image }: Site, folder: string): Promise<string[]> {
  const uuid = randomUUID();
  execFileSync("sfdisk", ["--quiet", "--part-uuid", join(folder, "disk.img"), "2", uuid], {
    stdio: "ignore",
  });
  const helper = join(folder, "helper");
  await makeDisk({ folder: helper, image, kernelArguments: `root=PARTUUID=${uuid}` });
  return ["-drive", `if=virtio,format=raw,readonly=on,file=${join(helper, "disk.img")}`];
}

export async function startFrom(site: Site, name: keyof typeof controllers): Promise<void> {
  const controller = controllers[name];
  const folder = join(site.folder, name);
  // The size of an SD card is a power of two.
  await makeDisk({ folder, image: site.image, bytes: 2 ** 33 });
  const helper = "needsHelper" in controller ? await attachHelper(site, folder) : [];
  const disks = [...attach(folder, "disk", controller.devices), ...helper];
  const machine = await site.changeComputer({ folder, disks });
  // QEMU takes many minutes to erase the new partitions of an SD card.
  const [goal, done] =
    name === "sd"
      ? [/Applying changes to \/dev\/mmcblk0/, "begins to partition its card"]
      : [/Mounted var\.mount/, "makes its data partition"];
  await machine.waitForConsole(goal, vmTimeoutMs);
  await machine.cutPower();
  await rm(folder, { recursive: true });
  site.say(`${name}: the system starts and ${done}${helper[0] ? ", with the kernel from another disk" : ""}`);
}
