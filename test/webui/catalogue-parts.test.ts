// Tests which imports the build follows when it collects the translated texts that a page uses.
import assert from "node:assert/strict";
import { test } from "node:test";
import { findAllImports, findStaticImports } from "#webui/catalogue-parts.ts";

test("the web build's import scanner follows value imports and re-exports, on one line or several", () => {
  const source = [
    'import { a } from "./a.ts";',
    'import {\n  b,\n  type B,\n} from "../b.tsx";',
    'import "./c.ts";',
    'export {\n  d,\n} from "./d.ts";',
    'import { Button } from "@mantine/core";',
    'import classes from "./e.module.css";',
  ].join("\n");
  assert.deepEqual(findStaticImports(source), ["./a.ts", "../b.tsx", "./c.ts", "./d.ts"]);
});

test("the web build's import scanner does not follow type imports, on one line or several", () => {
  const source = [
    'import type { A } from "./a.ts";',
    'import type {\n  B,\n  C,\n} from "./b.ts";',
    'export type { D } from "./d.ts";',
  ].join("\n");
  assert.deepEqual(findAllImports(source), []);
});

test("the build leaves dynamic imports out of a page's initial load", () => {
  const source = [
    'export const A = lazySection(() => import("./a.tsx"));',
    'const B = lazySection(() =>\n  import(\n    "./b.tsx"\n  ),\n);',
  ].join("\n");
  assert.deepEqual(findStaticImports(source), []);
  assert.deepEqual(findAllImports(source), ["./a.tsx", "./b.tsx"]);
});
