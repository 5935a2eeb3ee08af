// All API routes of the sign-in feature.
import { lockRoutes } from "./routes/locks.ts";
import { passkeyRoutes } from "./routes/passkeys.ts";
import { recoveryCodeRoutes } from "./routes/recovery-codes.ts";
import { secondFactorRoutes } from "./routes/second-factor.ts";
import { sessionRoutes } from "./routes/session.ts";
import { signInServiceRoutes } from "./routes/sign-in-services.ts";
import { userSessionRoutes } from "./routes/user-sessions.ts";

export { ownDeviceAnswer, sessionView } from "./routes/session.ts";

export const routes = {
  ...secondFactorRoutes,
  ...passkeyRoutes,
  ...recoveryCodeRoutes,
  ...lockRoutes,
  ...userSessionRoutes,
  ...sessionRoutes,
  ...signInServiceRoutes,
};
