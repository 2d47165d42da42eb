/** Searches every operation that takes `q` for one of its own rows, typed in other ways. `search/matcher.test.ts` tests the matcher itself. */
import { expect, test } from 'vitest'
import { z } from 'zod'
import { operations } from '#contract'
import { loadPinyin } from '#platform'
import { findReader, type Item, readPage, useDemoLists } from './drivers/demoLists.ts'

const searches = operations.filter(({ query }) => query instanceof z.ZodObject && 'q' in query.shape)

/** These return no rows to look for, or need a record that the demo lacks. Their modules test them. */
const untried = `duties.countDuties imports.listRosterChanges imports.listRows layers.getLayers meetings.countGatheringsByDay
  papers.getCatalogueBook search.search`.split(/\s+/)

/** The field that is looked for, if it is not the first of `title`, `name` and `organisationName` that the rows have. */
const fields: Record<string, string> = {
  'forms.listReplies': 'organisationName',
  'imports.list': 'fileName',
  'incidents.listInstructions': 'subject',
  'organisations.searchOrganisations': 'shortName',
  'questionbank.listQuestions': 'stem',
  'reports.listReports': 'address',
  'warnings.listWarnings': 'areaName',
}

/** Their `name` is an organisation's full name, while a province is searched by the pinyin of short names, or a film's title. */
const withoutPinyin = ['identity.findPlaces', 'terminals.listPlayTotals']

/** These list other rows or none without a search. */
const firstSearches: Record<string, string> = {
  'activation.listPlaces': '金',
  'areas.searchAreas': '金',
  'identity.findPlaces': '金',
}

useDemoLists()

const toFullWidth = (text: string) => text.replaceAll(/[!-~]/g, (character) => String.fromCharCode(character.charCodeAt(0) + 0xfee0))

const textOf = (value: unknown): string => (typeof value === 'string' ? value : ((value as { zh?: string } | null)?.zh ?? ''))

/** Types a text with punctuation and in full width, and a name also in pinyin. */
function listSpellings(text: string, isName: boolean): string[] {
  const spellings = [text, `“${toFullWidth(text.toUpperCase())}”`]
  const [start] = /^\p{Script=Han}{2,}/u.exec(text) ?? []
  if (!isName || start === undefined) return spellings
  const pinyin = loadPinyin().pinyin(start, { toneType: 'none', surname: 'head', separator: '' })
  return [...spellings, toFullWidth(pinyin.toUpperCase())]
}

test('the exceptions name operations that take q', () => {
  const named = [...untried, ...withoutPinyin, ...Object.keys(fields), ...Object.keys(firstSearches)]
  expect(searches.map(({ id }) => id)).toEqual(expect.arrayContaining(named))
})

test.each(searches.filter(({ id }) => !untried.includes(id)).map((list) => [list.id, list] as const))(
  '%s ignores width, case and punctuation, and finds a name by pinyin',
  async (id, list) => {
    const probe = { q: firstSearches[id] }
    const read = await findReader(list, 1, probe)
    const rows = (await readPage(read, probe)).items
    const field = fields[id] ?? ['title', 'name', 'organisationName'].find((name) => rows.some((row) => name in row)) ?? ''
    const text = rows.map((row) => textOf(row[field])).find(Boolean) ?? ''
    const isName = /^name$|^(area|organisation|short)Name$/.test(field) && !withoutPinyin.includes(id)
    expect(text, field).not.toBe('')
    const hasRow = (items: Item[]) => items.some((item) => textOf(item[field]) === text)
    for (const q of listSpellings(text.slice(0, 12), isName))
      expect.soft(hasRow((await readPage(read, { q })).items), `${field} ${text} by ${q}`).toBe(true)
    expect((await readPage(read, { q: '龘%_\\龘' })).items).toEqual([])
  },
)
