// Answers one SCIM request of a client that has shown its token.
import { type ScimType, scimTypes } from "./rules/scim.ts";
import { describeService, listResourceTypes, listSchemas } from "./scim-discovery.ts";
import { ScimError } from "./scim-error.ts";
import { isSameName } from "./scim-schemas.ts";
import { type ScimSearch, toListResponse } from "./scim-search.ts";
import { type Fields, isObject } from "./scim-values.ts";
import { buildView, locate, parseSelection, type ScimReader } from "./scim-views.ts";
import {
  createResource,
  deleteResource,
  findResource,
  patchResource,
  replaceResource,
  type ScimCaller,
} from "./scim-writes.ts";

export interface ScimContext extends ScimCaller, ScimReader {
  readonly search: ScimSearch;
  readonly newId: () => string;
}

export interface ScimRequest {
  readonly method: string;
  /** Below the base address, such as `Users/2819c223-…`. */
  readonly path: string;
  readonly query: Fields;
  readonly body: string;
}

export interface ScimAnswer {
  readonly status: number;
  readonly body?: Fields;
  readonly location?: string;
}

const ok = (body: Fields): ScimAnswer => ({ status: 200, body });

export async function answerRequest(context: ScimContext, request: ScimRequest): Promise<ScimAnswer> {
  const [endpoint = "", id, ...more] = request.path.split("/").filter(Boolean);
  if (more.length > 0) throw new ScimError("not-found", request.path);
  const type = scimTypes.find((each) => isSameName(`${each}s`, endpoint));
  if ((type ? id : endpoint) === ".search") {
    if (request.method !== "POST") throw new ScimError("wrong-method", request.method);
    return ok(await context.search.list(context, type ? [type] : scimTypes, parseBody(request)));
  }
  if (!type) return ok(discover(context.base, request, endpoint, id));
  return id === undefined
    ? answerCollection(context, type, request)
    : answerResource(context, type, id, request);
}

async function answerCollection(
  context: ScimContext,
  type: ScimType,
  request: ScimRequest,
): Promise<ScimAnswer> {
  if (request.method === "GET") return ok(await context.search.list(context, [type], request.query));
  if (request.method !== "POST") throw new ScimError("wrong-method", request.method);
  const selection = parseSelection(type, request.query);
  const created = await createResource(context, type, parseBody(request), context.newId());
  return {
    status: 201,
    body: await buildView(context, created, selection),
    location: locate(context.base, created),
  };
}

async function answerResource(
  context: ScimContext,
  type: ScimType,
  id: string,
  request: ScimRequest,
): Promise<ScimAnswer> {
  const address = { type, id };
  const selection = parseSelection(type, request.query);
  switch (request.method) {
    case "GET":
      return ok(await buildView(context, findResource(context, address), selection));
    case "PUT":
      return ok(
        await buildView(context, await replaceResource(context, address, parseBody(request)), selection),
      );
    case "PATCH": {
      const changed = await patchResource(context, address, parseBody(request));
      // Listing all members after each change would make filling a group take quadratic time.
      if (type === "Group" && selection.only.length === 0) return { status: 204 };
      return ok(await buildView(context, changed, selection));
    }
    case "DELETE":
      await deleteResource(context, address);
      return { status: 204 };
    default:
      throw new ScimError("wrong-method", request.method);
  }
}

function discover(
  base: string,
  { method, path }: ScimRequest,
  endpoint: string,
  id: string | undefined,
): Fields {
  const is = (name: string): boolean => isSameName(name, endpoint);
  if (is("Bulk") || is("Me")) throw new ScimError("not-offered", endpoint);
  const all = is("Schemas") ? listSchemas(base) : is("ResourceTypes") ? listResourceTypes(base) : undefined;
  const service = is("ServiceProviderConfig") ? describeService(base) : undefined;
  const found =
    id === undefined ? (all ? toListResponse(all) : service) : all?.find((each) => each["id"] === id);
  if (!found) throw new ScimError("not-found", path);
  if (method !== "GET") throw new ScimError("wrong-method", method);
  return found;
}

function parseBody({ body }: ScimRequest): Fields {
  try {
    const parsed: unknown = JSON.parse(body.replace(/^\ufeff/, ""));
    if (isObject(parsed)) return parsed;
  } catch {
    // Refused below, like JSON that is no object.
  }
  throw new ScimError("not-json");
}
