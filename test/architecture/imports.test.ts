// Tests every import rule on sample imports that break it, and on the most similar imports that it allows.
import assert from "node:assert/strict";
import { dirname, join, relative } from "node:path";
import { test } from "node:test";
import { isSweep } from "#test/runner/sweeps.ts";
import { folderCircleRule } from "./folder-circles.ts";
import { importRules } from "./import-rules.ts";
import { cruiseTree } from "./imports.ts";
import { createScratchTree, type Files } from "./scratch.ts";

/**
 * Packages that the test trees import: a declared one, a dev dependency, an undeclared one, and those with
 * their own rule.
 */
const packages: Files = {
  "package.json": JSON.stringify({
    name: "planted",
    type: "module",
    dependencies: { zod: "1.0.0", yargs: "1.0.0", sharp: "1.0.0" },
    optionalDependencies: { "node-hid": "1.0.0", serialport: "1.0.0" },
    devDependencies: { "fast-check": "1.0.0" },
  }),
  ...Object.fromEntries(
    ["zod", "yargs", "sharp", "node-hid", "serialport", "fast-check", "stray"].flatMap((name) => [
      [
        `node_modules/${name}/package.json`,
        JSON.stringify({ name, version: "1.0.0", type: "module", exports: "./index.js" }),
      ],
      [`node_modules/${name}/index.js`, "export const x = 1;\n"],
    ]),
  ),
};

/** Returns a file with one import, and the imported file if that is not a package. */
function plantImport(from: string, to: string, statement: (specifier: string) => string): Files {
  if (!to.endsWith(".ts")) return { [from]: statement(to) };
  return { [from]: statement(`./${relative(dirname(from), to)}`), [to]: "" };
}

const valueImport = (from: string, to: string): Files =>
  plantImport(from, to, (specifier) => `import { x } from "${specifier}";\nexport const y = x;\n`);
const typeImport = (from: string, to: string): Files =>
  plantImport(from, to, (specifier) => `import type { X } from "${specifier}";\nexport type Y = X;\n`);
const dynamicImport = (from: string, to: string): Files =>
  plantImport(from, to, (specifier) => `export const load = () => import("${specifier}");\n`);

/**
 * Merges the files of several sample imports into one source tree. A file that occurs twice gets both
 * contents.
 */
function joinTrees(...trees: readonly Files[]): Files {
  const joined: Record<string, string> = {};
  for (const [path, text] of trees.flatMap((tree) => Object.entries(tree)))
    joined[path] = (joined[path] ?? "") + text;
  return joined;
}

interface PlantedImports {
  /** Sample imports, each of which breaks the import rule by itself. */
  readonly forbidden: readonly Files[];
  /** Sample imports that do not break the import rule, even when they are all in one source tree. */
  readonly allowed: readonly Files[];
}

