// The readers of YAML, with their samples and costly shapes.
import { loadConfig, parseTypedValue } from "#config/index.ts";
import { parseStickFile } from "#features/updates/cli/stick-plan.ts";
import { numbered, type Reader, repeated, type Shape } from "./shapes.ts";

/** Costly shapes of YAML, as the value of a key that `open` ends with. */
const yamlShapes = (open: string): Record<string, Shape> => ({
  "nested lists": (size) => `${open} ${"[".repeat(size / 2)}${"]".repeat(size / 2)}`,
  "nested dashes": repeated(`${open}\n  `, "- ", "a"),
  "nested keys": repeated(`${open}\n  `, "? ", "a"),
  "keys that are maps": repeated(`${open}\n`, `  - ${"{".repeat(30)}a${"}".repeat(30)}\n`),
  indentation: numbered(`${open}\n`, (n) => `${" ".repeat(n)}a:\n`),
  keys: numbered(`${open}\n`, (n) => `  k${n}: 1\n`),
  "keys in braces": numbered(`${open} {`, (n) => `k${n},`, "}"),
  "one key": repeated(`${open}\n`, "  a: 1\n"),
  "a long key": repeated(`${open}\n  ? `, "a", "\n"),
  "a set": numbered(`${open} !!omap\n`, (n) => `  - k${n}: 1\n`),
  "wrong items": repeated(`${open}\n`, "  - a: 1\n"),
  "aliases of aliases": numbered(`${open}\n  - &a0 [a]\n`, (n) => `  - &a${n} [*a${n - 1}, *a${n - 1}]\n`),
  "aliases of empty lists": (size) =>
    numbered(`${open}\n  - &a0 []\n`, (n) => `  - &a${n} [*a${n - 1}, *a${n - 1}]\n`)(size / 16),
  "aliases of a long list": (size) => `${open} [&a [${"a,".repeat(size / 4)}], ${"*a,".repeat(90)}]`,
  "an alias of itself": repeated(`${open} &a [*a]\n`, "# a\n"),
  anchors: numbered(`${open}\n`, (n) => `  - &a${n} 1\n  - *a${n}\n`),
  merges: numbered(
    `%YAML 1.1\n---\n${open}\n  - &a0 {a: 1}\n`,
    (n) => `  - &a${n} {<<: [*a${n - 1}, *a${n - 1}]}\n`,
  ),
  mistakes: repeated(`${open} `, "]"),
  documents: repeated("", "---\n"),
  "a long text": repeated(`${open} "`, "a ", '"'),
  spaces: repeated(`${open} a`, " ", "b"),
});

const size = 64 * 1024;
/** The library makes several objects for each sign. */
const factor = 80;
const terminals =
  "\n  - name: hall # a\n    devices: &d\n      - { driver: 'keyboard', profile: \"a\" }\n  - name: b\n    devices: *d\n";

export const yamlReaders: Record<string, Reader> = {
  "settings files": {
    size,
    factor,
    samples: [`version: 1\nlog:\n  level: warn\ntimeZone: >-\n  Europe/Paris\nterminals:${terminals}`],
    shapes: {
      ...yamlShapes("terminals:"),
      "unknown names": numbered("", (n) => `${"name".repeat(20)}${n}: 1\n`),
    },
    prepare: (text) => () => loadConfig(text, "quoin.yaml"),
  },
  "lists typed into a setting": {
    size,
    factor,
    samples: [terminals, "a.example, b.example; c"],
    shapes: yamlShapes("-"),
    prepare: (text) => () => parseTypedValue("terminals", text),
  },
  "set-up sticks": {
    size: size - 1024,
    factor,
    samples: [
      "settings:\n  language: fr\nnetwork:\n  address: 10.1.2.3/24\n  nameServers: &a [10.1.2.1]\n  timeServers: *a\n",
    ],
    shapes: yamlShapes("settings:"),
    prepare: (text) => () => parseStickFile(text),
  },
};
