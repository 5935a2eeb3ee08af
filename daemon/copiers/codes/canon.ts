// Canon: department ids, and their page totals as Remote UI saves them.
import type { CodeMaker } from "./contract.ts";

/** Canon's ids and PINs have seven digits at most. */
export const canonCodes: CodeMaker = {
  name: "canon",
  title: "Canon",
  asksPin: true,
  list: (people) => [["Department ID", "PIN"], ...people.map(({ id, pin }) => [id, pin])],
  keyOf: ({ id }) => id,
  codeHead: /^(department|dept\.?) ?id$/i,
  heads: {
    copy: [/^(black ?& ?white|b ?& ?w|mono).*cop(y|ies)/i, /^cop(y|ies).*(black|b ?& ?w)/i],
    "copy-color": [/^colou?r.*cop(y|ies)/i, /^cop(y|ies).*colou?r/i],
    scan: [/^(black|b ?& ?w|colou?r).*scan/i, /^scan/i],
    fax: [/^fax/i],
  },
};
