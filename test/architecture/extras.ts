// Names the extras, and the lists through which they enter (docs/extras.md).

/** Each name is that of the extra's folders. */
export const extras: readonly string[] = [
  "leases",
  "library",
  "meters",
  "papers",
  "print-servers",
  "recordings",
  "scim",
];

/** The folders in which an extra may have a folder of its name. */
export const extraHomes = ["daemon/features", "daemon/demo", "webui/admin", "webui/portal", "webui/kiosk"];

/** The lists of the daemon. They may import any feature. */
export const daemonLists = [
  "daemon/features.ts",
  "daemon/contract.ts",
  "daemon/cli/index.ts",
  "daemon/words/en.ts",
  "daemon/words/fr.ts",
  "daemon/domain/code-list.ts",
  "daemon/state/storage/record-list.ts",
  "daemon/state/decide/command-list.ts",
  "daemon/state/decide/people/erasure-list.ts",
  "daemon/state/queries/query-list.ts",
];

/** The only files outside an extra that may import it. */
export const extraLists = [
  ...daemonLists,
  "daemon/demo/school-today.ts",
  "daemon/demo/whole-history.ts",
  "webui/admin/pages.tsx",
];
