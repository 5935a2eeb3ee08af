// Generates the OpenAPI 3.1 description from the routes. zod converts their schemas to JSON Schema 2020-12.
// A box loads this file only when the description is asked for.
import { z } from "zod";
import { retryHints } from "#domain/fault-code.ts";
import type { RefusalCode } from "#domain/refusal.ts";
import { type Language, say, toFullLanguage } from "#words/index.ts";
import { faults } from "#words/problems/faults.ts";
import { refusalHttpStatus, refusals } from "#words/problems/refusals.ts";
import { cookieName, csrfHeader } from "../cookies-and-csrf.ts";
import { type AccessProblemCode, accessProblemStatus, problemType } from "../error-responses.ts";
import type { Route, RouteAudience } from "../route.ts";
import { documentedSchemas } from "../schemas/described.ts";
import { subjects } from "../schemas/subjects.ts";
import type {
  ApiDocument,
  Content,
  Method,
  Operation,
  Parameter,
  Response,
  Schema,
  SecurityScheme,
} from "./openapi-document.ts";
import { usualDescriptions } from "./usual-descriptions.ts";

type Components = Record<string, Schema>;

const description = `Print management on this box. Money is a whole number of ten-thousandths of the currency unit; times are ms since 1970.

\`x-quoin-who\` says who may call: \`anyone\`; a \`person\` who is signed in, for themselves; a \`kiosk\`, the screen bound to a terminal; an \
\`operator\`: the box's token, or an administrator who is signed in; the \`owner\`, over the box's own socket only.`;

/** Builds the OpenAPI document, with route summaries in `language`. Field descriptions are English. */
export function buildOpenApiDocument(
  routes: Readonly<Record<string, Route>>,
  version: string,
  language: Language = "en",
): ApiDocument {
  const paths: Record<string, Partial<Record<Method, Operation>>> = {};
  const components: Components = { Problem: problemSchema };
  for (const [name, route] of Object.entries(routes)) {
    const [method = "", path = ""] = name.split(" ");
    paths[path] = {
      ...paths[path],
      [method.toLowerCase()]: buildOperation(name, route, components, language),
    };
  }
  for (const [id, shape] of Object.entries(documentedSchemas))
    components[id] = toJsonSchema(shape, "output", components);
  const document: ApiDocument = {
    openapi: "3.1.0",
    info: { title: "Quoin", version, description },
    servers: [{ url: "/" }],
    tags: subjects.map((name) => ({ name, description: say("en", `api.subject.${name}`) })),
    paths,
    components: { securitySchemes, schemas: components },
  };
  return JSON.parse(JSON.stringify(document, (_key, value) => appendUnit(value))) as ApiDocument;
}

/**
 * Appends to a field's description the `unit` that the shared schemas of amounts and times declare. Other values
 * pass unchanged.
 */
function appendUnit(value: unknown): unknown {
  if (typeof value !== "object" || value === null) return value;
  const { description, unit, ...field } = value as Record<string, unknown>;
  const sentences = [description, unit].filter((text) => typeof text === "string");
  if (sentences.length === 0) return value;
  return { ...field, description: sentences.join(" ") };
}

