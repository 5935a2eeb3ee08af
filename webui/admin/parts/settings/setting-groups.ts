// Gives every setting its one place in the console. Links, old addresses and the search all follow this table.

interface SettingGroup {
  /** The page on which the group stands. */
  readonly at: string;
  readonly names: readonly string[];
  /**
   * Set if the page shows the settings itself, with `SettingGroup` or a form of its own. Any other group opens
   * in a drawer over its page, which only links to it with `SettingGroupLink` or `settingGroupUrl`.
   */
  readonly isOnPage?: true;
  /** Set if the settings depend on each other, so that one form saves them together. */
  readonly isOneForm?: true;
  readonly hint?: "patrons.hint" | "network.proxy.hint" | "settings.mail-to-print.hint";
}

/** The only page that shows keys, file names and YAML. */
export const advancedUrl = "/admin/settings/advanced";
const establishment = "/admin/establishment";
const services = "/admin/settings";
const mail = "/admin/mail";

const under = (section: string, names: string): string[] =>
  names.split(" ").map((name) => `${section}.${name}`);
const mailServer = (section: string): SettingGroup => ({
  at: mail,
  isOneForm: true,
  names: under(section, "server sender port encryption user password signIn"),
});

const groups = {
  general: { at: establishment, isOnPage: true, names: ["box.name", "names", "receipts.issuer"] },
  locale: { at: establishment, isOnPage: true, names: ["language", "timeZone", "currency"] },

  snmp: {
    at: "/admin/devices",
    names: under("snmp", "community networks port user authentication password encryption"),
  },
  devices: { at: "/admin/devices", names: under("devices", "cctalkPin simulated") },
  cluster: { at: "/admin/boxes", names: under("cluster", "address listen standIn waitSeconds") },

  paper: { at: "/admin/reports/show/environment", names: under("paper", "sheetsPerTree source") },
  documents: { at: "/admin/security", isOnPage: true, names: under("spool", "holdHours keepPrintedHours") },

  mail: mailServer("mail"),
  "mail-second": mailServer("mail.second"),
  "mail-third": mailServer("mail.third"),
  "mail-oauth": {
    at: mail,
    isOnPage: true,
    names: under("mail.oauth", "provider tenant clientId secret secretEndsOn"),
  },
  messages: {
    at: mail,
    isOnPage: true,
    names: [
      "mail.anomalies",
      ...under("messages", "printed refunded expired refused creditLow lowCreditHundredths"),
    ],
  },
  "sign-in": {
    at: "/admin/sign-in",
    isOnPage: true,
    names: [
      ...under("people", "secondFactor secondFactorForHeads recoveryByStick domains"),
      ...under("registration", "open domains group"),
    ],
  },
  authority: { at: "/admin/network", isOnPage: true, names: ["network.authority"] },
  library: {
    at: services,
    isOneForm: true,
    hint: "patrons.hint",
    names: under(
      "library",
      "url institution user password location certificate cardAlone stopLost stopExpired stopBarred stopOverdue stopOwing graceHours",
    ),
  },
  "mail-to-print": {
    hint: "settings.mail-to-print.hint",
    at: services,
    names: under(
      "mailToPrint",
      "address server port encryption signIn user password visitors listen listenTls trustedService trustedRelays",
    ),
  },
  guests: { at: services, names: under("visits", "open keepHours queue group offered") },
  scans: { at: services, names: under("scans", "keepDays maxBytes ftp ftpDataPort") },
  updates: { at: services, names: under("updates", "server trialMinutes") },
  printing: {
    at: services,
    names: ["people.printFromAnywhere", "spool.markSentTwice", "clouds.nextcloud", "printers.ports"],
  },

  ports: {
    at: advancedUrl,
    names: under("listen", "https http ipp ipps lpd raw ldaps ldap announce"),
  },
  proxy: {
    at: advancedUrl,
    isOneForm: true,
    hint: "network.proxy.hint",
    names: under("network", "proxy proxyUser proxyPassword withoutProxy"),
  },
  network: { at: advancedUrl, names: under("network", "reverseProxies domains securityContact") },
  sizes: {
    at: advancedUrl,
    names: under(
      "spool",
      "maxDocumentBytes maxJobsPerPerson maxBytesPerPerson maxJobs maxBytes keepFreeBytes",
    ),
  },
  inspection: {
    at: advancedUrl,
    names: under("inspect", "dpi colorThreshold colorPixels workers timeoutMs"),
  },
  "cut-off": {
    at: advancedUrl,
    names: [
      ...under("cutOff", "overdraftEachHundredths overdraftAllHundredths unlimitedEachHundredths"),
      "spool.secondCopyOn",
    ],
  },
  log: { at: advancedUrl, names: under("log", "syslog level") },
  "device-lists": { at: advancedUrl, names: ["terminals", "devices.cards"] },
  system: {
    at: advancedUrl,
    names: [
      "network.directory",
      "updates.directory",
      ...under("cluster", "etcdPeers etcdAddress etcdClient"),
    ],
  },
} satisfies Record<string, SettingGroup>;

export type SettingGroupName = keyof typeof groups;
export const settingGroups: Readonly<Record<SettingGroupName, SettingGroup>> = groups;
export const settingGroupNames = Object.keys(groups) as SettingGroupName[];

export const findSettingGroup = (name: string): SettingGroupName | undefined =>
  settingGroupNames.find((group) => settingGroups[group].names.includes(name));

/** A place that shows no money leaves these out of their groups and of the search. */
export const isMoneySetting = (name: string): boolean =>
  /^receipts\.|Hundredths$|\.(creditLow|secondFactorForHeads|offered|cctalkPin)$/.test(name);
