// Builds Apple configuration profiles that install the box's certificate authority or a printer.

const escapeXml = (text: string): string =>
  text.replace(/[&<>]/g, (sign) => ({ "&": "&amp;", "<": "&lt;", ">": "&gt;" })[sign] ?? "");

/**
 * Formats hex digits as a version 8 UUID (RFC 9562 §5.8). The UUID is deterministic so that reinstalling a
 * profile replaces it.
 */
const uuidFrom = (hex: string): string =>
  hex.replace(/^(.{8})(.{4}).(.{3}).(.{3})(.{12}).*$/, "$1-$2-8$3-8$4-$5").toUpperCase();

interface Payload {
  readonly kind: "authority" | "printer";
  readonly type: string;
  /** The display name. */
  readonly name: string;
  /** 64 hex digits that identify the authority or printer. */
  readonly hex: string;
  /** The plist keys specific to this payload type, as XML. */
  readonly keys: string;
}

/** Builds a profile, named and identified after its first payload. */
function buildProfile(payloads: readonly [Payload, ...Payload[]]): string {
  const formatCommonKeys = (name: string, identifier: string, uuid: string, type: string): string =>
    `    <key>PayloadDisplayName</key><string>${escapeXml(name)}</string>
    <key>PayloadIdentifier</key><string>${identifier}</string>
    <key>PayloadType</key><string>${type}</string>
    <key>PayloadUUID</key><string>${uuid}</string>
    <key>PayloadVersion</key><integer>1</integer>`;
  const [{ name, hex }] = payloads;
  const content = payloads.map(
    (payload) => `<dict>
${formatCommonKeys(payload.name, `quoin.${payload.kind}.${payload.hex.slice(0, 16)}`, uuidFrom(payload.hex), payload.type)}
${payload.keys}
  </dict>`,
  );
  return `<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE plist PUBLIC "-//Apple//DTD PLIST 1.0//EN" "http://www.apple.com/DTDs/PropertyList-1.0.dtd">
<plist version="1.0">
<dict>
  <key>PayloadContent</key>
  <array>${content.join("")}</array>
${formatCommonKeys(name, `quoin.profile.${hex.slice(0, 16)}`, uuidFrom(hex.slice(32)), "Configuration")}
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

/** Builds the Apple configuration profile that installs only the box's certificate authority. */
export const buildAuthorityProfile = (authority: Authority): string =>
  buildProfile([authorityPayload(authority)]);

/**
 * Builds the Apple configuration profile for an AirPrint printer at an HTTP or HTTPS URL. `hex` is 64 hex
 * digits that identify this printer on this device. The box's certificate authority (`authority`) is included
 * for managed devices, which never ask the user whether to trust it.
 */
export function buildPrinterProfile(
  name: string,
  { protocol, hostname, port, pathname }: URL,
  hex: string,
  authority?: Authority,
): string {
  const usesTls = protocol === "https:";
  const keys = `    <key>AirPrint</key>
    <array><dict>
      <key>IPAddress</key><string>${escapeXml(hostname)}</string>
      <key>ResourcePath</key><string>${escapeXml(pathname.slice(1))}</string>
      <key>Port</key><integer>${port || (usesTls ? 443 : 80)}</integer>
      <key>ForceTLS</key><${usesTls}/>
    </dict></array>`;
  const printer: Payload = { kind: "printer", type: "com.apple.airprint", name, hex, keys };
  return buildProfile(authority ? [printer, authorityPayload(authority)] : [printer]);
}
