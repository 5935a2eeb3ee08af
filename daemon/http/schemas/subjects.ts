// The headings under which the API description groups the routes, in reading order.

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
