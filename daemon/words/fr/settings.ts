// French texts for settings: each one's name, its description, and its valid values if its type does not
// imply them.
import type { settings as english } from "../en/settings.ts";
import { mailSettings } from "./mail-settings.ts";

interface French {
  readonly label: string;
  readonly what: string;
  /** Describes the valid values. If unset, the description is derived from the value's type. */
  readonly mustBe?: string;
}

export const settings: Readonly<Record<keyof typeof english, French>> = {
  "box.name": { label: "Nom du boîtier", what: "Le nom affiché aux utilisateurs." },
  currency: {
    label: "Monnaie",
    what: "La devise de tous les montants.",
    mustBe: "trois lettres majuscules, selon ISO 4217",
  },
  timeZone: {
    label: "Fuseau horaire",
    what: "Vide : le fuseau actuel reste.",
    mustBe: "un nom de la liste IANA, tel que Europe/Paris",
  },
  names: {
    label: "Noms sur le réseau",
    what: "L'adresse que tapent les gens, la même pour tous les boîtiers. Le premier nom figure dans les liens et QR codes.",
    mustBe: "une liste de noms",
  },
  language: { label: "Langue par défaut", what: "Si le navigateur n'indique pas la sienne." },
  "listen.http": { label: "Pages et API, sans chiffrement", what: "Adresse des pages et de l'API." },
  "listen.https": {
    label: "Pages et API, avec TLS",
    what: "Adresse de la connexion sécurisée, nécessaire aux mots de passe. Vide : aucune.",
  },
  "listen.ipp": { label: "Impression", what: "Adresse d'impression par IPP." },
  "listen.ipps": {
    label: "Impression, en TLS seulement",
    what: "Une seconde adresse d'impression. Vide : aucune.",
  },
  "listen.lpd": {
    label: "Impression par LPD, pour d'anciennes machines",
    what: "Pour les machines qui ne connaissent pas IPP. L'expéditeur n'est pas vérifié. Vide : aucune.",
  },
  "listen.raw": {
    label: "Impression sur un port nu, pour d'anciennes machines",
    what: "Les documents arrivent dans la file par défaut, sans nom d'expéditeur. Vide : aucune.",
  },
  "listen.ldaps": {
    label: "Connexion sur les copieurs, par LDAP sur TLS",
    what: "Adresse ouverte seulement si un copieur s'en sert. Vide : aucune.",
  },
  "listen.ldap": {
    label: "Connexion sur les copieurs, par StartTLS",
    what: "Pour les copieurs qui passent à TLS une fois connectés. Vide : aucune.",
  },
  "listen.announce": {
    label: "Annoncer le boîtier sur son réseau",
    what: "Les appareils du même réseau trouvent le boîtier sous le nom quoin-XXXX.local.",
  },
  "people.printFromAnywhere": {
    label: "Imprimer depuis n'importe où",
    what: "Hors du réseau du site, sans le code affiché par l'imprimante. Un document peut alors attendre dans le bac, à la vue de tous.",
  },
  "people.domains": {
    label: "Domaines des utilisateurs",
    what: "Domaines retirés des identifiants, comme SITE\\amelie ou amelie@site.example. Vide : tous.",
    mustBe: "une liste de domaines",
  },
  "people.recoveryByStick": {
    label: "Récupération par clé USB",
    what: "Qui branche une clé sur un boîtier principal peut reprendre un compte d'administrateur.",
  },
  "people.secondFactorForHeads": {
    label: "Connexion en deux étapes pour les responsables de budget",
    what: "Sans cela, ils impriment mais ne gèrent pas leur budget.",
  },
  "people.secondFactor": {
    label: "Connexion en deux étapes pour les personnes qui ont un rôle",
    what: "Un code ou une clé d'accès après le mot de passe. Sans cela, leur rôle ne sert pas.",
  },
  "registration.open": {
    label: "Chacun peut créer son compte",
    what: "Un code est envoyé à l'adresse e-mail. Il faut un serveur de messagerie.",
  },
  "registration.domains": {
    label: "Domaines e-mail acceptés",
    what: "Vide : tous.",
    mustBe: "une liste de noms",
  },
  "registration.group": {
    label: "Leur groupe",
    what: "Chaque nouveau compte y entre, et imprime à ses conditions. Vide : aucun.",
    mustBe: "64 caractères au plus",
  },
  "visits.open": {
    label: "Chacun peut imprimer sans compte",
    what: "On scanne un code, on envoie un document, on paie, on imprime avec quelques chiffres.",
  },
  "visits.keepHours": {
    label: "Durée de garde de leurs documents",
    what: "Un jour permet d'envoyer de chez soi. Les codes s'allongent. Ne vaut que pour les prochains visiteurs.",
  },
  "visits.queue": {
    label: "File de leurs documents",
    what: "Vide : la file par défaut.",
    mustBe: "le nom d'une file",
  },
  "visits.group": {
    label: "Leur groupe",
    what: "Ils impriment à ses conditions. Vide : aucun.",
    mustBe: "64 caractères au plus",
  },
  "visits.offered": {
    label: "Les visiteurs ont les pages offertes et le payeur de leur groupe",
    what: "À chaque visite : n'importe qui peut alors imprimer gratuitement, sans fin. Sinon, les visiteurs paient.",
  },
  ...mailSettings,
  "scans.ftp": {
    label: "Recevoir les numérisations par FTP",
    what: "Adresse où les scanners envoient leurs documents. Vide : aucune.",
  },
  "scans.ftpDataPort": {
    label: "Premier port des numérisations",
    what: "Le premier des 100 ports que les scanners utilisent.",
  },
  "scans.keepDays": {
    label: "Garder les numérisations",
    what: "En jours. Laissez vide pour 120 jours, ou 14 après le téléchargement.",
  },
  "scans.maxBytes": {
    label: "Numérisations, en tout",
    what: "Place maximale pour toutes les numérisations de ce boîtier.",
  },
  "spool.maxDocumentBytes": {
    label: "Plus grand document",
    what: "Taille maximale d'un document décompressé.",
  },
  "spool.maxBytesPerPerson": {
    label: "Place des documents, par personne",
    what: "Place maximale par personne sur ce boîtier.",
  },
  "spool.maxBytes": {
    label: "Place des documents, en tout",
    what: "Place maximale pour tous les documents de ce boîtier.",
  },
  "spool.maxJobsPerPerson": {
    label: "Impressions en attente, par personne",
    what: "Nombre maximal d'impressions en attente par personne.",
  },
  "spool.maxJobs": {
    label: "Impressions en attente, en tout",
    what: "Nombre maximal d'impressions en attente sur ce boîtier.",
  },
  "spool.keepFreeBytes": {
    label: "Laissé libre sur le disque",
    what: "Place gardée pour les comptes et le journal.",
  },
  "spool.secondCopyOn": {
    label: "Seconde copie de ce qui attend, sur les boîtiers",
    what: "Boîtiers qui gardent une copie chiffrée, au cas où celui-ci tombe en panne. Vide : aucune copie.",
    mustBe: "une liste de noms de boîtiers",
  },
  "spool.holdHours": {
    label: "Durée de garde",
    what: "Une impression non retirée est ensuite supprimée. Les visiteurs ont leur propre réglage.",
  },
  "spool.keepPrintedHours": {
    label: "Garde après impression",
    what: "Pour pouvoir imprimer de nouveau le document. 0 : supprimé aussitôt.",
  },
  "spool.markSentTwice": {
    label: "Retenir ce qui est envoyé deux fois",
    what: "Un même document envoyé deux fois en 30 secondes attend une confirmation.",
  },
  "inspect.dpi": { label: "Résolution de l'examen", what: "En points par pouce." },
  "inspect.colorThreshold": {
    label: "Seuil de couleur",
    what: "Les teintes plus pâles sortent en gris. 12 garde les pastels, mais peut facturer en couleur un scan jauni.",
  },
  "inspect.colorPixels": {
    label: "Points en couleur d'une page en noir",
    what: "Au-delà, la page est comptée en couleur.",
  },
  "inspect.workers": { label: "Documents à la fois", what: "Nombre de documents analysés en même temps." },
  "inspect.timeoutMs": {
    label: "Temps par document",
    what: "Au-delà, il ne peut pas être imprimé. Un long document a plus de temps.",
  },
  "messages.printed": {
    label: "Document imprimé",
    what: "Prévient chacun quand son document est imprimé.",
  },
  "messages.refunded": {
    label: "Impression interrompue",
    what: "Prévient chacun quand son impression est interrompue.",
  },
  "messages.expired": {
    label: "Document expiré",
    what: "Prévient chacun quand son document oublié est supprimé.",
  },
  "messages.creditLow": { label: "Crédit bas", what: "Prévient chacun quand son crédit s'épuise." },
  "messages.refused": { label: "Document refusé", what: "Prévient chacun quand son document est refusé." },
  "messages.lowCreditHundredths": { label: "Seuil du crédit bas", what: "En centimes." },
  "paper.sheetsPerTree": {
    label: "Feuilles d'un arbre",
    what: "Nombre de feuilles A4 par arbre, pour les statistiques.",
  },
  "paper.source": {
    label: "Source de ce chiffre",
    what: "Affichée à côté du chiffre.",
    mustBe: "un nom de 1 à 200 caractères",
  },
  "receipts.issuer": {
    label: "Émis par",
    what: "Nom, adresse et numéro de TVA en tête des reçus.",
    mustBe: "1 à 300 caractères",
  },
  "network.directory": {
    label: "Dossier des réglages du réseau",
    what: "Pour systemd-networkd et systemd-timesyncd. Vide : le réseau se règle dans le système.",
    mustBe: "le chemin d'un dossier",
  },
  "updates.directory": {
    label: "Dossier des mises à jour",
    what: "Réglé sur les boîtiers. Vide : le système met le boîtier à jour.",
    mustBe: "le chemin d'un dossier",
  },
  "updates.server": {
    label: "Mise à jour sur votre serveur",
    what: "Vérifiée chaque nuit, à tour de rôle. Vide : jamais.",
    mustBe: "l'adresse http:// ou https:// d'un fichier",
  },
  "updates.trialMinutes": {
    label: "Durée d'essai d'une mise à jour",
    what: "En minutes. Si la nouvelle version échoue, l'ancienne revient.",
  },
  "printers.ports": {
    label: "Autres ports d'imprimantes",
    what: "En plus des ports habituels (9100 à 9107). Les documents y sont envoyés sans IPP.",
    mustBe: "une liste de ports de 1024 à 65535",
  },
  "snmp.community": {
    label: "Communauté SNMP des imprimantes",
    what: "Pour lire le toner, les pannes et les compteurs des imprimantes.",
    mustBe: "1 à 64 caractères",
  },
  "snmp.port": { label: "Port SNMP des imprimantes", what: "Port SNMP des imprimantes." },
  "snmp.networks": {
    label: "Réseaux des imprimantes",
    what: "La communauté et l'utilisateur SNMP ne vont que là. Vide : à toute imprimante, mais pas lors d'une recherche.",
    mustBe: "une liste d'adresses et de réseaux",
  },
  "snmp.user": {
    label: "Utilisateur SNMPv3 des imprimantes",
    what: "Pour les imprimantes en SNMP version 3. Vide : la communauté est utilisée.",
    mustBe: "32 caractères au plus",
  },
  "snmp.authentication": {
    label: "Authentification SNMPv3",
    what: "La même méthode que dans les imprimantes.",
  },
  "snmp.password": {
    label: "Mot de passe d'authentification SNMPv3",
    what: "Vide : aucun.",
    mustBe: "8 à 64 caractères, ou vide",
  },
  "snmp.encryption": {
    label: "Mot de passe de chiffrement SNMPv3",
    what: "Pour AES-128. Vide : non chiffré.",
    mustBe: "8 à 64 caractères, ou vide",
  },
  "cluster.listen": {
    label: "Où les autres boîtiers joignent celui-ci",
    what: "Adresse et port pour les autres boîtiers.",
  },
  "cluster.address": {
    label: "Adresse de ce boîtier pour les autres",
    what: "Nom ou adresse de ce boîtier pour les autres. Vide : sa première adresse.",
    mustBe: "HÔTE ou HÔTE:PORT",
  },
  "cluster.etcdPeers": {
    label: "etcd, pour les autres boîtiers principaux",
    what: "Adresse d'etcd pour les autres boîtiers principaux.",
  },
  "cluster.etcdAddress": {
    label: "Adresse de cet etcd pour les autres",
    what: "À remplir si etcd a une autre adresse que le boîtier.",
    mustBe: "HÔTE:PORT",
  },
  "cluster.standIn": {
    label: "Peut remplacer un boîtier principal perdu",
    what: "Devient boîtier principal si l'un d'eux ne répond plus pendant 15 minutes. Il reçoit leurs secrets : gardez-le sous clé.",
  },
  "cluster.waitSeconds": {
    label: "Secondes d'attente d'un boîtier principal",
    what: "À augmenter si les disques sont lents ou les principaux éloignés. Une vraie coupure est alors détectée plus tard.",
  },
  "cluster.etcdClient": { label: "etcd, pour ce boîtier", what: "Port d'etcd sur cette machine." },
  "cutOff.overdraftEachHundredths": {
    label: "Découvert par personne",
    what: "En centimes, pendant une coupure, au-delà de la réserve locale.",
  },
  "cutOff.overdraftAllHundredths": {
    label: "Découvert de tous ensemble",
    what: "En centimes, pour toutes les personnes, pendant une coupure.",
  },
  "cutOff.unlimitedEachHundredths": {
    label: "Personnes sans limite",
    what: "En centimes, par personne sans limite, pendant une coupure.",
  },
  "library.url": {
    label: "Adresse SIP2",
    what: "Écrivez sip2s://serveur:port. Sans chiffrement, écrivez sip2://serveur:port : les PIN circulent alors en clair.",
    mustBe: "sip2s://HÔTE:PORT, ou sip2://HÔTE:PORT sans chiffrement",
  },
  "library.institution": {
    label: "Code de l'institution",
    what: "Dans Koha, le code de votre site.",
    mustBe: "255 caractères au plus sur une ligne, sans barre verticale",
  },
  "library.user": {
    label: "Compte SIP2",
    what: "Le boîtier se connecte avec lui.",
    mustBe: "255 caractères au plus sur une ligne, sans barre verticale",
  },
  "library.password": {
    label: "Mot de passe SIP2",
    what: "Il n'est envoyé qu'à cette adresse. Enregistré, il n'est plus affiché.",
    mustBe: "255 caractères au plus sur une ligne, sans barre verticale",
  },
  "library.location": {
    label: "Code d'emplacement",
    what: "Seulement si votre fournisseur vous en a donné un.",
    mustBe: "255 caractères au plus sur une ligne, sans barre verticale",
  },
  "library.certificate": {
    label: "Certificat client",
    what: "Seulement si votre fournisseur l'exige, comme Alma. En PEM, avec sa clé.",
    mustBe: "un certificat et sa clé privée en PEM, sans phrase secrète",
  },
  "library.cardAlone": {
    label: "Se connecter avec le seul numéro de carte",
    what: "Seulement si le système ne vérifie aucun PIN. Connaître un numéro donne alors accès au compte et aux documents du lecteur.",
  },
  "library.stopLost": {
    label: "Refuser les cartes perdues",
    what: "Qui en trouve une ne peut pas imprimer avec.",
  },
  "library.stopExpired": {
    label: "Refuser les cartes expirées",
    what: "Seulement si le système de bibliothèque envoie la date.",
  },
  "library.stopBarred": {
    label: "Refuser les cartes interdites de prêt",
    what: "Quelle qu'en soit la raison.",
  },
  "library.stopOverdue": {
    label: "Refuser les cartes avec trop de retards",
    what: "Le système de bibliothèque fixe la limite.",
  },
  "library.stopOwing": {
    label: "Refuser les cartes qui doivent trop",
    what: "Le système de bibliothèque fixe le montant.",
  },
  "library.graceHours": {
    label: "Si le système de bibliothèque est en panne",
    what: "Qui s'est connecté à un boîtier dans ce délai continue de s'en servir.",
  },
  "clouds.nextcloud": {
    label: "Adresse de Nextcloud",
    what: "Chacun y imprime ses fichiers après s'y être connecté. Vide : aucune.",
    mustBe: "une adresse en https://",
  },
  "network.proxy": {
    label: "Serveur mandataire (proxy)",
    what: "Pour accéder à internet. Vide : aucun.",
    mustBe: "HÔTE:PORT d'un serveur mandataire, sans compte ni mot de passe",
  },
  "network.proxyUser": {
    label: "Compte sur le proxy",
    what: "Seulement si le proxy en demande un.",
    mustBe: "254 caractères au plus, sans deux-points",
  },
  "network.proxyPassword": {
    label: "Mot de passe du proxy",
    what: "Il n'est envoyé qu'à ce proxy.",
    mustBe: "254 caractères au plus",
  },
  "network.withoutProxy": {
    label: "Sans le proxy",
    what: "Vos propres domaines et réseaux. Les adresses privées sont toujours jointes directement.",
    mustBe: "une liste de domaines, d'adresses et de réseaux",
  },
  "network.reverseProxies": {
    label: "Proxys inverses",
    what: "Serveurs web qui relaient les demandes vers le boîtier. Il les croit sur l'origine de chaque demande.",
    mustBe: "une liste d'adresses et de réseaux",
  },
  "network.securityContact": {
    label: "Contact de sécurité",
    what: "L'adresse e-mail ou la page web où signaler une faille de sécurité. Tout le monde peut la lire.",
    mustBe: "une adresse e-mail, une adresse en https://, ou tel:+ et un numéro",
  },
  "network.domains": {
    label: "Domaines du certificat du boîtier",
    what: "Les appareils font confiance au boîtier pour tous leurs noms. Vide : ses seuls noms.",
    mustBe: "une liste de domaines",
  },
  "network.authority": {
    label: "Votre autorité de certification",
    what: "Reconnue pour les serveurs web, la messagerie et les annuaires. Vide : aucune.",
    mustBe: "un ou plusieurs certificats au format PEM, sans clé privée",
  },
  "devices.simulated": {
    label: "Appareils simulés",
    what: "Pour les démonstrations seulement.",
  },
  "devices.cctalkPin": {
    label: "PIN des monnayeurs",
    what: "Pour les rendeurs et monnayeurs ccTalk verrouillés. Vide : aucun.",
    mustBe: "quatre chiffres, quatre octets comme 49.50.51.52, ou vide",
  },
  "devices.cards": {
    label: "Cartes simulées",
    what: "Les cartes proposées à l'écran.",
    mustBe: "une liste de cartes",
  },
  terminals: {
    label: "Terminaux et leurs appareils",
    what: "Les terminaux de ce boîtier, avec leurs imprimantes, lecteurs et claviers.",
    mustBe: "une liste de terminaux",
  },
  "log.syslog": {
    label: "Serveur syslog",
    what: "Reçoit une copie du journal, non chiffrée. Vide : aucun.",
    mustBe: "udp://HÔTE:PORT ou tcp://HÔTE:PORT",
  },
  "log.level": {
    label: "Lignes les moins importantes",
    what: "Les lignes moins importantes ne sont pas gardées.",
  },
};
