// Konica Minolta user codes: Account Track, and its counters as exported by PageScope Web Connection.
import type { CodeMaker } from "./maker-interface.ts";

export const konicaMinoltaCodes: CodeMaker = {
  name: "konica-minolta",
  title: "Konica Minolta",
  list: (people) => [
    ["No.", "Account Name", "Password"],
    ...people.map(({ code, login }, i) => [String(i + 1), login, code]),
  ],
  // The counter export omits the password, so users are matched by account name.
  keyOf: ({ login }) => login,
  codeHead: /^account name$/i,
  proof: "none",
  proofs: { copies: "none", color: "none", sizes: "none", scans: "none", faxesSent: "none" },
};
