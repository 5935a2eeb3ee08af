// Parts and chapters of the manual, in reading order: the contents, the addresses and the next page are read from here.

export const parts = [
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
      "rules",
      "people",
      "directories",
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
      "reports",
      "terminals",
      "copiers",
      "scans",
      "settings",
      "mail",
      "boxes",
      "certificates",
      "backup",
      "integrations",
      "log",
      "what-to-do",
    ],
  },
  {
    id: "technicians",
    chapters: ["on-site", "readers", "payment-devices", "network", "diagnosis", "replacing", "commands"],
  },
  { id: "reference", chapters: ["glossary"] },
] as const;

export type PartId = (typeof parts)[number]["id"];
export type ChapterId = (typeof parts)[number]["chapters"][number];

export const chapters: readonly ChapterId[] = parts.flatMap((part): readonly ChapterId[] => part.chapters);

/** Place at which help opens: a chapter, or one of its headings. */
export type HelpAddress = ChapterId | `${ChapterId}#${string}`;
