// The keys under which what was pushed by SCIM is stored, and the record that each holds.
import type { SourceName } from "#domain/ids.ts";
import type { RecordTable } from "#state/storage/record-table.ts";
import type { ScimAddress, ScimChanges, ScimMembership, ScimResource } from "./rules/scim.ts";

export const scimKeys = {
  resource: ({ source, type, id }: ScimAddress) => `/q/scim-resource/${source}/${type}/${id}` as const,
  /** The one resource with a name. The key is also the prefix of all that `lookup` gives for this hash. */
  name: (source: SourceName, hash: string) => `/q/scim-lookup/${source}/${hash}/` as const,
  lookup: (source: SourceName, hash: string, id: string) => `/q/scim-lookup/${source}/${hash}/${id}` as const,
  member: (source: SourceName, group: string, id: string) =>
    `/q/scim-member/${source}/${group}/${id}` as const,
  changes: (source: SourceName) => `/q/scim-changes/${source}` as const,
} as const;

export interface ScimRecordTypes {
  "/q/scim-resource/": ScimResource;
  /** The id of a resource, under the keyed hash of a value that it has. */
  "/q/scim-lookup/": string;
  "/q/scim-member/": ScimMembership;
  "/q/scim-changes/": ScimChanges;
}

export const scimRecords: RecordTable<ScimRecordTypes> = {
  "/q/scim-resource/": { effects: "none", references: { fields: { source: "own-command" } } },
  "/q/scim-lookup/": { effects: "none" },
  "/q/scim-member/": {
    effects: "none",
    references: { fields: { source: "own-command", group: "own-command" } },
  },
  "/q/scim-changes/": { effects: "none", references: { fields: { source: "own-command" } } },
};
