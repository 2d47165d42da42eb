/** Lazy-loaded video room components. Render them inside a `Suspense`. */
import { lazy } from 'react'

export const Room = lazy(async () => ({ default: (await import('./Room.tsx')).Room }))
export const RoomRecord = lazy(async () => ({ default: (await import('./RoomRecord.tsx')).RoomRecord }))
export const CallButton = lazy(async () => ({ default: (await import('./CallButton.tsx')).CallButton }))
export const ByVideo = lazy(async () => ({ default: (await import('./Hybrid.tsx')).ByVideo }))
export const Proposed = lazy(async () => ({ default: (await import('./Hybrid.tsx')).Proposed }))
