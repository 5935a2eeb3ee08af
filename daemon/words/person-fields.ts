// The table of a person's fields, for the pages. It is not in `index.ts`, so that a page without these forms
// does not load it.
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
