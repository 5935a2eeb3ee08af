// English texts for actions on many users at once.
export const userActs = {
  "acts.users.close": { one: "Close {n} account", other: "Close {n} accounts" },
  "acts.users.department": { one: "Department of {n} person", other: "Department of {n} people" },
  "acts.users.add-to-group": "Add to a group",
  "acts.users.groups": { one: "Groups of {n} person", other: "Groups of {n} people" },
  "acts.users.limit": { one: "Limit of {n} person", other: "Limit of {n} people" },
  "acts.users.top-up": { one: "Take payment from {n} person", other: "Take payment from {n} people" },
  "acts.users.adjust": { one: "Correct the credit of {n} person", other: "Correct the credit of {n} people" },
  "acts.users.closed": { one: "{n} account is closed.", other: "{n} accounts are closed." },
  "acts.users.moved": {
    one: "{n} person is now in {department}.",
    other: "{n} people are now in {department}.",
  },
  "acts.users.no-department": {
    one: "{n} person no longer has a department.",
    other: "{n} people no longer have a department.",
  },
  "acts.users.department.hint": "Leave empty to remove the department.",
  "acts.users.limited": {
    one: "{n} person prints within their credit.",
    other: "{n} people print within their credit.",
  },
  "acts.users.unlimited": {
    one: "{n} person prints without limit.",
    other: "{n} people print without limit.",
  },
  "acts.users.topped-up": {
    one: "Payment of {amount} taken from {n} person.",
    other: "Payment of {amount} taken from each of {n} people.",
  },
  "acts.users.adjusted": {
    one: "Credit corrected by {amount} for {n} person.",
    other: "Credit corrected by {amount} for each of {n} people.",
  },
  "acts.users.join.choice": "Add",
  "acts.users.leave.choice": "Remove",
  "acts.users.join": "Add to the group",
  "acts.users.leave": "Remove from the group",
  "acts.users.groups.hint": "Their other groups stay.",
  "acts.preview": "What will change",
  "acts.preview.same": "Nothing changes.",
  "acts.preview.leaves": "Leaves {units}.",
  "acts.preview.joins": "Joins {units}.",
  "acts.preview.stays": "Is in {units} anyway, through a department or another group.",
  "acts.preview.closed": "The account is closed.",
  "acts.preview.asked": "Will be asked which activity pays.",
  "acts.preview.unasked": "Will not be asked which activity pays.",
  "activity.unasked": {
    one: "{name} has several activities, but is not asked which one pays.",
    other: "{n} people have several activities, but are not asked which one pays.",
  },
  "activity.ask": "Ask which one pays",
  "activity.asked": {
    one: "{n} person will be asked which activity pays.",
    other: "{n} people will be asked which activity pays.",
  },
  "admin.fix.activities": "See the activities",
  "doctor.activity-unasked": {
    one: "{n} person is not asked which of their activities pays.",
    other: "{n} people are not asked which of their activities pays.",
  },
  "doctor.activity-unasked.remedy": "Have them asked, from the console's list of activities.",
  "cli.activity-unasked":
    "{login} is not asked which activity pays. To ask: quoin user change {login} --asks-activity",
  "cli.option.activity-unasked": "Only people who are not asked which of their activities pays",
  "acts.preview.limited": "Prints within their credit.",
  "acts.preview.unlimited": "Prints without limit.",
  "acts.preview.credit": "Credit: {before} → {after}.",
  "acts.users.takings": "{total} in all will count in the takings.",
  "acts.users.each": "for each",
  "acts.users.choose": "Choose {name}",
  "acts.users.typed": {
    one: "This is final. Type {n} to confirm",
    other: "This is final. Type {n} to confirm",
  },
  "acts.users.close.hint":
    "Cards, codes and passwords will stop working. Their waiting jobs will be deleted.",
} as const;
