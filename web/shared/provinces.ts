import { isInProvince } from './installation.ts'

const codes = '11 12 13 14 15 21 22 23 31 32 33 34 35 36 37 41 42 43 44 45 46 50 51 52 53 54 61 62 63 64 65 71 81 82'

/** Six-digit codes (GB/T 2260) of all provinces but the installation's own. */
export const otherProvinces = (): string[] => codes.split(' ').flatMap((digits) => (isInProvince(digits) ? [] : `${digits}0000`))
