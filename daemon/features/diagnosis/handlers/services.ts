// Handlers that list the services and test them.
import type { Handlers } from "../../../http/handler.ts";
import type { serviceRoutes } from "../routes/services.ts";
import type { DiagnosisContext } from "../service.ts";
import { listServices, listUnusedServices, testService } from "../services/service-list.ts";

export const serviceHandlers: Handlers<typeof serviceRoutes, DiagnosisContext> = {
  "GET /api/v1/services": async (context, { language }) => ({
    services: await listServices(context, language),
  }),

  "GET /api/v1/unused-services": (context) => ({ names: listUnusedServices(context) }),

  "POST /api/v1/services/{name}/test": (context, { params, by, language }) =>
    testService(context, params.name, by.name, language),
};
