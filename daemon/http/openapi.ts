// Writes OpenAPI 3.1 from the contract. Its schema language is JSON Schema 2020-12, which zod writes.
import { z } from "zod";
import { type Language, say } from "../words/index.ts";
import { described } from "./schemas/described.ts";
import type {
  ApiDocument,
  Content,
  Method,
  Operation,
  Parameter,
  Schema,
  Response,
  SecurityScheme,
} from "./openapi-document.ts";
import { note, type Route, type RouteAudience } from "./route.ts";
import { subjects } from "./schemas/subjects.ts";
import { problemType, type AccessProblemCode, doorStatus } from "./problems.ts";
import { faults } from "../words/faults.ts";
import { httpStatus, refusals } from "../words/refusals.ts";
import type { RefusalCode } from "../domain/refusal.ts";
import { cookieName, pageHeader } from "./browsers.ts";

type Components = Record<string, Schema>;

const description = `Print management on this box. Money is a whole number of ten-thousandths of the currency unit; times are ms since 1970.

\`x-quoin-who\` says who may call: \`anyone\`; a \`person\` who is signed in, for themselves; a \`kiosk\`, the screen bound to a terminal; an \
\`operator\`: the box's token, or an administrator who is signed in; the \`owner\`, over the box's own socket only.`;

/** `language`: of the summaries of routes and of the notes on their fields. */
export function openapi(
  routes: Readonly<Record<string, Route>>,
  version: string,
  language: Language = "en",
): ApiDocument {
  const paths: Record<string, Partial<Record<Method, Operation>>> = {};
  const components: Components = { Problem: problemSchema };
  for (const [name, route] of Object.entries(routes)) {
    const [method = "", path = ""] = name.split(" ");
    paths[path] = { ...paths[path], [method.toLowerCase()]: operation(name, route, components, language) };
  }
  for (const [id, shape] of Object.entries(described)) components[id] = schemaOf(shape, "output", components);
  const document: ApiDocument = {
    openapi: "3.1.0",
    info: { title: "Quoin", version, description },
    servers: [{ url: "/" }],
    tags: subjects.map((name) => ({ name, description: say("en", `api.subject.${name}`) })),
    paths,
    components: { securitySchemes, schemas: components },
  };
  return JSON.parse(JSON.stringify(document, (_key, value) => translateNote(value, language))) as ApiDocument;
}

/** Leaves one of the two descriptions that {@link note} gave to a field. Other values pass unchanged. */
function translateNote(value: unknown, language: Language): unknown {
  if (typeof value !== "object" || value === null || !("frenchDescription" in value)) return value;
  const { frenchDescription, ...field } = value;
  return language === "fr" ? { ...field, description: frenchDescription } : field;
}

function operation(name: string, route: Route, components: Components, language: Language): Operation {
  return {
    operationId: operationId(name),
    tags: [route.subject],
    summary: route.summary[language],
    "x-quoin-who": route.who,
    security: securityOf(route.who, name.startsWith("GET ")),
    ...(route.who === "owner"
      ? { servers: [{ url: "http://localhost", description: "Only quoin.sock in the box's data directory" }] }
      : {}),
    parameters: [
      ...parameters(route.params, "path", components),
      ...parameters(route.query, "query", components),
      ...(route.repeat === "by-key" ? [idempotencyKey] : []),
      ...(route.sealed ? [passphrase] : []),
    ],
    ...bodyOf(route, components),
    responses: {
      200: {
        description: route.lines ? "One JSON value a line" : "Done",
        content: answerOf(route, components),
      },
      ...refusedBefore(route, !name.startsWith("GET ")),
      default: {
        description: "Whatever else it says no with (RFC 9457)",
        content: { [problemType]: { schema: referTo("Problem") } },
      },
    },
  };
}

const idempotencyKey: Parameter = {
  name: "Idempotency-Key",
  in: "header",
  required: true,
  schema: { type: "string", minLength: 8, maxLength: 128 },
  ...note("The same key is the same act.", "La même clé est le même acte."),
};

const passphrase: Parameter = {
  name: "Quoin-Passphrase",
  in: "header",
  required: false,
  schema: { type: "string" },
  ...note("Of a sealed file, percent-encoded.", "D'un fichier scellé, en encodage-pourcent."),
};

function bodyOf({ body, document }: Route, components: Components): Pick<Operation, "requestBody"> {
  if (document)
    return {
      requestBody: {
        required: true,
        content: Object.fromEntries(document.map((type) => [type, { schema: bytes }])),
      },
    };
  if (!body) return {};
  return {
    requestBody: {
      required: true,
      content: { "application/json": { schema: schemaOf(body, "input", components) } },
    },
  };
}

function answerOf({ answer, file, lines }: Route, components: Components): Content {
  if (file) return { "application/octet-stream": { schema: bytes } };
  return {
    [lines ? "application/x-ndjson" : "application/json"]: { schema: schemaOf(answer, "output", components) },
  };
}

/** A file as it is. OpenAPI 3.1 would leave its schema empty; generators of clients still go by this form of 3.0. */
const bytes: Schema = { type: "string", format: "binary" };

/** "POST /api/v1/users/{login}/top-ups" → "post-users-login-top-ups". */
const operationId = (name: string): string =>
  name
    .replace("/api/v1/", "")
    .toLowerCase()
    .replaceAll(/[^a-z0-9]+/g, "-")
    .replace(/-$/, "");

