/** Returns whether the server stores this entry of the browser's storage. It must not store the secret key. */
export const isPreference = (key: string, value: unknown): boolean =>
  /^weekend-(language|theme|details|puzzle-[\w-]{1,40})$/.test(key) &&
  typeof value === 'string' &&
  /^\w{1,40}$/.test(value);
