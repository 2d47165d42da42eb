/** The type of a phone feature's `manifest.ts`. Manifests are part of the first visit, so they hold only data and lazy imports. */
import type { ComponentType } from 'react'
import { holds, type Permission } from '#contract/roles'
import type { Words } from '#contract/vocabulary'
import type { CasePanel } from '../../shared/core/cases/casePanels.ts'
import type { Session } from '../../shared/session.tsx'
import type { TileIconName } from './TileIcon.tsx'

/** The signed-in user and their current post. */
export type Viewer = Pick<Session, 'me' | 'post'>

interface PageOptions {
  /** The page needs no sign-in. */
  public?: true
  /** The page opens for visitors too, and gets the session if there is one (`useOptionalSession`). */
  visitors?: true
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
  /** The group on 全部. `branch` is also listed on 党务, `services` on 服务, and the last three on 我的. */
  section: 'party' | 'branch' | 'government' | 'services' | 'life' | 'account' | 'looks'
  /** Position in the section, lowest first. Leave gaps of ten. */
  order: number
  title: Words
  icon?: TileIconName
  /** Synonyms for the search, separated by spaces. */
  keywords?: string
  href: string | ((viewer: Viewer | null) => string)
  /** Without it, every signed-in user sees the entry, and visitors see it in `government` and `services`. */
  visible?: (viewer: Viewer) => boolean
}

export interface Feature {
  pages: Page[]
  /** The search also finds these entries. */
  menu?: MenuEntry[]
  /** Imports the feature's `translations.ts` before one of its pages is shown. */
  translations?: () => Promise<unknown>
  /** By procedure code. */
  casePanels?: Record<string, CasePanel>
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
