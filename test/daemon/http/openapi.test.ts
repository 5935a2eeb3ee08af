// Tests that the OpenAPI document is valid, complete, and matches what the listeners serve.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Validator } from "@seriousme/openapi-schema-validator";
import type { z } from "zod";
import type { StoreSize } from "#cluster/etcd/etcd-database-file.ts";
import type { Config } from "#config/index.ts";
import { type Contract, contract, type RouteName } from "#contract.ts";
import type { Row } from "#domain/money/ledger.ts";
import type { FirstRunState } from "#features/first-run/first-run.ts";
import type { NetworkPlan } from "#features/network/networkd-files.ts";
import type { readTerminalSettings } from "#features/terminals/device-settings.ts";
import type { Call } from "#http/handler.ts";
import { buildOpenApiDocument } from "#http/openapi/openapi.ts";
import type { ApiDocument, Method, Operation, Schema } from "#http/openapi/openapi-document.ts";
import type { ClientAnswer, Route } from "#http/route.ts";
import type { documentedSchemas } from "#http/schemas/described.ts";
import { subjects } from "#http/schemas/subjects.ts";
import type { SnmpPasswords } from "#printing/printers/snmp/user.ts";
import type { LoopDelays } from "#runtime/loop-watch.ts";
import type { Screen } from "#terminals/screen.ts";
import { bindScreen, requestApi, signInBrowser, startFurnishedApi } from "./api-fixture.ts";

const document = buildOpenApiDocument(contract, "0.1.0");

function operationOf(name: RouteName, { paths }: ApiDocument = document): Operation {
  const [method = "", path = ""] = name.split(" ");
  const found = paths[path]?.[method.toLowerCase() as Method];
  assert.ok(found, name);
  return found;
}

test("the served OpenAPI 3.1 document is valid, and the validator would catch an error", async () => {
  await using it = await startFurnishedApi();
  const { json } = await requestApi(it.web, "GET", "/api/openapi.json");
  const validation = await new Validator().validate(json);
  assert.deepEqual(
    [validation.valid, validation.errors],
    [true, undefined],
    JSON.stringify(validation.errors),
  );
  const corrupted = structuredClone(json);
  corrupted.paths["/api/v1/users"].get.parameters[0].in = "somewhere";
  assert.equal((await new Validator().validate(corrupted)).valid, false);
});

test("the OpenAPI document lists each route once, with a tag, summary, callers and a unique id", () => {
  const documented = Object.entries(document.paths).flatMap(([path, methods]) =>
    Object.keys(methods).map((method) => `${method.toUpperCase()} ${path}`),
  );
  assert.deepEqual(documented.sort(), Object.keys(contract).sort());
  const ids = new Set<string>();
  const used = new Set<string>();
  for (const [name, route] of Object.entries<Route>(contract)) {
    const operation = operationOf(name as RouteName);
    assert.equal(operation.tags.length, 1, name);
    assert.ok(subjects.includes(operation.tags[0]), name);
    assert.match(operation.summary, /^[A-Z]\S* \S.*[^.]$/s, name);
    assert.equal(operation["x-quoin-who"], route.who, name);
    assert.equal(operation.requestBody === undefined, route.body === undefined && !route.document, name);
    ids.add(operation.operationId);
    used.add(operation.tags[0]);
  }
  assert.equal(ids.size, documented.length);
  assert.deepEqual(
    document.tags.map(({ name }) => name),
    subjects,
  );
  assert.deepEqual([...used].sort(), [...subjects].sort(), "a subject that no route is about");
});

test("the OpenAPI document has no dangling reference, and money routes declare an idempotency key", () => {
  for (const [, name] of JSON.stringify(document).matchAll(/"#\/components\/schemas\/(\w+)"/g))
    assert.ok(name && name in document.components.schemas, name);
  assert.doesNotMatch(JSON.stringify(document), /\$defs/);
  const topUp = operationOf("POST /api/v1/users/{login}/top-ups");
  assert.deepEqual(
    topUp.parameters.map((one) => one.name),
    ["login", "Idempotency-Key"],
  );
  assert.deepEqual(topUp.responses["422"]?.["x-quoin-codes"], ["command-conflict"]);
});

/** The type of a value after JSON serialisation. */
type Plain<T> = T extends string | number | boolean | undefined
  ? T
  : T extends readonly (infer Item)[]
    ? Plain<Item>[]
    : { -readonly [K in keyof T]: Plain<T[K]> };

