// The acts that leases record in the audit.

export const leaseAuditActs = {
  "lease set": { thing: "printers", isAboutDevice: true },
  "lease removed": { thing: "printers", isAboutDevice: true },
  "invoice checked": { thing: "printers", isAboutDevice: true, detail: "text" },
  "invoice removed": { thing: "printers", isAboutDevice: true, detail: "text" },
} as const;
