// French texts of charges that are moved to another payer.
export const chargeMoves = {
  "move.open": "Réimputer à un autre payeur",
  "move.ownerless": "Imputer ces pages",
  "move.ownerless.person": "Qui les a faites",
  "move.ownerless.hint":
    "Les tarifs et quotas actuels de cette personne s'appliquent. Le crédit manquant devient une dette.",
  "cli.option.recharge-login": "Qui a fait des copies que personne n'a payées",
  "move.payer": "Nouveau payeur",
  "move.payer.hint": "Seuls ceux qui peuvent payer pour cette personne sont proposés.",
  "move.hint": "Le payeur actuel récupère tout. Les pages offertes ne comptent que si la personne paie.",
  "move.charge": "Imputer {amount}",
  "move.act": "Réimputer {amount}",
  "move.activity.open": "Déplacer vers une autre activité",
  "move.activity.title": "Déplacer « {title} » vers",
  "move.activity.act": { one: "Déplacer {n} page", other: "Déplacer {n} pages" },
  "move.activity.done": "« {title} » a été déplacé vers {activity}.",
  "move.search": "Code, nom ou client",
  "move.search.more": { one: "Cherchez pour en trouver {n} autre.", other: "Cherchez parmi les {n} autres." },
  "move.closed": "Fermée",
  "move.changes": "Ce que cela change",
  "move.new-payer": "Nouveau payeur : {payer}.",
  "move.same-payer": "Toujours payé par {payer}. Aucun argent ne bouge.",
  "move.late":
    "Le mois de l'impression est clôturé et garde ses chiffres. Les deux activités reçoivent une ligne tardive ce mois-ci.",
  "move.paid-by": "Payé par",
  "move.moved": "{payer}, réimputé : {reason}",
  "move.moved.bare": "{payer}, réimputé",
  "move.done":
    "Réimputé. Ancien payeur : {from}, {givenBack} rendus. Nouveau payeur : {to}, {charged} débités.",
  "cli.job-rest-apart":
    "Cette impression s'est arrêtée en route. Sa suite n'est pas comprise, et a l'identifiant {id}.",
  "move.audit": "réimputation",
  "cli.help.job.recharge": "Réimputer le débit d'une impression à un autre payeur",
  "cli.option.recharge-purse":
    "`credit`, `establishment`, une activité comme `activity:2417`, ou un budget comme `department:Physique`",
} as const;
