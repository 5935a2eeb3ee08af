// Tests the console's installation and shutdown in a real browser. The box is no appliance, so the test answers
// for its disks; `npm run test:vm` has the real ones.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { DiskView } from "#features/updates/routes/disk.ts";
import { needs } from "#test/setup/tools.ts";
import { sizes, browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import { startHall } from "../support/hall.ts";

const skip = needs("chromium-headless-shell");
const partitions = [
  { bytes: 105e6, label: "EFI system partition" },
  { bytes: 255e9, system: "Windows", label: "Basic data partition" },
];
const innerDisks = [
  { id: "nvme0n1-1", name: "nvme0n1", model: "Samsung SSD 980", bytes: 256e9, partitions },
  { id: "mmcblk0-2", name: "mmcblk0", bytes: 3.9e9, neededBytes: 6.1e9, partitions: [] },
];

test("a disk is erased only after its contents are shown and its name is typed", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const { page, picture } = await openConsole(t, box, {}, "/admin");
  let disk: DiskView = { key: "tpm", innerDisks };
  await page.route("**/api/v1/box/disk", (route) => route.fulfill({ json: disk }));
  await page.route("**/api/v1/box/disk/nvme0n1-1/installation", (route) => {
    disk = { ...disk, installation: "running" };
    return route.fulfill({ json: {} });
  });
  await page.route("**/api/v1/box/shutdown", (route) => route.fulfill({ json: {} }));
  await page.goto(new URL("/admin/system#disk", page.url()).href);
  await page.getByText("Trop petit").waitFor();
  await picture("computer-disks");

  await page.setViewportSize(sizes.phone);
  await page.getByRole("button", { name: "Installer sur ce disque" }).click();
  const dialog = page.getByRole("dialog");
  const erase = dialog.getByRole("button", { name: "Effacer le disque et installer" });
  await dialog.getByRole("textbox").fill("mmcblk0");
  assert.match((await dialog.textContent()) ?? "", /Samsung SSD 980.*Windows/s);
  assert.equal(await erase.isDisabled(), true);
  await dialog.getByRole("textbox").fill("nvme0n1");
  await picture("computer-installation");
  await erase.click();
  await page.getByText("Installation en cours").waitFor();
  disk = { key: "tpm" };
  await page.getByText("Vous pouvez retirer la clé USB").waitFor();

  await page.getByRole("button", { name: "Éteindre le boîtier" }).click();
  await dialog.getByText("indisponibles").waitFor();
  await picture("computer-shutdown");
  await dialog.getByRole("button", { name: "Éteindre le boîtier" }).click();
  await dialog.getByText("Débranchez-le").waitFor();
});
