// Canon user codes: department ids, and their page totals as exported by Remote UI.
import type { CodeMaker } from "./maker-interface.ts";

/** Canon's ids and PINs have seven digits at most. */
export const canonCodes: CodeMaker = {
  name: "canon",
  title: "Canon",
  asksPin: true,
  list: (people) => [["Department ID", "PIN"], ...people.map(({ id, pin }) => [id, pin])],
  keyOf: ({ id }) => id,
  codeHead: /^(department|dept\.?) ?id$/i,
  proof: "none",
  proofs: { copies: "none", color: "none", sizes: "none", scans: "none", faxesSent: "none" },
};
