// The API handler of the papers feature.
import type { Handlers } from "#http/handler.ts";
import { toFileName } from "#words/file-name.ts";
import { say } from "#words/index.ts";
import { buildAccessibilityStatement, buildCommonFacts, collectRegisterFacts } from "./facts.ts";
import { renderComplianceDocument } from "./paper.ts";
import { paperFile } from "./paper-file.ts";
import { buildPrivacyRegister } from "./privacy-register.ts";
import type { routes } from "./routes.ts";
import type { PapersContext } from "./service.ts";

export const handlers: Handlers<typeof routes, PapersContext> = {
  "GET /api/v1/papers/{paper}": async (context, { params: { paper: name }, query, language }) => {
    const paper =
      name === "accessibility"
        ? await buildAccessibilityStatement(context)
        : buildPrivacyRegister(collectRegisterFacts(context));
    if (query.as === "pdf")
      return {
        name: `${toFileName(say(language, `papers.${name}`))}.pdf`,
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
