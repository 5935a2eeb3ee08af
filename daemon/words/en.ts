// The English catalogue. It defines the keys, and every other catalogue is type-checked against it.

import { words as backup } from "#features/backup/words.en.ts";
import { words as cluster } from "#features/cluster-management/words.en.ts";
import { copiers } from "#features/copiers/words.en.ts";
import { words as credit } from "#features/credit/words.en.ts";
import { words as diagnosis } from "#features/diagnosis/words.en.ts";
import { words as directories } from "#features/directories/words.en.ts";
import { firstRun } from "#features/first-run/words.en.ts";
import { words as integrations } from "#features/integrations/words.en.ts";
import { words as jobs } from "#features/jobs/words.en.ts";
import { leases } from "#features/leases/words.en.ts";
import { library } from "#features/library/words.en.ts";
import { words as importedLists } from "#features/lists/words.en.ts";
import { meters } from "#features/meters/words.en.ts";
import { words as network } from "#features/network/words.en.ts";
import { words as notifications } from "#features/notifications/words.en.ts";
import { papers } from "#features/papers/words.en.ts";
import { payments } from "#features/payments/words.en.ts";
import { words as people } from "#features/people/words.en.ts";
import { orders } from "#features/print-room/words.en.ts";
import { printServers } from "#features/print-servers/words.en.ts";
import { words as printers } from "#features/printers/words.en.ts";
import { privacy } from "#features/privacy/words.en.ts";
import { recordings } from "#features/recordings/words.en.ts";
import { words as reports } from "#features/reports/words.en.ts";
import { scans } from "#features/scans/words.en.ts";
import { scim } from "#features/scim/words.en.ts";
import { search } from "#features/search/words.en.ts";
import { words as settingPages } from "#features/settings/words.en.ts";
import { signIn } from "#features/sign-in/words.en.ts";
import { words as terminals } from "#features/terminals/words.en.ts";
import { words as tills } from "#features/tills/words.en.ts";
import { updates } from "#features/updates/words.en.ts";
import { vouchers } from "#features/vouchers/words.en.ts";
import { limits } from "#features/who-may-what/words.en.ts";
import { admin } from "./en/admin.ts";
import { cli } from "./en/cli.ts";
import { connections } from "./en/connections.ts";
import { consequences } from "./en/consequences.ts";
import { events } from "./en/events.ts";
import { find } from "./en/find.ts";
import { help } from "./en/help.ts";
import { labels } from "./en/labels.ts";
import { lists } from "./en/lists.ts";
import { mistakes } from "./en/mistakes.ts";
import { pages } from "./en/pages.ts";
import { portal } from "./en/portal.ts";
import { problems } from "./en/problems.ts";
import { reasons } from "./en/reasons.ts";

export const en = {
  ...diagnosis,
  ...firstRun,
  ...settingPages,
  ...updates,
  ...people,
  ...jobs,
  ...printers,
  ...admin,
  ...integrations,
  ...leases,
  ...cluster,
  ...network,
  ...cli,
  ...connections,
  ...consequences,
  ...tills,
  ...vouchers,
  ...events,
  ...help,
  ...find,
  ...search,
  ...importedLists,
  ...directories,
  ...scim,
  ...terminals,
  ...labels,
  ...credit,
  ...limits,
  ...lists,
  ...notifications,
  ...backup,
  ...reports,
  ...mistakes,
  ...pages,
  ...payments,
  ...portal,
  ...printServers,
  ...privacy,
  ...papers,
  ...problems,
  ...reasons,
  ...signIn,
  ...library,
  ...orders,
  ...copiers,
  ...meters,
  ...recordings,
  ...scans,
} as const;

export type Words = typeof en;
export type Key = keyof Words;
