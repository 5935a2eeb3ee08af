// French texts for the fields of a person's profile.
import type { Translation } from "#words/shape.ts";
import type { personFieldWords as english } from "./person-fields.en.ts";

export const personFieldWords: Translation<typeof english> = {
  "admin.account.department": "Département",
  "cli.option.department": "Le département",
  "import.field.department": "Département",
  "source.field.department": "Département",

  "admin.account.groups": "Groupes",
  "cli.option.groups": "Ses groupes, comme « personnel, échecs »",
  "import.field.groups": "Groupes",
  "source.field.groups": "Groupes",

  "admin.account.email": "Adresse e-mail",
  "cli.option.email": "Son adresse e-mail",
  "import.field.email": "Adresse e-mail",
  "source.field.email": "E-mail",
  "portal.mine.email": "Adresse e-mail",
  "portal.mine.email.hint": "Facultative. Sert à vous prévenir.",

  "admin.account.comment": "Commentaire",
  "cli.option.comment": "Un commentaire",
  "import.field.comment": "Commentaire",
  "source.field.comment": "Commentaire",

  "admin.account.windowsNames": "Noms Windows",
  "import.field.windowsNames": "Noms Windows",
  "source.field.windowsNames": "Noms Windows",
  "cli.option.windows-names":
    "Le nom de la personne sous Windows, comme site\\pmartin, ou plusieurs avec des virgules",
  "admin.account.homeFolder": "Dossier personnel",
  "cli.option.home-folder": "Le dossier personnel",
  "import.field.homeFolder": "Dossier personnel",
  "source.field.homeFolder": "Dossier personnel",

  "admin.account.activities": "Activités",
  "cli.option.activities": 'Ses activités, comme "P-2026, bibliothèque"',
  "import.field.activities": "Activités",
  "source.field.activities": "Activités",

  "admin.account.asksActivity": "Demander l'activité",
  "cli.option.asks-activity": "Demander l'activité de chaque impression",
  "import.field.asksActivity": "Demande l'activité",

  "admin.account.site": "Site",
  "cli.option.site": "Le site",
  "import.field.site": "Site",
  "source.field.site": "Site",
};
