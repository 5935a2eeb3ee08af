// English texts for the reasons why a document cannot be printed. Each text also says what happened to paper
// and money, and what to do about the problem.

export const documents = {
  "refused.document-lost": "This document is no longer on this box. Send it again.",
  "refused.document-damaged": "This document is damaged. Save it again, then resend it.",
  "refused.document-dynamic-form": "This form only opens in Adobe Reader. Open it there, then print it.",
  "refused.document-empty": "This document is empty, or doesn't have the pages you chose.",
  "refused.document-font-missing": "Some letters in this text can't be printed here. Send it as a PDF.",
  "refused.document-for-browser": "This is a web page. Open it in your browser and print it from there.",
  "refused.document-for-mail": "This is an e-mail. Open it in your mail app and print it from there.",
  "refused.document-for-program": "This file has to be printed from its own program.",
  "refused.document-for-program.drawing":
    "This is an SVG drawing. Open it in your browser and print it from there.",
  "refused.document-format-not-supported": "This printer can't read this kind of document. Send it as a PDF.",
  "refused.document-format-not-supported.other":
    "This printer can't read this kind of document. {other} can print it.",
  "refused.document-format-not-supported.no-pdf":
    "This printer isn't set up yet. Choose another one, or tell an administrator.",
  "refused.document-format-not-supported.apple":
    "This is a Pages, Numbers or Keynote file. Export it as a PDF and send that.",
  "refused.document-format-not-supported.archive":
    "This is an archive, such as a ZIP. Unpack it, then send each document.",
  "refused.document-format-not-supported.ebook":
    "This is an e-book. Print it from your reading app, or send a PDF.",
  "refused.document-format-not-supported.office":
    "Word and other office files can't be printed here. Save it as a PDF and send that.",
  "refused.document-format-not-supported.picture":
    "This kind of picture can't be printed here. Save it as a JPEG and send that.",
  "refused.document-format-not-supported.recording":
    "Video and sound can't be printed. For a still picture, send a screenshot.",
  "refused.document-locked": "This protected document can't be opened here. Save it as a PDF and send that.",
  "refused.document-password-error": "This document has a password. Type it on your page or at the printer.",
  "refused.document-portfolio":
    "This PDF is a portfolio. Open it in Adobe Reader, then send each file separately.",
  "refused.document-protected":
    "This document is protected. Print it from its own app, or ask for an unprotected copy.",
  "refused.document-out-of-memory": "The box ran out of memory for this document. Send a smaller file.",
  "refused.document-too-large": "This document is too large. Make it smaller, or send it in several parts.",
  "refused.document-too-large.file":
    "This document is too large: the limit is {limit}. Send it in several parts.",
  "refused.document-too-large.unpacked":
    "This document is too large once unpacked: the limit is {unpacked}. Send it in parts.",
  "refused.document-too-large.pages":
    "This document is too long: the limit is {maxPages} pages. Send it in several parts.",
  "refused.document-too-large.picture":
    "This picture is too large: the limit is {megapixels} megapixels. Lower its resolution.",
  "refused.document-too-large.page":
    "A page is too large: the limit is {squareMetres} m². Choose a smaller page size.",
  "refused.document-too-large.slow":
    "This document is too large to prepare in {seconds} seconds. Send it in several parts.",
  "refused.document-unreadable": "This document can't be read. Export a new PDF of it, and send that.",
} as const;