function parameters(
  shape: z.ZodObject | undefined,
  place: "path" | "query",
  components: Components,
): Parameter[] {
  if (!shape) return [];
  const schema = schemaOf(shape, "input", components);
  return Object.entries(schema.properties ?? {}).map(([name, property]) => ({
    name,
    in: place,
    required: place === "path" || (schema.required ?? []).includes(name),
    schema: property,
  }));
}

/** Writes a shape as JSON Schema. Shapes with an id appear once among the components and are referred to. */
function schemaOf(shape: z.ZodType, io: "input" | "output", components: Components): Schema {
  const {
    $schema: _version,
    $defs,
    ...schema
  } = z.toJSONSchema(shape, { io, unrepresentable: "any" }) as Schema & {
    $schema?: string;
    $defs?: Components;
  };
  for (const [id, definition] of Object.entries($defs ?? {})) components[id] = referring(definition);
  const id = z.globalRegistry.get(shape)?.id;
  if (id === undefined) return referring(schema);
  // zod puts a shape with an id among the definitions, too, and then only refers to it.
  if (schema.$ref === undefined) components[id] = referring(schema);
  return referTo(id);
}

const referTo = (id: string): Schema => ({ $ref: `#/components/schemas/${id}` });

const referring = (schema: Schema): Schema =>
  JSON.parse(JSON.stringify(schema).replaceAll("#/$defs/", "#/components/schemas/")) as Schema;

const problemSchema: Schema = {
  type: "object",
  required: ["type", "title", "status", "detail", "code", "kind"],
  properties: {
    type: { type: "string" },
    title: { type: "string" },
    status: { type: "integer" },
    detail: {
      type: "string",
      ...note(
        "A sentence for people, in the caller's language",
        "Une phrase pour les gens, dans la langue de qui appelle",
      ),
    },
    code: {
      type: "string",
      enum: [
        ...new Set([...Object.keys(refusals), ...Object.keys(faults), ...Object.keys(doorStatus)]),
      ].sort(),
    },
    kind: { type: "string", enum: ["refusal", "fault"] },
    retry: { type: "string", enum: ["now", "later", "never"] },
    with: { type: "object", additionalProperties: { type: ["string", "number"] } },
    errors: {
      type: "array",
      items: {
        type: "object",
        required: ["field", "detail"],
        properties: { field: { type: "string" }, detail: { type: "string" } },
      },
    },
  },
};

/** Responses of a route's refusals, by status. A handler may say no with any other code, too. */
function refusedBefore(route: Route, changes: boolean): Record<string, Response> {
  const byStatus = Map.groupBy(codesBefore(route, changes), (code) =>
    code in doorStatus ? doorStatus[code as AccessProblemCode] : httpStatus(code as RefusalCode),
  );
  return Object.fromEntries(
    [...byStatus].map(([status, codes]) => [
      status,
      {
        description: codes.join(", "),
        "x-quoin-codes": codes,
        content: { [problemType]: { schema: { $ref: "#/components/schemas/Problem" } } },
      },
    ]),
  );
}

function codesBefore(
  { who, params, query, body, repeat }: Route,
  changes: boolean,
): (AccessProblemCode | RefusalCode)[] {
  const needsKey = repeat === "by-key";
  const isKnown = who === "person" || who === "kiosk" || who === "operator";
  const isShut: AccessProblemCode[] =
    who === "person" || who === "kiosk" ? ["not-a-person"] : ["not-allowed", "not-authorized"];
  return [
    ...(params || query || body || needsKey ? (["bad-input"] as const) : []),
    ...(who === "anyone" ? [] : (["not-authenticated", ...isShut] as const)),
    ...(isKnown && changes ? (["stale-page"] as const) : []),
    "foreign-origin",
    "unknown-host",
    ...(body && "version" in body.shape ? (["changed-meanwhile"] as const) : []),
    ...(needsKey ? (["command-conflict"] as const) : []),
    "too-many-tries",
  ];
}

const cookie = (name: string, description: string): SecurityScheme => ({
  type: "apiKey",
  in: "cookie",
  name,
  description,
});

const securitySchemes = {
  token: {
    type: "http",
    scheme: "bearer",
    description: "What stands in secrets/api-token in the box's data directory",
  },
  session: cookie(cookieName("session", false), "Set by POST /api/v1/session over HTTP"),
  sessionOverTls: cookie(cookieName("session", true), "Set by POST /api/v1/session over HTTPS"),
  kiosk: cookie(cookieName("kiosk", false), "Set by POST /api/v1/kiosk over HTTP"),
  kioskOverTls: cookie(cookieName("kiosk", true), "Set by POST /api/v1/kiosk over HTTPS"),
  page: {
    type: "apiKey",
    in: "header",
    name: pageHeader,
    description:
      "Beside a cookie, with whatever changes something: `csrf` of GET /api/v1/session; for a screen any word",
  },
} as const satisfies Record<string, SecurityScheme>;

type Scheme = keyof typeof securitySchemes;

function securityOf(who: RouteAudience, isRead: boolean): Operation["security"] {
  const shown = (...schemes: Scheme[]): Operation["security"] =>
    schemes.map((scheme) => ({ [scheme]: [] as const, ...(isRead ? {} : { page: [] as const }) }));
  switch (who) {
    // The box's own socket asks for nothing: a user who can open it is its owner.
    case "anyone":
    case "owner":
      return [];
    case "person":
      return shown("session", "sessionOverTls");
    case "kiosk":
      return shown("kiosk", "kioskOverTls");
    case "operator":
      return [{ token: [] }, ...shown("session", "sessionOverTls")];
  }
}
