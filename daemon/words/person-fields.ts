// Exports the table of a user's profile fields for the web pages. It is not exported from `index.ts`, so that
// pages without user forms do not load it.
export {
  directoryPresets,
  fieldsOfKind,
  freeTextFields,
  mapFields,
  type OwnField,
  ownFields,
  personFields,
  textFields,
} from "../domain/person-fields.ts";
