// The HTTP contract: the routes of all features. The pages and the command line import only its types.

import { routes as backup } from "./features/backup/routes.ts";
import { routes as cluster } from "./features/cluster-management/routes.ts";
import { routes as copiers } from "./features/copiers/routes.ts";
import { routes as credit } from "./features/credit/routes.ts";
import { routes as diagnosis } from "./features/diagnosis/routes.ts";
import { routes as directories } from "./features/directories/routes.ts";
import { routes as firstRun } from "./features/first-run/routes.ts";
import { routesWith as homeWith } from "./features/home/routes.ts";
import { routes as integrations } from "./features/integrations/routes.ts";
import { routes as jobs } from "./features/jobs/routes.ts";
import { routes as leases, leaseTask } from "./features/leases/routes.ts";
import { routes as lists } from "./features/lists/routes.ts";
import { routes as meters } from "./features/meters/routes.ts";
import { routes as network } from "./features/network/routes.ts";
import { routes as notifications } from "./features/notifications/routes.ts";
import { routes as papers } from "./features/papers/routes.ts";
import { routes as payments } from "./features/payments/routes.ts";
import { routes as people } from "./features/people/routes.ts";
import { routes as printRoom } from "./features/print-room/routes.ts";
import { routes as printServers } from "./features/print-servers/routes.ts";
import { routes as printers } from "./features/printers/routes.ts";
import { routes as privacy } from "./features/privacy/routes.ts";
import { routes as recordings } from "./features/recordings/routes.ts";
import { routes as reports } from "./features/reports/routes.ts";
import { routes as scans } from "./features/scans/routes.ts";
import { routes as scim } from "./features/scim/routes.ts";
import { routes as search } from "./features/search/routes.ts";
import { routes as settings } from "./features/settings/routes.ts";
import { routes as signIn } from "./features/sign-in/routes.ts";
import { routes as terminals } from "./features/terminals/routes.ts";
import { routes as tills } from "./features/tills/routes.ts";
import { routes as updates } from "./features/updates/routes.ts";
import { routes as vouchers } from "./features/vouchers/routes.ts";
import { routes as whoMayWhat } from "./features/who-may-what/routes.ts";

export const contract = {
  ...network,
  ...signIn,
  ...printers,
  ...whoMayWhat,
  ...credit,
  ...vouchers,
  ...people,
  ...lists,
  ...scim,
  ...directories,
  ...tills,
  ...payments,
  ...printRoom,
  ...copiers,
  ...meters,
  ...recordings,
  ...terminals,
  ...scans,
  ...jobs,
  ...printServers,
  ...notifications,
  ...search,
  ...reports,
  ...integrations,
  ...leases,
  ...papers,
  ...privacy,
  ...backup,
  ...cluster,
  ...updates,
  ...settings,
  ...diagnosis,
  ...homeWith([leaseTask]),
  ...firstRun,
};

export type Contract = typeof contract;
export type RouteName = keyof Contract;
/** The routes that have a preview. */
export type RehearsableRoute = {
  [Name in RouteName]: Contract[Name] extends { readonly rehearsable: true } ? Name : never;
}[RouteName];
