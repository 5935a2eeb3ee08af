// Subjects of the routes: the groups in which people read the API, in their order.

export const subjects = [
  "people",
  "jobs",
  "books",
  "printers",
  "queues",
  "prices",
  "terminals",
  "box",
  "cluster",
  "settings",
  "network",
  "certificate",
  "session",
  "me",
  "screen",
  "setup",
] as const;
export type Subject = (typeof subjects)[number];
