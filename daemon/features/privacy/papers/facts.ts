// Gathers what the papers say from the settings and the state.
import type { Core } from "../../../core.ts";
import { defined } from "../../../domain/defined.ts";
import { accessibilityStatement } from "./accessibility-statement.ts";
import type { RegisterFacts } from "./privacy-register.ts";
import { formatDay } from "../../../words/format.ts";
import { publicOrigin } from "../../network/index.ts";
import type { PrivacyContext } from "../service.ts";

export const common = ({ settings, clock, zone }: Core) => ({
  organisation: settings.config.receipts.issuer,
  contact: settings.config.mail.sender,
  day: formatDay("fr", clock.now(), zone),
});

export async function statementOf(deps: PrivacyContext) {
  const { version } = deps;
  const { http, https } = deps.addresses();
  const site = publicOrigin(deps) ?? https ?? http;
  // The box answers this machine alone, or its own name is not set: no address to print.
  const isOwn = /^(127\.|localhost$|\[::1?\]$|0\.0\.0\.0$)/.test(URL.parse(site)?.hostname ?? "");
  return accessibilityStatement({ ...common(deps), site: isOwn ? undefined : site, version });
}

const hostOf = (address: string): string => URL.parse(address)?.host ?? address;
const named = (name: string, address: string | undefined): string =>
  address === undefined ? name : `${name} (${hostOf(address)})`;

export function registerFacts(deps: Core): RegisterFacts {
  const { accounting, settings } = deps;
  const { clouds, mailToPrint, people, spool, visits, listen } = settings.config;
  return {
    ...common(deps),
    ...exchangesOf(deps),
    people: accounting.query({ name: "user-count" }),
    boxes: accounting.query({ name: "boxes" }).length,
    clouds: clouds.nextcloud === undefined ? [] : [named("Nextcloud", clouds.nextcloud)],
    mailToPrint: mailToPrint.address !== undefined,
    visits: visits.open,
    holdHours: spool.holdHours,
    keepPrintedHours: spool.keepPrintedHours,
    retention: accounting.query({ name: "retention" }),
    safePages: listen.https !== undefined,
    safePrinting: listen.ipps !== undefined,
    openWays: openWaysOf(deps),
    secondFactor: people.secondFactor,
    alwaysHeld: accounting.query({ name: "queues" }).every(({ mode }) => mode === "pull"),
  };
}

type Exchanges =
  | "directories"
  | "signInServices"
  | "paymentProviders"
  | "mailServers"
  | "webhooks"
  | "programs"
  | "mailsReports"
  | "scans";

/** Senders and receivers of personal data. */
function exchangesOf({ accounting, settings, clock }: Core): Pick<RegisterFacts, Exchanges> {
  const { mail, scans } = settings.config;
  const { scanners, folder } = accounting.query({ name: "scanning" });
  const server = folder?.path.split("/").find((part) => part !== "");
  return {
    directories: accounting.query({ name: "sources" }).map(({ name, title = name }) => title),
    signInServices: accounting
      .query({ name: "providers" })
      .filter(({ offered }) => offered)
      .map(({ name, title = name, address }) => named(title, address)),
    paymentProviders: accounting
      .query({ name: "payment-contracts" })
      .filter(({ offered }) => offered)
      .map(({ provider }) => provider),
    mailServers: [mail, mail.second, mail.third].flatMap(({ server: name }) => name ?? []),
    webhooks: [...new Set(accounting.query({ name: "webhooks" }).map(({ url }) => hostOf(url)))],
    programs: accounting
      .query({ name: "api-keys" })
      .flatMap(({ name, endsAt = Infinity }) => (endsAt > clock.now() ? [name] : [])),
    mailsReports: accounting.query({ name: "report-mails" }).length > 0,
    ...(scanners.length > 0
      ? {
          scans: {
            days: scans.keepDays,
            ...defined({ folder: server, faxes: scanners.find(({ ifax }) => ifax)?.ifax }),
          },
        }
      : {}),
  };
}

function openWaysOf({ settings }: Core): readonly string[] {
  const { listen, mail, mailToPrint, scans } = settings.config;
  const ways: readonly (readonly [boolean, string])[] = [
    [listen.lpd !== undefined, "Envoi par LPD activé"],
    [listen.raw !== undefined, "Envoi direct (port 9100) activé"],
    [
      mailToPrint.listen !== undefined && !mailToPrint.onlyEncrypted,
      "Documents acceptés par e-mail sans chiffrement",
    ],
    [scans.ftp !== undefined, "Numérisations reçues par FTP"],
    [
      [mail, mail.second, mail.third].some(({ server, encryption }) => server && encryption === "none"),
      "E-mails envoyés sans chiffrement",
    ],
  ];
  return ways.flatMap(([isOpen, way]) => (isOpen ? [way] : []));
}
