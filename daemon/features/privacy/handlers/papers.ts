// Serves the legal documents, as a page or as a PDF.

import type { Handlers } from "../../../http/handler.ts";
import { buildAccessibilityStatement, buildCommonFacts, collectRegisterFacts } from "../papers/facts.ts";
import { renderComplianceDocument } from "../papers/paper.ts";
import { paperFile } from "../papers/paper-file.ts";
import { buildPrivacyRegister } from "../papers/privacy-register.ts";
import type { paperRoutes } from "../routes/papers.ts";
import type { PrivacyContext } from "../service.ts";

export const paperHandlers: Handlers<typeof paperRoutes, PrivacyContext> = {
  "GET /api/v1/papers/{paper}": async (context, { params: { paper: name }, query }) => {
    const paper =
      name === "accessibility"
        ? await buildAccessibilityStatement(context)
        : buildPrivacyRegister(collectRegisterFacts(context));
    if (query.as === "pdf")
      return {
        name: `${name}.pdf`,
        type: "application/pdf",
        body: await paperFile({ paper, day: buildCommonFacts(context).day }),
      };
    return {
      name: `${name}.html`,
      type: "text/html; charset=utf-8",
      body: Buffer.from(renderComplianceDocument(paper)),
      isShown: true,
    };
  },
};
