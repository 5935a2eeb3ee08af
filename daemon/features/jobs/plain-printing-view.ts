// The list of those who print without TLS, as the API shows it.
import { defined } from "#domain/defined.ts";
import type { PlainPrintingView } from "./routes/encryption.ts";
import type { JobsContext } from "./service.ts";

/**
 * Builds the view for an operator. One who is limited to sites or departments sees only their own people, and
 * no job without an owner and no device.
 */
export function buildPlainPrintingView(context: JobsContext): PlainPrintingView {
  const { accounting, plainSenders, plainDevices } = context;
  const senders = plainSenders.list().flatMap(({ user: id, ...sender }) => {
    if (!accounting.query({ name: "is-in-scope", ...defined({ user: id }) })) return [];
    const user = id === undefined ? undefined : accounting.query({ name: "user", id });
    return [user ? { ...sender, user: { login: user.login, name: user.name } } : sender];
  });
  const tls = context.addresses().ipps !== undefined;
  const seesDevices = accounting.query({ name: "is-in-scope" });
  return {
    open: !tls,
    tls,
    allowed: seesDevices ? plainDevices.listAllowed() : [],
    refused: seesDevices ? plainDevices.listRefused() : [],
    since: plainSenders.since(),
    senders,
  };
}
