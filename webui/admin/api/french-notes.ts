// French notes on fields of the API: the contract has them in English. A missing one fails its test.

export const frenchNotes: Readonly<Record<string, string>> = {
  "format of the files that it writes": "format des fichiers qu'il écrit",
  "colours of its printers; absent: as they report":
    "couleurs de ses imprimantes ; absent : selon ce qu'elles annoncent",
  "printers that get its files unconverted": "imprimantes qui reçoivent ses fichiers sans conversion",
  "absent: all printers of the queue": "absent : toutes les imprimantes de la file",
  "kinds of commands that would not reach the printer":
    "sortes de commandes qui n'atteindraient pas l'imprimante",
  "a queue that is tied to the driver would pass it on unconverted":
    "une file liée au pilote le transmettrait sans conversion",
  "the files of this driver pass to its printers unconverted; false: all are converted":
    "les fichiers de ce pilote passent sans conversion à ses imprimantes ; false : tous sont convertis",
  "documents pass byte for byte, also those that cannot be counted":
    "les documents passent octet pour octet, même ceux qui ne se comptent pas",
  "Filled columns that are left aside, by head or number":
    "Colonnes remplies qui sont ignorées, par en-tête ou numéro",
  "HTTP status of the receiver; absent: no answer": "statut HTTP du destinataire ; absent : pas de réponse",
  "The receiver takes nothing now; all later events wait":
    "le destinataire ne prend rien ; les événements suivants attendent",
  "Jobs print only with a value": "sans valeur, rien ne s'imprime",
  "Only these values; absent: any text": "seulement ces valeurs ; absent : tout texte",
  "options that its jobs start from": "options par défaut de ses impressions",
  "all options that its jobs start from; empty: none":
    "toutes les options par défaut de ses impressions ; vide : aucune",
  "Extra fields, by their names": "champs en plus, par leur nom",
  "Who approved or refused it": "qui l'a approuvé ou refusé",
  "Only people of this group leave, and everybody in the list joins it":
    "seules les personnes de ce groupe partent, et toute la liste y entre",
  "Last moment of those who are not in the list, ms since 1970; absent: nobody leaves":
    "dernier moment de ceux qui ne sont pas dans la liste, en ms depuis 1970 ; absent : personne ne part",
  "Credit for each person of the list, in ten-thousandths; with `until`":
    "crédit de chaque personne de la liste, en dix-millièmes ; avec `until`",
  "Counters that were set to 0 since the last file: all, or those that are lower now":
    "compteurs remis à zéro depuis le dernier fichier : tous, ou ceux qui ont reculé",
  "evidence for the profile: a recording of a real device, other programs, or none":
    "preuve du profil : l'enregistrement d'un vrai appareil, d'autres programmes, ou aucune",
  "what is counted apart, each with its evidence; unknown: it is not":
    "ce qui est compté à part, avec sa preuve ; unknown : ne l'est pas",
  "leave its scan counter out, where copies move it too":
    "ignorer son compteur de numérisations, si les copies le font aussi avancer",
  "counted: black copies on A4; color: colour copies; scan: scanned pages; a3: black copies on A3":
    "counted : copies noires en A4 ; color : copies couleur ; scan : pages numérisées ; a3 : copies noires en A3",
  "Last day of that credit": "dernier jour de ce crédit",
  "Pages for each person of the group; with `span`": "pages de chaque personne du groupe ; avec `span`",
  "People who are given credit": "personnes qui reçoivent un crédit",
  "Only of this person; the rest can still be taken back":
    "seulement de cette personne ; le reste peut encore être annulé",
  "Sums of the people who bring a credit: in the list, and on their accounts before and after":
    "sommes des personnes qui apportent un crédit : dans la liste, et sur leurs comptes avant et après",
  "Product of the credit: each person is given it once for each of them":
    "produit d'où vient le crédit : chaque personne le reçoit une fois pour chacun",
  "//server/share/{login}; empty: no folders": "//serveur/partage/{login} ; vide : aucun dossier",
  "refuse while documents wait or print there": "refuser tant que des documents y attendent ou s'y impriment",
  "options of the job, as CUPS hands them to a backend":
    "options de l'impression, telles que CUPS les passe à un backend",
  "name or address from which it sends": "nom ou adresse d'où il envoie",
  "with which it signs in by FTP": "avec lequel il se connecte par FTP",
  "Titles of printed documents": "titres des documents imprimés",
  "Names in the history of jobs": "noms dans l'historique des impressions",
  "Names in the log and in the record of acts": "noms dans le journal et dans le relevé des modifications",
  "Names in payments and charges": "noms dans les paiements et les débits",
  "Backups, and data that a restore replaced": "sauvegardes, et données remplacées par une restauration",
  "Lines of the ledger from which no name can be deleted":
    "écritures des comptes dont aucun nom ne peut être supprimé",
  "the column to sort by; with a - before it the other way round":
    "la colonne selon laquelle trier ; avec un - devant, dans l'autre sens",
  "words that all stand in a row; accents and capitals count for nothing":
    "des mots qui sont tous dans une ligne ; accents et majuscules ne comptent pas",
  "`next` of the page before, asked with the same sort; nothing else can be read from it":
    "`next` de la page d'avant, demandée avec le même tri ; rien d'autre ne s'y lit",
  "how many rows there are on all pages": "le nombre de lignes sur toutes les pages",
  "takes nothing until it is opened again": "ne prend rien jusqu'à sa réouverture",
  "nothing of it, or nothing that came lately, is printed until it goes on":
    "rien de ce qu'elle a, ou rien de ce qui vient d'arriver, n'est imprimé avant la reprise",
  "absent on the last page": "absent à la dernière page",
  "The same key is the same act.": "La même clé est le même acte.",
  "Of a sealed file, percent-encoded.": "D'un fichier scellé, en encodage-pourcent.",
  "The box is cut off: it tells the balance as far as it knows, and books it when it is linked again":
    "Le boîtier est isolé : il dit le solde tel qu'il le connaît, et le reportera une fois relié",
  "ten-thousandths of the currency unit": "dix-millièmes de l'unité monétaire",
  "as whom it is read by SNMP version 3; without a user as the settings say. No answer tells the passwords":
    "sous quel nom elle est lue par SNMP version 3 ; sans utilisateur, comme le disent les réglages. Aucune réponse ne dit les mots de passe",
  "PINs that are set in the background, a fifth of a second each":
    "codes PIN préparés en arrière-plan, un cinquième de seconde chacun",
  "What each account becomes": "ce que devient chaque compte",
  "Period after which its budget begins anew": "période après laquelle son budget recommence",
  "Known ones that get a budget": "déjà connus, qui reçoivent un budget",
  "People who join one of them": "personnes rattachées à l'un d'eux",
  "Accounts without a limit: they get no budget": "comptes sans limite : ils ne reçoivent pas de budget",
  "Sums of the limited accounts: in the list, and of their budgets before and after":
    "sommes des comptes limités : dans la liste, et de leurs budgets avant et après",
  "Departments or activities, where it brought shared accounts":
    "départements ou activités, s'il apportait des comptes partagés",
  "PINs that are not set yet": "codes PIN encore en préparation",
  "VAT in the prices, in permille": "TVA comprise dans les prix, en pour mille",
  "It broke off, and a part of the list was taken in": "interrompu : une partie de la liste est importée",
  "addresses and networks whose user names are trusted":
    "adresses et réseaux dont les noms d'utilisateur sont fiables",
  "computers that sign people in: the user name they give is trusted as a sign-in":
    "ordinateurs où l'on se connecte : le nom d'utilisateur qu'ils donnent vaut une connexion",
  "what a card does for users who leave it to the queue: list their documents, or print them":
    "effet d'une carte pour qui laisse la file décider : afficher ses documents, ou les imprimer",
  "of several sources that know one person, the lowest gives a field":
    "quand plusieurs annuaires connaissent une personne, le plus petit donne le champ",
  "everybody was read, not only those who changed":
    "tout le monde a été lu, et pas seulement ce qui a changé",
  "people who left the source and stay here until an administrator says yes":
    "personnes absentes de l'annuaire, qui restent ici jusqu'à ce qu'un administrateur dise oui",
  "SHA-256 of the certificate that the server shows, to be trusted by it":
    "SHA-256 du certificat que montre le serveur, à reconnaître par elle",
  "the first hundred": "les cent premiers",
  "so many leave that an administrator has to say yes":
    "les départs sont si nombreux qu'un administrateur doit dire oui",
  "row of the list, or login in the directory": "ligne de la liste, ou identifiant dans l'annuaire",
  "a sentence": "une phrase",
  "of the account that reads; empty: none": "du compte qui lit ; vide : aucun",
  "the source whose stored password is used where none is given":
    "l'annuaire dont le mot de passe enregistré sert quand aucun n'est donné",
  "the number of leavers that an administrator has seen and says yes to":
    "le nombre de départs qu'un administrateur a vu et accepte",
  "times at which it prints; empty: always": "heures auxquelles elle imprime ; vide : toujours",
  "it prints confidential documents": "elle imprime les documents confidentiels",
  "code that it wants with each job; with `payers`, people's jobs carry their copier code. No answer tells a code":
    "code qu'elle exige avec chaque impression ; avec `payers`, celles des personnes portent leur code de copieur. Aucune réponse ne donne un code",
  "several make a direct or tracked queue a pool":
    "plusieurs font d'une file directe ou enregistrée un pool d'imprimantes",
  "a card prints nothing here without its owner's PIN or password":
    "une carte n'y imprime rien sans le PIN ou le mot de passe de son propriétaire",
  "`host:port` of a reader on the network": "`hôte:port` d'un lecteur sur le réseau",
  "filter and attributes of each kind of directory, where a source names no others":
    "filtre et attributs de chaque type d'annuaire, quand la source n'en nomme pas d'autres",
  "last day on which it can be spent": "dernier jour pour le dépenser",
  "name for people": "nom affiché",
  "site where it stands; empty: none": "site où elle se trouve ; vide : aucun",
  "groups of printers that it is in, to which access rights apply":
    "ses groupes d'imprimantes, auxquels les droits s'appliquent",
  "name for people; empty: the one of its address": "nom affiché ; vide : celui de son adresse",
  percent: "pour cent",
  "some: not empty; other: the tray has no level to report":
    "some : pas vide ; other : le bac ne mesure pas de niveau",
  "permille of the price of A4": "pour mille du prix de l'A4",
  "permille of the price, by group": "pour mille du prix, par groupe",
  "A sentence for people, in the caller's language":
    "Une phrase pour les gens, dans la langue de qui appelle",
  "how far it is controlled, as its trial copies showed":
    "jusqu'où il est contrôlé, d'après ses copies d'essai",
  "name of the server, for logs that do not say it": "nom du serveur, pour les journaux qui ne le disent pas",
  "name or address at which it answers SNMP": "nom ou adresse où il répond en SNMP",
  "lines that were not counted, by reason": "lignes non comptées, par motif",
  "the first twenty; in XML, events are numbered":
    "les vingt premières ; en XML, ce sont les événements qui sont numérotés",
  "printers that were added for it": "imprimantes ajoutées pour lui",
  "taken: it prints, or printed, at the other printer":
    "taken : elle s'imprime, ou s'est imprimée, à l'autre imprimante",
  "where the box takes LPR; absent: it does not":
    "là où le boîtier reçoit du LPR ; absent : il n'en reçoit pas",
};
