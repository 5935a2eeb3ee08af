// All API routes of the people feature.
import { guestRoutes } from "./routes/guests.ts";
import { myRoutes } from "./routes/me.ts";
import { myCardRoutes } from "./routes/my-cards.ts";
import { registrationRoutes } from "./routes/registration.ts";
import { slipRoutes } from "./routes/slips.ts";
import { unitRoutes } from "./routes/units.ts";
import { userActRoutes } from "./routes/user-acts.ts";
import { userRoutes } from "./routes/users.ts";
import { visitRoutes } from "./routes/visits.ts";

export { visitBill } from "./routes/visits.ts";

export const routes = {
  ...guestRoutes,
  ...myRoutes,
  ...myCardRoutes,
  ...registrationRoutes,
  ...slipRoutes,
  ...unitRoutes,
  ...userRoutes,
  ...userActRoutes,
  ...visitRoutes,
};