/** The paths of the fields that a value can have and that its schema lacks. */
type Undescribed<Value, Described, Path extends string = ""> = Value extends
  | string
  | number
  | boolean
  | undefined
  ? never
  : Value extends (infer Item)[]
    ? Undescribed<Item, Described extends readonly (infer Other)[] ? Other : never, Path>
    : {
        [K in keyof Value & string]-?: [FieldOf<Value, Described, K>] extends [never]
          ? `${Path}.${K}`
          : Undescribed<Value[K], FieldOf<Value, Described, K>, `${Path}.${K}`>;
      }[keyof Value & string];

/** The type of a field in those choices of a union that accept the value. */
type FieldOf<Value, Choice, K> = Choice extends object
  ? Value extends Choice
    ? Choice[K & keyof Choice]
    : never
  : never;

type DescribedRow = z.input<typeof documentedSchemas.Row>;
type DescribedScreen = z.input<typeof documentedSchemas.KioskScreen>;
type PlainScreen = Plain<Exclude<Screen, { state: "countdown" }>>;

// Ledger rows and kiosk screens are sent as they are, so this file compiles only if their schemas accept every
// value and name every field. A first batch never has a first batch of its own.
((row: Plain<Row>) => row) satisfies (row: Plain<Row>) => DescribedRow;
((screen: PlainScreen) => screen) satisfies (screen: PlainScreen) => DescribedScreen;
((path: Undescribed<Plain<Row>, DescribedRow>) => path) satisfies (
  path: never,
) => ".evidence.firstBatch.firstBatch";
((path: Undescribed<PlainScreen, DescribedScreen>) => path) satisfies (path: never) => never;

type BodyOf<Name extends RouteName> = Call<Contract[Name]>["body"];
type AnswerOf<Name extends RouteName> = ClientAnswer<Contract[Name]>;
type Item<List extends readonly unknown[] | undefined> = NonNullable<List>[number];

/** The keys that only one of two types has. */
type Unshared<A, B> = Exclude<keyof A | keyof NonNullable<B>, keyof A & keyof NonNullable<B>>;

// The pages compile the routes without Node's types, so a route cannot use `ShapeOf` with a type from a file that
// needs Node. This file compiles only if each such type has the keys of its schema.
type UnsharedKey =
  | Unshared<FirstRunState, BodyOf<"PUT /api/v1/first-run">>
  | Unshared<NetworkPlan, BodyOf<"PUT /api/v1/network">>
  | Unshared<SnmpPasswords, BodyOf<"PUT /api/v1/printers/{printer}">["snmp"]>
  | Unshared<Item<ReturnType<typeof readTerminalSettings>>, Item<Config["terminals"]>>
  | Unshared<LoopDelays, AnswerOf<"GET /api/v1/status">["loop"]>
  | Unshared<StoreSize, Item<AnswerOf<"GET /api/v1/cluster">["boxes"]>["storage"]>;
((key: UnsharedKey) => key) satisfies (key: UnsharedKey) => never;

test("every schema in the OpenAPI document declares a type, every array its items and every object its fields", () => {
  const holds = new Set(["type", "$ref", "anyOf", "oneOf", "allOf", "enum", "const"]);
  const look = (schema: Schema, at: string): void => {
    assert.ok(
      Object.keys(schema).some((key) => holds.has(key)),
      `${at} says nothing`,
    );
    if (schema.type === "array") assert.ok(schema.items || schema.prefixItems, `${at} is a list of nothing`);
    if (schema.type === "object")
      assert.ok(schema.properties ?? schema.additionalProperties, `${at} has no fields`);
    for (const [name, field] of Object.entries(schema.properties ?? {})) look(field, `${at}.${name}`);
    for (const part of [schema.items, schema.additionalProperties])
      if (typeof part === "object") look(part, `${at}[]`);
    for (const part of [...(schema.anyOf ?? []), ...(schema.oneOf ?? []), ...(schema.prefixItems ?? [])])
      look(part, `${at}|`);
  };
  for (const [id, schema] of Object.entries(document.components.schemas)) {
    assert.notEqual(schema.$ref, `#/components/schemas/${id}`, id);
    look(schema, id);
  }
  for (const [path, methods] of Object.entries(document.paths))
    for (const { parameters, requestBody, responses } of Object.values(methods)) {
      for (const { name, schema } of parameters) look(schema, `${path} ${name}`);
      for (const { content } of [...(requestBody ? [requestBody] : []), ...Object.values(responses)])
        for (const [type, { schema }] of Object.entries(content)) look(schema, `${path} ${type}`);
    }
});