function buildOperation(name: string, route: Route, components: Components, language: Language): Operation {
  return {
    operationId: operationId(name),
    tags: [route.subject],
    summary: route.summary[toFullLanguage(language)],
    "x-quoin-who": route.who,
    security: buildSecurity(route.who, name.startsWith("GET ")),
    ...(route.who === "owner"
      ? { servers: [{ url: "http://localhost", description: "Only quoin.sock in the box's data directory" }] }
      : {}),
    parameters: [
      ...buildParameters(route.params, "path", components),
      ...buildParameters(route.query, "query", components),
      ...(route.repeat === "by-key" ? [idempotencyKey] : []),
      ...(route.sealed ? [passphrase] : []),
      ...(route.query && "search" in route.query.shape ? [searchHeader] : []),
    ],
    ...buildRequestBody(route, components),
    responses: {
      200: {
        description: route.lines ? "One JSON value per line" : "Success",
        content: buildResponseContent(route, components),
      },
      ...buildErrorResponses(route, !name.startsWith("GET ")),
      default: {
        description: "Any other error (RFC 9457)",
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
  description: "Requests with the same key are executed only once.",
};

const passphrase: Parameter = {
  name: "Quoin-Passphrase",
  in: "header",
  required: false,
  schema: { type: "string" },
  description: "The passphrase of an encrypted file, percent-encoded.",
};

const searchHeader: Parameter = {
  name: "Quoin-Search",
  in: "header",
  required: false,
  schema: { type: "string" },
  description: "Replaces `search`, percent-encoded. Use it for a card's number, which must stay out of URLs.",
};

function buildRequestBody({ body, document }: Route, components: Components): Pick<Operation, "requestBody"> {
  if (document)
    return {
      requestBody: {
        required: true,
        content: Object.fromEntries(document.map((type) => [type, { schema: binarySchema }])),
      },
    };
  if (!body) return {};
  return {
    requestBody: {
      required: !body.safeParse({}).success,
      content: { "application/json": { schema: toJsonSchema(body, "input", components) } },
    },
  };
}

function buildResponseContent({ answer, file, lines }: Route, components: Components): Content {
  if (file) return { "application/octet-stream": { schema: binarySchema } };
  return {
    [lines ? "application/x-ndjson" : "application/json"]: {
      schema: toJsonSchema(answer, "output", components),
    },
  };
}

/**
 * Schema of a binary file. OpenAPI 3.1 would leave it empty, but client generators still expect this form
 * from 3.0.
 */
const binarySchema: Schema = { type: "string", format: "binary" };

/** "POST /api/v1/users/{login}/top-ups" → "post-users-login-top-ups". */
const operationId = (name: string): string =>
  name
    .replace("/api/v1/", "")
    .toLowerCase()
    .replaceAll(/[^a-z0-9]+/g, "-")
    .replace(/-$/, "");

function buildParameters(
  shape: z.ZodObject | undefined,
  place: "path" | "query",
  components: Components,
): Parameter[] {
  if (!shape) return [];
  const schema = toJsonSchema(shape, "input", components);
  return Object.entries(schema.properties ?? {}).map(([name, property]) => ({
    name,
    in: place,
    required: place === "path" || (schema.required ?? []).includes(name),
    schema: property,
  }));
}

/**
 * Converts a zod schema to JSON Schema. A schema with an id is written once under `components`, and is
 * referenced with `$ref` wherever it is used.
 */
function toJsonSchema(shape: z.ZodType, io: "input" | "output", components: Components): Schema {
  const {
    $schema: _version,
    $defs,
    ...schema
  } = z.toJSONSchema(shape, { io, unrepresentable: "any" }) as Schema & {
    $schema?: string;
    $defs?: Components;
  };
  for (const [id, definition] of Object.entries($defs ?? {})) components[id] = completeSchema(definition);
  const id = z.globalRegistry.get(shape)?.id;
  if (id === undefined) return completeSchema(schema);
  // zod may already have put the schema among the definitions and returned only a reference to it.
  if (schema.$ref === undefined) components[id] = completeSchema(schema);
  return referTo(id);
}

const referTo = (id: string): Schema => ({ $ref: `#/components/schemas/${id}` });

/** Points references at the components, and gives each field that needs it the usual description of its name. */
const completeSchema = (schema: Schema): Schema =>
  JSON.parse(JSON.stringify(schema).replaceAll("#/$defs/", "#/components/schemas/"), (name, value) =>
    usualDescriptions.has(name) && typeof value === "object" && !value.$ref
      ? { description: usualDescriptions.get(name), ...value }
      : value,
  ) as Schema;

const problemSchema: Schema = {
  type: "object",
  required: ["type", "title", "status", "detail", "code", "kind"],
  additionalProperties: false,
  properties: {
    type: { type: "string" },
    title: { type: "string" },
    status: { type: "integer" },
    detail: {
      type: "string",
      description: "A human-readable message, in the caller's language.",
    },
    code: {
      type: "string",
      enum: [
        ...new Set([...Object.keys(refusals), ...Object.keys(faults), ...Object.keys(accessProblemStatus)]),
      ].sort(),
    },
    sentence: {
      type: "string",
      description: "What a page shows, if `detail` names a field as only the API does.",
    },
    advice: {
      type: "string",
      description: "What to type into the field `with.field` instead, as a sentence for a form.",
    },
    fieldDetail: {
      type: "string",
      description: "What is wrong with the field `with.field`, without its name.",
    },
    kind: {
      type: "string",
      enum: ["refusal", "fault"],
      description: "`refusal`: the request is denied. `fault`: something has failed.",
    },
    retry: {
      type: "string",
      enum: retryHints,
      description: "For a fault: when another attempt can help.",
    },
    with: {
      type: "object",
      additionalProperties: { type: ["string", "number"] },
      description: "The values for the placeholders of the message.",
    },
    obstacles: {
      type: "array",
      description: "For a refused release, everything that keeps the job from printing.",
      items: { $ref: "#/components/schemas/Obstacle" },
    },
    errors: {
      type: "array",
      items: {
        type: "object",
        required: ["field", "detail"],
        additionalProperties: false,
        properties: { field: { type: "string" }, detail: { type: "string" } },
      },
    },
  },
};

/**
 * Builds the error responses that the server can give before a route's handler runs, by status. The handler
 * may refuse with other codes too.
 */
function buildErrorResponses(route: Route, isWrite: boolean): Record<string, Response> {
  const byStatus = Map.groupBy(listErrorCodes(route, isWrite), (code) =>
    code in accessProblemStatus
      ? accessProblemStatus[code as AccessProblemCode]
      : refusalHttpStatus(code as RefusalCode),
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

function listErrorCodes(
  { who: audience, params, query, body, repeat }: Route,
  isWrite: boolean,
): (AccessProblemCode | RefusalCode)[] {
  const needsKey = repeat === "by-key";
  const hasSession = audience === "person" || audience === "kiosk" || audience === "operator";
  const deniedCodes: AccessProblemCode[] =
    audience === "person" || audience === "kiosk" ? ["not-a-person"] : ["not-allowed", "not-authorized"];
  return [
    ...(params || query || body || needsKey ? (["bad-input"] as const) : []),
    ...(audience === "anyone" ? [] : (["not-authenticated", ...deniedCodes] as const)),
    ...(hasSession && isWrite ? (["stale-page"] as const) : []),
    "foreign-origin",
    "unknown-host",
    "wrong-network",
    ...(body && "version" in body.shape ? (["changed-meanwhile"] as const) : []),
    ...(needsKey ? (["command-conflict"] as const) : []),
    "too-many-tries",
    "too-many-requests",
  ];
}

const cookieScheme = (name: string, description: string): SecurityScheme => ({
  type: "apiKey",
  in: "cookie",
  name,
  description,
});

const securitySchemes = {
  token: {
    type: "http",
    scheme: "bearer",
    description: "The content of secrets/api-token in the box's data directory",
  },
  session: cookieScheme(cookieName("session", false), "Set by POST /api/v1/session over HTTP"),
  sessionOverTls: cookieScheme(cookieName("session", true), "Set by POST /api/v1/session over HTTPS"),
  kiosk: cookieScheme(cookieName("kiosk", false), "Set by POST /api/v1/kiosk over HTTP"),
  kioskOverTls: cookieScheme(cookieName("kiosk", true), "Set by POST /api/v1/kiosk over HTTPS"),
  page: {
    type: "apiKey",
    in: "header",
    name: csrfHeader,
    description:
      "Required with a cookie on every write: `csrf` from GET /api/v1/session, or any value for a kiosk",
  },
} as const satisfies Record<string, SecurityScheme>;

type Scheme = keyof typeof securitySchemes;

function buildSecurity(audience: RouteAudience, isRead: boolean): Operation["security"] {
  const withCookies = (...schemes: Scheme[]): Operation["security"] =>
    schemes.map((scheme) => ({ [scheme]: [] as const, ...(isRead ? {} : { page: [] as const }) }));
  switch (audience) {
    // These routes need no credentials. `owner` routes are served on the Unix socket, which only the box's
    // owner can open.
    case "anyone":
    case "owner":
      return [];
    case "person":
      return withCookies("session", "sessionOverTls");
    case "kiosk":
      return withCookies("kiosk", "kioskOverTls");
    case "operator":
      return [{ token: [] }, ...withCookies("session", "sessionOverTls")];
  }
}
