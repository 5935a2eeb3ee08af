// The manual's parts and chapters in reading order, from which the table of contents, the URLs and the
// next-page links are built.

export const manualParts = [
  { id: "users", chapters: ["print", "at-the-printer", "portal", "credit", "trouble", "privacy"] },
  {
    id: "administrators",
    chapters: [
      "first-run",
      "console",
      "printers",
      "queues",
      "print-servers",
      "prices",
      "who-may-what",
      "rules",
      "budgets",
      "people",
      "directories",
      "cloud-directories",
      "scim",
      "guests",
      "roles",
      "sign-in",
      "personal-data",
      "money",
      "online-payments",
      "cash-desk",
      "vouchers",
      "jobs",
      "print-room",
      "books",
      "closed-months",
      "reports",
      "audit",
      "terminals",
      "copiers",
      "scans",
      "leases",
      "settings",
      "mail",
      "boxes",
      "certificates",
      "backup",
      "changelog",
      "integrations",
      "log",
      "what-to-do",
      "limits",
    ],
  },
  {
    id: "technicians",
    chapters: ["on-site", "readers", "payment-devices", "network", "diagnosis", "replacing", "commands"],
  },
  { id: "reference", chapters: ["glossary", "switching"] },
] as const;

export type PartId = (typeof manualParts)[number]["id"];
export type ChapterId = (typeof manualParts)[number]["chapters"][number];

export const chapters: readonly ChapterId[] = manualParts.flatMap(
  (part): readonly ChapterId[] => part.chapters,
);

/** Target of a help link: a chapter, or one of its headings. */
export type HelpAddress = ChapterId | `${ChapterId}#${string}`;
