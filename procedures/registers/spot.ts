import type { Field } from '../engine/procedure.ts'

/** The location field of a register. An entry with a location appears on the public map with its name. */
export const spot = {
  words: { zh: '地图上的位置（可不填；填了大家都看得到）', en: 'Its place on the map (optional; everybody will see it)' },
  short: { zh: '经纬度', en: 'Coordinates' },
  type: 'spot',
  optional: true,
} as const satisfies Field
