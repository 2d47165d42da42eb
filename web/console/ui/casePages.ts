/** Which console page lists which kind of case. */
import type { PageId } from './navigation.ts'

/** The page for each `area` of a procedure definition. */
export const workPages = {
  services: 'cases',
  membership: 'standing',
  education: 'making',
  governance: 'governing',
  talent: 'talent',
  data: 'figures',
} as const satisfies Record<string, PageId>

/** Procedures that have a page of their own. */
export const kindPages: Readonly<Record<string, PageId>> = { election: 'elections' }

/** Whether a post sees this procedure: agencies handle an area's cases, and party posts handle an organisation's cases. */
export const isWorkOf = (isParty: boolean, { of, agencies, local }: { of: string; agencies: boolean; local?: true | undefined }): boolean =>
  isParty ? of !== 'place' : agencies || (of === 'chosen' && !local)
