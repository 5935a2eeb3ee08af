// A thread that writes the modules which follow from the daemon. Unlike a build it gives a page every text and
// every route, so that an edited page can use any of them at once.
import { parentPort } from "node:worker_threads";
import { allLanguages } from "../../daemon/words/languages.ts";
import { allKeys, writeWords } from "../catalogue-parts.ts";
import { writeWholeRouteTable } from "../route-facts.ts";

parentPort?.postMessage(
  Object.fromEntries([
    ["/shared/route-table.ts", writeWholeRouteTable()],
    ...allLanguages.flatMap((language) => [
      [`words:first/${language}`, writeWords(language, allKeys)],
      [`words:rest/${language}`, writeWords(language, [])],
    ]),
  ]),
);
