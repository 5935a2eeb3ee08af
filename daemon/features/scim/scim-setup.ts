// Makes the token of a SCIM source, and shows the administrator what the source has received.

import type { Actor } from "#domain/access/actor.ts";
import { keyPrefix } from "#domain/access/api-key.ts";
import { defined } from "#domain/defined.ts";
import type { SourceName } from "#domain/ids.ts";
import type { Source } from "#domain/people/user-source.ts";
import { isRefusal, notFound, type Refusal } from "#domain/refusal.ts";
import type { PushedSources } from "#features/directories/index.ts";
import {
  type CheckedPerson,
  checkPerson,
  fullName,
  isPseudoAttribute,
  type ScimOptions,
  scimOptions,
  splitAttributes,
} from "#features/directories/index.ts";
import { boxOrigin } from "#features/network/index.ts";
import { scimPath } from "./rules/scim.ts";
import { createScimMapper, listPushedAttributes, resolveScimAttributes } from "./scim-mapping.ts";
import { loadGroups } from "./scim-reader.ts";
import { ScimRecords } from "./scim-records.ts";
import type { ScimContext } from "./service.ts";

const sampleSize = 10;
const maxAttributes = 300;

export function buildScimView(
  context: Omit<ScimContext, "pushes">,
  { name, options, token }: Source,
): ReturnType<PushedSources["describe"]> {
  const origin = boxOrigin(context, "outside");
  const maker = context.accounting.query({ name: "scim-actor", source: name })?.name;
  return {
    ...defined({ scim: scimOptions.safeParse(options).data }),
    pushing: defined({
      address: origin && `${origin}${scimPath}`,
      token: token && { createdAt: token.createdAt, ...defined({ maker }) },
    }),
  };
}

/** Makes a token in place of the source's present one. Only its hash is stored. */
export async function createScimToken(
  { accounting, secrets }: ScimContext,
  source: SourceName,
  by: Actor,
): Promise<{ readonly token: string } | Refusal> {
  const token = `${keyPrefix}scim_${secrets.newToken()}`;
  const set = await accounting.execute({
    name: "set-scim-token",
    by,
    source,
    hash: secrets.tokenHash(token),
  });
  return isRefusal(set) ? set : { token };
}

interface PushedSample {
  readonly people: readonly CheckedPerson[];
  /** Every attribute that some user has, with an example. */
  readonly attributes: readonly { readonly name: string; readonly example: string }[];
  /** The attributes that fill no field. */
  readonly unused: readonly string[];
}

/** Maps the first users that have arrived with these options, or with the saved ones. */
export async function samplePushed(
  context: ScimContext,
  name: SourceName,
  unsaved: ScimOptions | undefined,
): Promise<PushedSample | Refusal> {
  const source = context.accounting.query({ name: "source", source: name });
  if (source?.kind !== "scim") return notFound("source", name);
  const options = unsaved ?? scimOptions.parse(source.options);
  const records = new ScimRecords(context, name);
  const [map, groupsOf] = [createScimMapper(options), await loadGroups(records)];
  const people: CheckedPerson[] = [];
  const examples = new Map<string, string>();
  for await (const page of records.pages("User"))
    for (const user of page.filter(({ sealed }) => sealed !== undefined)) {
      const [fields, groups] = [records.decrypt(user), groupsOf(user.id)];
      if (people.length < sampleSize) people.push(checkPerson(map(user.id, fields, groups)));
      for (const [attribute, [example]] of listPushedAttributes(fields, groups))
        if (example !== undefined && examples.size < maxAttributes && !examples.has(attribute))
          examples.set(attribute, example);
    }
  const attributes = [...examples].map(([attribute, example]) => ({ name: attribute, example }));
  return { people, attributes, unused: listUnused([...examples.keys()], options) };
}

/** An attribute counts as used if any of its parts is. */
function listUnused(names: readonly string[], options: ScimOptions): readonly string[] {
  const outermost = (name: string): string => (name === fullName ? "name" : (name.split(".")[0] ?? name));
  const mapped = Object.values(resolveScimAttributes(options)).flatMap(splitAttributes);
  const used = new Set(
    ["userName", "active", "externalId", ...mapped].map((name) => outermost(name).toLowerCase()),
  );
  const received = new Set(names.filter((name) => !isPseudoAttribute(name)).map(outermost));
  return [...received].filter((name) => !used.has(name.toLowerCase())).sort();
}
