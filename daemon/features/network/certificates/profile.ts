// Writes profiles for Apple's devices: opened, they offer to install the box's authority, or a printer.

const escaped = (text: string): string =>
  text.replace(/[&<>]/g, (sign) => ({ "&": "&amp;", "<": "&lt;", ">": "&gt;" })[sign] ?? "");

/** Derived, so that installing it again replaces it. RFC 9562 §5.8: eight hexadecimal digits and so on, of our own. */
const uuidFrom = (hex: string): string =>
  hex.replace(/^(.{8})(.{4}).(.{3}).(.{3})(.{12}).*$/, "$1-$2-8$3-8$4-$5").toUpperCase();

interface Payload {
  readonly kind: "authority" | "printer";
  readonly type: string;
  /** Name that people read. */
  readonly name: string;
  /** Mark of its subject, in 64 hexadecimal digits. */
  readonly hex: string;
  /** Its own keys, as XML. */
  readonly keys: string;
}

/** Has the name and the mark of its first payload. */
function profile(payloads: readonly [Payload, ...Payload[]]): string {
  const both = (name: string, identifier: string, uuid: string, type: string): string =>
    `    <key>PayloadDisplayName</key><string>${escaped(name)}</string>
    <key>PayloadIdentifier</key><string>${identifier}</string>
    <key>PayloadType</key><string>${type}</string>
    <key>PayloadUUID</key><string>${uuid}</string>
    <key>PayloadVersion</key><integer>1</integer>`;
  const [{ name, hex }] = payloads;
  const content = payloads.map(
    (one) => `<dict>
${both(one.name, `quoin.${one.kind}.${one.hex.slice(0, 16)}`, uuidFrom(one.hex), one.type)}
${one.keys}
  </dict>`,
  );
  return `<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE plist PUBLIC "-//Apple//DTD PLIST 1.0//EN" "http://www.apple.com/DTDs/PropertyList-1.0.dtd">
<plist version="1.0">
<dict>
  <key>PayloadContent</key>
  <array>${content.join("")}</array>
${both(name, `quoin.profile.${hex.slice(0, 16)}`, uuidFrom(hex.slice(32)), "Configuration")}
</dict>
</plist>
`;
}

export interface Authority {
  readonly name: string;
  readonly der: Buffer;
  /** SHA-256 in hexadecimal, with or without colons. */
  readonly fingerprint: string;
}

function authorityPayload({ name, der, fingerprint }: Authority): Payload {
  const base64 = der.toString("base64").replace(/(.{64})(?=.)/g, "$1\n");
  const keys = `    <key>PayloadContent</key>
    <data>
${base64}
    </data>`;
  return {
    kind: "authority",
    type: "com.apple.security.root",
    name,
    hex: fingerprint.replaceAll(":", "").toLowerCase(),
    keys,
  };
}

/** Writes the profile that installs the box's authority alone. */
export const appleProfile = (authority: Authority): string => profile([authorityPayload(authority)]);

/**
 * An AirPrint printer at an address over HTTP or HTTPS. `hex`: 64 digits that are this printer's on this device. `authority`: comes along, for
 * managed devices, which are asked nothing.
 */
export function printerProfile(
  name: string,
  { protocol, hostname, port, pathname }: URL,
  hex: string,
  authority?: Authority,
): string {
  const safe = protocol === "https:";
  const keys = `    <key>AirPrint</key>
    <array><dict>
      <key>IPAddress</key><string>${escaped(hostname)}</string>
      <key>ResourcePath</key><string>${escaped(pathname.slice(1))}</string>
      <key>Port</key><integer>${port || (safe ? 443 : 80)}</integer>
      <key>ForceTLS</key><${safe}/>
    </dict></array>`;
  const printer: Payload = { kind: "printer", type: "com.apple.airprint", name, hex, keys };
  return profile(authority ? [printer, authorityPayload(authority)] : [printer]);
}
