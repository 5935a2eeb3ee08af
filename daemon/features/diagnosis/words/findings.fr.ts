// French texts for the headline of the findings, and for findings about the cluster and backups.
import type { Translation } from "#words/shape.ts";
import type { findings as english } from "./findings.en.ts";

export const findings: Translation<typeof english> = {
  "doctor.name-needed": "Des éléments supprimés sont encore nécessaires : {names}.",
  "doctor.name-needed.remedy": "Recréez-les sous le même nom, ou choisissez-en d'autres là où ils servent.",
  "doctor.name-dangles": "Des éléments supprimés sont encore cités : {names}.",
  "doctor.name-dangles.remedy":
    "Retirez ces noms depuis l'accueil, sinon ils vaudront pour ce qui les reprendra. Une règle qui en dépend est désactivée.",
  "reference.named": "{kind} « {name} »",
  "reference.drop": "Retirer ces noms",
  "reference.dropped": "Les noms sont retirés.",
  "thing.right": "droits",
  "findings.none": "Tout fonctionne.",
  "findings.advice": "Rien d'urgent, mais des conseils sont à lire.",
  "findings.needs": { one: "{n} problème à régler.", other: "{n} problèmes à régler." },
  "findings.at": "Sur {names} : {sentence}",
  "findings.unknown": "La liste des problèmes n'a pas pu être lue : il y en a peut-être.",
  "findings.outage": "{name} est isolé depuis le {since}.",
  "findings.outage.silent": "Aucune réponse de {names}.",
  "findings.silent-from-here":
    "Il fonctionne peut-être, car ce boîtier-ci est isolé. Vérifiez le réseau ici, puis son alimentation.",
  "findings.removed-calls":
    "Il est allumé et a été refusé. S'il a été volé ou perdu, ne lui donnez aucun jeton. Changez alors les mots de passe qu'il détenait. Sinon, videz-le dans sa console.",
  "findings.title": "Problèmes et conseils",
  "findings.show": "Voir les tâches",
  "doctor.box-silent": "Le boîtier {name} ne répond pas.",
  "doctor.box-silent.remedy":
    "Vérifiez son alimentation et son câble réseau. Sous Boîtiers, retrouvez-le s'il a changé d'adresse, ou remplacez-le s'il est perdu.",
  "doctor.box-unchecked": "{name} n'a pas pu être vérifié d'ici.",
  "doctor.box-unchecked.remedy":
    "Ouvrez sa propre console. Mettez-le à jour si sa version est plus ancienne.",
  "doctor.clocks-differ": "Les horloges diffèrent : {ahead} en avance de {by} sur {behind}.",
  "doctor.clocks-differ.remedy":
    "Corrigez l'horloge qui est fausse, ou éteignez ce boîtier. D'ici là, aucune période n'est clôturée. Aucune limite ne repart à zéro et aucun crédit n'expire. Les anciennes données sont gardées.",
  "doctor.cluster-fragile": "Si un boîtier principal tombe en panne, tous risquent d'être isolés.",
  "doctor.cluster-fragile.remedy":
    "Il faut trois boîtiers principaux reliés entre eux. Si l'un est absent, rétablissez-le. Sinon, désignez-en d'autres sous Boîtiers.",
  "doctor.voters-unlinked": "Ces boîtiers principaux ne sont pas tous reliés entre eux : {names}.",
  "doctor.voters-unlinked.remedy": "Vérifiez leurs adresses et les pare-feu qui les séparent.",
  "doctor.terminal-unserved": "Aucun boîtier ne dessert le terminal {name}.",
  "doctor.terminal-unserved.remedy":
    "Son boîtier a été retiré. Installez ce terminal sur un autre, ou retirez-le.",
  "doctor.backup-none": "Aucune sauvegarde n'est connue.",
  "doctor.backup-none.remedy":
    "Programmez la sauvegarde de nuit, ou téléchargez une sauvegarde chaque semaine.",
  "doctor.backup-old": "La dernière sauvegarde date du {at}.",
  "doctor.backup-old.remedy":
    "Programmez la sauvegarde de nuit, ou téléchargez une sauvegarde chaque semaine.",
  "doctor.backup-own-disk":
    "Les sauvegardes de nuit sont sur le disque du boîtier, et disparaîtraient avec lui.",
  "doctor.backup-own-disk.remedy":
    "Choisissez un serveur de fichiers ou un autre disque, ou téléchargez une sauvegarde chaque semaine.",
  "doctor.documents-lost": {
    one: "Un document en attente n'est plus sur le boîtier.",
    other: "{n} documents en attente ne sont plus sur le boîtier.",
  },
  "doctor.documents-lost.remedy":
    "C'est normal après une restauration : les sauvegardes ne contiennent aucun document. Demandez à leurs propriétaires de les renvoyer.",
  "doctor.alerts-unaddressed": "Personne ne reçoit les e-mails sur les problèmes.",
  "doctor.alerts-unaddressed.remedy": "Ajoutez une adresse e-mail à leurs destinataires.",
  "doctor.test-failed": "Le dernier test de « {name} » a échoué.",
  "doctor.test-failed.remedy": "Lisez la raison sur sa fiche, puis relancez le test.",
  "doctor.check-failed": "Une vérification a échoué : cette liste est peut-être incomplète.",
  "doctor.check-failed.remedy": "Consultez le journal, et redémarrez le boîtier si cela dure.",
};
