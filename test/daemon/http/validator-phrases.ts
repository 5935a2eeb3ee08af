// What a validator says, and a form must not.

export const validatorPhrases =
  /is(n't| not) valid|pas valide|invalid|expected|not allowed|wrong kind of value|is required|\bstring\b|the API|\b[a-z]+[A-Z][a-z]+\b|\w\.\d+\.[a-z]|undefined|NaN/;
