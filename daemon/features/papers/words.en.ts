// English texts for the accessibility statement and the privacy register.

export const papers = {
  "cli.help.privacy.paper": "Write a French page to show: the accessibility statement, or the register entry",
  "papers.title": "Compliance documents",
  "papers.hint": "Made from your settings, in French. Open one to fill it in and print it.",
  "papers.pdf": "PDF",
  "papers.pdf.of": "PDF: {paper}",
  "papers.accessibility": "Accessibility statement",
  "papers.privacy-register": "Register entry and impact template",
} as const;
