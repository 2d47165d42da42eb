/** The installation's display name, colour and logo. They are stored on the device, so they show at once and without a network. */
import { useSyncExternalStore } from 'react'
import type { ReturnsOf } from '#contract/operation'
import { getBranding, getLogo, getManifest } from '#contract/administration/setup'
import { setBrandColour } from './appearance.ts'
import { buildApiUrl, callAnonymously } from './client.ts'
import { saveLocal, loadLocal } from './device.ts'
import { followBrowserLanguage, setAppName } from './i18n.ts'

type Branding = ReturnsOf<typeof getBranding>

/** A page that stays open all day must learn of a maintenance notice. */
const refreshMilliseconds = 15 * 60_000

const listeners = new Set<() => void>()
let current: Branding = { displayName: null, brandColour: null, logoVersion: null, needsSetup: false }

const logoAddress = ({ logoVersion }: Branding): string =>
  logoVersion === null ? '/icon.svg' : buildApiUrl(getLogo, { query: { version: logoVersion } })

function apply(branding: Branding): void {
  const before = current
  current = branding
  setBrandColour(branding.brandColour)
  if (branding.displayName !== null) {
    document.title = document.title.replace(setAppName(branding.displayName), () => branding.displayName ?? '')
    const app = location.pathname.startsWith('/console') ? 'console' : 'mobile'
    document.querySelector('link[rel=manifest]')?.setAttribute('href', buildApiUrl(getManifest, { query: { app } }))
  }
  if (branding.logoVersion !== before.logoVersion) {
    const icon = document.querySelector('link[rel=icon]')
    icon?.removeAttribute('type')
    icon?.setAttribute('href', logoAddress(branding))
  }
  for (const listener of listeners) listener()
}

/** Reads the branding from the server; without a network the stored one stays. @returns whether the server answered */
export async function refreshBranding(): Promise<boolean> {
  const branding = await callAnonymously(getBranding, {}).catch(() => undefined)
  if (branding === undefined) return false
  saveLocal('branding', JSON.stringify({ ...branding, demoPercent: undefined }))
  apply(branding)
  // A real installation stays Chinese, since many office computers have an English browser.
  if (branding.isDemo) void followBrowserLanguage().catch(() => {})
  return true
}

function pollBranding(): void {
  void refreshBranding()
  setTimeout(pollBranding, refreshMilliseconds)
}

/** Call once when an app starts. */
export function startBranding(): void {
  const stored = loadLocal('branding')
  if (stored !== null) apply(JSON.parse(stored) as Branding)
  pollBranding()
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener)
  return () => listeners.delete(listener)
}

export const useBranding = (): Branding => useSyncExternalStore(subscribe, () => current)

/** @param size width and height in CSS pixels */
export function Logo({ size }: { size: number }) {
  return <img src={logoAddress(useBranding())} alt="" width={size} height={size} />
}
