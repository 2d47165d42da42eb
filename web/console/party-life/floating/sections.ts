/** Sections of the floating members page (流动党员) and their URLs. */
import type { Permission } from '#contract/roles'
import { pathTo } from '../../ui/urls.ts'

export const sections = ['list', 'arrive', 'outside', 'participations', 'door', 'flows', 'home', 'where', 'keys'] as const
export type Section = (typeof sections)[number]

/** Permissions that a section needs in addition to read access. Any one of them is enough. */
export const sectionPermissions: Partial<Record<Section, readonly Permission[]>> = {
  arrive: ['write:floating'],
  outside: ['take:case'],
  where: ['write:floating'],
  keys: ['issue:pass', 'certify:issuer'],
}

/** Returns a section's path. The list is at the page's root. */
export const pathToSection = (organisationId: string, section: Section): string =>
  section === 'list' ? pathTo(organisationId, 'floating') : `${pathTo(organisationId, 'floating')}/${section}`

/** Returns the path of a floating member's annual ledger, as home or host. */
export const pathToLedger = (organisationId: string, side: Side, registrationId: string): string =>
  `${pathTo(organisationId, 'floating')}/ledger/${registrationId}?side=${side}`

/** Returns the path of the list with one registration open. */
export const pathToRegistration = (organisationId: string, side: Side, registrationId: string): string =>
  `${pathTo(organisationId, 'floating')}?side=${side}&id=${registrationId}`

/** `OUT` (流出): our members who are away. `IN` (流入): guests from other branches. */
export const sides = ['OUT', 'IN'] as const
export type Side = (typeof sides)[number]

/** Returns the default side: `IN` for organisations that only host guests. */
export const defaultSideOf = ({ kind, hostsFloatingOnly }: { kind: string; hostsFloatingOnly?: true | undefined }): Side =>
  kind === 'FLOATING_ORG' || hostsFloatingOnly ? 'IN' : 'OUT'

const issuerKinds = ['GRASSROOTS_COMMITTEE', 'WORK_COMMITTEE']

/** Finds the committee that issues passes for an organisation's members: itself or its nearest issuing ancestor. */
export const issuerOf = ({ id, kind, trail }: { id: string; kind: string; trail: readonly { id: string; kind: string }[] }): string =>
  issuerKinds.includes(kind) ? id : (trail.findLast((above) => issuerKinds.includes(above.kind))?.id ?? id)

/** Checks whether this kind of organisation has its own signing key. */
export const isIssuer = ({ kind }: { kind: string }): boolean => issuerKinds.includes(kind)
