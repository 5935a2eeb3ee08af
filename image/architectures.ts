// The processors that boxes have, under the names that Debian, Node, GNU and UEFI give them.
import process from "node:process";

const architectures = [
  { debian: "amd64", node: "x64", gnu: "x86_64-linux-gnu", uefi: "x64", grub: "x86_64", fileSuffix: "" },
  {
    debian: "arm64",
    node: "arm64",
    gnu: "aarch64-linux-gnu",
    uefi: "aa64",
    grub: "arm64",
    fileSuffix: "-arm64",
  },
] as const;

export type Architecture = (typeof architectures)[number];

/** Finds an architecture by Debian's or Node's name, by default this machine's. */
export function parseArchitecture(name: string = process.arch): Architecture {
  const found = architectures.find(({ debian, node }) => name === debian || name === node);
  if (found === undefined) throw new Error(`nothing is built for ${name}: --arch is amd64 or arm64`);
  return found;
}
