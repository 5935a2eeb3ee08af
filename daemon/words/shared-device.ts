// Exports the rules of shared devices for the web pages, which import the pure rules only through this folder.
export { isPhoneAgent, sharedIdleTimeoutMs, usageHeader } from "#domain/access/shared-device.ts";
