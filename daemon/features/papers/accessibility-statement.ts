// Generates the accessibility statement that French law requires of public bodies (law 2005-102, article 47),
// following the RGAA template. Without an audit it must say "non conforme", however accessible the pages are.
import { type ComplianceDocument, type ComplianceSection, longPlaceholder } from "./paper.ts";

export interface StatementFacts {
  readonly organisation: string | undefined;
  /** The public URL of the web pages, if there is one. */
  readonly site: string | undefined;
  readonly contact: string | undefined;
  readonly version: string;
  readonly day: string;
}

/**
 * Extracts the organisation's name from the text that identifies the issuer on receipts. That text also
 * includes the organisation's address and VAT number.
 */
const nameOf = (issuer: string): string => issuer.split(/[,\n]/)[0] ?? issuer;

export function buildAccessibilityStatement({
  organisation = longPlaceholder,
  site = longPlaceholder,
  contact = longPlaceholder,
  version,
  day,
}: StatementFacts): ComplianceDocument {
  const sections: readonly ComplianceSection[] = [
    {
      title: "Engagement",
      text: [
        `${nameOf(organisation)} s'engage à rendre ce service accessible, conformément à l'article 47 de la loi n° 2005-102 du 11 février 2005.`,
        `Cette déclaration s'applique au service d'impression ${site} (Quoin ${version}).`,
      ],
    },
    {
      title: "État de conformité : non conforme",
      text: [
        "Ce service n'a pas encore été audité. Sans audit en cours de validité, il est déclaré non conforme au RGAA.",
      ],
    },
    {
      title: "Résultats des tests",
      text: [
        "Aucun audit de conformité n'est disponible.",
        "L'éditeur contrôle les pages de chaque version avec un outil automatique (axe-core). Cet outil ne trouve qu'une partie des défauts et ne remplace pas un audit.",
      ],
    },
    { title: "Établissement de cette déclaration", text: [`Cette déclaration a été établie le ${day}.`] },
    {
      title: "Retour d'information et contact",
      text: [
        "Si vous n'arrivez pas à utiliser ce service, écrivez-nous pour obtenir de l'aide ou une autre solution.",
        `Contact : ${contact}`,
      ],
    },
    {
      title: "Voies de recours",
      text: [
        "Vous nous avez signalé un défaut d'accessibilité et n'avez pas reçu de réponse satisfaisante ? Vous pouvez :",
      ],
      list: [
        "écrire au Défenseur des droits : https://formulaire.defenseurdesdroits.fr",
        "contacter le délégué du Défenseur des droits de votre région : https://www.defenseurdesdroits.fr",
        "envoyer un courrier, sans timbre : Défenseur des droits, Libre réponse 71120, 75342 Paris CEDEX 07.",
      ],
    },
  ];
  return { title: "Déclaration d'accessibilité", sections };
}
