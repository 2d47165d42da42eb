/** Loads the QR decoder on demand. */
export const loadQrDecoder = async () => (await import('jsqr')).default
