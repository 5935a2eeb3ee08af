// Boots a disposable copy of this machine with systemd and its own network. The copy shuts down when its
// script ends.
import { execFile } from "node:child_process";
import { copyFile, mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { checkListOf } from "#test/image/cyclonedx-schema.ts";
import { needsPackages } from "#test/setup/debian.ts";

const run = promisify(execFile);
const root = join(import.meta.dirname, "../../..");

/** Does not wait for the script's leftover processes, since systemd in the copy can miss their end. */
const unit = `[Unit]
After=multi-user.target
[Service]
Type=oneshot
ExecStart=-/bin/sh /root/asked/script
ExecStart=/bin/systemctl --force --force poweroff
[Install]
WantedBy=multi-user.target
`;

/**
 * A script that boots an in-memory copy of this machine. Its environment variables leave /proc unrestricted
 * in the copy, and make the copy reuse the host's control groups. The repository clone is bind-mounted into
 * the copy, which would otherwise not see it: the copy has an empty /tmp and sees only the root file system.
 */
const boot = `set -e
mount -t tmpfs tmpfs "$1/disk"
mkdir "$1/disk/new" "$1/disk/work" "$1/disk/root"
mount -t overlay overlay -o "lowerdir=/,upperdir=$1/disk/new,workdir=$1/disk/work" "$1/disk/root"
copy="$1/disk/root"
rm -f "$copy/usr/sbin/policy-rc.d" "$copy/etc/machine-id"
# There is no network to wait for.
ln -sf /dev/null "$copy/etc/systemd/system/systemd-networkd-wait-online.service"
mkdir "$copy/root/asked"
cp "$1"/given/* "$copy/root/asked"
cp "$1/asked.service" "$copy/etc/systemd/system"
mkdir -p "$copy/etc/systemd/system/multi-user.target.wants"
ln -s ../asked.service "$copy/etc/systemd/system/multi-user.target.wants"
export SYSTEMD_NSPAWN_API_VFS_WRITABLE=1
[ -e /sys/fs/cgroup/cgroup.controllers ] || export SYSTEMD_NSPAWN_UNIFIED_HIERARCHY=0
systemd-nspawn --register=no --keep-unit --private-network --directory "$copy" --bind-ro "$2" --boot > "$1/console" 2>&1 < /dev/null || true
cp -r "$copy/root/asked" "$1/told"
`;

/** Writes Quoin's Debian package to `folder/given/quoin.deb`, and checks its list of components. */
export async function writePackage(folder: string, ...options: readonly string[]): Promise<void> {
  for (const each of ["disk", "given"]) await mkdir(join(folder, each));
  const given = join(folder, "given");
  const made = await run(
    process.execPath,
    [join(root, "image/debian-package.ts"), "--quick", ...options, given],
    {
      cwd: root,
      maxBuffer: 1 << 24,
    },
  );
  await checkListOf(made.stdout.trim(), []);
  await copyFile(made.stdout.trim(), join(given, "quoin.deb"));
}

/** Installs on this machine what the package depends on, because its copy has no network. */
async function installDependencies(file: string): Promise<void> {
  const { stdout } = await run("dpkg-deb", ["--field", file, "Depends"]);
  const missing = needsPackages(stdout.split(",").map((each) => each.trim().replace(/ .*/, "")));
  if (missing) throw new Error(`the package ${missing}`);
}

/**
 * Runs the script in a disposable copy of this machine, in a directory that holds the files of
 * `folder/given`. The files that the script writes there end up in `folder/told`.
 */
export async function runOnCopy(folder: string, script: string): Promise<void> {
  await installDependencies(join(folder, "given", "quoin.deb"));
  await writeFile(join(folder, "given", "script"), script);
  await writeFile(join(folder, "asked.service"), unit);
  await run("unshare", ["--mount", "sh", "-c", boot, "sh", folder, root]);
}
