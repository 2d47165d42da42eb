/** Loads the QR decoder on demand. */
export const loadReader = async () => (await import('jsqr')).default
