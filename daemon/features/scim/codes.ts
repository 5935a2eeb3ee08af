// What SCIM adds to the audit's acts.

export const scimAuditActs = {
  "scim token made": { thing: "access" },
  "scim token ended": { thing: "access" },
} as const;
