// Français, la première langue du produit.
import type { Words } from "./en.ts";
import { about } from "../features/system/words/about.fr.ts";
import { accounts } from "../features/people/words/accounts.fr.ts";
import { acts } from "../features/jobs/words/acts.fr.ts";
import { adding } from "../features/printers/words/adding.fr.ts";
import { admin } from "./fr/admin.ts";
import { api } from "../features/integrations/words/api.fr.ts";
import { box } from "../features/system/words/box.fr.ts";
import { boxes } from "../features/cluster/words/boxes.fr.ts";
import { cashDesk } from "../features/tills/words/cash-desk.fr.ts";
import { certificate } from "../features/network/words/certificate.fr.ts";
import { cli } from "./fr/cli.ts";
import { clouds } from "../features/jobs/words/clouds.fr.ts";
import { cluster } from "../features/cluster/words/cluster.fr.ts";
import { cardSales } from "../features/tills/words/card-sales.fr.ts";
import { coins } from "../features/tills/words/coins.fr.ts";
import { discovery } from "../features/printers/words/discovery.fr.ts";
import { documents } from "../features/jobs/words/documents.fr.ts";
import { drivers } from "../features/printers/words/drivers.fr.ts";
import { events } from "./fr/events.ts";
import { help } from "./fr/help.ts";
import { find } from "./fr/find.ts";
import { firstRun } from "../features/system/words/first-run.fr.ts";
import { imports } from "../features/directories/words/imports.fr.ts";
import { integrations } from "../features/integrations/words/integrations.fr.ts";
import { kiosk } from "../features/terminals/words/kiosk.fr.ts";
import { labels } from "./fr/labels.ts";
import { debts } from "../features/credit/words/debts.fr.ts";
import { grants } from "../features/credit/words/grants.fr.ts";
import { limits } from "../features/limits/words.fr.ts";
import { lists } from "./fr/lists.ts";
import { mail } from "../features/notifications/words/mail.fr.ts";
import { messages } from "../features/notifications/words/messages.fr.ts";
import { network } from "../features/network/words/network.fr.ts";
import { nightlyBackup } from "../features/backup/words/nightly-backup.fr.ts";
import { copiers } from "../features/copiers/words.fr.ts";
import { orders } from "../features/print-room/words.fr.ts";
import { overview } from "../features/reports/words/overview.fr.ts";
import { pages } from "./fr/pages.ts";
import { payments } from "../features/payments/words.fr.ts";
import { places } from "../features/printers/words/places.fr.ts";
import { portal } from "./fr/portal.ts";
import { printer } from "../features/printers/words/printer.fr.ts";
import { printOptions } from "../features/printers/words/print-options.fr.ts";
import { printServers } from "../features/print-servers/words.fr.ts";
import { privacy } from "../features/privacy/words.fr.ts";
import { problems } from "./fr/problems.ts";
import { readers } from "../features/terminals/words/readers.fr.ts";
import { reasons } from "./fr/reasons.ts";
import { reports } from "../features/reports/words/reports.fr.ts";
import { restore } from "../features/backup/words/restore.fr.ts";
import { roles } from "../features/people/words/roles.fr.ts";
import { settingsPage } from "../features/system/words/settings-page.fr.ts";
import { scans } from "../features/scans/words.fr.ts";
import { signIn } from "../features/sign-in/words.fr.ts";
import { simulation } from "../features/terminals/words/simulation.fr.ts";
import { sources } from "../features/directories/words/sources.fr.ts";
import { system } from "../features/system/words/system.fr.ts";
import { terminal } from "../features/terminals/words/terminals.fr.ts";
import { toPrint } from "../features/jobs/words/to-print.fr.ts";
import { trust } from "../features/network/words/trust.fr.ts";
import { updates } from "../features/system/words/updates.fr.ts";
import { units } from "../features/people/words/units.fr.ts";
import { visits } from "../features/people/words/visits.fr.ts";
import type { Translation } from "./shape.ts";

export const fr: Translation<Words> = {
  ...about,
  ...accounts,
  ...acts,
  ...adding,
  ...admin,
  ...api,
  ...box,
  ...boxes,
  ...cashDesk,
  ...certificate,
  ...trust,
  ...cli,
  ...clouds,
  ...cluster,
  ...coins,
  ...cardSales,
  ...discovery,
  ...documents,
  ...drivers,
  ...events,
  ...help,
  ...find,
  ...firstRun,
  ...imports,
  ...integrations,
  ...kiosk,
  ...labels,
  ...debts,
  ...grants,
  ...limits,
  ...lists,
  ...mail,
  ...messages,
  ...network,
  ...nightlyBackup,
  ...overview,
  ...pages,
  ...payments,
  ...places,
  ...portal,
  ...printer,
  ...printOptions,
  ...printServers,
  ...privacy,
  ...problems,
  ...readers,
  ...reasons,
  ...reports,
  ...restore,
  ...roles,
  ...settingsPage,
  ...signIn,
  ...simulation,
  ...sources,
  ...system,
  ...terminal,
  ...toPrint,
  ...units,
  ...visits,
  ...orders,
  ...copiers,
  ...scans,
  ...updates,
};
