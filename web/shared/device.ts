/** What this device keeps for itself: its id, whose it was last, the chosen post, language, looks. Small words only, nothing about people. */

type Kept =
  | 'device'
  | 'account'
  | 'branding'
  | 'counter'
  | 'queue'
  | 'post'
  | 'posts'
  | 'language'
  | 'theme'
  | 'elder'
  | 'study.text'
  | 'reports'
  | 'room'
  | 'region'
  | 'holidays'
  | 'neighbourhood'
  | 'neighbourhood.seen'

const nameOf = (what: Kept) => `yigongli.${what}`

/** A public kiosk (web/mobile/public-services/services/kiosk) keeps these values only while the page is open, and starts with large text. */
export const isKiosk = typeof location !== 'undefined' && location.pathname.startsWith('/kiosk/')
const forThisVisit = new Map<Kept, string | null>([['elder', 'yes']])

/** What was kept, or null; a browser that keeps nothing (private mode) answers null. */
export function loadLocal(what: Kept): string | null {
  try {
    return isKiosk ? (forThisVisit.get(what) ?? null) : localStorage.getItem(nameOf(what))
  } catch {
    return null
  }
}

/** Called when the device becomes somebody else's, or nobody's. */
export const ofAccount = new Set<() => void>()

export function saveLocal(what: Kept, value: string | null): void {
  try {
    if (isKiosk) forThisVisit.set(what, value)
    else if (value === null) localStorage.removeItem(nameOf(what))
    else localStorage.setItem(nameOf(what), value)
  } catch {
    // A browser that keeps nothing still works until the page is closed.
  }
  if (what === 'account') for (const listener of ofAccount) listener()
}

let id: string | undefined

/** The id of this device, made once; a session works on this device only. */
export function deviceId(): string {
  id ??= loadLocal('device') ?? newId()
  saveLocal('device', id)
  return id
}

/** A new id for something this device makes (UUIDv7: sorted by time), so that sending twice is the same record once. */
export function newId(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(16))
  let time = Date.now()
  for (let i = 5; i >= 0; i -= 1) {
    bytes[i] = time % 256
    time = Math.floor(time / 256)
  }
  bytes[6] = 0x70 | ((bytes[6] ?? 0) & 0x0f)
  bytes[8] = 0x80 | ((bytes[8] ?? 0) & 0x3f)
  const hex = Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('')
  return [hex.slice(0, 8), hex.slice(8, 12), hex.slice(12, 16), hex.slice(16, 20), hex.slice(20)].join('-')
}
