// Systems of users' devices, with the printer's address in the form of each.
/** Patterns of user agents, tried in this order: Android calls itself Linux, too. */
const agents = {
  windows: /Windows/,
  ios: /iPhone|iPad/,
  mac: /Mac OS X/,
  android: /Android/,
  chromeos: /CrOS/,
  linux: /Linux/,
} as const;

export type System = keyof typeof agents;
export const systems = Object.keys(agents) as readonly System[];

/** The one this page is read on. An iPad calls itself a Mac; no Mac has a screen to touch. */
export function systemOf({
  userAgent,
  maxTouchPoints,
}: {
  readonly userAgent: string;
  readonly maxTouchPoints: number;
}): System | undefined {
  const system = systems.find((each) => agents[each].test(userAgent));
  return system === "mac" && maxTouchPoints > 1 ? "ios" : system;
}

export interface AddressField {
  readonly label: "adding.address" | "adding.path" | "adding.line";
  readonly value: string;
}

/** Values to copy there. `uri`: of a queue, over IPP. */
export function toldTo(system: System, uri: string): readonly AddressField[] {
  const [, scheme = "", place = "", path = ""] = /^(ipps?):\/\/([^/]+)\/(.*)$/.exec(uri) ?? [];
  const web = `${scheme.replace("ipp", "http")}://${place}/${path}`;
  switch (system) {
    case "windows":
      return [{ label: "adding.line", value: `Add-Printer -IppURL "${web}"` }];
    case "linux":
      return [{ label: "adding.line", value: `lpadmin -p quoin -E -v "${uri}" -m everywhere` }];
    case "chromeos":
      return [
        { label: "adding.address", value: place },
        { label: "adding.path", value: path },
      ];
    case "android":
      return [{ label: "adding.address", value: uri }];
    case "ios":
    case "mac":
      return [];
  }
}

/** The box by the name that brought this page: it works from here. */
export const reachedBy = (hostname: string, uri: string): string =>
  uri.replace(/^(ipps?:\/\/)(\[[^\]]*\]|[^:/]+)/, `$1${hostname}`);
