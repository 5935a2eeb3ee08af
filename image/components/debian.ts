// Lists Debian's packages in a system, each with its version and its licences as its authors name them.
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Architecture } from "../architectures.ts";
import { loaderPackagesOf } from "../disk/loader.ts";
import { findPackageFile } from "../disk/packages.ts";
import { type Component, formatPurl, type Part, partOf } from "./cyclonedx.ts";

const fields = ["Package", "Version", "Architecture", "source:Package", "source:Version"];
const showFormat = `--showformat=${fields.map((field) => `\${${field}}`).join("\t")}\n`;

const readRelease = (tree: string): string => readFileSync(join(tree, "etc/debian_version"), "utf8").trim();

/** Describes a line of `showFormat`. Debian's advisories go by release and source package, so the URL has both. */
function describePackage(line: string, release: string, part: Part, licences: readonly string[]): Component {
  const [name = "", version = "", arch = "", source, sourceVersion] = line.trim().split("\t");
  const qualifiers = { arch, distro: `debian-${release}`, upstream: `${source}@${sourceVersion}` };
  return {
    type: "library",
    name,
    version,
    purl: formatPurl(`deb/debian/${name}`, version, qualifiers),
    licenses: licences.map((each) => ({ license: { name: each } })),
    properties: partOf(part),
  };
}

/** Lists Debian itself and every package that is installed in `tree`, except Quoin's own. */
export function listSystemPackages(tree: string): readonly Component[] {
  const version = readRelease(tree);
  const installed = execFileSync(
    "dpkg-query",
    [`--admindir=${join(tree, "var/lib/dpkg")}`, "--show", showFormat],
    { encoding: "utf8" },
  );
  const packages = installed
    .trim()
    .split("\n")
    .filter((line) => !line.startsWith("quoin\t"))
    .map((line) => {
      const file = join(tree, "usr/share/doc", line.split("\t")[0] ?? "", "copyright");
      return describePackage(
        line,
        version,
        "system",
        existsSync(file) ? licencesIn(readFileSync(file, "utf8")) : [],
      );
    });
  const purl = formatPurl("generic/debian", version);
  return [
    { type: "operating-system", name: "debian", version, purl, properties: partOf("system") },
    ...packages,
  ];
}

/** Lists the packages in `packageCache` from which the boot partition of the system in `tree` is made. */
export const listLoaderPackages = (
  tree: string,
  packageCache: string,
  architecture: Architecture,
): Promise<readonly Component[]> =>
  Promise.all(
    loaderPackagesOf(architecture).map(async ({ name, licence }) => {
      const line = execFileSync(
        "dpkg-deb",
        [showFormat, "--show", await findPackageFile(packageCache, name, architecture)],
        { encoding: "utf8" },
      );
      return describePackage(line, readRelease(tree), "loader", [licence]);
    }),
  );

/** Lists the entries of Depends or Recommends. The server's distribution decides their versions. */
export const listServerPackages = (
  entries: readonly string[],
  scope: "required" | "optional",
): readonly Component[] =>
  entries.map((entry) => {
    const [name = ""] = entry.split(" ");
    return {
      type: "library",
      name,
      purl: formatPurl(`deb/debian/${name}`),
      scope,
      properties: partOf("server"),
    };
  });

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
