/** Compares MDN's compatibility data with the oldest supported browsers (web/browsers.ts). */
import type { Identifier } from '@mdn/browser-compat-data/types'
import { minBrowserVersions } from '../../../web/browsers.ts'

const browsers = [
  ['chrome', minBrowserVersions.chrome],
  ['safari_ios', minBrowserVersions.safari],
  ['firefox', minBrowserVersions.firefox],
] as const

/**
 * Names each browser whose oldest supported version lacks the feature, with the first version that has it. Empty if none lacks it.
 * @param allowsPrefix whether support under a vendor prefix is enough
 */
export function formatSupportGaps({ __compat: compat }: Identifier, allowsPrefix = false): string {
  return browsers
    .map(([browser, floor]) => {
      const usable = [compat?.support[browser] ?? []]
        .flat()
        .filter((each) => !each.flags && (allowsPrefix || !each.prefix) && !each.alternative_name)
      const first = Math.min(
        ...usable.map(({ version_added: added }) =>
          added === false || added === 'preview' ? Infinity : Number.parseFloat(added.replace('≤', '')),
        ),
      )
      return first > floor ? `${browser} ${first}` : ''
    })
    .filter((gap) => gap !== '')
    .join(', ')
}
