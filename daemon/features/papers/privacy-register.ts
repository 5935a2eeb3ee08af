// Generates the record of processing activities required by GDPR article 30, plus an impact assessment
// template. Both are built from the current settings, so they mention only what this box does.
import { closedUserRetentionDays, type Retention } from "#domain/people/personal-data-retention.ts";
import { type AssessedFacts, buildImpactAssessment } from "./impact-assessment.ts";
import { type ComplianceDocument, type ComplianceSection, longPlaceholder } from "./paper.ts";

export interface RegisterFacts extends AssessedFacts {
  readonly organisation: string | undefined;
  readonly contact: string | undefined;
  readonly day: string;
  readonly people: number;
  /** The external systems that data comes from or goes to, each with its name and host. */
  readonly directories: readonly string[];
  readonly signInServices: readonly string[];
  readonly paymentProviders: readonly string[];
  readonly mailServers: readonly string[];
  readonly clouds: readonly string[];
  /** The hosts that receive a webhook for each job or payment. */
  readonly webhooks: readonly string[];
  /** The programs that have an API key. */
  readonly programs: readonly string[];
  readonly mailsReports: boolean;
  /** Scan settings. Absent if no scanner is set up. */
  readonly scans?: {
    readonly days: number;
    readonly folder?: string;
    readonly faxes?: true;
    readonly clouds?: readonly string[];
    readonly recipients?: readonly string[];
  };
  readonly mailToPrint: boolean;
  readonly visits: boolean;
  readonly visitHours: number;
  readonly holdHours: number;
  readonly keepPrintedHours: number;
  readonly retention: Retention;
  readonly safePages: boolean;
  readonly safePrinting: boolean;
  /** The names of the printing methods that are never encrypted. */
  readonly openWays: readonly string[];
  readonly cardAlone?: boolean;
}

const formatCount = (n: number, unit: string): string => `${n} ${unit}${n > 1 ? "s" : ""}`;
/** Formats a number of days, as years if it is a whole number of years. */
function formatDays(n: number): string {
  const years = Math.round(n / 365.25);
  return years > 0 && Math.abs(n - years * 365.25) < 1 ? formatCount(years, "an") : formatCount(n, "jour");
}
const formatHours = (n: number): string =>
  n > 72 && n % 24 === 0 ? formatDays(n / 24) : formatCount(n, "heure");
const linesIf = (condition: boolean, ...lines: readonly string[]): readonly string[] =>
  condition ? lines : [];

export function buildPrivacyRegister(facts: RegisterFacts): ComplianceDocument {
  const sections: readonly ComplianceSection[] = [
    {
      title: "Responsable du traitement",
      table: [
        ["Rubrique", "Contenu"],
        ["Organisme", facts.organisation ?? longPlaceholder],
        ["Contact du service d'impression", facts.contact ?? longPlaceholder],
        ["Délégué à la protection des données", longPlaceholder],
        ["Base légale", longPlaceholder],
        ["Fiche établie le", facts.day],
      ],
    },
    ...contentOf(facts),
    retentionOf(facts),
    { title: "Mesures de sécurité", list: measuresOf(facts) },
    { title: "Points à corriger ou à justifier", list: weaknessesOf(facts) },
    ...buildImpactAssessment(facts),
  ];
  return { title: "Registre des activités de traitement : impression", sections };
}

function contentOf({ people, visits, scans, ...others }: RegisterFacts): readonly ComplianceSection[] {
  return [
    {
      title: "Objectifs",
      list: [
        "Recevoir des documents, les garder jusqu'au retrait par leur auteur et les imprimer.",
        "Compter les pages et les débiter du crédit de la personne.",
        "Établir des statistiques d'impression.",
        ...linesIf(scans !== undefined, "Remettre les numérisations à leur auteur."),
      ],
    },
    {
      title: "Personnes concernées",
      list: [
        `Utilisateurs du service d'impression : ${people} compte${people > 1 ? "s" : ""} à ce jour.`,
        ...linesIf(visits, "Visiteurs sans compte."),
      ],
    },
    {
      title: "Données traitées",
      list: [
        "Identité : identifiant, nom et, s'ils sont connus, adresse e-mail, service et groupes.",
        "Moyens de connexion : empreintes des cartes, des codes et des mots de passe.",
        "Documents en attente, avec leur titre et l'adresse réseau de l'appareil qui les a envoyés.",
        "Historique : date, imprimante, nombre de pages, prix.",
        "Crédit : versements, débits et remboursements. Aucun numéro de carte bancaire n'est enregistré.",
      ],
      text: ["Le service ne demande aucune donnée sensible. Un document imprimé peut en contenir."],
    },
    originsOf({ people, visits, ...others, ...(scans ? { scans } : {}) }),
    {
      title: "Transferts hors de l'Union européenne",
      text: [
        "Les documents et l'historique restent sur les boîtiers de l'organisme.",
        "Les services de notification de Google, Apple, Mozilla et Microsoft peuvent être situés hors de l'Union européenne.",
        `Pays des autres services cités ci-dessus : ${longPlaceholder}`,
      ],
    },
  ];
}

