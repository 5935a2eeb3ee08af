// The interface of `config/`: the settings of a box.
export { parseCertificates, parseClientCertificate } from "./certificates.ts";
export { generateSettingsDoc } from "./documentation.ts";
export { type Environment, readEnvironment } from "./environment.ts";
export type { ConfigProblem } from "./error-messages.ts";
export { type LibraryServer, parseLibraryUrl, sipFieldPattern } from "./library.ts";
export { expandYaml, parseYaml, parseYamlInSteps } from "./limited-yaml.ts";
export {
  defaultConfig,
  type LayeredConfig,
  loadConfig,
  loadLayers,
  loadLayersInSteps,
  type SettingsFile,
} from "./load.ts";
export { proxyPattern } from "./proxy.ts";
export type { Config } from "./schema.ts";
export {
  commonSettings,
  formatSettingValue,
  isSameSettingValue,
  listChangedValues,
  liveSettingNames,
  type Setting,
  settings,
} from "./settings.ts";
export {
  formatOwnSettings,
  noOwnSettings,
  type OwnSettings,
  ownMetadataKeys,
  parseTypedValue,
  parseTypedValueInSteps,
  readChangeHistory,
} from "./settings-file-format.ts";
export { coerceBoolean, type Listen, parseListen } from "./values.ts";
