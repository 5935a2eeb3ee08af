// French texts for the automatic nightly backup.

import type { Translation } from "#words/shape.ts";
import type { nightlyBackup as english } from "./nightly-backup.en.ts";

export const nightlyBackup: Translation<typeof english> = {
  "backup.nightly": "Chaque nuit",
  "backup.nightly.at": "Heure",
  "backup.nightly.folder": "Dossier des sauvegardes",
  "backup.nightly.folder.hint":
    "Un disque de cette machine, comme /mnt/nas, ou un serveur de fichiers : //serveur/partage/sauvegardes",
  "backup.nightly.user": "Compte sur le serveur de fichiers",
  "backup.nightly.password": "Mot de passe de ce compte",
  "backup.nightly.passphrase": "Phrase secrète des sauvegardes de nuit",
  "backup.nightly.passphrase.hint": "12 caractères au moins. Laissez vide : le boîtier choisit une clé.",
  "backup.nightly.keep": "Nombre à garder",
  "backup.nightly.apart":
    "Notez la phrase secrète sur papier, loin du boîtier et des sauvegardes. Rien ne s'ouvre sans elle.",
  "backup.nightly.set": "Sauvegarder chaque nuit",
  "backup.nightly.save": "Enregistrer",
  "backup.nightly.run": "Sauvegarder maintenant",
  "backup.nightly.stop": "Désactiver",
  "backup.nightly.key": "Notez cette phrase secrète maintenant",
  "backup.nightly.key.why":
    "Aucune sauvegarde ne s'ouvre sans elle. Elle est aussi dans vos téléchargements. Gardez-la loin du boîtier.",
  "backup.nightly.disk": "Sauvegarder sur {name} ({size} libres)",
  "backup.nightly.running": "Sauvegarde en cours. On peut continuer d'imprimer.",
  "backup.nightly.last": "Dernière sauvegarde : {at}",
  "backup.nightly.last.file": "{name}, {size}, dans {folder}.",
  "backup.nightly.none": "Aucune sauvegarde pour l'instant.",
  "backup.nightly.same-disk":
    "Ce dossier est sur le disque du boîtier. Si ce disque tombe en panne, les sauvegardes sont perdues aussi.",
  "backup.nightly.paused":
    "Sauvegardes de nuit en pause après une restauration ou un changement de boîtier principal. Vérifiez le dossier et la phrase secrète, puis enregistrez.",

  "refused.backup-not-made": "La sauvegarde a échoué. Réessayez plus tard.",
  "refused.backup-not-made.detail": "Pas de sauvegarde : {detail}.",
  "detail.backup-folder": "un dossier comme /mnt/nas, ou //serveur/partage/sauvegardes",
  "detail.time": "une heure comme 02:00",
  "detail.disk-missing": "ce dossier n'existe pas sur le boîtier",
  "detail.disk-away": "aucun disque n'est branché pour ce dossier",
  "detail.disk-denied": "le boîtier n'a pas le droit d'écrire dans ce dossier",
  "detail.disk-full": "le disque des sauvegardes est plein",
  "detail.disk-failed": "le disque des sauvegardes signale une erreur",
  "detail.box-full": "le disque du boîtier est plein",
  "detail.ledger-damaged": "les comptes de ce boîtier sont abîmés",
  "detail.file-altered": "le fichier n'a pas pu être relu",
  "detail.passphrase-lost": "le boîtier ne peut plus lire sa phrase secrète",
  "detail.backup-failed": "une erreur inattendue s'est produite",

  "backup.remedy.disk-missing": "Branchez le disque, ou choisissez un autre dossier.",
  "backup.remedy.disk-away": "Branchez le disque, ou choisissez un autre dossier.",
  "backup.remedy.disk-denied": "Donnez à l'utilisateur « quoin » le droit d'y écrire.",
  "backup.remedy.disk-full": "Faites-y de la place, ou choisissez un autre dossier.",
  "backup.remedy.disk-failed": "Vérifiez le disque, ou choisissez un autre dossier.",
  "backup.remedy.box-full": "Faites de la place sur le boîtier : supprimez d'anciens documents en attente.",
  "backup.remedy.file-altered": "Remplacez le disque, ou choisissez un autre dossier.",
  "backup.remedy.passphrase-lost": "Saisissez à nouveau la phrase secrète.",
  "backup.remedy.folder-away": "Allumez le serveur de fichiers, ou vérifiez son adresse.",
  "backup.remedy.folder-password": "Saisissez à nouveau le compte et son mot de passe.",
  "backup.remedy.folder-full": "Faites-y de la place, ou choisissez un autre dossier.",
  "backup.remedy.folder-missing": "Créez-y le dossier, ou choisissez-en un autre.",
  "backup.remedy.folder-denied": "Donnez au compte le droit d'y écrire.",
  "backup.remedy.folder-failed": "Vérifiez le serveur de fichiers, ou choisissez un autre dossier.",
  "backup.remedy.folder-program": "Faites installer le paquet smbclient sur cette machine.",
  "backup.remedy.backup-failed": "Consultez le journal, puis relancez la sauvegarde.",

  "doctor.backup-failed": "La sauvegarde de nuit a échoué : {problem}.",
  "doctor.backup-failed.remedy": "{remedy}",
  "doctor.backup-overdue": "Aucune sauvegarde de nuit depuis le {at}.",
  "doctor.backup-overdue.remedy":
    "Laissez le boîtier allumé la nuit, ou sauvegardez maintenant : quoin nightly-backup run",
  "doctor.backup-paused":
    "Sauvegardes de nuit en pause après une restauration ou un changement de boîtier principal.",
  "doctor.backup-paused.remedy":
    "Vérifiez leur dossier et leur phrase secrète, puis enregistrez : quoin nightly-backup set",

  "cli.help.nightly-backup": "Sauvegardes que le boîtier fait chaque nuit",
  "cli.help.nightly-backup.show": "Montrer les réglages et la dernière sauvegarde",
  "cli.help.nightly-backup.set": "Sauvegarder chaque nuit, dans un dossier ou //serveur/partage/dossier",
  "cli.help.nightly-backup.run": "Sauvegarder maintenant, dans le même dossier",
  "cli.help.nightly-backup.stop": "Ne plus sauvegarder chaque nuit ; les sauvegardes restent",
  "cli.option.backup-at": "Heure de la journée, comme 02:00",
  "cli.option.backup-keep": "Nombre de sauvegardes à garder",
  "cli.option.backup-user": "Compte sur le serveur de fichiers ; son mot de passe est demandé",
  "cli.option.backup-passphrase": "Demander une phrase secrète de votre choix",
  "cli.nightly-backup": "Chaque nuit à {at}, dans {folder}.",
  "cli.nightly-backup.none": "Le boîtier ne fait pas de sauvegarde de nuit.",
  "cli.nightly-backup.key": "Clé de ces sauvegardes : {key}\nNotez-la maintenant. Elle ne s'affichera plus.",
  "cli.nightly-backup.stopped": "Plus de sauvegarde de nuit désormais.",
};