function originsOf(facts: RegisterFacts): ComplianceSection {
  const {
    directories,
    signInServices,
    paymentProviders,
    mailServers,
    clouds,
    mailToPrint,
    webhooks,
    programs,
    mailsReports,
    scans,
  } = facts;
  return {
    title: "Origine et destinataires",
    text: ["Accès interne : les personnes ayant un rôle dans la console, dans les limites de ce rôle."],
    list: [
      ...directories.map((name) => `Comptes lus dans : ${name}.`),
      ...signInServices.map((name) => `Connexion par : ${name}.`),
      ...paymentProviders.map(
        (name) => `Paiement en ligne par : ${name} (montant et référence du paiement).`,
      ),
      ...mailServers.map((name) => `E-mails envoyés par : ${name}.`),
      ...linesIf(mailsReports, "Rapports d'impression envoyés par e-mail."),
      ...clouds.map((name) => `Fichiers lus, à la demande de la personne, dans : ${name}.`),
      ...(scans?.folder === undefined ? [] : [`Numérisations déposées sur : ${scans.folder}.`]),
      ...(scans?.clouds ?? []).map(
        (name) => `Numérisations déposées, à la demande de la personne, dans : ${name}.`,
      ),
      ...(scans?.recipients ?? []).map(
        (name) => `Numérisations envoyées, à la demande de la personne, à : ${name}.`,
      ),
      ...linesIf(
        scans?.faxes === true,
        "Fax par Internet envoyés par e-mail au destinataire que choisit la personne.",
      ),
      ...webhooks.map((host) => `Identifiants, pages et montants envoyés à : ${host}.`),
      ...programs.map((name) => `Programme ayant une clé d'accès : ${name}.`),
      ...linesIf(mailToPrint, "Documents reçus par e-mail."),
      "Notifications, si la personne les active : service de l'éditeur de son navigateur, avec un contenu chiffré.",
    ],
  };
}

const retentionOf = ({
  visits,
  visitHours,
  holdHours,
  keepPrintedHours,
  retention,
  scans,
}: RegisterFacts): ComplianceSection => ({
  title: "Durées de conservation",
  text: ["Le boîtier supprime lui-même ce qui dépasse ces durées."],
  table: [
    ["Données", "Durée"],
    ["Documents non retirés", formatHours(holdHours)],
    ...(visits ? [["Documents des visiteurs sans compte", formatHours(visitHours)]] : []),
    [
      "Documents imprimés",
      keepPrintedHours === 0 ? "supprimés dans la minute" : formatHours(keepPrintedHours),
    ],
    ...(scans
      ? [
          ["Numérisations", formatDays(scans.days)],
          ["Connexions près d'un scanner", formatDays(1)],
        ]
      : []),
    ["Titres des documents imprimés", formatDays(retention.titles)],
    ["Noms dans l'historique des impressions", formatDays(retention.history)],
    ["Noms dans le journal", formatDays(retention.log)],
    ["Noms dans les paiements et débits", formatDays(retention.money)],
    ["Comptes fermés, une fois le crédit soldé", formatDays(closedUserRetentionDays(retention))],
    ["Sauvegardes", formatDays(retention.backups)],
  ],
});

const measuresOf = ({ boxes, safePages, safePrinting, secondFactor }: RegisterFacts): readonly string[] => [
  "Les documents en attente et les titres des documents sont chiffrés sur le disque.",
  "Les mots de passe, codes et numéros de carte ne sont pas conservés en clair.",
  "Les droits dépendent du rôle, et les actes des administrateurs sont enregistrés.",
  "Chacun peut télécharger ses données depuis sa page ; l'effacement se demande à l'administrateur.",
  "L'effacement retire aussi le nom des textes saisis et des mois clos, sauf s'il est celui d'un homonyme ou un mot courant.",
  "Un nom effacé qu'une version antérieure a inscrit en clair dans une écriture n'est plus affiché ni trouvé par une recherche. Il reste chiffré sur le disque et dans les sauvegardes, et lisible dans l'archive annuelle, car la preuve des comptes en dépend.",
  "Un groupe, un département, une activité ou un site nommé d'après une personne effacée reçoit un libellé sans son nom. Son identifiant ne change pas, car la preuve des comptes en dépend. Il reste lisible dans les formulaires, l'API, les exports, sur le disque, dans les sauvegardes et dans l'archive annuelle.",
  "Une archive annuelle déjà téléchargée ne change pas, et garde aussi les identifiants des caissiers.",
  ...linesIf(safePages, "Les pages sont proposées en TLS."),
  ...linesIf(safePrinting, "L'impression est proposée en TLS."),
  ...linesIf(secondFactor, "Les personnes ayant un rôle se connectent en deux étapes."),
  ...linesIf(boxes > 1, `Les comptes sont tenus sur ${boxes} boîtiers.`),
];

function weaknessesOf({
  safePages,
  safePrinting,
  secondFactor,
  cardAlone = false,
  openWays,
  boxes,
}: RegisterFacts): readonly string[] {
  const found = [
    ...linesIf(!safePages, "La connexion n'est pas sécurisée : un mot de passe peut être intercepté."),
    ...linesIf(!safePrinting, "L'impression n'est pas chiffrée : un document peut être intercepté."),
    ...openWays.map((way) => `${way} : ces données circulent en clair.`),
    ...linesIf(!secondFactor, "Les administrateurs se connectent avec un seul mot de passe."),
    ...linesIf(cardAlone, "Le numéro d'une carte de lecteur peut suffire à ouvrir son compte, sans PIN."),
    ...linesIf(boxes === 1, "Un seul boîtier tient les comptes : gardez une sauvegarde ailleurs."),
  ];
  return found.length === 0 ? ["Aucun point relevé dans les réglages."] : found;
}
