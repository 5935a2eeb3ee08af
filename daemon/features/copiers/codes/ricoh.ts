// Ricoh user codes: the address book, and the "Counter per User" export of Web Image Monitor.
import type { CodeMaker } from "./maker-interface.ts";

export const ricohCodes: CodeMaker = {
  name: "ricoh",
  title: "Ricoh",
  list: (people) => [
    ["User Code", "Name", "Key Display"],
    ...people.map(({ code, name, login }) => [code, name, login]),
  ],
  keyOf: ({ code }) => code,
  codeHead: /^(user|user code|utilisateur|code utilisateur)$/i,
  proof: "programs",
  proofs: {
    copies: "programs",
    color: "programs",
    sizes: "programs",
    scans: "programs",
    faxesSent: "programs",
  },
};
