/** The type of a phone feature's `manifest.ts`. Manifests are part of the first visit, so they hold only data and lazy imports. */
import type { ComponentType } from 'react'
import { holds, type Permission } from '#contract/roles'
import type { Words } from '#contract/vocabulary'
import type { Session } from '../../shared/session.tsx'

/** The signed-in user and their current post. */
export type Viewer = Pick<Session, 'me' | 'post'>

interface PageOptions {
  /** The page needs no sign-in. */
  public?: true
  /** Switches to the user's post at the path's `:organisationId`, and loads that area's rules. */
  switchPost?: true
  /** Matched instead of the path. Its named groups are the path's parameters. */
  pattern?: RegExp
  /** Passed to the page as the target of its back button. */
  back?: string
}

export interface Page extends PageOptions {
  path: string
  load: () => Promise<ComponentType<object>>
}

export interface MenuEntry {
  /** `branch` is the 支部 tab and `services` the 办事 tab. The others are the groups on 我: party life, account, notifications. */
  section: 'branch' | 'services' | 'life' | 'account' | 'looks'
  /** Position in the section, lowest first. Leave gaps of ten. */
  order: number
  title: Words
  href: string | ((viewer: Viewer) => string)
  /** Without it, every signed-in user sees the entry. */
  visible?: (viewer: Viewer) => boolean
}

export interface Feature {
  pages: Page[]
  /** The search on 办事 also finds these entries. */
  menu?: MenuEntry[]
  /** Imports the feature's `translations.ts` before one of its pages is shown. */
  translations?: () => Promise<unknown>
}

/** `/a/:id/:tab?` gives `{ id: string; tab: string | undefined }`. */
type PathParams<Path> = Path extends `${infer Head}/${infer Tail}`
  ? PathParams<Head> & PathParams<Tail>
  : Path extends `:${infer Name}?`
    ? Record<Name, string | undefined>
    : Path extends `:${infer Name}`
      ? Record<Name, string>
      : object

/**
 * Declares a page. The path's parameters become its props, and it is remounted when they change, so no input carries over to another record.
 * A path that ends in `/*?` leaves the rest to the page's own routes. Pages that are used together share a chunk from `mobile/pages/`,
 * because each further request is slow on a weak signal.
 */
export function page<Path extends string, Options extends PageOptions = object>(
  path: Path,
  load: () => Promise<ComponentType<NoInfer<PathParams<Path> & Pick<Options, keyof Options & 'back'>>>>,
  options?: Options,
): Page {
  return { path, load: load as Page['load'], ...options }
}

export const isMember = ({ me }: Viewer): boolean => me.member !== null

/** Shows a menu entry to posts that have all of these permissions throughout their scope. */
export const permitted =
  (...permissions: Permission[]) =>
  ({ post }: Viewer): boolean =>
    post !== null && permissions.every((permission) => holds(post.role, permission))

/** Shows a menu entry to posts that have the permission at least in their own organisation. */
export const permittedInOwnOrganisation =
  (permission: Permission) =>
  ({ post }: Viewer): boolean =>
    post !== null && holds(post.role, permission, true)
