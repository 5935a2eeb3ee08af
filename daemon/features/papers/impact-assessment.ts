// A template for the impact assessment of GDPR article 35, structured after CNIL's method. Facts from the
// settings are filled in; severity, likelihood and the decision are left to the data controller.
import { type ComplianceSection, longPlaceholder, shortPlaceholder } from "./paper.ts";

export interface AssessedFacts {
  readonly boxes: number;
  readonly secondFactor: boolean;
  /** True if every queue holds documents until their owner releases them. */
  readonly alwaysHeld: boolean;
}

export const buildImpactAssessment = (facts: AssessedFacts): readonly ComplianceSection[] => [
  {
    title: "Analyse d'impact : faut-il la faire ?",
    text: [
      "Le responsable du traitement en décide, avec son délégué à la protection des données. La CNIL publie la liste des traitements concernés.",
      `Décision et motif : ${longPlaceholder}`,
    ],
  },
  {
    title: "Analyse d'impact : nécessité et droits",
    table: [
      ["Question", "Réponse"],
      ["À quoi servent ces données ?", "À remettre un document à son auteur et à débiter la bonne personne."],
      [
        "Sont-elles effacées à temps ?",
        "Oui, selon les durées ci-dessus. Un nom inscrit en clair par une version antérieure est masqué, non supprimé.",
      ],
      [
        "Comment les personnes sont-elles informées ?",
        `La page d'aide « Vie privée » dit ce qui est gardé. Autre information : ${longPlaceholder}`,
      ],
      [
        "Comment exercent-elles leurs droits ?",
        "Accès : depuis leur page. Rectification et effacement : auprès de l'administrateur, qui le fait dans la console.",
      ],
      ["Les sous-traitants ont-ils un contrat ?", longPlaceholder],
    ],
  },
  {
    title: "Analyse d'impact : risques",
    text: ["Estimez la gravité et la vraisemblance : négligeable, limitée, importante ou maximale."],
    table: [["Risque", "Exemple", "Mesures en place", "Gravité", "Vraisemblance"], ...risksOf(facts)],
  },
  {
    title: "Analyse d'impact : avis et validation",
    table: [
      ["Étape", "Contenu"],
      ["Avis du délégué à la protection des données", longPlaceholder],
      ["Avis des personnes ou de leurs représentants", longPlaceholder],
      ["Mesures à ajouter, responsable et échéance", longPlaceholder],
      ["Validation : nom, date et signature", longPlaceholder],
    ],
  },
];

const risksOf = ({ alwaysHeld, boxes, secondFactor }: AssessedFacts): readonly (readonly string[])[] => [
  [
    "Accès illégitime aux données",
    "Un document pris dans le bac par une autre personne, un boîtier volé",
    [
      alwaysHeld
        ? "Le document attend son auteur à l'imprimante."
        : "Certaines files impriment sans attendre la personne.",
      "Documents en attente chiffrés.",
      ...(secondFactor ? ["Connexion en deux étapes pour la console."] : []),
    ].join(" "),
    shortPlaceholder,
    shortPlaceholder,
  ],
  [
    "Modification non désirée",
    "Un débit sur le mauvais compte",
    "Écritures liées entre elles : une modification se voit. Chaque correction garde son auteur et son motif.",
    shortPlaceholder,
    shortPlaceholder,
  ],
  [
    "Disparition de données",
    "La perte d'un boîtier",
    boxes > 1
      ? `Comptes tenus sur ${boxes} boîtiers.`
      : "Un seul boîtier : seule une sauvegarde gardée ailleurs protège les comptes.",
    shortPlaceholder,
    shortPlaceholder,
  ],
];
