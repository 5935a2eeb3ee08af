// Tests the lists of components: what they name, and that CycloneDX's own schema accepts them.
import assert from "node:assert/strict";
import { mkdir, mkdtempDisposable, readFile, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { formatCycloneDx } from "#image/components/cyclonedx.ts";
import { listServerPackages, listSystemPackages } from "#image/components/debian.ts";
import { listEtcd, listNode, listNpmPackages, listPagePackages } from "#image/components/product.ts";
import { isMissing } from "#image/host-packages.ts";
import { leaveForRest } from "#test/runner/quick.ts";
import { parseComponentList } from "./cyclonedx-schema.ts";

const root = join(import.meta.dirname, "../..");
const subject = { type: "container", madeAt: 1_700_000_000, sha256: "ab".repeat(32) } as const;

test("the SBOM is valid and lists each installed or bundled npm package once", async () => {
  const found = [
    ...listNpmPackages(root),
    ...listPagePackages(join(root, "webui")),
    ...listNode(),
    ...listServerPackages(["libc6 (>= 2.28)"], "required"),
  ];
  const text = formatCycloneDx(subject, found);
  const { components } = parseComponentList(text);
  const { packages } = JSON.parse(await readFile(join(root, "node_modules/.package-lock.json"), "utf8"));
  for (const [path, { name, version }] of Object.entries<{ name?: string; version: string }>(packages)) {
    const purl = `pkg:npm/${(name ?? path.replace(/.*node_modules\//, "")).replace("@", "%40")}@${version}`;
    assert.equal(components.filter((each) => each.purl === purl).length, 1, purl);
  }
  const partsOf = (name: string): string[] =>
    components
      .filter((each) => each.name === name)
      .flatMap((each) => each.properties.map(({ value }) => value));
  for (const name of ["react", "scheduler", "@mantine/core", "@fontsource-variable/inter", "vite"])
    assert.deepEqual(partsOf(name), ["pages"], name);
  assert.deepEqual(["uqr", "openssl", "libc6", "@vitejs/plugin-react"].map(partsOf), [
    ["daemon", "pages"],
    ["node"],
    ["server"],
    [],
  ]);
  assert.throws(() => parseComponentList(text.replace('"library"', '"package"')), /allowed values/);
});

test("the SBOM lists Debian packages with source and licences, and etcd with its libraries", {
  skip: leaveForRest() || (isMissing("dpkg") && "needs dpkg"),
}, async () => {
  await using tree = await mkdtempDisposable(join(tmpdir(), "quoin-components-"));
  const files = {
    "etc/debian_version": "13.1\n",
    "var/lib/dpkg/status":
      "Package: libstdc++6\nStatus: install ok installed\nMaintainer: -\nArchitecture: amd64\nSource: gcc-14 (14.2-1)\nVersion: 1:14.2-1+b1\nDescription: -\n",
    "usr/share/doc/libstdc++6/copyright": "License: GPL-3+\nLicense: Expat\n",
    "usr/share/doc/etcd-server/control":
      "Version: 3.5.16-4\nBuilt-Using: golang-1.24 (= 1.24.0-2), zap (= 1.0-1)\n",
  };
  for (const [name, text] of Object.entries(files)) {
    await mkdir(dirname(join(tree.path, name)), { recursive: true });
    await writeFile(join(tree.path, name), text);
  }
  const found = [...listSystemPackages(tree.path), ...listEtcd(join(tree.path, "usr/bin/etcd"))];
  const text = formatCycloneDx(subject, found);
  const { components } = parseComponentList(text);
  assert.deepEqual(
    components.map(({ purl }) => purl),
    [
      "pkg:deb/debian/golang-1.24@1.24.0-2?arch=source",
      "pkg:deb/debian/libstdc%2B%2B6@1:14.2-1%2Bb1?arch=amd64&distro=debian-13.1&upstream=gcc-14%4014.2-1",
      "pkg:deb/debian/zap@1.0-1?arch=source",
      "pkg:generic/debian@13.1",
      "pkg:golang/go.etcd.io/etcd/server/v3@v3.5.16",
    ],
  );
  assert.deepEqual(components[1]?.licenses, [
    { license: { name: "Expat" } },
    { license: { name: "GPL-3+" } },
  ]);
  assert.equal(formatCycloneDx(subject, found.toReversed()), text, "the order of finding does not matter");
});
