// Gives every setting its place in the console: one titled group, which may belong to a service.
import type { ServiceName } from "../../../daemon/features/diagnosis/routes/services.ts";

interface SettingGroup {
  readonly service?: ServiceName;
  readonly names: readonly string[];
}

const under = (section: string, names: string): string[] =>
  names.split(" ").map((name) => `${section}.${name}`);
const mailServer = "server port encryption signIn user password sender";

const groups = {
  general: { names: ["box.name", "language", "timeZone", "currency", "receipts.issuer"] },
  documents: {
    names: under(
      "spool",
      "holdHours keepPrintedHours maxDocumentBytes markSentTwice maxJobsPerPerson maxBytesPerPerson maxJobs maxBytes keepFreeBytes secondCopyOn",
    ),
  },
  messages: { names: under("messages", "printed refunded expired refused creditLow lowCreditHundredths") },
  printing: { names: ["people.printFromAnywhere", "clouds.nextcloud", "printers.ports"] },
  paper: { names: under("paper", "sheetsPerTree source") },
  snmp: { names: under("snmp", "community networks port user authentication password encryption") },
  devices: { names: ["terminals", ...under("devices", "cctalkPin simulated cards")] },
  inspection: { names: under("inspect", "engine dpi colorThreshold colorPixels workers timeoutMs") },
  cluster: { names: under("cluster", "address listen standIn etcdPeers etcdAddress etcdClient") },
  "cut-off": {
    names: under("cutOff", "overdraftEachHundredths overdraftAllHundredths unlimitedEachHundredths"),
  },
  log: { names: under("log", "syslog level") },
  mail: { service: "mail", names: under("mail", `${mailServer} anomalies`) },
  "mail-oauth": {
    service: "mail",
    names: under("mail.oauth", "provider tenant clientId secret secretEndsOn"),
  },
  "mail-second": { service: "mail", names: under("mail.second", mailServer) },
  "mail-third": { service: "mail", names: under("mail.third", mailServer) },
  "sign-in": {
    service: "sign-in",
    names: [
      ...under("people", "secondFactor secondFactorForHeads recoveryByStick domains strictSenders"),
      ...under("registration", "open domains group"),
    ],
  },
  library: {
    service: "library",
    names: under(
      "library",
      "url institution user password stopLost stopExpired stopBarred stopOverdue stopOwing graceHours",
    ),
  },
  network: {
    service: "network",
    names: [
      "names",
      ...under(
        "network",
        "domains proxy proxyUser proxyPassword withoutProxy reverseProxies authority securityContact directory",
      ),
    ],
  },
  ports: {
    service: "network",
    names: under("listen", "https http plainPages ipp ipps plainIpp lpd raw ldaps ldap announce"),
  },
  "mail-to-print": {
    service: "mail-to-print",
    names: under(
      "mailToPrint",
      "address server port encryption signIn user password visitors listen listenTls onlyEncrypted trustedService trustedRelays",
    ),
  },
  guests: { service: "guests", names: under("visits", "open keepHours queue group offered") },
  scans: { service: "scans", names: under("scans", "strictOwners keepDays maxBytes ftp ftpDataPort") },
  updates: { service: "updates", names: under("updates", "server trialMinutes directory") },
} satisfies Record<string, SettingGroup>;

export type SettingGroupName = keyof typeof groups;
export const settingGroups: Readonly<Record<SettingGroupName, SettingGroup>> = groups;
export const settingGroupNames = Object.keys(groups) as SettingGroupName[];

export const findSettingGroup = (name: string): SettingGroupName | undefined =>
  settingGroupNames.find((group) => settingGroups[group].names.includes(name));