test("no answer in the OpenAPI document admits a field that it does not name", () => {
  const open: string[] = [];
  const answers = Object.values(document.paths).flatMap((methods) =>
    Object.values(methods).map((one) => one.responses),
  );
  JSON.stringify([answers, document.components.schemas], (_key, schema?: Schema) => {
    if (
      schema?.type === "object" &&
      schema.properties &&
      !schema.anyOf &&
      schema.additionalProperties !== false
    )
      open.push(Object.keys(schema.properties).join());
    return schema;
  });
  assert.deepEqual(open, []);
});

test("OpenAPI describes a document upload as a raw file in a supported format", () => {
  const { requestBody } = operationOf("POST /api/v1/me/documents");
  const formats = Object.keys(requestBody?.content ?? {});
  for (const format of ["application/pdf", "image/jpeg", "image/tiff", "text/plain"])
    assert.ok(formats.includes(format), format);
  assert.ok(!formats.includes("application/vnd.hp-PCL"), "only old machines send what cannot be drawn");
  const backup = operationOf("POST /api/v1/restore").requestBody;
  assert.deepEqual(Object.keys(backup?.content ?? {}), ["application/octet-stream"]);
});

test("OpenAPI lists exactly the registered error codes, and responses use them", async () => {
  await using it = await startFurnishedApi();
  const codes = document.components.schemas["Problem"]?.properties?.["code"]?.enum ?? [];
  for (const code of [
    "account-limit-reached",
    "changed-meanwhile",
    "store-unavailable",
    "stale-page",
    "not-authenticated",
  ])
    assert.ok(codes.includes(code), code);
  for (const [method, path, body] of [
    ["GET", "/api/v1/users/nobody", undefined],
    ["POST", "/api/v1/users", {}],
    ["GET", "/api/v1/me", undefined],
    ["GET", "/api/v1/nowhere", undefined],
  ] as const) {
    const { json } = await requestApi(it.web, method, path, body ? { body } : {});
    assert.ok(codes.includes(json.code), json.code);
  }
});

test("the credentials that OpenAPI documents for a route work, and partial ones do not", async () => {
  await using it = await startFurnishedApi();
  const schemesOf = (name: RouteName): string[] =>
    operationOf(name).security.map((one) => Object.keys(one).join("+"));
  assert.deepEqual(schemesOf("GET /api/v1/users"), ["token", "session", "sessionOverTls"]);
  assert.deepEqual(
    schemesOf("POST /api/v1/users"),
    ["token+page", "session+page", "sessionOverTls+page"].map((one) => one.replace("token+page", "token")),
  );
  assert.deepEqual(schemesOf("PATCH /api/v1/me"), ["session+page", "sessionOverTls+page"]);
  assert.deepEqual(schemesOf("POST /api/v1/kiosk/keys"), ["kiosk+page", "kioskOverTls+page"]);
  assert.deepEqual(schemesOf("POST /api/v1/session"), []);
  const schemes = document.components.securitySchemes as Record<string, { name?: string }>;
  for (const [endpoint, scheme, path] of [
    [await signInBrowser(it, "bernard", ["administrator"]), "session", "/api/v1/users"],
    [await bindScreen(it, "hall"), "kiosk", "/api/v1/kiosk/keys"],
  ] as const) {
    const { headers = {}, url } = endpoint as { url: string; headers?: Record<string, string> };
    assert.ok(headers["cookie"]?.startsWith(`${schemes[scheme]?.name}=`));
    const page = schemes["page"]?.name ?? "";
    const send = (shown: Record<string, string>): Promise<{ status: number; json: { code: string } }> =>
      requestApi({ url, headers: shown }, "POST", path, {
        body: path.endsWith("keys") ? { keys: "1" } : { login: "zoe" },
      });
    assert.equal((await send({ cookie: headers["cookie"] ?? "" })).json.code, "stale-page");
    assert.equal((await send({ cookie: headers["cookie"] ?? "", [page]: headers[page] ?? "" })).status, 200);
  }
});
