// The legal papers, as a page or as a PDF.
import { paperPage } from "../papers/paper.ts";
import { privacyRegister } from "../papers/privacy-register.ts";
import { paperFile } from "../papers/paper-file.ts";
import type { paperRoutes } from "../routes/papers.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { PrivacyContext } from "../service.ts";
import { common, registerFacts, statementOf } from "../papers/facts.ts";

export const paperHandlers: Handlers<typeof paperRoutes, PrivacyContext> = {
  "GET /api/v1/papers/{paper}": async (deps, { params: { paper: name }, query }) => {
    const paper = name === "accessibility" ? await statementOf(deps) : privacyRegister(registerFacts(deps));
    if (query.as === "pdf")
      return {
        name: `${name}.pdf`,
        type: "application/pdf",
        body: await paperFile({ paper, day: common(deps).day }),
      };
    return {
      name: `${name}.html`,
      type: "text/html; charset=utf-8",
      body: Buffer.from(paperPage(paper)),
      isShown: true,
    };
  },
};
