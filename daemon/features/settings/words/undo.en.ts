// English texts of the undo.
export const undo = {
  "cli.help.undo": "Undo your last change",
  "cli.undo.done": "Your last change was undone.",
  "audit.undone": "{by} undid this change: {sentence}",
} as const;
