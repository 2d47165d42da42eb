/** Finds the properties of a post on which a page's code can branch. It may find too many, which only costs further visits. */
import { holds, isAgency, isCommittee, type Permission, permissionsOf, roleNames } from '#contract/roles'
import { isBranch } from '#rules/branches'
import { audienceOf } from '../../console/ui/audience.ts'
import type { Post } from './users.ts'

export type PostTrait = (post: Post) => unknown

const may =
  (permission: Permission): PostTrait =>
  ({ role }) => [holds(role, permission, true), holds(role, permission, false)]

/** By their text in any file. A page opens on the post's own organisation. */
const anywhere = new Map<string, PostTrait>([
  ...roleNames.flatMap((role) => permissionsOf(role, true)).map((permission) => [`'${permission}'`, may(permission)] as const),
  ['audienceOf(', audienceOf],
  ['isBranch(', (post) => isBranch({ kind: post.organisationKind })],
  ['isCommittee(', (post) => isCommittee({ kind: post.organisationKind })],
  ['isAgency(', (post) => isAgency({ kind: post.organisationKind })],
  ['organisation.kind', (post) => post.organisationKind],
  ['hostsFloatingOnly', (post) => post.hostsFloatingOnly],
])

/** By a pattern in a file that has a post. */
const properties = new Map<RegExp, PostTrait>([
  // A check of a named permission depends only on that, and `role=` is an ARIA attribute.
  [/(?<!holds\(post\??\.)\brole\b(?!=["{])|holds\(post\??\.role, (?!')/, (post) => post.role],
  [/\borganisationKind\b/, (post) => post.organisationKind],
  [/\batTop\b/, (post) => post.atTop],
  [/\bleadsLocalArea\b/, (post) => post.leadsLocalArea],
  [/\binVillage\b/, (post) => post.inVillage],
  [/\bpost\??\.agency\b|\bagency\?\.level\b/, (post) => post.agency?.level],
  [/\bagency\??\.matters\b/, (post) => post.agency?.matters],
])

/** @param source the text of one file */
export function findTraits(source: string): PostTrait[] {
  const hasPost = /\b[Pp]osts?\b/.test(source)
  return [
    ...[...anywhere].filter(([text]) => source.includes(text)),
    ...[...properties].filter(([pattern]) => hasPost && pattern.test(source)),
  ].map(([, trait]) => trait)
}
