import { holds, isOffice, type Role } from '#contract/roles'

/** Finds the post with which the console starts if no post was chosen. An office in a party organisation comes first. */
export function findInitialPost<Post extends { role: Role }>(posts: readonly Post[]): Post | undefined {
  const offices = posts.filter(({ role }) => isOffice(role))
  // A group leader or an expert sees more of the console as a member.
  return (
    offices.find(({ role }) => holds(role, 'read:organisation')) ??
    offices.find(({ role }) => role !== 'GROUP_LEADER' && role !== 'EXPERT') ??
    posts.find(({ role }) => role === 'MEMBER')
  )
}
