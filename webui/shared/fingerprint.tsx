// Shows a certificate fingerprint in lines of eight bytes, which are easier to compare.
import { Code } from "@mantine/core";

export function Fingerprint({ of }: { readonly of: string }) {
  return (
    <Code block fz={13} p={6} maw="100%" className="fitted">
      {of.replaceAll(/((?:[\dA-F]{2}:){7}[\dA-F]{2}):/g, "$1\n")}
    </Code>
  );
}
