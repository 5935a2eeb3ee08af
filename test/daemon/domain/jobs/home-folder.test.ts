// Tests where a person's scans go when the site uses home folders.
import assert from "node:assert/strict";
import { test } from "node:test";
import { findScanFolder, isScanPath } from "#domain/jobs/scans/scan.ts";

const folder = { path: "{home}/Scans", servers: ["pupils", "staff.school.example"] };
const find = (homeFolder: string): unknown => findScanFolder(folder, { login: "ada", homeFolder });

test("each person's scans go below their own home folder", () => {
  assert.deepEqual(find("\\\\PUPILS\\classes$\\3 B\\ada\\"), {
    share: "//PUPILS/classes$",
    port: 445,
    folder: "/3 B/ada/Scans",
  });
  assert.deepEqual(find("\\\\staff.school.example\\ada"), {
    share: "//staff.school.example/ada",
    port: 445,
    folder: "/Scans",
  });
});

test("no scan goes to an invalid home folder or to one on an unlisted server", () => {
  for (const home of ["", "/home/ada", "C:\\Users\\ada", "\\\\pupils\\classes\\..\\ben", "\\\\pupils\\a;b"])
    assert.equal(find(home), "folder-no-home", home);
  for (const home of ["\\\\elsewhere\\ada", "//pupils:4450/ada"])
    assert.equal(find(home), "folder-other-server", home);
});

test("{home} must start a scan path, and the path cannot escape the home folder", () => {
  assert.deepEqual(["{home}", "{home}/Scans", "{home}x", "{home}/../x"].map(isScanPath), [
    true,
    true,
    false,
    false,
  ]);
});
