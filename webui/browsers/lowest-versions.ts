// The lowest browser versions in which each app works. Builds, checks and sentences all take them from here.

export interface LowestVersions {
  readonly chrome: number;
  readonly firefox: number;
  readonly safari: number;
  /**
   * Features, by their names in MDN's data, with the test for each. Together they first exist in these very
   * versions. A page asks for them, because browsers give false names and versions.
   */
  readonly probes: Readonly<Record<string, string>>;
}

/** For the portal, the visitor's pages, the terminal and the manual. */
export const publicVersions: LowestVersions = {
  chrome: 87,
  firefox: 91,
  safari: 15,
  probes: {
    "javascript.builtins.BigInt64Array": "window.BigInt64Array",
    "javascript.builtins.Intl.DateTimeFormat.formatRange": "Intl.DateTimeFormat.prototype.formatRange",
    "css.properties.inset": 'CSS.supports("inset:0")',
  },
};

/** For the console. From these versions on, no app needs a polyfill. */
export const consoleVersions: LowestVersions = {
  chrome: 120,
  firefox: 121,
  safari: 17.4,
  probes: {
    "javascript.builtins.Promise.withResolvers": "window.Promise&&Promise.withResolvers",
    "api.URL.canParse_static": "URL.canParse",
  },
};

export const lowestVersionsOf = (app: string): LowestVersions =>
  app === "admin" ? consoleVersions : publicVersions;

export const nameBrowsers = ({ chrome, firefox, safari }: LowestVersions): string =>
  `Chrome ${chrome}, Edge ${chrome}, Firefox ${firefox}, Safari ${safari}`;

/** Returns the versions in the bundler's notation. */
export const toTargets = ({ chrome, firefox, safari }: LowestVersions): string[] => [
  `chrome${chrome}`,
  `firefox${firefox}`,
  `safari${safari}`,
  `ios${safari}`,
];
