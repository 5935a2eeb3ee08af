// What a client reads to learn what the box offers (RFC 7644, section 4). Pure.
import { scimTypes } from "./rules/scim.ts";
import { type Attribute, schemaAttributes, schemaIds } from "./scim-schemas.ts";
import { maxPageSize } from "./scim-search.ts";
import type { Fields } from "./scim-values.ts";

const describe = (resourceType: string, location: string): Fields => ({
  schemas: [`urn:ietf:params:scim:schemas:core:2.0:${resourceType}`],
  meta: { resourceType, location },
});

export const describeService = (base: string): Fields => ({
  ...describe("ServiceProviderConfig", `${base}/ServiceProviderConfig`),
  patch: { supported: true },
  filter: { supported: true, maxResults: maxPageSize },
  bulk: { supported: false, maxOperations: 0, maxPayloadSize: 0 },
  changePassword: { supported: false },
  sort: { supported: false },
  etag: { supported: false },
  authenticationSchemes: [
    {
      type: "oauthbearertoken",
      name: "Bearer token",
      description: "The token of a SCIM source",
      primary: true,
    },
  ],
});

export const listResourceTypes = (base: string): readonly Fields[] =>
  scimTypes.map((name) => ({
    ...describe("ResourceType", `${base}/ResourceTypes/${name}`),
    id: name,
    name,
    endpoint: `/${name}s`,
    schema: schemaIds[name],
    ...(name === "User" && { schemaExtensions: [{ schema: schemaIds.EnterpriseUser, required: false }] }),
  }));

export const listSchemas = (base: string): readonly Fields[] =>
  (Object.keys(schemaIds) as (keyof typeof schemaIds)[]).map((name) => ({
    ...describe("Schema", `${base}/Schemas/${schemaIds[name]}`),
    id: schemaIds[name],
    name,
    attributes: schemaAttributes[name].map(describeAttribute),
  }));

const describeAttribute = ({ subAttributes, ...attribute }: Attribute): Fields => ({
  multiValued: false,
  required: false,
  caseExact: false,
  mutability: "readWrite",
  returned: "default",
  uniqueness: "none",
  ...attribute,
  ...(subAttributes && { subAttributes: subAttributes.map(describeAttribute) }),
});
