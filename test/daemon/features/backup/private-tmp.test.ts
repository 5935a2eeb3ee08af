// Tests that a backup's folder is recognised as one that systemd deletes when the box stops.
import assert from "node:assert/strict";
import { test } from "node:test";
import { findPrivateTmp } from "#features/backup/private-tmp.ts";

test("the private /tmp of a systemd service is told from a container's /tmp and from other folders", () => {
  const service = [
    "412 380 8:2 / / ro,relatime shared:1 - ext4 /dev/sda2 rw",
    "455 412 0:35 /systemd-private-5f0c-quoin.service-Xq1/tmp /tmp rw shared:9 - tmpfs tmpfs rw",
    "456 412 8:2 /var/tmp/systemd-private-5f0c-quoin.service-b7K/tmp /var/tmp rw - ext4 /dev/sda2 rw",
  ].join("\n");
  const files = ["/tmp", "/var/tmp/night", "/srv", "/tmpfiles"].map((folder) => `${folder}/a.backup`);
  assert.deepEqual(
    files.map((file) => findPrivateTmp(file, service)),
    ["/tmp", "/var/tmp", undefined, undefined],
  );
  assert.equal(findPrivateTmp(files[0] ?? "", "90 80 0:50 / /tmp rw - tmpfs tmpfs rw\n"), undefined);
});
