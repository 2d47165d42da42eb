/** The first user and page of each guided tour. The tours themselves are in tours/, and load only while one runs. */
import type { DemoTarget } from './targets.ts'

export const tourStarts = {
  village: { phone: '19900000001', path: '/' },
  floating: { phone: '19900000021', path: '/' },
  assessment: { phone: '19900000034', path: '/console/scores' },
  report: { phone: '19900000071', path: '/snap' },
  county: { phone: '19900000032', path: '/console' },
} satisfies Record<string, DemoTarget>

export type TourId = keyof typeof tourStarts
