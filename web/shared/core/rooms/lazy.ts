/** Lazy-loaded video room components. Render them inside a `Suspense`. */
import { lazy } from 'react'

export const Room = lazy(async () => ({ default: (await import('./Room.tsx')).Room }))
export const RoomRecord = lazy(async () => ({ default: (await import('./RoomRecord.tsx')).RoomRecord }))
export const CallButton = lazy(async () => ({ default: (await import('./CallButton.tsx')).CallButton }))
export const GatheringVideo = lazy(async () => ({ default: (await import('./GatheringVideo.tsx')).HybridGatheringRoom }))
export const SuggestedAttendance = lazy(async () => ({ default: (await import('./GatheringVideo.tsx')).SuggestedAttendance }))
