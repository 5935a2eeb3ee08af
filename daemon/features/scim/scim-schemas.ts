// The attributes of users and groups (RFC 7643, sections 3.1 and 4). Pure.
import type { ScimType } from "./rules/scim.ts";

/** The fields have the names that `/Schemas` gives them. */
export interface Attribute {
  readonly name: string;
  readonly type: "string" | "boolean" | "dateTime" | "reference" | "binary" | "complex";
  readonly multiValued?: true;
  readonly required?: true;
  readonly caseExact?: true;
  readonly mutability?: "readOnly" | "writeOnly" | "immutable";
  readonly uniqueness?: "server";
  readonly referenceTypes?: readonly string[];
  readonly subAttributes?: readonly Attribute[];
}

export const schemaIds = {
  User: "urn:ietf:params:scim:schemas:core:2.0:User",
  Group: "urn:ietf:params:scim:schemas:core:2.0:Group",
  EnterpriseUser: "urn:ietf:params:scim:schemas:extension:enterprise:2.0:User",
} as const;

export const messageId = (name: string): string => `urn:ietf:params:scim:api:messages:2.0:${name}`;

const texts = (...names: string[]): Attribute[] => names.map((name) => ({ name, type: "string" }));
const link = (name: string, ...referenceTypes: string[]): Attribute => ({
  name,
  type: "reference",
  referenceTypes,
});
const complex = (name: string, ...subAttributes: Attribute[]): Attribute => ({
  name,
  type: "complex",
  subAttributes,
});
const primary: Attribute = { name: "primary", type: "boolean" };
const list = (name: string, value: Attribute = { name: "value", type: "string" }): Attribute => ({
  ...complex(name, value, ...texts("display", "type"), primary),
  multiValued: true,
});
const uniqueName = (name: string): Attribute => ({
  name,
  type: "string",
  required: true,
  uniqueness: "server",
});

export const schemaAttributes: Readonly<Record<keyof typeof schemaIds, readonly Attribute[]>> = {
  User: [
    uniqueName("userName"),
    complex(
      "name",
      ...texts("formatted", "familyName", "givenName", "middleName", "honorificPrefix", "honorificSuffix"),
    ),
    ...texts("displayName", "nickName", "title", "userType", "preferredLanguage", "locale", "timezone"),
    link("profileUrl", "external"),
    { name: "active", type: "boolean" },
    ...["emails", "phoneNumbers", "ims", "entitlements", "roles"].map((name) => list(name)),
    list("photos", link("value", "external")),
    list("x509Certificates", { name: "value", type: "binary", caseExact: true }),
    {
      ...complex(
        "addresses",
        ...texts("formatted", "streetAddress", "locality", "region", "postalCode", "country", "type"),
        primary,
      ),
      multiValued: true,
    },
  ],
  Group: [
    uniqueName("displayName"),
    {
      ...complex(
        "members",
        ...[...texts("value", "type"), link("$ref", "User", "Group")].map(
          (each): Attribute => ({ ...each, mutability: "immutable" }),
        ),
      ),
      multiValued: true,
    },
  ],
  EnterpriseUser: [
    ...texts("employeeNumber", "costCenter", "organization", "division", "department"),
    complex("manager", ...texts("value", "displayName"), link("$ref", "User")),
  ],
};

const common: readonly Attribute[] = [
  { name: "schemas", type: "string", multiValued: true, mutability: "readOnly" },
  { name: "id", type: "string", caseExact: true, mutability: "readOnly" },
  { name: "externalId", type: "string", caseExact: true },
  {
    ...complex(
      "meta",
      ...texts("resourceType", "location"),
      { name: "created", type: "dateTime" },
      { name: "lastModified", type: "dateTime" },
    ),
    mutability: "readOnly",
  },
];

/** An extension is an attribute that is named by its schema. */
export const enterpriseExtension: Attribute = complex(
  schemaIds.EnterpriseUser,
  ...schemaAttributes.EnterpriseUser,
);

/** Each kind of resource, as an attribute that holds all the others. */
export const resourceRoots: Readonly<Record<ScimType, Attribute>> = {
  User: complex(
    schemaIds.User,
    ...common,
    ...schemaAttributes.User,
    enterpriseExtension,
    // `/Schemas` offers neither of these two, but Okta sends them with every user.
    { name: "password", type: "string", mutability: "writeOnly" },
    { ...list("groups"), mutability: "readOnly" },
  ),
  Group: complex(schemaIds.Group, ...common, ...schemaAttributes.Group),
};

export const nameAttributes = { User: "userName", Group: "displayName" } as const;

export const isSameName = (a: string, b: string): boolean => a.toLowerCase() === b.toLowerCase();

export const findSubAttribute = (parent: Attribute | undefined, name: string): Attribute | undefined =>
  parent?.subAttributes?.find((each) => isSameName(each.name, name));
