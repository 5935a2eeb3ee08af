// Options of a directory: how it is reached, whom it is asked for, and the attributes that hold the fields of a person. Pure.
import { z } from "zod";
import {
  type DirectoryPreset,
  directoryPresets,
  fieldsOfKind,
  freeTextFields,
  mapFields,
  personFields,
  textFields,
} from "../../../domain/person-fields.ts";

const text = (most: number) => z.string().trim().max(most);
/** Names of attributes with commas between. The first that has a value gives a field; lists take the values of all. */
const attributes = z
  .string()
  .trim()
  .max(200)
  .regex(/^([A-Za-z][\w;.:-]*(\s*,\s*[A-Za-z][\w;.:-]*)*)?$/);

/** Fields of a person that attributes can give. */
export const mappedFields = [
  "id",
  "login",
  "name",
  ...fieldsOfKind("email", "unit", "units"),
  "cards",
  ...freeTextFields,
  "endsAt",
  "disabled",
] as const;
export type MappedField = (typeof mappedFields)[number];

/** Name for the organisational unit that holds an entry, in place of an attribute. */
export const unitOfEntry = "dn:ou";

const time = z.string().regex(/^([01]\d|2[0-3]):[0-5]\d$/);

/** Time of the full pass each night, and the hours between two looks at what changed. */
export const schedule = z.strictObject({
  at: time.exactOptional(),
  everyHours: z.int().min(1).max(24).exactOptional(),
});
export type Schedule = z.output<typeof schedule>;

export const directoryOptions = z.strictObject({
  /** `ldaps://dc1.school.example`, or `ldap://` with a port where it is another. */
  address: z
    .string()
    .trim()
    .max(300)
    .regex(/^ldaps?:\/\/([\w.-]+|\[[0-9a-fA-F:.]+\])(:\d{1,5})?\/?$/),
  /** Encrypts a connection to `ldap://` before anything is said. */
  startTls: z.boolean().default(true),
  /** Certificate of the authority that signed the server's, as PEM. Absent: the public ones and the site's. */
  authority: z.string().max(64_000).exactOptional(),
  /** SHA-256 of the server's own certificate, as an administrator confirmed it. It is trusted regardless of its issuer. */
  fingerprint: z
    .string()
    .regex(/^([0-9A-F]{2}:){31}[0-9A-F]{2}$/)
    .exactOptional(),
  /** Account that reads: its distinguished name, or `reader@school.example`. Absent: without signing in. */
  account: text(1000).exactOptional(),
  base: text(1000),
  /** People among the entries. Absent: as the preset has it. */
  filter: text(4000).exactOptional(),
  preset: z.enum(directoryPresets),
  /** Attributes by field, where they are others than the preset's. Empty: the directory does not give the field. */
  attributes: z.partialRecord(z.enum(mappedFields), attributes).default({}),
  /** Place of the groups. Absent: `base`. */
  groupBase: text(1000).exactOptional(),
  /** Names of the groups that are taken over, with `*`, and commas between. Absent: all. */
  groupNames: text(1000).exactOptional(),
  schedule: schedule.default({}),
});
export type DirectoryOptions = z.output<typeof directoryOptions>;

interface PresetValues {
  readonly filter: string;
  readonly attributes: Readonly<Record<MappedField, string>>;
}

const common = { name: "displayName,cn", cards: "", disabled: "" } as const;

const profileAttributes = (preset: DirectoryPreset) =>
  mapFields([...textFields, ...fieldsOfKind("units")], (name) => personFields[name].attributes[preset]);

export const presetValues: Readonly<Record<DirectoryPreset, PresetValues>> = {
  "active-directory": {
    filter: "(&(objectCategory=person)(objectClass=user))",
    attributes: {
      ...common,
      id: "objectGUID",
      login: "sAMAccountName",
      ...profileAttributes("active-directory"),
      endsAt: "accountExpires",
      disabled: "userAccountControl",
    },
  },
  openldap: {
    filter: "(objectClass=inetOrgPerson)",
    attributes: {
      ...common,
      id: "entryUUID",
      login: "uid",
      ...profileAttributes("openldap"),
      endsAt: "",
    },
  },
  supann: {
    filter: "(objectClass=supannPerson)",
    attributes: {
      ...common,
      id: "entryUUID",
      login: "uid",
      ...profileAttributes("supann"),
      cards: "supannCMSIdEtiquette,supannCMSId",
      endsAt: "schacExpiryDate",
    },
  },
};

/** Attributes of a field, the first that counts first. */
export const attributesOf = (
  { attributes, preset }: Pick<DirectoryOptions, "attributes" | "preset">,
  field: MappedField,
): readonly string[] =>
  (attributes[field] ?? presetValues[preset].attributes[field])
    .split(",")
    .map((name) => name.trim())
    .filter((name) => name !== "");
