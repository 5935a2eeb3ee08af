// All routes of directories.
export { params, sourceRoutes as routes, trialPerson } from "./routes/sources.ts";
export { scimOptions } from "./sources/scim-settings.ts";
