// Lists the packages in an image, each with its version and its licences as its authors name them.
import { execFileSync } from "node:child_process";
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import process from "node:process";
import { findPackageFile } from "./packages.ts";

/** `tree` holds the installed system, and `packageCache` the packages of its boot loader. */
export async function buildPackageList(tree: string, packageCache: string): Promise<string> {
  const etcd = execFileSync(join(tree, "usr/lib/quoin/bin/etcd"), ["--version"], {
    encoding: "utf8",
    env: {},
  });
  const programs = [
    `node\t${process.versions.node}\tMIT, and those of its parts in usr/lib/quoin/bin/node.LICENSE`,
    `etcd\t${/^etcd Version: (\S+)/.exec(etcd)?.[1] ?? ""}\tApache-2.0`,
  ];
  const lines = [
    ...(await listDebianPackages(tree)),
    ...(await Promise.all(
      Object.entries(loaderLicences).map(
        async ([name, licence]) => `${name}\t${await cachedVersionOf(packageCache, name)}\t${licence}`,
      ),
    )),
    ...programs,
    ...(await listNpmPackages(join(tree, "usr/lib/quoin/node_modules"))),
  ];
  return `${["Package\tVersion\tLicences", ...lines].join("\n")}\n`;
}

/**
 * Licences of the boot loader programs in the boot partition. They are listed here because the copyright
 * files of these Debian packages cover only the signatures, not the programs.
 */
const loaderLicences = {
  "grub-efi-amd64-signed": "GPL-3+",
  "shim-helpers-amd64-signed": "BSD-2-Clause",
  "shim-signed": "BSD-2-Clause",
};

const cachedVersionOf = async (packageCache: string, name: string): Promise<string> =>
  execFileSync("dpkg-deb", ["--field", await findPackageFile(packageCache, name), "Version"], {
    encoding: "utf8",
  }).trim();

async function listDebianPackages(tree: string): Promise<readonly string[]> {
  const format = "$" + "{Package}\t$" + "{Version}\n";
  const installed = execFileSync(
    "dpkg-query",
    [`--admindir=${join(tree, "var/lib/dpkg")}`, "--show", `--showformat=${format}`],
    {
      encoding: "utf8",
    },
  );
  const describePackage = async (line: string): Promise<string> => {
    const [name = ""] = line.split("\t");
    const text = await readFile(join(tree, "usr/share/doc", name, "copyright"), "utf8").catch(() => "");
    return `${line}\t${licencesIn(text).join(", ") || "see its copyright file"}`;
  };
  return Promise.all(installed.trim().split("\n").map(describePackage));
}

/** Phrases that identify licences which authors often quote without naming them. */
const wordings = [
  ["MIT", /Permission is hereby granted, free of charge/],
  ["HPND", /Permission to use, copy, modify,( and)? distribute/],
  ["BSD", /Redistribution and use in source and binary forms/],
  ["LGPL", /GNU (Lesser|Library) General Public License/],
  ["public-domain", /in the public domain/i],
] as const;

/**
 * Finds the licences in a copyright file: from Debian's machine-readable format, or else the common licences
 * that the text refers to or quotes.
 */
function licencesIn(text: string): readonly string[] {
  const named = Array.from(text.matchAll(/^License: *(\S.*)$/gm), ([, name = ""]) => name.trim());
  const common = Array.from(
    text.matchAll(/\/usr\/share\/common-licenses\/([A-Za-z]+(?:-[\d.]*\d)?)/g),
    ([, name = ""]) => name,
  );
  const words = text.replace(/\s+/g, " ");
  const quoted = wordings.filter(([, wording]) => wording.test(words)).map(([name]) => name);
  return [...new Set(named.length > 0 ? named : [...common, ...quoted])].sort();
}

async function listNpmPackages(folder: string): Promise<readonly string[]> {
  const entries = await readdir(folder, { recursive: true }).catch(() => []);
  const packages = entries
    .filter((path) => /(^|node_modules\/)(@[^/]+\/)?[^/@]+\/package\.json$/.test(path))
    .sort();
  const describePackage = async (path: string): Promise<string[]> => {
    const { name, version, license } = JSON.parse(await readFile(join(folder, path), "utf8")) as Record<
      string,
      unknown
    >;
    return typeof name === "string" && typeof version === "string"
      ? [`npm:${name}\t${version}\t${String(license ?? "see its files")}`]
      : [];
  };
  return (await Promise.all(packages.map(describePackage))).flat();
}