const planted: Readonly<Record<string, PlantedImports>> = {
  "domain-imports-only-domain": {
    forbidden: [typeImport("daemon/domain/jobs/charges/price.ts", "daemon/state/storage/keys.ts")],
    allowed: [valueImport("daemon/domain/jobs/charges/price.ts", "daemon/domain/money/money.ts")],
  },
  "state-imports-only-state-and-domain": {
    forbidden: [typeImport("daemon/state/view.ts", "daemon/runtime/clock.ts")],
    allowed: [valueImport("daemon/state/view.ts", "daemon/domain/money/money.ts")],
  },
  "pure-code-uses-no-node-or-package": {
    forbidden: [
      joinTrees(
        valueImport("daemon/ipp-protocol/codec.ts", "daemon/ipp-protocol/tables.ts"),
        valueImport("daemon/ipp-protocol/tables.ts", "node:fs"),
      ),
      typeImport("daemon/lpd/codec.ts", "zod"),
      typeImport("daemon/features/leases/rules/lease.ts", "zod"),
      valueImport("daemon/features/leases/decide/leases.ts", "node:fs"),
    ],
    allowed: [
      valueImport("daemon/ipp-protocol/codec.ts", "daemon/ipp-protocol/message.ts"),
      valueImport("daemon/ipp-protocol/client.ts", "node:http"),
    ],
  },
  "clock-comes-from-runtime": {
    forbidden: [valueImport("cluster/peers.ts", "node:timers/promises")],
    allowed: [valueImport("daemon/runtime/clock.ts", "node:timers/promises")],
  },
  "libraries-are-independent": {
    forbidden: [typeImport("cluster/peers.ts", "config/index.ts")],
    allowed: [typeImport("cluster/peers.ts", "cluster/index.ts")],
  },
  "libraries-are-imported-by-index": {
    forbidden: [typeImport("daemon/box.ts", "devices/registry.ts")],
    allowed: [
      valueImport("daemon/box.ts", "devices/index.ts"),
      valueImport("devices/index.ts", "devices/registry.ts"),
    ],
  },
  "device-drivers-are-independent": {
    forbidden: [valueImport("devices/readers/a/driver.ts", "devices/readers/b/codec.ts")],
    allowed: [valueImport("devices/readers/a/driver.ts", "devices/contract.ts")],
  },
  "state-is-reached-through-accounting": {
    forbidden: [typeImport("daemon/books/keeper.ts", "cluster/index.ts")],
    allowed: [valueImport("daemon/accounting.ts", "cluster/index.ts")],
  },
  "only-the-box-imports-decide": {
    forbidden: [
      valueImport("daemon/printing/release.ts", "daemon/state/decide/index.ts"),
      valueImport("daemon/features/leases/handlers.ts", "daemon/features/leases/decide/leases.ts"),
    ],
    allowed: [
      valueImport("daemon/features/leases/decide/leases.ts", "daemon/state/decide/command-table.ts"),
      typeImport("daemon/printing/release.ts", "daemon/state/decide/index.ts"),
    ],
  },
  "only-the-lists-import-features": {
    forbidden: [
      typeImport("daemon/printing/start.ts", "daemon/features/jobs/index.ts"),
      typeImport("daemon/cli/context.ts", "daemon/features/jobs/cli.ts"),
      dynamicImport("daemon/main.ts", "daemon/features/jobs/index.ts"),
    ],
    allowed: [
      valueImport("daemon/features.ts", "daemon/features/jobs/index.ts"),
      valueImport("daemon/contract.ts", "daemon/features/jobs/routes.ts"),
      valueImport("daemon/cli/index.ts", "daemon/features/jobs/cli.ts"),
      valueImport("daemon/words/en.ts", "daemon/features/jobs/words.en.ts"),
    ],
  },
  "feature-list-imports-index": {
    forbidden: [typeImport("daemon/features.ts", "daemon/features/jobs/service.ts")],
    allowed: [valueImport("daemon/features.ts", "daemon/features/jobs/index.ts")],
  },
  "contract-imports-routes": {
    forbidden: [valueImport("daemon/contract.ts", "daemon/features/jobs/index.ts")],
    allowed: [valueImport("daemon/contract.ts", "daemon/features/jobs/routes.ts")],
  },
  "command-list-imports-cli": {
    forbidden: [valueImport("daemon/cli/index.ts", "daemon/features/jobs/cli/list.ts")],
    allowed: [valueImport("daemon/cli/index.ts", "daemon/features/jobs/cli.ts")],
  },
  "catalogues-import-words": {
    forbidden: [
      valueImport("daemon/words/en.ts", "daemon/features/jobs/index.ts"),
      valueImport("daemon/words/fr.ts", "daemon/features/jobs/words.en.ts"),
    ],
    allowed: [
      valueImport("daemon/words/en.ts", "daemon/features/jobs/words.en.ts"),
      valueImport("daemon/words/fr.ts", "daemon/features/jobs/words.fr.ts"),
    ],
  },
  "only-the-lists-import-extras": {
    forbidden: [
      typeImport("daemon/features/home/inbox.ts", "daemon/features/leases/index.ts"),
      dynamicImport("webui/admin/printers/card.ts", "webui/admin/leases/card.ts"),
      typeImport("webui/admin/home/inbox.ts", "daemon/features/leases/routes.ts"),
      valueImport("daemon/demo/school.ts", "daemon/demo/leases/sign.ts"),
    ],
    allowed: [
      valueImport("daemon/features.ts", "daemon/features/leases/index.ts"),
      valueImport("daemon/features/leases/index.ts", "daemon/features/home/index.ts"),
      typeImport("webui/admin/leases/card.ts", "daemon/features/leases/routes.ts"),
      valueImport("daemon/demo/school-today.ts", "daemon/demo/leases/sign.ts"),
      valueImport("daemon/demo/leases/sign.ts", "daemon/features/leases/rules/lease.ts"),
    ],
  },
  "extras-are-independent": {
    forbidden: [typeImport("daemon/features/leases/index.ts", "daemon/features/meters/index.ts")],
    allowed: [valueImport("daemon/features/leases/index.ts", "daemon/features/printers/index.ts")],
  },
  "rules-of-an-extra-import-only-domain": {
    forbidden: [
      typeImport("daemon/features/leases/rules/lease.ts", "daemon/state/storage/keys.ts"),
      typeImport("daemon/features/leases/rules/lease.ts", "daemon/features/leases/routes.ts"),
    ],
    allowed: [
      valueImport("daemon/features/leases/rules/lease.ts", "daemon/domain/calendar.ts"),
      valueImport("daemon/features/leases/rules/cost.ts", "daemon/features/leases/rules/lease.ts"),
    ],
  },
  "state-of-an-extra-imports-only-state-and-rules": {
    forbidden: [
      typeImport("daemon/features/leases/decide/leases.ts", "daemon/runtime/clock.ts"),
      typeImport("daemon/features/leases/queries/leases.ts", "daemon/features/leases/routes.ts"),
      valueImport("daemon/features/leases/records.ts", "daemon/words/say.ts"),
    ],
    allowed: [
      valueImport("daemon/features/leases/decide/leases.ts", "daemon/state/storage/keys.ts"),
      valueImport("daemon/features/leases/queries/leases.ts", "daemon/features/leases/records.ts"),
      typeImport("daemon/features/leases/records.ts", "daemon/features/leases/rules/lease.ts"),
    ],
  },
  "codes-import-nothing": {
    forbidden: [typeImport("daemon/features/leases/codes.ts", "daemon/domain/refusal.ts")],
    allowed: [valueImport("daemon/domain/code-list.ts", "daemon/features/leases/codes.ts")],
  },
  "code-list-imports-codes": {
    forbidden: [typeImport("daemon/domain/code-list.ts", "daemon/features/leases/rules/lease.ts")],
    allowed: [valueImport("daemon/domain/code-list.ts", "daemon/features/leases/codes.ts")],
  },
  "state-lists-import-state": {
    forbidden: [valueImport("daemon/state/decide/command-list.ts", "daemon/features/leases/index.ts")],
    allowed: [
      valueImport("daemon/state/decide/command-list.ts", "daemon/features/leases/decide/leases.ts"),
      valueImport("daemon/state/queries/query-list.ts", "daemon/features/leases/queries/leases.ts"),
      valueImport("daemon/state/storage/record-list.ts", "daemon/features/leases/records.ts"),
    ],
  },
  "features-are-imported-by-entry-files": {
    forbidden: [
      typeImport("daemon/features/jobs/service.ts", "daemon/features/people/service.ts"),
      typeImport("daemon/features/jobs/routes.ts", "daemon/features/people/routes/users.ts"),
    ],
    allowed: [
      valueImport("daemon/features/jobs/service.ts", "daemon/features/people/index.ts"),
      valueImport("daemon/features/jobs/routes.ts", "daemon/features/people/routes.ts"),
      valueImport("daemon/features/jobs/cli.ts", "daemon/features/people/cli.ts"),
      valueImport("daemon/features/jobs/index.ts", "daemon/features/jobs/service.ts"),
    ],
  },
  "routes-and-cli-load-no-service": {
    forbidden: [
      valueImport("daemon/features/jobs/routes/list.ts", "daemon/features/people/index.ts"),
      valueImport("daemon/features/jobs/cli.ts", "daemon/features/jobs/handlers.ts"),
    ],
    allowed: [
      typeImport("daemon/features/jobs/routes/list.ts", "daemon/features/people/index.ts"),
      valueImport("daemon/features/jobs/cli.ts", "daemon/features/people/cli.ts"),
    ],
  },
  "only-the-index-imports-handlers": {
    forbidden: [
      typeImport("daemon/features/jobs/service.ts", "daemon/features/jobs/handlers/list.ts"),
      valueImport("daemon/features/jobs/service.ts", "daemon/features/jobs/handlers.ts"),
    ],
    allowed: [
      valueImport("daemon/features/jobs/index.ts", "daemon/features/jobs/handlers.ts"),
      valueImport("daemon/features/jobs/handlers.ts", "daemon/features/jobs/handlers/list.ts"),
      valueImport("daemon/features/jobs/handlers/list.ts", "daemon/features/jobs/handlers/present.ts"),
    ],
  },
  "handlers-start-no-timer": {
    forbidden: [
      valueImport("daemon/features/jobs/handlers.ts", "daemon/runtime/periodic-tasks.ts"),
      valueImport("daemon/features/jobs/handlers/list.ts", "daemon/runtime/periodic-tasks.ts"),
    ],
    allowed: [valueImport("daemon/features/jobs/index.ts", "daemon/runtime/periodic-tasks.ts")],
  },
  "servers-are-independent": {
    forbidden: [
      typeImport("daemon/http/api.ts", "daemon/ipp/server/server.ts"),
      typeImport("daemon/lpd/wire.ts", "daemon/http/route.ts"),
    ],
    allowed: [
      valueImport("daemon/http/api.ts", "daemon/http/route.ts"),
      valueImport("daemon/ipp/server/server.ts", "daemon/ipp-protocol/codec.ts"),
    ],
  },
  "cli-imports-no-server": {
    forbidden: [typeImport("daemon/cli/client.ts", "daemon/http/server.ts")],
    allowed: [typeImport("daemon/cli/client.ts", "daemon/http/route.ts")],
  },
  "only-the-feature-list-loads-the-contract": {
    forbidden: [
      valueImport("daemon/cli/client.ts", "daemon/contract.ts"),
      valueImport("webui/shared/api.ts", "daemon/contract.ts"),
    ],
    allowed: [
      typeImport("daemon/cli/client.ts", "daemon/contract.ts"),
      valueImport("daemon/features.ts", "daemon/contract.ts"),
    ],
  },
  "clients-take-only-types-of-routes": {
    forbidden: [
      valueImport("daemon/features/jobs/cli.ts", "daemon/features/jobs/routes.ts"),
      valueImport("webui/portal/jobs.ts", "daemon/features/jobs/routes/list.ts"),
      valueImport("webui/shared/api.ts", "daemon/http/route.ts"),
    ],
    allowed: [
      typeImport("daemon/features/jobs/cli.ts", "daemon/features/jobs/routes.ts"),
      typeImport("webui/portal/jobs.ts", "daemon/features/jobs/routes/list.ts"),
      typeImport("webui/shared/api.ts", "daemon/http/route.ts"),
    ],
  },
  "pages-import-only-the-api-and-words": {
    forbidden: [
      valueImport("webui/shared/money.ts", "daemon/domain/money/money.ts"),
      typeImport("webui/portal/jobs.ts", "daemon/features/jobs/index.ts"),
      typeImport("webui/shared/api.ts", "daemon/http/server.ts"),
    ],
    allowed: [
      valueImport("webui/shared/say.ts", "daemon/words/fr.ts"),
      valueImport("webui/admin/leases/card.ts", "daemon/features/leases/words/sentences.ts"),
      typeImport("webui/portal/jobs.ts", "daemon/features/jobs/routes.ts"),
      typeImport("webui/shared/api.ts", "daemon/contract.ts"),
      typeImport("webui/shared/price.ts", "daemon/http/schemas/price-line.ts"),
    ],
  },
  "web-apps-are-independent": {
    forbidden: [valueImport("webui/admin/users.ts", "webui/portal/jobs.ts")],
    allowed: [valueImport("webui/admin/users.ts", "webui/shared/table.ts")],
  },
  "only-main-starts-a-box": {
    forbidden: [valueImport("test/daemon/box.test.ts", "daemon/box.ts")],
    allowed: [valueImport("daemon/main.ts", "daemon/box.ts")],
  },
  "nothing-imports-main": {
    forbidden: [valueImport("test/daemon/main.test.ts", "daemon/main.ts")],
    allowed: [valueImport("daemon/main.ts", "daemon/box.ts")],
  },
  "product-imports-no-demo": {
    forbidden: [valueImport("daemon/printing/start.ts", "daemon/demo/school.ts")],
    allowed: [valueImport("daemon/demo.ts", "daemon/demo/school.ts")],
  },
  "product-imports-no-test": {
    forbidden: [typeImport("daemon/demo.ts", "test/fakes/printer.ts")],
    allowed: [valueImport("test/fakes/printer.ts", "daemon/ipp-protocol/message.ts")],
  },
  "cli-is-loaded-on-demand": {
    forbidden: [
      valueImport("daemon/main.ts", "daemon/cli/index.ts"),
      valueImport("daemon/features/jobs/index.ts", "daemon/features/jobs/cli.ts"),
      valueImport("daemon/features/jobs/service.ts", "daemon/features/jobs/cli/list.ts"),
    ],
    allowed: [
      dynamicImport("daemon/main.ts", "daemon/cli/index.ts"),
      valueImport("daemon/features/jobs/cli.ts", "daemon/cli/table.ts"),
    ],
  },
  "only-cli-imports-yargs": {
    forbidden: [
      dynamicImport("daemon/main.ts", "yargs"),
      valueImport("daemon/features/jobs/index.ts", "yargs"),
      valueImport("daemon/features/jobs/cli/list.ts", "yargs"),
    ],
    allowed: [valueImport("daemon/cli/index.ts", "yargs")],
  },
  "ldap-server-is-loaded-on-demand": {
    forbidden: [
      valueImport("daemon/features/copiers/panel/panels.ts", "daemon/features/copiers/panel/panel-server.ts"),
    ],
    allowed: [
      dynamicImport(
        "daemon/features/copiers/panel/panels.ts",
        "daemon/features/copiers/panel/panel-server.ts",
      ),
    ],
  },
  "sharp-is-loaded-on-demand": {
    forbidden: [valueImport("daemon/features/settings/logo.ts", "sharp")],
    allowed: [
      dynamicImport("daemon/printing/documents/convert/pictures/decode-picture.ts", "sharp"),
      typeImport("daemon/printing/documents/convert/pictures/pack-picture.ts", "sharp"),
    ],
  },
  "hardware-is-loaded-on-demand": {
    forbidden: [valueImport("devices/transport/hid.ts", "node-hid")],
    allowed: [
      dynamicImport("devices/transport/hid.ts", "node-hid"),
      typeImport("devices/transport/serial.ts", "serialport"),
    ],
  },
  "no-circle-of-files": {
    forbidden: [
      joinTrees(
        valueImport("daemon/books/a.ts", "daemon/books/b.ts"),
        valueImport("daemon/books/b.ts", "daemon/books/c.ts"),
        typeImport("daemon/books/c.ts", "daemon/books/a.ts"),
      ),
    ],
    allowed: [
      valueImport("daemon/books/a.ts", "daemon/books/b.ts"),
      valueImport("daemon/books/b.ts", "daemon/books/c.ts"),
    ],
  },
  "no-circle-of-folders": {
    forbidden: [
      joinTrees(
        valueImport("daemon/printing/a.ts", "daemon/ipp/b.ts"),
        typeImport("daemon/ipp/c.ts", "daemon/printing/d.ts"),
      ),
      joinTrees(
        typeImport("daemon/core.ts", "daemon/http/a.ts"),
        typeImport("daemon/http/b.ts", "daemon/core.ts"),
      ),
      joinTrees(
        valueImport("daemon/features/jobs/a.ts", "daemon/features/people/index.ts"),
        valueImport("daemon/features/people/b.ts", "daemon/features/credit/index.ts"),
        typeImport("daemon/features/credit/c.ts", "daemon/features/jobs/index.ts"),
      ),
      joinTrees(
        valueImport("webui/admin/jobs/a.ts", "webui/admin/people/b.ts"),
        typeImport("webui/admin/people/c.ts", "webui/admin/jobs/d.ts"),
      ),
    ],
    allowed: [
      valueImport("daemon/cli/index.ts", "daemon/features/jobs/cli.ts"),
      valueImport("daemon/features/jobs/cli.ts", "daemon/cli/client.ts"),
      typeImport("daemon/cli/client.ts", "daemon/contract.ts"),
      valueImport("daemon/contract.ts", "daemon/features/jobs/routes.ts"),
      valueImport("daemon/features/jobs/routes.ts", "daemon/features/people/routes.ts"),
      valueImport("daemon/printing/jobs/a.ts", "daemon/printing/spool/b.ts"),
      valueImport("daemon/printing/spool/c.ts", "daemon/printing/jobs/d.ts"),
    ],
  },
  "no-orphans": {
    forbidden: [{ "daemon/books/alone.ts": "" }],
    allowed: [{ "setup.mjs": "" }],
  },
  "imports-resolve": {
    forbidden: [{ "daemon/books/rows.ts": 'import "./gone.ts";\n' }],
    allowed: [valueImport("daemon/books/rows.ts", "zod")],
  },
  "packages-are-declared": {
    forbidden: [valueImport("daemon/books/rows.ts", "stray")],
    allowed: [valueImport("daemon/books/rows.ts", "zod")],
  },
  "product-imports-no-dev-dependency": {
    forbidden: [valueImport("daemon/books/rows.ts", "fast-check")],
    allowed: [valueImport("test/books/rows.test.ts", "fast-check")],
  },
};

