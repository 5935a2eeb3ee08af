// Names a printer's model for people.
import { type Language, say } from "../say.ts";

/** What the folder driver reports. It is stored, and another text would count as a change of model. */
export const folderModel = "Quoin folder printer";

export const nameModel = (language: Language, model: string): string =>
  model === folderModel ? say(language, "admin.printer.model.folder") : model;
