/** What the two kinds of area change share. Planning only reads, so that the preview and the change cannot disagree. */
import type { Permission } from '#contract/roles'
import type { StoredArea } from '#modules/directory/areas'
import type { OpenWork } from '#modules/directory/organisations'
import { type Context, defineHook, type LocalizedText, type Node, type Services } from '#platform'

export interface AreaChangeContext {
  ctx: Context
  services: Services
  top: Node
  area: StoredArea
  /** All areas of its county. */
  areas: StoredArea[]
}

export interface AreaChangePlan extends OpenWork {
  /** What the second person approves. It has no counts, because they may change before the decision. */
  summary: LocalizedText
  /** The permission that the second person needs. */
  needs: Permission
  apply(document: { documentNo: string; decidedOn: string }): Promise<void>
}

/** Finds a module's unfinished work in an area that is about to be retired. Keyed by module name. */
export const areaWorkHook = defineHook<(ctx: Context, area: { officeId: string }) => Promise<OpenWork>>('agencies.areaWork')