test("each rule on which modules may import which has a sample that breaks it, and each sample has a rule", () => {
  const names = [...importRules, folderCircleRule].map((rule) => rule.name ?? "");
  assert.deepEqual(Object.keys(planted).sort(), names.sort());
});

for (const [rule, { forbidden, allowed }] of Object.entries(planted)) {
  test(`import rule ${rule} reports its violations and allows the nearest correct imports`, async (t) => {
    for (const files of forbidden) {
      const { broken } = await cruiseTree(createScratchTree(t, { ...packages, ...files }));
      assert.ok(
        broken.some((found) => found.rule === rule),
        `expected ${rule} in ${Object.keys(files).join(", ")}, found ${JSON.stringify(broken)}`,
      );
      assert.ok(broken.every((found) => found.remedy.length > 20));
    }
    const { modules, broken } = await cruiseTree(createScratchTree(t, joinTrees(packages, ...allowed)));
    assert.deepEqual(broken, []);
    assert.ok(modules > 0);
  });
}

// Run only in the extended test run (`npm run sweeps`). An ordinary test run does not need this test, because
// `npm run check` always reads the same import graph and fails if the graph is empty.
if (isSweep)
  test("the import graph includes this repository's files, type imports and packages", async () => {
    const root = join(import.meta.dirname, "../..");
    const { modules } = await cruiseTree(root);
    assert.ok(
      modules > 20,
      `only ${modules} files were read: does the reader still understand this TypeScript?`,
    );
  });
