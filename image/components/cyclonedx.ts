// Writes a list of components as CycloneDX 1.6 (JSON), and as a table for people.
import { createHash } from "node:crypto";
import about from "#package.json" with { type: "json" };
import { dateOf } from "#runtime/clock.ts";

type Licence = { readonly expression: string } | { readonly license: { readonly name: string } };

/** The fields of a CycloneDX component that Quoin's lists use. */
export interface Component {
  readonly type: "application" | "library" | "operating-system";
  readonly name: string;
  /** Absent for a package that the server's own distribution supplies. */
  readonly version?: string;
  readonly purl: string;
  readonly cpe?: string;
  readonly scope?: "required" | "optional";
  readonly licenses?: readonly Licence[];
  readonly properties: readonly { readonly name: string; readonly value: string }[];
}

/** Where a component is used; docs/appliance.md explains each value. */
export type Part = "daemon" | "pages" | "node" | "etcd" | "system" | "loader" | "server";

export const partOf = (value: Part): Component["properties"] => [{ name: "quoin:part", value }];

/** Builds a package URL. `path` is its type, namespace and name, such as `npm/@grpc/grpc-js`. */
export function formatPurl(
  path: string,
  version?: string,
  qualifiers: Readonly<Record<string, string>> = {},
): string {
  const encode = (text: string): string => encodeURIComponent(text).replaceAll("%3A", ":");
  const query = Object.entries(qualifiers)
    .map(([key, value]) => `${key}=${encode(value)}`)
    .sort()
    .join("&");
  return `pkg:${path.split("/").map(encode).join("/")}${version ? `@${encode(version)}` : ""}${query && `?${query}`}`;
}

/** Sorts the components, and lists one that is used in several parts once. */
function mergeComponents(components: readonly Component[]): readonly Component[] {
  const byPurl = new Map<string, Component>();
  for (const component of components) {
    const known = byPurl.get(component.purl)?.properties ?? [];
    const added = component.properties.filter(({ value }) => !known.some((each) => each.value === value));
    byPurl.set(component.purl, { ...component, properties: [...known, ...added] });
  }
  return [...byPurl.values()].sort((a, b) => (a.purl < b.purl ? -1 : 1));
}

/** Derives a UUID (version 8) from a text, so that equal builds have equal lists. */
const deriveUuid = (text: string): string =>
  createHash("sha256")
    .update(text)
    .digest("hex")
    .replace(/^(.{8})(.{4}).(.{3}).(.{3})(.{12}).*/, "$1-$2-8$3-8$4-$5");

interface Subject {
  readonly type: "application" | "container" | "firmware";
  /** In seconds since 1970. */
  readonly madeAt: number | undefined;
  /** Of the file that the list describes. A list inside that file has none. */
  readonly sha256?: string;
}

export function formatCycloneDx({ type, madeAt, sha256 }: Subject, found: readonly Component[]): string {
  const components = mergeComponents(found).map((each) => ({ "bom-ref": each.purl, ...each }));
  const { name, version, description, license } = about;
  const content = {
    metadata: {
      timestamp: madeAt === undefined ? undefined : dateOf(madeAt * 1000).toISOString(),
      lifecycles: [{ phase: "post-build" }],
      component: {
        "bom-ref": name,
        type,
        name,
        version,
        description,
        licenses: [{ expression: license }],
        hashes: sha256 && [{ alg: "SHA-256", content: sha256 }],
      },
    },
    components,
    dependencies: [{ ref: name, dependsOn: components.map(({ purl }) => purl) }],
  };
  const serialNumber = `urn:uuid:${deriveUuid(JSON.stringify(content))}`;
  return `${JSON.stringify({ bomFormat: "CycloneDX", specVersion: "1.6", serialNumber, version: 1, ...content }, undefined, 2)}\n`;
}

export function formatPackageTable(components: readonly Component[]): string {
  const lines = mergeComponents(components).map(({ name, version, purl, licenses = [] }) => {
    const names = licenses.map((each) => ("expression" in each ? each.expression : each.license.name));
    return `${purl.startsWith("pkg:npm/") ? "npm:" : ""}${name}\t${version}\t${names.join(", ") || "see its files"}\n`;
  });
  return `Package\tVersion\tLicences\n${lines.join("")}`;
}
