// Konica Minolta: account track, and its counters as PageScope Web Connection saves them.
import type { CodeMaker } from "./contract.ts";

export const konicaMinoltaCodes: CodeMaker = {
  name: "konica-minolta",
  title: "Konica Minolta",
  list: (people) => [
    ["No.", "Account Name", "Password"],
    ...people.map(({ code, login }, i) => [String(i + 1), login, code]),
  ],
  // The password is not told again.
  keyOf: ({ login }) => login,
  codeHead: /^account name$/i,
  proof: "none",
  proofs: { copies: "none", color: "none", sizes: "none", scans: "none", faxesSent: "none" },
};
