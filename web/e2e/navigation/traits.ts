/** Finds the properties of a post on which a page's code can branch. It may find too many, which only costs further visits. */
import { readFileSync } from 'node:fs'
import { holds, isAgency, isCommittee, type Permission, permissionsOf, roleNames } from '#contract/roles'
import { isBranch } from '#rules/branches'
import { audienceOf } from '../../console/ui/audience.ts'
import type { Post } from './users.ts'

export type PostTrait = (post: Post) => unknown

export const role: PostTrait = (post) => post.role
export const kind: PostTrait = (post) => post.organisationKind
export const isInBranch: PostTrait = (post) => isBranch({ kind: post.organisationKind })

const may =
  (permission: Permission): PostTrait =>
  (post) => [holds(post.role, permission, true), holds(post.role, permission, false)]

/** By their text in any file. A page opens on the post's own organisation. */
const anywhere = new Map<string, PostTrait>([
  ...roleNames.flatMap((name) => permissionsOf(name, true)).map((permission) => [`'${permission}'`, may(permission)] as const),
  ['audienceOf(', audienceOf],
  ['isBranch(', isInBranch],
  ['isCommittee(', (post) => isCommittee({ kind: post.organisationKind })],
  ['isAgency(', (post) => isAgency({ kind: post.organisationKind })],
  ['organisation.kind', kind],
  ['hostsFloatingOnly', (post) => post.hostsFloatingOnly],
])

/** By a pattern in a file that has a post. */
const properties = new Map<RegExp, PostTrait>([
  // A check of a named permission depends only on that, and `role=` is an ARIA attribute.
  [/(?<!holds\(post\??\.)\brole\b(?!=["{])|holds\(post\??\.role, (?!')/, role],
  [/\borganisationKind\b/, kind],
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

const traitsByFile = new Map<string, PostTrait[]>()

export function readTraits(file: string): PostTrait[] {
  const traits = traitsByFile.get(file) ?? findTraits(readFileSync(file, 'utf8'))
  traitsByFile.set(file, traits)
  return traits
}
