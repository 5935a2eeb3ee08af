// French texts about the settings that the boxes share.

import type { Translation } from "#words/shape.ts";
import type { sharing as english } from "./sharing.en.ts";

export const sharing: Translation<typeof english> = {
  "settings.scope.site": "Tous les boîtiers",
  "settings.scope.box": "Ce boîtier",
  "settings.scope.local": "Ce boîtier, depuis sa propre console",
  "settings.override.in-force": "Enregistré pour ce boîtier seulement",
  "settings.override.unused": "Enregistré pour ce boîtier seulement, sans effet avant d'être appliqué à tous",
  "settings.box": "Boîtier",
  "settings.differences": "Différences entre boîtiers",
  "settings.differences.hint":
    "Choisir un serveur d'envoi reprend aussi son port, son compte et son mot de passe.",
  "settings.difference": "Sur {name} : {value}. Valeur commune : {site}.",
  "settings.difference.take": "Appliquer à tous",
  "settings.difference.drop": "Abandonner",
  "settings.column.name": "Réglage",
  "settings.column.scope": "Pour",
  "settings.column.value": "Valeur",
  "settings.column.note": "Remarque",

  "doctor.settings-disagree": "Les réglages des boîtiers divergent, et {name} garde les siens : {settings}.",
  "doctor.settings-disagree.remedy": "Choisissez la valeur commune dans les réglages avancés.",
  "doctor.settings-file-differs":
    "Le fichier de réglages de {name} diffère des réglages communs : {settings}.",
  "doctor.settings-file-differs.remedy":
    "Appliquez sa valeur à tous les boîtiers, ou retirez la ligne du fichier et redémarrez ce boîtier.",
  "doctor.currency-replaced": "{name} était réglé en {own}, mais compte en {currency} comme tout le site.",
  "doctor.currency-replaced.remedy":
    "Vérifiez ses tarifs et ses appareils de paiement. Aucun montant n'a été converti.",
  "doctor.settings-refused":
    "{name} ne peut pas appliquer ces réglages et garde leurs anciennes valeurs : {settings}.",
  "doctor.settings-refused.remedy":
    "Corrigez-les ou saisissez-les à nouveau. Le journal de ce boîtier en dit plus.",
  "doctor.secret-exposed-setting":
    "Changez le mot de passe du système de bibliothèque. Avant la mise à jour, chaque boîtier en avait une copie.",
  "doctor.secret-exposed-setting.remedy": "Définissez-en un nouveau dans ce système, puis saisissez-le ici.",
  "doctor.secret-exposed-provider":
    "Changez le secret client de {name}. Avant la mise à jour, chaque boîtier en avait une copie.",
  "doctor.secret-exposed-provider.remedy":
    "Créez-en un nouveau auprès de ce service et saisissez-le ici. Révoquez ensuite l'ancien.",
  "doctor.secret-exposed-source":
    "Changez le secret ou la clé de {name}. Avant la mise à jour, chaque boîtier en avait une copie.",
  "doctor.secret-exposed-source.remedy":
    "Créez-en un nouveau chez Microsoft ou Google et saisissez-le ici. Révoquez ensuite l'ancien.",
  "doctor.secret-exposed-webhook":
    "Remplacez le webhook vers {name}. Avant la mise à jour, chaque boîtier avait son secret.",
  "doctor.secret-exposed-webhook.remedy":
    "Ajoutez-le à nouveau, puis retirez l'ancien. Si son adresse contient un mot de passe, changez-le aussi.",

  "cli.help.settings": "Réglages communs et réglages de chaque boîtier",
  "cli.help.settings.list": "Lister les réglages et les différences entre boîtiers",
  "cli.help.settings.set":
    "Modifier des réglages ensemble, sous la forme nom=valeur ; nom=- lit l'entrée standard",
  "cli.help.settings.reset": "Rétablir la valeur par défaut de réglages",
  "cli.help.settings.choose":
    "Trancher une différence : prendre la valeur du boîtier de --of, sinon garder la valeur commune",
  "cli.option.settings-of": "Le boîtier concerné, par son nom ou son identifiant",
  "cli.usage.settings":
    "Donnez chaque réglage une fois, sous la forme nom=valeur. Un seul peut venir de l'entrée standard.",
};
