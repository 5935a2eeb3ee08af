// The settings of the addresses at which a box listens.
import { booleanSetting, listenSetting, local, ofSite, scopes, section } from "./entries.ts";

export const listen = section({
  http: listenSetting("Where the pages and the API are served.", "127.0.0.1:8080")
    .prefault("127.0.0.1:8080")
    .register(scopes, local),
  https: listenSetting(
    "Where they are served with TLS, as passwords want it; absent: nowhere.",
    "0.0.0.0:8443",
  )
    .optional()
    .register(scopes, local),
  plainPages: booleanSetting(
    true,
    "Whether the pages are served without TLS. If not, each box that has a valid certificate of an outside authority sends browsers to its encrypted pages.",
  ).register(scopes, ofSite),
  ipp: listenSetting("Where jobs arrive over IPP, with TLS or without.", "0.0.0.0:8631")
    .prefault("0.0.0.0:8631")
    .register(scopes, local),
  ipps: listenSetting("A second port for IPP, with TLS only; absent: none.", "0.0.0.0:8632")
    .optional()
    .register(scopes, local),
  plainIpp: booleanSetting(
    true,
    "Whether IPP is answered without TLS. If not, such clients are told to switch to TLS, which CUPS does by itself.",
  ).register(scopes, ofSite),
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
