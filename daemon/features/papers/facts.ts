// Serves the accessibility statement and the privacy register, filled in from the current settings and state.

import type { Core } from "#core.ts";
import { isKeyExpired } from "#domain/access/api-key.ts";
import { defined } from "#domain/defined.ts";
import { listFolderServers, unfetchedScanDays } from "#domain/jobs/scans/scan.ts";
import { boxOrigin } from "#features/network/index.ts";
import { formatDay } from "#words/format.ts";
import { buildAccessibilityStatement as buildStatementFromFacts } from "./accessibility-statement.ts";
import type { RegisterFacts } from "./privacy-register.ts";
import type { PapersContext } from "./service.ts";

export const buildCommonFacts = ({ accounting, settings, clock, zone }: Core) => ({
  organisation: settings.config.receipts.issuer ?? accounting.query({ name: "establishment" })?.name,
  contact: settings.config.mail.sender,
  day: formatDay("fr", clock.now(), zone),
});

export async function buildAccessibilityStatement(context: PapersContext) {
  const { version } = context;
  const site = boxOrigin(context, "site");
  // A loopback or unspecified address means nothing to a reader, so the statement then shows no address.
  const isLocalOnly = /^(127\.|localhost$|\[::1?\]$|0\.0\.0\.0$)/.test(URL.parse(site)?.hostname ?? "");
  return buildStatementFromFacts({
    ...buildCommonFacts(context),
    site: isLocalOnly ? undefined : site,
    version,
  });
}

const hostOf = (address: string): string => URL.parse(address)?.host ?? address;
const formatNameWithHost = (name: string, address: string | undefined): string =>
  address === undefined ? name : `${name} (${hostOf(address)})`;

export function collectRegisterFacts(core: PapersContext): RegisterFacts {
  const { accounting, settings } = core;
  const { clouds, mailToPrint, library, people, spool, visits } = settings.config;
  return {
    ...buildCommonFacts(core),
    ...collectDataExchanges(core),
    people: accounting.query({ name: "user-count" }),
    boxes: accounting.query({ name: "boxes" }).filter(({ removed }) => !removed).length,
    clouds: clouds.nextcloud === undefined ? [] : [formatNameWithHost("Nextcloud", clouds.nextcloud)],
    mailToPrint: mailToPrint.address !== undefined,
    visits: visits.open,
    visitHours: visits.keepHours,
    holdHours: spool.holdHours,
    keepPrintedHours: spool.keepPrintedHours,
    retention: accounting.query({ name: "retention" }),
    safePages: core.addresses().https !== undefined,
    safePrinting: core.addresses().ipps !== undefined,
    openWays: listUnencryptedChannels(core),
    secondFactor: people.secondFactor,
    cardAlone: library.url !== undefined && library.cardAlone,
    alwaysHeld: accounting.query({ name: "queues" }).every(({ mode }) => mode === "pull"),
  };
}

type ExchangeField =
  | "directories"
  | "signInServices"
  | "paymentProviders"
  | "mailServers"
  | "webhooks"
  | "programs"
  | "mailsReports"
  | "scans";

/** Lists the external systems that send personal data to the box or receive it. */
function collectDataExchanges({ accounting, settings, clock }: Core): Pick<RegisterFacts, ExchangeField> {
  const { mail, scans, clouds, library } = settings.config;
  const { scanners, folder, cloudServers = [], recipients = [] } = accounting.query({ name: "scanning" });
  const server = folder && listFolderServers(folder).join(", ");
  return {
    directories: [
      ...accounting.query({ name: "sources" }).map(({ name, title = name }) => title),
      ...(library.url ? [formatNameWithHost("Système de la bibliothèque", library.url)] : []),
    ],
    signInServices: accounting
      .query({ name: "providers" })
      .filter(({ offered }) => offered)
      .map(({ name, title = name, address }) => formatNameWithHost(title, address)),
    paymentProviders: accounting
      .query({ name: "payment-contracts" })
      .filter(({ offered }) => offered)
      .map(({ provider }) => provider),
    mailServers: [mail, mail.second, mail.third].flatMap(({ server: name }) => name ?? []),
    webhooks: [...new Set(accounting.query({ name: "webhooks" }).map(({ url }) => hostOf(url)))],
    programs: accounting
      .query({ name: "api-keys" })
      .flatMap((key) => (isKeyExpired(key, clock.now()) ? [] : [key.name])),
    mailsReports: accounting.query({ name: "report-mails" }).length > 0,
    ...(scanners.length > 0
      ? {
          scans: {
            days: scans.keepDays ?? unfetchedScanDays,
            clouds: [clouds.nextcloud ?? [], cloudServers].flat().map(hostOf),
            recipients,
            ...defined({ folder: server, faxes: scanners.find(({ ifax }) => ifax)?.ifax }),
          },
        }
      : {}),
  };
}

function listUnencryptedChannels({ settings, plainDevices }: PapersContext): readonly string[] {
  const { listen, mail, scans, library } = settings.config;
  const channels: readonly (readonly [boolean, string])[] = [
    [plainDevices.listAllowed().length > 0, "Envoi accepté sans TLS depuis des appareils désignés"],
    [listen.lpd !== undefined, "Envoi par LPD activé"],
    [listen.raw !== undefined, "Envoi direct (port 9100) activé"],
    [library.url?.startsWith("sip2:") ?? false, "PIN des lecteurs vérifiés par SIP2 sans TLS"],
    [scans.ftp !== undefined, "Numérisations reçues par FTP"],
    [
      [mail, mail.second, mail.third].some(({ server, encryption }) => server && encryption === "none"),
      "E-mails envoyés sans chiffrement",
    ],
  ];
  return channels.flatMap(([isOpen, label]) => (isOpen ? [label] : []));
}
