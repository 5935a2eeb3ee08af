// The fictional school of the demo: its users, printers, prices and held jobs.
import type { CopierName, TerminalName } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import type { Role } from "#domain/people/user.ts";
import type { Capabilities } from "#domain/printers/printer-capabilities.ts";
import type { DemoPage } from "./documents.ts";

export const schoolZone = "Europe/Paris";

/** Supervisors get neither credit nor a budget, so the demo can show people who cannot print. */
export type SchoolRole = "pupil" | "teacher" | "office" | "supervisor";

export const groupByRole = {
  pupil: "élèves",
  teacher: "professeurs",
  office: "administration",
  supervisor: "vie scolaire",
} as const;

export interface SchoolMember {
  readonly login: string;
  readonly name: string;
  /** The label on this user's card in the kiosk's simulation bar. */
  readonly short: string;
  readonly department: string;
  readonly role: SchoolRole;
  readonly card: string;
  readonly consoleRole?: Role;
}

/** The users who appear by name in the demo and the manual. The first, the secretary, runs the box. */
export const schoolMembers: readonly SchoolMember[] = [
  {
    login: "bernard",
    name: "Bernard Petit",
    short: "M. Petit",
    department: "Secrétariat",
    role: "office",
    card: "04A1B2C301",
  },
  {
    login: "amelie",
    name: "Amélie Brunel",
    short: "Amélie",
    department: "Terminale C",
    role: "pupil",
    card: "25F512BA",
  },
  {
    login: "hugo",
    name: "Hugo Lambert",
    short: "Hugo",
    department: "Terminale C",
    role: "pupil",
    card: "04A1B2C303",
  },
  {
    login: "ines",
    name: "Inès Morel",
    short: "Inès",
    department: "Première A",
    role: "pupil",
    card: "04A1B2C304",
  },
  {
    login: "noe",
    name: "Noé Garnier",
    short: "Noé",
    department: "Première A",
    role: "pupil",
    card: "04A1B2C305",
  },
  {
    login: "camille",
    name: "Camille Roche",
    short: "Camille",
    department: "Seconde B",
    role: "pupil",
    card: "04A1B2C306",
  },
  {
    login: "yanis",
    name: "Yanis Benali",
    short: "Yanis",
    department: "Seconde B",
    role: "pupil",
    card: "04A1B2C307",
  },
  {
    login: "lea",
    name: "Léa Fontaine",
    short: "Léa",
    department: "Seconde B",
    role: "pupil",
    card: "04A1B2C308",
  },
  {
    login: "c.martin",
    name: "Claire Martin",
    short: "Mme Martin",
    department: "Lettres",
    role: "teacher",
    card: "04A1B2C309",
  },
  {
    login: "o.faure",
    name: "Olivier Faure",
    short: "M. Faure",
    department: "Sciences",
    role: "teacher",
    card: "04A1B2C30A",
  },
  {
    login: "s.nguyen",
    name: "Sophie Nguyen",
    short: "Mme Nguyen",
    department: "Histoire-géographie",
    role: "teacher",
    card: "04A1B2C30B",
  },
  {
    login: "d.riviere",
    name: "Daniel Rivière",
    short: "M. Rivière",
    department: "Arts plastiques",
    role: "teacher",
    card: "04A1B2C30C",
  },
];

/** List of the pupils, as the school's own software exports it. */
export const listPupils = (members: readonly SchoolMember[]): string =>
  [
    "Identifiant;Nom complet;Classe;Carte",
    ...members
      .filter(({ role }) => role === "pupil")
      .map(({ login, name, department, card }) => `${login};${name};${department};${card}`),
  ].join("\r\n");

/** The cards in the kiosk's simulation bar. Amélie's comes first because the demo follows her. */
const simulationCards = [...schoolMembers].sort(
  (a, b) => Number(b.login === "amelie") - Number(a.login === "amelie"),
);

export interface SchoolPrinter {
  readonly name: string;
  readonly title: string;
  /**
   * The query string of the simulated printer's URI. Its parameters turn printer features off and set toner
   * levels.
   */
  readonly query: string;
  readonly price: string;
  readonly forStaff?: true;
  /** What is wrong with the printer when the demo starts. */
  readonly trouble?: "jam" | "off";
}

export const schoolPrinters: readonly SchoolPrinter[] = [
  { name: "hall", title: "Hall", query: "", price: "default" },
  { name: "cdi", title: "CDI", query: "?color=no&a3=no", price: "noir" },
  {
    name: "profs",
    title: "Salle des professeurs",
    query: "?yellow=7",
    price: "default",
    forStaff: true,
    trouble: "jam",
  },
];

/** The size of a school and of its history. The numbers of jobs are those of a full school day. */
export interface School {
  readonly members: readonly SchoolMember[];
  readonly printers: readonly SchoolPrinter[];
  readonly historyDays: number;
  readonly staffJobs: number;
  readonly pupilJobs: number;
  /** Pupils print more often in the last weeks, because people who try the demo look at single jobs there. */
  readonly recentPupilJobs: number;
  /** A teacher prints a handout for up to this many classes at once. */
  readonly classesPerHandout: number;
  /** Multiplies the quotas of departments and activities. */
  readonly quotaFactor: number;
}

