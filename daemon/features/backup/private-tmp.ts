// systemd gives the Debian package's service a /tmp and a /var/tmp of its own, and deletes both when it stops.
import { readFile } from "node:fs/promises";

/** Returns the private temporary folder that holds a file, if one does. `mounts` is the kernel's `mountinfo`. */
export const findPrivateTmp = (file: string, mounts: string): string | undefined =>
  mounts
    .split("\n")
    .map((line) => line.split(" "))
    .flatMap(([, , , source = "", folder = ""]) => (source.includes("/systemd-private-") ? [folder] : []))
    .find((folder) => file.startsWith(`${folder}/`));

/** A system without this file has no systemd either. */
export const readMounts = (): Promise<string> => readFile("/proc/self/mountinfo", "utf8").catch(() => "");
