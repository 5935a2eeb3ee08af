// Settings, prices and the credit of several people, in the console.

export const settingsPage = {
  "people.credit": "Add credit",
  "people.credit.reason": "Allowance",
  "price.from-day": "Apply from {day}",
  "settings.usual": "The essentials",
  "settings.advanced": "Advanced",
} as const;
