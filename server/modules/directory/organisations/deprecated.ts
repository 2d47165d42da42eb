/** The names that these exports had in earlier releases, for code outside this repository. */
import { legacyHookMap, legacyHookSetter } from '#platform'
import { type FindOpenWork, memberCountsHook, memberNamesHook, openWorkHook } from './hooks.ts'
import { assignPostsHook } from './seated.ts'

/** @deprecated Use `ancestorsOf`. */
export { ancestorsOf as trailOf } from './nodes.ts'
/** @deprecated Use `listAlternateApprovers`. */
export { listAlternateApprovers as whoElse } from './alternateApprovers.ts'
/** @deprecated Use `memberCountsHook` in `Module.hooks`. */
export const provideMemberCounts = legacyHookSetter(memberCountsHook)
/** @deprecated Use `memberNamesHook` in `Module.hooks`. */
export const provideMemberNames = legacyHookSetter(memberNamesHook)
/** @deprecated Use `assignPostsHook` in `Module.hooks`. */
export const provideOffices = legacyHookSetter(assignPostsHook)

/** A function's index is its key, so a function that is provided twice runs once. */
const openWorkFinders: FindOpenWork[] = []

/** @deprecated Use `openWorkHook` in `Module.hooks`. */
export function provideOpenWork(find: FindOpenWork): void {
  if (!openWorkFinders.includes(find)) openWorkFinders.push(find)
  legacyHookMap(openWorkHook).set(`legacy.${openWorkFinders.indexOf(find)}`, find)
}