/** The named users and three printers, few enough for the manual's pictures. */
export const smallSchool: School = {
  members: schoolMembers,
  printers: schoolPrinters,
  historyDays: 365,
  staffJobs: 3,
  pupilJobs: 3,
  recentPupilJobs: 10,
  classesPerHandout: 1,
  quotaFactor: 1,
};

/**
 * The school's price list. Amounts are in ten-thousandths of a euro, and paper sizes in thousandths of an A4
 * sheet.
 */
export const schoolPrices = [
  { name: "default", mono: 500, color: 2000, sizes: { a3: 2000 } },
  { name: "noir", mono: 400, color: 400, sizes: { a3: 2000 } },
] as const;

export const schoolQueue = "lycee";

export const printRoom = {
  open: true,
  papers: [
    { name: "Ivoire 120 g", price: money(300) },
    { name: "Couleur", price: money(200) },
  ],
  bindings: [
    { name: "Agrafée", price: money(0) },
    { name: "Spirale", price: money(12_000) },
  ],
};

/** The capabilities that a simulated printer will report. The history is priced with the same values. */
export const simulatedCapabilitiesOf = ({ query }: SchoolPrinter, askedAt: number): Capabilities => {
  const color = !query.includes("color=no");
  const a3 = !query.includes("a3=no");
  return {
    makeModel: "Quoin Simulation",
    formats: ["application/pdf", "image/jpeg", "image/pwg-raster", "image/urf"],
    color,
    duplex: true,
    copies: 999,
    media: [
      "iso_a4_210x297mm",
      ...(a3 ? ["iso_a3_297x420mm"] : []),
      "iso_a5_148x210mm",
      "na_letter_8.5x11in",
    ],
    colorModes: color ? ["auto", "monochrome", "color"] : ["monochrome"],
    numberUp: [1, 2, 4, 6, 9, 16],
    pageRanges: true,
    askedAt,
  };
};

/** The simulated copier at the kiosk, whose panel appears below the kiosk's screen. */
export const schoolCopier = {
  name: "copieur" as CopierName,
  title: "Copieur du hall",
  address: "simulated:copieur",
  terminal: "hall" as TerminalName,
  interface: "coin-box",
} as const;

/** The demo box's settings in YAML. Lists are inserted as JSON, which is valid YAML. */
export const settingsOf = ({ printers }: Pick<School, "printers">): string => `version: 1
box:
  name: lycee
visits:
  open: true
devices:
  simulated: true
  cards: ${JSON.stringify(simulationCards.map(({ short, card }) => ({ name: short, number: card })))}
terminals:
  - name: hall
    printers: ${JSON.stringify(printers.map(({ name }) => name))}
    devices:
      - driver: simulated-reader
      - driver: simulated-keypad
      - driver: simulated-coins
`;

export interface WaitingDocument {
  readonly login: string;
  readonly title: string;
  readonly leaves: readonly DemoPage[];
}

const leaf = (heading: string, lines: readonly string[], overrides: Partial<DemoPage> = {}): DemoPage => ({
  heading,
  lines,
  ...overrides,
});

/** Four held jobs, waiting for their owners to release them. */
export const heldDocuments: readonly WaitingDocument[] = [
  {
    login: "amelie",
    title: "Exposé - Les abeilles et nous.pdf",
    leaves: [
      leaf(
        "Les abeilles et nous",
        [
          "Amélie Brunel, Terminale C",
          "",
          "Une ruche compte jusqu'à 60 000 abeilles.",
          "Elles pollinisent un tiers de ce que nous mangeons.",
        ],
        {
          color: true,
        },
      ),
      leaf("Pourquoi elles disparaissent", [
        "Les pesticides, le varroa, la faim en été.",
        "Le nombre de colonies baisse depuis vingt ans.",
      ]),
      leaf(
        "Ce que nous pouvons faire",
        ["Semer des fleurs sauvages dans la cour.", "Tondre moins souvent.", "Acheter le miel de la région."],
        { color: true },
      ),
    ],
  },
  {
    login: "amelie",
    title: "Lettre de motivation.pdf",
    leaves: [
      leaf("Lettre de motivation", [
        "Madame, Monsieur,",
        "",
        "Je souhaite faire mon stage d'observation chez vous,",
        "du 8 au 19 décembre.",
        "",
        "Amélie Brunel",
      ]),
    ],
  },
  {
    login: "hugo",
    title: "TP chimie - dosage.pdf",
    leaves: ["But et matériel", "Mesures", "Courbe", "Conclusion"].map((heading) =>
      leaf(heading, ["Dosage d'un vinaigre par la soude.", "Hugo Lambert, Terminale C"]),
    ),
  },
  {
    login: "d.riviere",
    title: "Affiche - Fête du lycée (A3).pdf",
    leaves: [
      leaf(
        "Fête du lycée",
        ["Vendredi 19 décembre à 18 heures, dans la cour.", "Musique, crêpes, tombola.", "Entrée libre."],
        {
          color: true,
          a3: true,
        },
      ),
    ],
  },
];
