// Tests the Debian package on a disposable systemd copy of this machine: it installs, handles every kind of
// document in its hardened service, upgrades, and leaves the data when removed.
import assert from "node:assert/strict";
import { copyFile, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import type { JobView } from "#features/jobs/routes/jobs.ts";
import { generateFixtures } from "#test/fixtures/make.ts";
import { needsPackages } from "#test/setup/debian.ts";
import { needs } from "#test/setup/tools.ts";
import { newDirectory, removeDirectory } from "../support/box-process.ts";
import { runOnCopy, writePackage } from "../support/server-copy.ts";

const documents = [
  "document-a4.pdf",
  "color.jpg",
  "color.png",
  "fax.tiff",
  "document-a4.ps",
  "latin1.txt",
  "letter.rtf",
  "phone.heic",
  "preview.docx",
  "repacked.odt",
  "color.pwg",
  "color.urf",
];
/** A PCL document. It is sent by LPD, as old machines do, because a box does not offer PCL over IPP. */
const oldDocument = "old-program.pcl";
const oldTitle = "old";
const all = [...documents, oldDocument].toSorted();
const titles = [...documents, oldTitle].toSorted();

/** Settings of another box on the same server. It founds the cluster that the packaged service joins. */
const firstSettings = "version: 1\nbox: { name: first }\ncluster: { listen: 127.0.0.1:9700 }\n";

/**
 * Script that runs after boot in the disposable copy of this machine, and writes each result to its own file.
 */
const script = `cd /root/asked
dpkg --install quoin.deb > installed 2>&1
echo '  lpd: 127.0.0.1:8515' >> /etc/quoin/quoin.yaml
systemctl restart quoin
answers() { for i in $(seq 120); do quoin status >/dev/null 2>&1 && return; sleep 1; done; }
answers
ippeveprinter -p 8501 -f application/pdf,application/vnd.hp-PCL Hall >/dev/null 2>&1 &
sleep 2
quoin price set default --mono 0.05 --color 0.20
quoin printer add hall --uri ipp://localhost:8501/ipp/print
quoin queue add school --pull hall --default
quoin user add amelie --name Amelie --unlimited
for each in ${documents.join(" ")}; do lp -h localhost:8631 -d school -U amelie -t $each $each; done
DEVICE_URI='lpd://localhost:8515/school?reserve=none' /usr/lib/cups/backend/lpd 1 amelie ${oldTitle} 1 '' ${oldDocument} > old 2>&1
priced() { quoin --json job list | tee jobs | grep -o '"price"' | wc -l; }
for i in $(seq 120); do [ "$(priced)" -ge ${all.length} ] && break; sleep 1; done
timeout 60 ipptool -t ipps://localhost:8631/ipp/print/school get-printer-attributes.test > encrypted 2>&1
systemd-analyze security quoin | tail -n 1 > exposure
mkdir -p /run/udev
echo 046d:c31c > /var/lib/quoin/keyboards
for i in $(seq 20); do [ -e /run/udev/rules.d/71-quoin-keyboards.rules ] && break; sleep 1; done
cp /run/udev/rules.d/71-quoin-keyboards.rules picked 2>&1 || systemctl status quoin-keyboards.path quoin-keyboards.service > picked 2>&1
touch /var/lib/quoin/of-root
dpkg --install quoin.deb > upgraded 2>&1
answers
quoin --json job list > jobs-after
stat --format %U /var/lib/quoin/of-root > owner
dpkg --purge quoin > purged 2>&1
ls /var/lib/quoin > kept
ls /usr/lib/quoin > left 2>&1
rm -r /var/lib/quoin
dpkg --install quoin.deb > /dev/null 2>&1
answers
first() { quoin "$@" --data /root/first; }
first run --http 127.0.0.1:9080 --ipp 127.0.0.1:9631 --config first.yaml > first 2>&1 &
for i in $(seq 120); do first status >/dev/null 2>&1 && break; sleep 1; done
first user add hugo --name Hugo --unlimited
first cluster init > joined 2>&1
$(first cluster token | grep '^quoin cluster join') >> joined 2>&1
quoin user list > users 2>&1
`;

test("the Debian package prices every document type under systemd, upgrades, and keeps data on removal", {
  skip:
    needs("root", "lp", "ippeveprinter", "bwrap", "soffice", "etcd") || needsPackages(["systemd-container"]),
  timeout: 20 * 60_000,
}, async (t) => {
  const folder = await newDirectory();
  t.after(() => removeDirectory(folder));
  await writePackage(folder);
  const found = await generateFixtures(all);
  for (const each of all) await copyFile(join(found, each), join(folder, "given", each));
  await writeFile(join(folder, "given/first.yaml"), firstSettings);
  await runOnCopy(folder, script);
  const readResult = (name: string): Promise<string> => readFile(join(folder, "told", name), "utf8");
  const jobs = async (name: string): Promise<readonly string[]> =>
    (JSON.parse(await readResult(name)) as { jobs: readonly JobView[] }).jobs
      .filter(({ price }) => price !== undefined)
      .map(({ title }) => title)
      .sort();

  assert.deepEqual(await jobs("jobs"), titles, `${await readResult("installed")}${await readResult("old")}`);
  assert.deepEqual(await jobs("jobs-after"), titles, await readResult("upgraded"));
  assert.match(await readResult("encrypted"), /\[PASS\]/, "TLS on the IPP port");
  assert.ok(Number(/: ([\d.]+)/.exec(await readResult("exposure"))?.[1]) <= 3, await readResult("exposure"));
  assert.match(
    await readResult("picked"),
    /idVendor\}=="046d", ATTRS\{idProduct\}=="c31c", ATTR\{inhibited\}="1"/,
    "a picked keyboard reader",
  );
  assert.equal((await readResult("owner")).trim(), "quoin");
  assert.match(await readResult("kept"), /books\.sqlite/);
  assert.match(await readResult("purged"), /stay in \/var\/lib\/quoin/);
  assert.doesNotMatch(await readResult("left"), /daemon/);
  assert.match(
    await readResult("users"),
    /hugo/,
    `installed anew, it joins a cluster: ${await readResult("joined")}${await readResult("first")}`,
  );
});
