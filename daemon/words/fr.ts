// The French catalogue. French is the product's primary language.

import { words as backup } from "#features/backup/words.fr.ts";
import { words as cluster } from "#features/cluster-management/words.fr.ts";
import { copiers } from "#features/copiers/words.fr.ts";
import { words as credit } from "#features/credit/words.fr.ts";
import { words as diagnosis } from "#features/diagnosis/words.fr.ts";
import { words as directories } from "#features/directories/words.fr.ts";
import { firstRun } from "#features/first-run/words.fr.ts";
import { words as integrations } from "#features/integrations/words.fr.ts";
import { words as jobs } from "#features/jobs/words.fr.ts";
import { leases } from "#features/leases/words.fr.ts";
import { library } from "#features/library/words.fr.ts";
import { words as importedLists } from "#features/lists/words.fr.ts";
import { meters } from "#features/meters/words.fr.ts";
import { words as network } from "#features/network/words.fr.ts";
import { words as notifications } from "#features/notifications/words.fr.ts";
import { papers } from "#features/papers/words.fr.ts";
import { payments } from "#features/payments/words.fr.ts";
import { words as people } from "#features/people/words.fr.ts";
import { orders } from "#features/print-room/words.fr.ts";
import { printServers } from "#features/print-servers/words.fr.ts";
import { words as printers } from "#features/printers/words.fr.ts";
import { privacy } from "#features/privacy/words.fr.ts";
import { recordings } from "#features/recordings/words.fr.ts";
import { words as reports } from "#features/reports/words.fr.ts";
import { scans } from "#features/scans/words.fr.ts";
import { scim } from "#features/scim/words.fr.ts";
import { search } from "#features/search/words.fr.ts";
import { words as settingPages } from "#features/settings/words.fr.ts";
import { signIn } from "#features/sign-in/words.fr.ts";
import { words as terminals } from "#features/terminals/words.fr.ts";
import { words as tills } from "#features/tills/words.fr.ts";
import { updates } from "#features/updates/words.fr.ts";
import { vouchers } from "#features/vouchers/words.fr.ts";
import { limits } from "#features/who-may-what/words.fr.ts";
import type { Words } from "./en.ts";
import { admin } from "./fr/admin.ts";
import { cli } from "./fr/cli.ts";
import { connections } from "./fr/connections.ts";
import { consequences } from "./fr/consequences.ts";
import { events } from "./fr/events.ts";
import { find } from "./fr/find.ts";
import { help } from "./fr/help.ts";
import { labels } from "./fr/labels.ts";
import { lists } from "./fr/lists.ts";
import { mistakes } from "./fr/mistakes.ts";
import { pages } from "./fr/pages.ts";
import { portal } from "./fr/portal.ts";
import { problems } from "./fr/problems.ts";
import { reasons } from "./fr/reasons.ts";
import type { Translation } from "./shape.ts";

export const fr: Translation<Words> = {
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
};
