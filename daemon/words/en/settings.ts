// English names and descriptions of the settings, as shown in forms. The box sends these texts to the
// browser, so they are not bundled with the web pages.
import { mailSettings } from "./mail-settings.ts";

export const settings = {
  "box.name": { label: "Name of the box", what: "The name people see." },
  currency: { label: "Currency", what: "The currency of all amounts." },
  timeZone: { label: "Time zone", what: "Empty: the present one stays." },
  names: {
    label: "Names on the network",
    what: "The address people type, the same for all boxes. The first one is used in links and QR codes.",
  },
  language: { label: "Default language", what: "If the browser doesn't name its own." },
  "listen.http": { label: "Pages and API, unencrypted", what: "Address of the pages and the API." },
  "listen.https": {
    label: "Pages and API, with TLS",
    what: "Address of the secure connection, which passwords need. Empty: none.",
  },
  "listen.ipp": { label: "Printing", what: "Printing address for IPP." },
  "listen.ipps": { label: "Printing, with TLS only", what: "A second printing address. Empty: none." },
  "listen.lpd": {
    label: "Printing by LPD, for old machines",
    what: "For machines without IPP. The sender is not verified. Empty: none.",
  },
  "listen.raw": {
    label: "Printing to a bare port, for old machines",
    what: "Documents arrive in the default queue, without a sender. Empty: none.",
  },
  "listen.ldaps": {
    label: "Sign-in on copiers, by LDAP over TLS",
    what: "Open only while a copier is set up for it. Empty: none.",
  },
  "listen.ldap": {
    label: "Sign-in on copiers, by StartTLS",
    what: "For copiers that connect unencrypted, then switch. Empty: none.",
  },
  "listen.announce": {
    label: "Announce the box in its network",
    what: "Devices on the same network find the box as quoin-XXXX.local.",
  },
  "people.printFromAnywhere": {
    label: "Print from anywhere",
    what: "Outside the site's network, without the code on the printer's screen. Pages may lie in the tray for all to see.",
  },
  "people.domains": {
    label: "Domains of the users",
    what: "Domains removed from logins, like SITE\\amelie or amelie@site.example. Empty: all.",
  },
  "people.recoveryByStick": {
    label: "Recovery by USB stick",
    what: "Anyone who plugs a stick into a main box can take over an administrator's account.",
  },
  "people.secondFactorForHeads": {
    label: "Two-step sign-in for heads of budgets",
    what: "Without it, they can print but not manage their budget.",
  },
  "people.secondFactor": {
    label: "Two-step sign-in for people with a role",
    what: "A code from their app or a passkey after the password. Without it, their role doesn't work.",
  },
  "registration.open": {
    label: "People can create their own account",
    what: "A code is sent to their e-mail address. This needs a mail server.",
  },
  "registration.domains": { label: "Accepted mail domains", what: "Empty: all." },
  "registration.group": {
    label: "Their group",
    what: "Each new account joins it, and prints on its terms. Empty: none.",
  },
  "visits.open": {
    label: "People can print without an account",
    what: "They scan a code, send a document, and print it with a few digits.",
  },
  "visits.keepHours": {
    label: "Their documents are kept for",
    what: "With a day, people can send from home. Codes get longer. A change applies to new visitors only.",
  },
  "visits.queue": { label: "Queue of their documents", what: "Empty: the default queue." },
  "visits.group": { label: "Their group", what: "They print on its terms. Empty: none." },
  "visits.offered": {
    label: "Visitors get their group's free pages and payer",
    what: "Afresh at each visit: anybody can then print for free, without end. Otherwise visitors pay.",
  },
  ...mailSettings,
  "scans.ftp": {
    label: "Receive scans by FTP",
    what: "Address where scanners send their scans. Empty: none.",
  },
  "scans.ftpDataPort": { label: "First port for scans", what: "The first of 100 ports that scanners use." },
  "scans.keepDays": {
    label: "Keep scans for",
    what: "In days. Leave empty for 120 days, or 14 once it is downloaded.",
  },
  "scans.maxBytes": { label: "Scans in all", what: "Most space for all scans on this box." },
  "spool.maxDocumentBytes": { label: "Largest document", what: "Largest size of a document once unpacked." },
  "spool.maxBytesPerPerson": {
    label: "Space for one person's documents",
    what: "Most space for one person on this box.",
  },
  "spool.maxBytes": { label: "Space for all documents", what: "Most space for all documents on this box." },
  "spool.maxJobsPerPerson": {
    label: "Waiting jobs of one person",
    what: "Most jobs one person can have waiting.",
  },
  "spool.maxJobs": { label: "Waiting jobs in all", what: "Most jobs waiting on this box." },
  "spool.keepFreeBytes": { label: "Left free on the disk", what: "Space kept for the ledger and the log." },
  "spool.secondCopyOn": {
    label: "Second copy of waiting jobs, on the boxes",
    what: "Boxes that keep an encrypted copy in case this one fails. Empty: no copy.",
  },
  "spool.holdHours": {
    label: "Waiting jobs are kept for",
    what: "After that, a job nobody printed is deleted. Visitors' jobs have their own setting.",
  },
  "spool.keepPrintedHours": {
    label: "Printed jobs are kept for",
    what: "So that people can print them again, from their history or a terminal. 0: deleted at once.",
  },
  "spool.markSentTwice": {
    label: "Hold what is sent twice",
    what: "A document sent twice within 30 seconds waits to be confirmed.",
  },
  "inspect.dpi": { label: "Resolution of the analysis", what: "In dots per inch." },
  "inspect.colorThreshold": {
    label: "Colour threshold",
    what: "Paler tints print in grey. 12 keeps pastels, but may charge a yellowed scan as colour.",
  },
  "inspect.colorPixels": {
    label: "Coloured dots on a black page",
    what: "With more of them, the page counts as colour.",
  },
  "inspect.workers": { label: "Documents at the same time", what: "Number of documents analysed at once." },
  "inspect.timeoutMs": {
    label: "Time for one document",
    what: "A document that takes longer can't be printed. Long ones get more time.",
  },
  "messages.printed": { label: "Job printed", what: "Tells people that their document has printed." },
  "messages.refunded": {
    label: "Job interrupted",
    what: "Tells people that a print stopped halfway.",
  },
  "messages.expired": {
    label: "Job expired",
    what: "Tells people that an uncollected document was deleted.",
  },
  "messages.creditLow": { label: "Low credit", what: "Tells people that their credit is running out." },
  "messages.refused": { label: "Document refused", what: "Tells people that their document was refused." },
  "messages.lowCreditHundredths": { label: "Credit is low below", what: "In cents." },
  "paper.sheetsPerTree": {
    label: "Sheets per tree",
    what: "Number of A4 sheets from one tree, for the statistics.",
  },
  "paper.source": { label: "Source of that figure", what: "Shown next to the figure." },
  "receipts.issuer": { label: "Issued by", what: "Name, address and VAT number at the top of receipts." },
  "network.directory": {
    label: "Folder of the network settings",
    what: "For systemd-networkd and systemd-timesyncd. Empty: the network is set in the system.",
  },
  "updates.directory": {
    label: "Folder of updates",
    what: "Set on appliances. Empty: the system updates the box.",
  },
  "updates.server": {
    label: "Update on your own server",
    what: "Checked every night. Boxes take turns. Empty: never.",
  },
  "updates.trialMinutes": {
    label: "Time to try an update",
    what: "In minutes. If the new version fails, the old one comes back.",
  },
  "printers.ports": {
    label: "Further ports of printers",
    what: "Beside the usual ones (9100 to 9107). Documents go there without IPP.",
  },
  "snmp.community": {
    label: "SNMP community of the printers",
    what: "To read toner, faults and counters of the printers.",
  },
  "snmp.port": { label: "SNMP port of the printers", what: "The port printers answer SNMP on." },
  "snmp.networks": {
    label: "Networks of the printers",
    what: "The SNMP community and user go only there. Empty: to every printer, but not to the devices of a search.",
  },
  "snmp.user": {
    label: "SNMPv3 user of the printers",
    what: "For printers with SNMP version 3. Empty: the community is used.",
  },
  "snmp.authentication": { label: "SNMPv3 authentication", what: "The same method as in the printers." },
  "snmp.password": { label: "SNMPv3 authentication password", what: "Empty: none." },
  "snmp.encryption": { label: "SNMPv3 privacy password", what: "For AES-128. Empty: not encrypted." },
  "cluster.listen": {
    label: "Where other boxes reach this one",
    what: "Address and port for the other boxes.",
  },
  "cluster.address": {
    label: "Address of this box for the others",
    what: "A name or an address. Empty: its first address.",
  },
  "cluster.etcdPeers": {
    label: "etcd, for the other main boxes",
    what: "Address of etcd for the other main boxes.",
  },
  "cluster.etcdAddress": {
    label: "Address of this etcd for the others",
    what: "Only if etcd has another address than the box.",
  },
  "cluster.standIn": {
    label: "Can replace a lost main box",
    what: "Becomes a main box if one of them is silent for 15 minutes. It gets their secrets, so keep it locked away.",
  },
  "cluster.waitSeconds": {
    label: "Seconds to wait for a main box",
    what: "Raise it for slow disks or distant main boxes. A real outage is then noticed later.",
  },
  "cluster.etcdClient": { label: "etcd, for this box", what: "Port of etcd on this machine." },
  "cutOff.overdraftEachHundredths": {
    label: "Overdraft per person",
    what: "In cents, while cut off, beyond the credit set aside here.",
  },
  "cutOff.overdraftAllHundredths": {
    label: "Overdraft of all together",
    what: "In cents, for all people, while cut off.",
  },
  "cutOff.unlimitedEachHundredths": {
    label: "People without a limit",
    what: "In cents, for each person without a limit, while cut off.",
  },
  "library.url": {
    label: "SIP2 address",
    what: "Type sip2s://server:port. Without encryption, type sip2://server:port; PINs can then be intercepted.",
  },
  "library.institution": { label: "Institution code", what: "In Koha, the code of your branch." },
  "library.user": { label: "SIP2 account", what: "The box signs in with it." },
  "library.password": {
    label: "SIP2 password",
    what: "It goes only to this address. Once saved, it isn't shown.",
  },
  "library.location": { label: "Location code", what: "Only if your provider gave you one." },
  "library.certificate": {
    label: "Client certificate",
    what: "Only if your provider requires one, as Alma does. PEM, with its key.",
  },
  "library.cardAlone": {
    label: "Sign in by the card's number alone",
    what: "Only for a library system that checks no PINs. Anyone who knows a number can then use that patron's account and documents.",
  },
  "library.stopLost": { label: "Refuse lost cards", what: "A finder can't print with it." },
  "library.stopExpired": {
    label: "Refuse expired cards",
    what: "Only if the library system sends the date.",
  },
  "library.stopBarred": { label: "Refuse cards barred from borrowing", what: "For whatever reason." },
  "library.stopOverdue": {
    label: "Refuse cards with too many overdue items",
    what: "The library system sets the limit.",
  },
  "library.stopOwing": {
    label: "Refuse cards that owe too much",
    what: "The library system sets the amount.",
  },
  "library.graceHours": {
    label: "While the library system is down",
    what: "People who signed in at a box within this time go on there.",
  },
  "clouds.nextcloud": {
    label: "Nextcloud address",
    what: "People print their files from it, after signing in there. Empty: none.",
  },
  "network.proxy": { label: "Proxy", what: "To reach the internet. Empty: none." },
  "network.proxyUser": { label: "Account at the proxy", what: "Only if the proxy asks for one." },
  "network.proxyPassword": { label: "Password at the proxy", what: "It goes only to this proxy." },
  "network.withoutProxy": {
    label: "Without the proxy",
    what: "Your own domains and networks. Private addresses are reached directly anyway.",
  },
  "network.reverseProxies": {
    label: "Reverse proxies",
    what: "Web servers that pass requests on to the box. The box believes them about who is asking.",
  },
  "network.securityContact": {
    label: "Security contact",
    what: "Whom to tell about a security flaw: an e-mail address or a web page. Anybody can read it.",
  },
  "network.domains": {
    label: "Domains of the box's certificate",
    what: "Devices trust the box for every name below them. Empty: only its own names.",
  },
  "network.authority": {
    label: "Your certificate authority",
    what: "Trusted for web servers, mail and directories. Empty: none.",
  },
  "devices.simulated": { label: "Simulated devices", what: "For demonstrations only." },
  "devices.cctalkPin": {
    label: "PIN of coin devices",
    what: "For ccTalk hoppers and acceptors that are locked. Empty: none.",
  },
  "devices.cards": { label: "Simulated cards", what: "The cards offered on the screen." },
  terminals: {
    label: "Terminals and their devices",
    what: "This box's terminals, with their printers, readers and keypads.",
  },
  "log.syslog": { label: "Syslog server", what: "Gets a copy of the log, unencrypted. Empty: none." },
  "log.level": { label: "Least important lines", what: "Less important lines are not kept." },
} as const;
