// All routes of network.
import { certificateRoutes } from "./routes/certificate.ts";
import { networkRoutes } from "./routes/network.ts";

export { clockView } from "./routes/network.ts";

export const routes = {
  ...certificateRoutes,
  ...networkRoutes,
};
