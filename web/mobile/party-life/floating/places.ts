/** Where somebody goes, as a phone asks for it: places of the province by search, others by their province. */
import { dynamicKey, translate } from '../../../shared/i18n.ts'
import { isInProvince, type Region } from '../../../shared/installation.ts'
import { placeOf } from '../../../shared/directory/maps/places.ts'

/** The name of a prefecture or district. Yunnan's prefectures have English names too. */
export const divisionName = ({ code, name }: Region['divisions'][number]): string =>
  placeOf(code) === undefined ? name : translate(dynamicKey(`mobile.floating.place.${code.slice(0, 6)}`))

/** The twelve digits of an area of the province. */
export const wholeCode = (code: string): string => code.padEnd(12, '0')

/** The digits an area and everything below it begin with: 云南省 53, a prefecture 4, a county 6, a township 9. */
export function beginOf(code: string): string {
  const whole = wholeCode(code)
  for (const digits of [2, 4, 6, 9]) if (/^0+$/.test(whole.slice(digits))) return whole.slice(0, digits)
  return whole
}

/** The province outside of which somebody is: of a county there, its province. */
export const provinceOf = (code: string): string => code.slice(0, 2).padEnd(6, '0')

/** Is this place in the province the platform serves? */
export const isInside = (code: string): boolean => code === '' || isInProvince(code)
