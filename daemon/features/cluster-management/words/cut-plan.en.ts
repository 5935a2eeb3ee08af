// English texts of the plan for a cut.

export const cutPlan = {
  "cut-plan.title": "If the network goes down",
  "cut-plan.counting": "Counting who could print…",
  "cut-plan.unable": {
    one: "If the network goes down, {n} person of {people} can't print here.",
    other: "If the network goes down, {n} of {people} people can't print here.",
  },
  "cut-plan.others.up-to": "The others can, most of them for {amount} or more.",
  "cut-plan.all": "If the network goes down, everybody can print here.",
  "cut-plan.all.signed-in": "If the network goes down, whoever can sign in can print here.",
  "cut-plan.need-directory": {
    one: "{n} person can't use a card here, and needs this box to reach the directory.",
    other: "{n} people can't use a card here, and need this box to reach the directory.",
  },
  "cut-plan.all.up-to": "Most can spend {amount} or more.",
  "cut-plan.able.as-usual": {
    one: "If the network goes down, {n} person of {people} can print here, as usual.",
    other: "If the network goes down, {n} of {people} people can print here, as usual.",
  },
  "cut-plan.with-less": {
    one: "{n} person has less.",
    other: "{n} people have less.",
  },
  "cut-plan.question": "During an outage, how much may each person print?",
  "cut-plan.question.hint":
    "Charged afterwards, even without credit. Free pages and budgets count too. Visitors are left out.",
  "cut-plan.none": "No plan: people with limited credit can only use what is set aside.",
  "cut-plan.set": "During an outage, each person may print for {amount}, charged afterwards.",
  "cut-plan.worst-case": "At worst, one outage leaves {amount} owed or beyond quotas.",
  "cut-plan.save": "Save the plan",
  "cut-plan.end": "End the plan",
  "cli.help.cluster.cut-plan": "Show who could print during an outage, or set an amount per person (0: none)",
} as const;
