/** Row types and column lists for organisation responses. */
import type { z } from 'zod'
import type { Organisation, OrganisationRow as RowSchema } from '#contract/directory/organisations'
import { sql } from '#platform'

export type OrganisationRow = z.output<typeof RowSchema>

/** An organisation as stored, without the computed fields of the response. */
export type StoredOrganisation = Omit<z.output<typeof Organisation>, 'term' | 'trail' | 'findings'> & { path: string }

export const rowColumns = sql`o.id, o.name, o.short_name, o.kind, o.parent_id, o.area_code, o.county, o.children, o.below`

export const allColumns = sql`${rowColumns}, o.path, o.name_full, o.org_code, o.sector, o.unit_situation, o.units,
  o.particulars, o.established_on, o.established_precision, o.dissolved_on, o.version`

/**
 * SQL: the display order of siblings: by area, then 第一 before 第二, then by path. Needs the columns `area_code`, `short_name` and `path`.
 */
export const organisationDisplayOrder = sql`area_code, coalesce(strpos('一二三四五六七八九十', substring(short_name from '第([一二三四五六七八九十])')), 0), path`
