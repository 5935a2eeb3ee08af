// Lists what Quoin's own package holds: the npm packages of the daemon and of the pages, Node and etcd.
import { execFileSync } from "node:child_process";
import { existsSync, globSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import process from "node:process";
import { type Component, formatPurl, type Part, partOf } from "./cyclonedx.ts";

/** Where the Debian package installs its list of components, relative to the system's root. */
export const installedListPath = "usr/share/quoin/components.cdx.json";

const readJson = <T>(file: string): T => JSON.parse(readFileSync(file, "utf8")) as T;
const spdxExpression = /^\(*[\w.+-]+\)*( (AND|OR|WITH) \(*[\w.+-]+\)*)*$/;

function describeNpmPackage(folder: string, part: Part): Component {
  const { name, version, license } = readJson<Record<string, unknown>>(join(folder, "package.json"));
  if (typeof name !== "string" || typeof version !== "string")
    throw new Error(`the package in ${folder} has no name or no version`);
  const licences = typeof license === "string" ? [license] : [];
  return {
    type: "library",
    name,
    version,
    purl: formatPurl(`npm/${name}`, version),
    licenses: licences.map((text) =>
      spdxExpression.test(text) ? { expression: text } : { license: { name: text } },
    ),
    properties: partOf(part),
  };
}

/** Lists the packages in a folder's `node_modules`, and those nested in them. */
export const listNpmPackages = (folder: string): readonly Component[] =>
  globSync(["node_modules/*/package.json", "node_modules/@*/*/package.json"], { cwd: folder })
    .map((file) => join(folder, dirname(file)))
    .flatMap((each) => [describeNpmPackage(each, "daemon"), ...listNpmPackages(each)]);

/** Lists the packages that the bundler put into the pages, as `webui/bundled-packages.ts` recorded them. */
export function listPagePackages(webui: string): readonly Component[] {
  const records = globSync("dist/.packages-*.json", { cwd: webui });
  if (records.length === 0) throw new Error("the pages are not built: run npm run build");
  return records
    .flatMap((file) => readJson<string[]>(join(webui, file)))
    .map((folder) => describeNpmPackage(join(webui, folder), "pages"));
}

/** Keys of `process.versions` that number an interface or a standard, not a library. */
const interfaceVersions = new Set(["modules", "napi", "unicode"]);

/** Lists Node and the libraries compiled into it. Builds run on the version that they pack. */
export function listNode(): readonly Component[] {
  const { node, ...libraries } = process.versions;
  const properties = partOf("node");
  return [
    {
      type: "application",
      name: "node",
      version: node,
      purl: formatPurl("generic/node", node),
      cpe: `cpe:2.3:a:nodejs:node.js:${node}:*:*:*:*:*:*:*`,
      licenses: [{ expression: "MIT" }],
      properties,
    },
    ...Object.entries(libraries).flatMap(([name, version]): Component[] =>
      version && !interfaceVersions.has(name)
        ? [{ type: "library", name, version, purl: formatPurl(`generic/${name}`, version), properties }]
        : [],
    ),
  ];
}

/**
 * Lists etcd and, if it was unpacked from Debian's package, the Go libraries compiled into it. Any other etcd is
 * asked for its version.
 */
export function listEtcd(binary: string): readonly Component[] {
  const controlFile = join(dirname(binary), "../share/doc/etcd-server/control");
  const text = existsSync(controlFile)
    ? readFileSync(controlFile, "utf8")
    : execFileSync(binary, ["--version"], { encoding: "utf8", env: {} });
  const version = /^(?:etcd )?Version: (\d+\.\d+\.\d+)/m.exec(text)?.[1];
  if (version === undefined) throw new Error(`${binary} names no version of etcd`);
  const builtUsing = text.match(/^(Static-)?Built-Using:.*/gm)?.join(" ") ?? "";
  const properties = partOf("etcd");
  return [
    {
      type: "application",
      name: "etcd",
      version,
      purl: formatPurl("golang/go.etcd.io/etcd/server/v3", `v${version}`),
      cpe: `cpe:2.3:a:etcd:etcd:${version}:*:*:*:*:*:*:*`,
      licenses: [{ expression: "Apache-2.0" }],
      properties,
    },
    ...Array.from(
      builtUsing.matchAll(/(\S+) \(= ([^)]+)\)/g),
      ([, name = "", used = ""]): Component => ({
        type: "library",
        name,
        version: used,
        purl: formatPurl(`deb/debian/${name}`, used, { arch: "source" }),
        properties,
      }),
    ),
  ];
}

/** Reads the list of the package that is installed in `tree`, without what it only asks of a server. */
export const readProductComponents = (tree: string): readonly Component[] =>
  readJson<{ components: Component[] }>(join(tree, installedListPath)).components.filter(
    ({ version }) => version !== undefined,
  );
