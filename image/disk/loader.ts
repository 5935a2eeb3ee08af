// Says what the boot partition holds. Its programs are copied from Debian's packages, which are not installed.
import { join } from "node:path";
import type { Architecture } from "../architectures.ts";

interface LoaderPackage {
  readonly name: string;
  /** Named here, because the copyright file of a signed package covers only the signature. */
  readonly licence: string;
  /** Maps a path on the boot partition to the path in the package. */
  readonly files: Readonly<Record<string, string>>;
}

/** A Raspberry Pi 4 has no UEFI of its own: its firmware starts U-Boot, which provides one. */
const raspberryPiPackages: readonly LoaderPackage[] = [
  {
    name: "raspi-firmware",
    licence: "Proprietary (Broadcom; redistributable for Raspberry Pi devices)",
    files: {
      "start4.elf": "usr/lib/raspi-firmware/start4.elf",
      "fixup4.dat": "usr/lib/raspi-firmware/fixup4.dat",
      "LICENCE.broadcom": "usr/share/doc/raspi-firmware/copyright",
    },
  },
  { name: "u-boot-rpi", licence: "GPL-2+", files: { "u-boot.bin": "usr/lib/u-boot/rpi_arm64/u-boot.bin" } },
];

/** Firmware trusts Debian's signed shim, and every firmware looks in \EFI\BOOT. */
export const loaderPackagesOf = ({ debian, uefi, grub }: Architecture): readonly LoaderPackage[] => [
  {
    name: "shim-signed",
    licence: "BSD-2-Clause",
    files: { [`EFI/BOOT/BOOT${uefi.toUpperCase()}.EFI`]: `usr/lib/shim/shim${uefi}.efi.signed` },
  },
  {
    name: `shim-helpers-${debian}-signed`,
    licence: "BSD-2-Clause",
    files: { [`EFI/BOOT/mm${uefi}.efi`]: `usr/lib/shim/mm${uefi}.efi.signed` },
  },
  {
    name: `grub-efi-${debian}-signed`,
    licence: "GPL-3+",
    files: { [`EFI/BOOT/grub${uefi}.efi`]: `usr/lib/grub/${grub}-efi-signed/grub${uefi}.efi.signed` },
  },
  ...(debian === "arm64" ? raspberryPiPackages : []),
];

/** Maps the other paths on the boot partition to files of this folder, and of the system in `tree`. */
export const loaderSettingsOf = (
  { debian }: Architecture,
  tree: string,
): Readonly<Record<string, string>> => ({
  "EFI/debian/grub.cfg": join(import.meta.dirname, "grub.cfg"),
  ...(debian === "arm64" && {
    "config.txt": join(import.meta.dirname, "raspberry-pi.txt"),
    "bcm2711-rpi-4-b.dtb": join(tree, "boot/bcm2711-rpi-4-b.dtb"),
    "bcm2711-rpi-400.dtb": join(tree, "boot/bcm2711-rpi-400.dtb"),
  }),
});
