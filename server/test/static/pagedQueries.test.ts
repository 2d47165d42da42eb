/** A module pages a list with `listPage` or `slicePage`, so that filters, sorting, totals and cursors work alike everywhere. */
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'

const modulesDir = join(import.meta.dirname, '../../modules')

/** The files that page by themselves, by reason. */
const exceptions: Readonly<Record<string, string>> = {
  'a page is merged from several queries, each with its own index': `
    core/cases/list.ts core/cases/officeList.ts core/cases/officeSearch.ts core/cases/publicCases.ts
    directory/members/list.ts directory/organisations/change.ts
    directory/organisations/search.ts party-life/meetings/search.ts`,
  'an inner query chooses the page, so that only its rows are joined and described': `
    administration/activation/routes.ts command/layers/read.ts public-services/reports/worklist.ts public-services/services/directory.ts`,
  'a page ends with a county, or holds groups of rows': `
    membership/statistics/year.ts party-life/duties/warnings.ts`,
  'the rows come from the reader of a figure': `
    appraisal/assessments/measure.ts`,
  'the released cursor has a format of its own': `
    membership/statistics/records.ts party-life/duties/read.ts portal/identity/currentPosts.ts`,
}

const pagesByItself = (code: string): boolean =>
  /\b(pageOf|pageBy|pageByOffset|afterCursor|invalidCursor)\(|\blimit \$\{[\w.]*limit \+ 1\}|\boffset \$\{[^}]*cursor/i.test(code)

test.each([
  'sql`select id from a.b order by id limit ${limit + 1}`',
  'sql`select id from a.b order by id limit ${query.limit + 1}`',
  'sql`select id from a.b order by id limit ${limit} offset ${Number(cursor)}`',
  'return pageOf(rows, limit)',
  'if (!isId(cursor)) throw invalidCursor()',
])('%s counts as paging by hand', (code) => {
  expect(pagesByItself(code)).toBe(true)
})

test('only the listed files page by themselves; use listPage (CONTRIBUTING.md, "Add a list")', () => {
  const files = globSync('**/*.ts', { cwd: modulesDir, exclude: ['**/*.test.ts'] })
  const found = files
    .filter((file) => pagesByItself(readFileSync(join(modulesDir, file), 'utf8')))
    .map((file) => file.replaceAll('\\', '/'))
  const listed = Object.values(exceptions).flatMap((names) => names.trim().split(/\s+/))
  expect(found.toSorted()).toEqual(listed.toSorted())
})
