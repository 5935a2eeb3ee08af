// The settings of the addresses at which a box listens.
import { booleanSetting, listenSetting, local, scopes, section } from "./entries.ts";

export const listen = section({
  http: listenSetting(
    "Where the pages and the API are served without TLS. Other machines are sent to `https`, if they can reach it.",
    "127.0.0.1:8080",
  )
    .prefault("127.0.0.1:8080")
    .register(scopes, local),
  https: listenSetting(
    "Where they are served with TLS, as passwords want it; absent: nowhere.",
    "0.0.0.0:8443",
  )
    .optional()
    .register(scopes, local),
  ipp: listenSetting(
    "Where jobs arrive over IPP. Other machines must use TLS, unless an administrator has allowed them not to.",
    "0.0.0.0:8631",
  )
    .prefault("0.0.0.0:8631")
    .register(scopes, local),
  ipps: listenSetting("A second port for IPP, with TLS only; absent: none.", "0.0.0.0:8632")
    .optional()
    .register(scopes, local),
  lpd: listenSetting(
    "Where old machines that know no IPP send jobs by LPD, to the queue they name; absent: nowhere. Who sent one is a mere name.",
    "0.0.0.0:515",
  ).optional(),
  raw: listenSetting(
    "Where old machines send documents as they are, to the default queue; absent: nowhere. Nothing says who sent one, so it waits until somebody claims it.",
    "0.0.0.0:9100",
  ).optional(),
  ldaps: listenSetting(
    "Where copiers ask by LDAP over TLS who signs in on their panel; absent: nowhere. The port is open only while a copier of this box is set up for it.",
    "0.0.0.0:8636",
  ).optional(),
  ldap: listenSetting(
    "The same for copiers that begin without TLS and switch to it by StartTLS; absent: nowhere.",
    "0.0.0.0:8389",
  ).optional(),
  announce: booleanSetting(
    true,
    "Whether the box tells its own network that it is there, as quoin-XXXX.local; never where it listens for this machine alone.",
  ),
});
