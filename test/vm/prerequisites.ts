// Prepares this machine for the test in a virtual machine, while it still has its network.
import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { logProgress } from "#image/build-command.ts";
import { requirePackages } from "#image/host-packages.ts";
import about from "#package.json" with { type: "json" };
import { needsOwnNetwork } from "#test/setup/own-network.ts";
import { guest } from "./guest.ts";

const root = join(import.meta.dirname, "../..");
const packages = [
  "cups",
  "cups-ipp-utils",
  "dnsmasq-base",
  "dosfstools",
  "fdisk",
  "ghostscript",
  "graphicsmagick",
  "iproute2",
  "mtools",
  "ntfs-3g",
  ...guest.packages,
  "poppler-utils",
  "slapd",
  "squashfs-tools",
  "swtpm",
  "swtpm-tools",
];

/** Installs what is missing and returns the image's path. Builds the image if none is named and none is there. */
export function prepareHost(
  named: string | undefined,
  { usesBrowser }: { readonly usesBrowser: boolean },
): string {
  const { debian, fileSuffix } = guest.architecture;
  const image = resolve(named ?? join(root, `quoin-${about.version}${fileSuffix}.img`));
  if (named !== undefined && !existsSync(image)) throw new Error(`there is no image ${image}`);
  if (process.getuid?.() !== 0)
    throw new Error("the virtual machine gets a network of its own, which only root can make: use sudo");
  requirePackages("the virtual machine", usesBrowser ? [...packages, "chromium-headless-shell"] : packages);
  const lacking = needsOwnNetwork();
  if (lacking !== false) throw new Error(`the virtual machine ${lacking}`);
  if (!existsSync(image)) {
    logProgress("building the image first");
    execFileSync(
      process.execPath,
      [join(root, "setup.mjs"), "--pages", "--", "image/disk-image.ts", "--arch", debian],
      {
        stdio: ["ignore", 2, 2],
      },
    );
  }
  return image;
}
