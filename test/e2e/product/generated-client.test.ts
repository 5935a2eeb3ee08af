// Tests that a third party can generate a working API client from only the box's address, its token and
// openapi.json.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { mkdtemp, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { createClient } from "@hey-api/openapi-ts";
import { readOperatorToken } from "../support/box-pair.ts";
import { startHall } from "../support/hall.ts";

const modules = fileURLToPath(new URL("../../../node_modules", import.meta.url));
const run = promisify(execFile);

/**
 * A client program that type-checks only if the OpenAPI document correctly describes required fields,
 * optional fields and unions.
 */
const program = `import { createClient } from "./client/client/index.ts";
import { getLedgerRows, getUsersLogin, postUsers, postUsersLoginTopUps } from "./client/index.ts";
import type { KioskScreen, Row, User } from "./client/index.ts";

const client = createClient({ baseUrl: process.argv[2] ?? "", auth: process.argv[3] ?? "", throwOnError: true });
const made = await postUsers({ client, body: { login: "o'hare", email: "t.ohare@school.example" }, throwOnError: true });
const user: User = made.data;
const department: string | undefined = user.department;
// @ts-expect-error it may be absent
const always: string = user.department;
const paid = await postUsersLoginTopUps({
  client,
  path: { login: "SCHOOL\\\\O'Hare" },
  headers: { "Idempotency-Key": "one-top-up" },
  body: { amount: 12_500, reason: "cash" },
  throwOnError: true,
});
const found = await getUsersLogin({ client, path: { login: user.login }, throwOnError: true });
const missing = await getUsersLogin({ client, path: { login: "nobody" }, throwOnError: false });
const code: string | undefined = missing.error?.code;
const titleOf = (screen: KioskScreen): string => (screen.state === "job" ? screen.row.title : screen.state);
const amountOf = (row: Row): number => (row.kind === "job" ? row.charged : row.kind === "audit" ? 0 : (row.legs[0]?.amount ?? 0));
// Rows reach the books a moment after their act was answered.
for (let booked = false; !booked; ) {
  const rows = await getLedgerRows({ client, parseAs: "text", throwOnError: true });
  const lines = String(rows.data).split("\\n").filter((line) => line !== "");
  booked = lines.some((line) => Math.abs(amountOf(JSON.parse(line) as Row)) === 12_500);
}
console.log(JSON.stringify([user.login, department ?? always ?? "", paid.data.balance, found.data.balance, code, titleOf({ state: "checking" })]));
`;

const tsconfig = {
  compilerOptions: {
    strict: true,
    noEmit: true,
    target: "es2024",
    module: "nodenext",
    lib: ["es2024", "dom", "dom.iterable"],
    types: ["node"],
    allowImportingTsExtensions: true,
    skipLibCheck: true,
  },
  files: ["program.ts"],
};

test("a client generated from openapi.json compiles, and calls the box with its types", async (t) => {
  const { box } = await startHall(t);
  const home = await mkdtemp(join(tmpdir(), "quoin-client-"));
  t.after(() => rm(home, { recursive: true }));
  const token = readOperatorToken(box);
  const response = await fetch(`${box.ready.http}/api/openapi.json`, {
    headers: { authorization: `Bearer ${token}` },
  });
  await writeFile(join(home, "openapi.json"), await response.text());
  await createClient({
    input: join(home, "openapi.json"),
    output: { path: join(home, "client"), module: { extension: ".ts" } },
    plugins: ["@hey-api/typescript", "@hey-api/sdk", "@hey-api/client-fetch"],
    logs: { level: "silent" },
  });
  await writeFile(join(home, "package.json"), '{ "type": "module" }');
  await writeFile(join(home, "tsconfig.json"), JSON.stringify(tsconfig));
  await writeFile(join(home, "program.ts"), program);
  await symlink(modules, join(home, "node_modules"));
  const compiled = await run(join(modules, "typescript-7/bin/tsc"), ["-p", home]).catch(
    (error: { stdout: string }) => error,
  );
  assert.equal(compiled.stdout, "");
  const { stdout } = await run(process.execPath, [join(home, "program.ts"), box.ready.http, token]);
  assert.deepEqual(JSON.parse(stdout), ["o'hare", "", 12_500, 12_500, "no-such-thing", "checking"]);
});
