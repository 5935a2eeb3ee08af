// English texts for the console's pages for settings, prices, and changing several users' credit.

export const settingsPage = {
  "people.credit.reason": "Payment",
  "settings.advanced": "Advanced",
  "price.from-day": "Apply from {day}",
} as const;
