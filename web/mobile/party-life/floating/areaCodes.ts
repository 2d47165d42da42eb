/** Area code functions for floating destinations. */
import { dynamicKey, translate } from '../../../shared/i18n.ts'
import { isInProvince, type Region } from '../../../shared/installation.ts'
import { findTilePosition } from '../../../shared/directory/maps/tileLayout.ts'
import './translations.ts'

/** The name of a prefecture or district. Yunnan's prefectures have English names too. */
export const divisionName = ({ code, name }: Region['divisions'][number]): string =>
  findTilePosition(code) === undefined ? name : translate(dynamicKey(`mobile.floating.place.${code.slice(0, 6)}`))

/** Pads an area code to twelve digits. */
export const padAreaCode = (code: string): string => code.padEnd(12, '0')

/**
 * Returns the code prefix shared by an area and its descendants: 2 digits for a province (云南省 53), 4 for a prefecture, 6 for a county, 9
 * for a township.
 */
export function getAreaPrefix(code: string): string {
  const fullCode = padAreaCode(code)
  for (const digits of [2, 4, 6, 9]) if (/^0+$/.test(fullCode.slice(digits))) return fullCode.slice(0, digits)
  return fullCode
}

/** Returns the six-digit code of the province that contains an area. */
export const provinceOf = (code: string): string => code.slice(0, 2).padEnd(6, '0')

/** Returns true if the code is empty or in the province that the platform serves. */
export const isInsideProvince = (code: string): boolean => code === '' || isInProvince(code)
