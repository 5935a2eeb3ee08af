// No request is answered with 500, no error is logged, and no sentence shows a gap where a value belongs.
import type { Demand } from "../demand.ts";
import { isRequest } from "../steps.ts";

const gap = /(?:"|\s)(?:undefined|NaN|\[object Object\]|Invalid Date)[\s".,]| \{[a-z]\w*\}[ ".,]/;

export const noBugs: Demand = {
  watch: (site, action, complain) => (answer) => {
    const route = isRequest(action) ? action.route : "a step without a route";
    if (answer.status === 500)
      complain(
        `${route} answers 500`,
        site.box.takeLog().findLast(({ level }) => level === "error"),
      );
    const text = JSON.stringify(answer.json) ?? "";
    const at = /scripts?$|addresses$|\/settings$|\/log/.test(route) ? -1 : text.search(gap);
    if (at >= 0) complain(`${route} shows a gap`, text.slice(Math.max(0, at - 100), at + 100));
  },
  audit(site, complain) {
    for (const { level, event, facts } of site.boxes.flatMap((box) => box.takeLog()))
      if (level === "error" || /^(Type|Range|Reference)Error|Bug/.test(facts["errorKind"] ?? ""))
        complain(`the log says "${event}"`, facts);
  },
};
